// Restores the parts of an alarm that a result file or a journal has stored.
#pragma once

#include <string>

#include "analysis/stats/detail/alarm.hpp"
#include "models/base/wording.hpp"

namespace nines::analysis {

// Files do not store the hint, because nothing prints it alone.
Wording stored_wording(std::string text, std::string fact, std::string summary);

// Earlier releases stored only the whole text. Their sentences no longer change, so the parts can be read
// from the punctuation. Do not use this for a message of the present release.
Wording wording_of_old_alarm(Alarm::Kind kind, const std::string& text);

}  // namespace nines::analysis
