#include "sim/commands/advise/figures.hpp"

#include <numeric>

#include "sim/commands/advise/reading.hpp"

namespace nines::scenarios {

Figures figures_of(const Scenario& scenario) { return figures_of(Evaluator().evaluate(scenario), 0); }

Left left_after_loss(const Scenario& scenario) { return left_after_loss(Evaluator().evaluate(scenario), 0); }

std::vector<Figures> figures_of(const Space& space, int jobs) {
  std::vector<std::uint64_t> points(space.points());
  std::iota(points.begin(), points.end(), std::uint64_t{0});
  return figures_of(space, points, 0, jobs, {});
}

}  // namespace nines::scenarios
