// Compares the causes of failed requests that `nines explain` states with those of raw simulated years.
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/stats/summary.hpp"
#include "sim/commands/explain/request_causes.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace request_causes_figures_test {

// These faults are too rare and too long for a few hundred years.
Scenario without_rare_faults(const std::string& name, std::vector<Setting> settings = {}) {
  for (const char* mode : {"site-loss", "zone-loss", "region-outage", "data-deletion"}) settings.push_back({std::string("faults.") + mode, "off"});
  return library(name, settings);
}

void expect_causes_as_simulated(const Scenario& scenario, std::uint64_t centuries = 3) {
  constexpr double tolerance = 0.15;           // The method of the section request_causes states it.
  constexpr std::uint64_t unused = 1'000'000;  // No evaluation simulates these replications.
  SCOPED_TRACE(scenario.metadata.name + ", " + scenario.clusters.front().profile_name);
  const Evaluation evaluation = Evaluator().evaluate(scenario);
  world::Options world = evaluation.world();
  world.horizon = 100 * year;
  const std::vector<std::string> modes = analysis::failure_names(world);
  std::map<std::string, double> failed_s, stated;
  double all_s = 0, sum = 0;
  for (std::uint64_t century = 0; century < centuries; ++century)
    for (const world::FailedCommands& some : world::simulate(world, testing_worlds::test_seed(), unused + century).failed_commands) {
      all_s += some.failed_s;
      if (some.mode < modes.size()) failed_s[modes[some.mode]] += some.failed_s;
    }
  for (const RequestCause& cause : request_causes(request_losses(evaluation, 0))) sum += stated[cause.mode] = cause.share;
  for (const std::string& mode : modes) EXPECT_NEAR(stated[mode], failed_s[mode] / all_s, tolerance) << mode;
  EXPECT_NEAR(sum, 1, 1e-9);
}

TEST(RequestCauses, AreThoseOfSimulatedYears) {
  expect_causes_as_simulated(without_rare_faults("camunda-eks"));
  if (!testing_worlds::takes_whole_samples()) return;
  for (const char* name : {"camunda-three-zones", "etcd-three-zones", "camunda-three-regions", "nats-three-zones", "kafka-three-zones"})
    expect_causes_as_simulated(without_rare_faults(name));
}

// Depending on the clients, each of these faults can be the main cause, or fail nothing.
TEST(RequestCauses, AreThoseOfSimulatedYearsForEveryProfile) {
  const Setting faults{"faults",
                       "{crash: {scope: broker, effect: stop, rate: 10/year, duration: 1min}, "
                       "reboot: {scope: node, effect: stop, rate: 3/year, duration: 3min}, "
                       "freeze: {scope: node, effect: pause, rate: 10/year, duration: {exponential: {mean: 10s}}}, "
                       "link: {scope: zone-pair, effect: cut, rate: 1/year, duration: 1min}, "
                       "blackout: {scope: region, effect: stop, rate: 1/year, duration: 150s}}"};
  for (const ProfileEntry& entry : embedded_catalogs().profiles) {
    const std::string& name = entry.profile.name;
    if (!testing_worlds::takes_whole_samples() && name != "kafka-4" && name != "rabbitmq-4") continue;
    const Setting cluster{"cluster", "{brokers: 3, replication: 3, profile: " + name + (entry.has_partitions ? ", partitions: 3}" : "}")};
    expect_causes_as_simulated(library("etcd-three-zones", {{"catalogs.faults", "none"}, faults, cluster}), 2);
  }
}

}  // namespace request_causes_figures_test
}  // namespace nines::scenarios
