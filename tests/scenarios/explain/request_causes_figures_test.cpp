// Compares the causes of failed requests that `nines explain` approximates with those of raw simulated years.
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/world/simulate.hpp"
#include "scenarios/explain/request_causes.hpp"
#include "scenarios/run/evaluation.hpp"
#include "tests/scenarios/run/library.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace request_causes_figures_test {

void expect_causes_as_simulated(const std::string& name) {
  constexpr double tolerance = 0.15;  // The method of the section request_causes states it.
  std::vector<Setting> settings;      // These faults are too rare and too long for a few hundred years.
  for (const char* mode : {"site-loss", "zone-loss", "region-outage", "data-deletion"}) settings.push_back({std::string("faults.") + mode, "off"});
  const Evaluation evaluation = Evaluator().evaluate(library(name, settings), {.method = Request::Method::exact});
  world::Options world = evaluation.world();
  world.horizon = 100 * year;
  std::vector<failure::Mode> modes = world.modes;  // As a record numbers them.
  modes.insert(modes.end(), world.services.modes.begin(), world.services.modes.end());
  std::map<std::string, double> failed_s;
  double all_s = 0;
  for (std::uint64_t replication = 0; replication < 3; ++replication)
    for (const world::FailedCommands& some : world::simulate(world, testing_worlds::test_seed(), replication).failed_commands) {
      all_s += some.failed_s;
      if (some.mode < modes.size()) failed_s[modes[some.mode].name] += some.failed_s;
    }
  const std::vector<RequestCause> causes = request_causes(evaluation, 0);
  double sum = 0;
  for (const RequestCause& cause : causes) {
    EXPECT_NEAR(cause.share, failed_s[cause.mode] / all_s, tolerance) << name << ": " << cause.mode;
    sum += cause.share;
  }
  EXPECT_NEAR(sum, 1, 1e-9) << name;
}

TEST(RequestCauses, AreThoseOfSimulatedYears) {
  expect_causes_as_simulated("camunda-eks");
  if (!testing_worlds::takes_whole_samples()) return;
  for (const char* name : {"camunda-three-zones", "etcd-three-zones", "camunda-three-regions", "nats-three-zones"}) expect_causes_as_simulated(name);
}

}  // namespace request_causes_figures_test
}  // namespace nines::scenarios
