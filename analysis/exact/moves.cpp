#include "analysis/exact/detail/moves.hpp"

#include <cmath>

#include "analysis/exact/model.hpp"

namespace nines::analysis {
namespace {

// The share of the faults that last until the process has moved.
double moving_share(const failure::Mode& mode, const services::Process& process) {
  constexpr int steps = 64;
  const Duration after = process.moves_after(traits(mode.effect).planned);
  int moving = 0;
  for (int i = 0; i < steps; ++i) moving += mode.duration.sample((i + 0.5) / steps) > after ? 1 : 0;
  return static_cast<double>(moving) / steps;
}

double between_faults_s(const failure::Mode& mode) {
  const ModeMeans means = means_of(mode);
  return means.up_s + means.down_s;
}

}  // namespace

// The second node's turn comes a time t after the first one's. The process is still there if other faults, of the rate r, have moved it an even
// number of times: with the probability (1 + exp(-2 r t)) / 2. The phases of the nodes are independent, so t is uniform over a round.
double extra_hits(const failure::Mode& mode, std::span<const failure::Mode* const> at_node, const services::Process& process) {
  if (mode.up_time.kind != Law::Kind::fixed) return 0;
  double moves_per_s = 0;
  for (const failure::Mode* other : at_node)
    if (other != &mode) moves_per_s += moving_share(*other, process) / between_faults_s(*other);
  const double exponent = 2 * moves_per_s * between_faults_s(mode);
  return moving_share(mode, process) * (exponent > 0 ? -std::expm1(-exponent) / exponent : 1);
}

}  // namespace nines::analysis
