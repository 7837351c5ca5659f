// The verdict and the alarms as the workbench shows them. It shows no hints, because it has fields where the
// command line has options and keys.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"

namespace nines::scenarios::serve {

struct ShownVerdict {
  std::string words;                      // They contain the whole fact of each alarm that decides the verdict.
  std::vector<std::string> other_alarms;  // The facts of the alarms that the words do not contain.
};
// `brief` is the short answer of this report.
ShownVerdict shown_verdict(const analysis::Report& report, const analysis::ShortAnswer& brief);

}  // namespace nines::scenarios::serve
