// How often the faults of each mode occur.
#pragma once

#include <vector>

#include "models/failure/timeline.hpp"

namespace nines::analysis {

// Always as long after the last time, and so often that who leads where depends on it.
bool comes_regularly(const failure::Mode& mode);

// Faults of each mode of all its elements together, per second.
std::vector<double> fault_rates(const failure::Site& site, const std::vector<failure::Mode>& modes);

}  // namespace nines::analysis
