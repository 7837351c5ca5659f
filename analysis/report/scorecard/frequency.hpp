// How often a failure occurs, in words.
#pragma once

#include <string>

#include "analysis/report/words.hpp"

namespace nines::analysis {

// "once in 50 years", "9.4 times a year"
inline std::string frequency_said(double per_year) { return per_year < 0.5 ? once_in(per_year) : said(per_year) + " times a year"; }

}  // namespace nines::analysis
