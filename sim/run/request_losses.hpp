// The share of all requests that each failure mode fails: counted in simulated years, or approximated by the solver.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

struct RequestLosses {
  std::map<std::string, double> by_mode{};  // Empty if they are not known.
  std::string method{};
};
RequestLosses request_losses(const Evaluation& evaluation, std::size_t cluster);

}  // namespace nines::scenarios
