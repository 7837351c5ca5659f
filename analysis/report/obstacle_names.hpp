// Short names for the alarms that rule a design out, so that a verdict of one line can give its reason.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

// The reasons that decide the verdict: "the disks are too small, leaders are unstable". Those that would make
// the text wider than `columns` are only counted, but the first is always named. Empty without obstacles.
std::string obstacles_named(const DesignVerdict& verdict, std::size_t columns);

// The name of one reason, for an alarm of this kind and one of its subjects. Null if the subject has none.
const char* name_of_subject(Alarm::Kind kind, std::string_view subject);

}  // namespace nines::analysis
