// The words for the data that a loss destroys.
#pragma once

#include <string>

#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::analysis {

std::string data_lost_in(const LossOutcome& loss);  // "up to 5 min of data lost", "all data can be lost"

}  // namespace nines::analysis
