// Tests how rebalancing affects the throughput over the years. Without it, leaders stay where failovers have put them.
#include <string>

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/answer.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace rebalance_test {

struct Carried {
  double healthy, long_run, met;
};

// The load is 280 process instances a second and the capacity is 312. The cluster only carries that if its leaders are evenly distributed.
Carried carried(const std::vector<Setting>& more) {
  std::vector<Setting> settings{{"cluster.load.processInstances", "280/s"}, {"cluster.resources.cpu", "2"}, {"cluster.service.storage", "0"}};
  settings.insert(settings.end(), more.begin(), more.end());
  const Scenario scenario = library("camunda-three-zones", settings);
  Question question;
  question.scenario = &scenario;
  question.world = to_world(scenario);
  question.provenance.seed = 1;
  question.replications = 60;
  const Answer given = answer(question);
  const auto value = [&](const char* name) {
    const analysis::Metric* metric = analysis::find(given.report.metrics, name);
    return metric == nullptr ? 0 : metric->value.value_or(metric->low.value_or(0));
  };
  return {value("throughput.healthy"), value("throughput.long_run"), value("demand_met")};
}

TEST(Rebalance, WithoutFaultsTheClusterAlwaysCarriesWhatAFreshOneDoes) {
  const Carried whole = carried({{"catalogs.faults", "none"}});
  EXPECT_DOUBLE_EQ(whole.long_run, whole.healthy);
  EXPECT_GT(whole.met, 0.999);
}

// The demand is met for about 4 % of the time without rebalancing, 65 % with rebalancing after upgrades, and 85 % with daily rebalancing. The
// tolerance of 5 percentage points is four standard errors of 60 simulated years.
TEST(Rebalance, TheMoreOftenTheMoreIsCarried) {
  EXPECT_NEAR(carried({{"operations.rebalance", "never"}}).met, 0.045, 0.05);
  EXPECT_NEAR(carried({}).met, 0.645, 0.05);
  EXPECT_NEAR(carried({{"operations.rebalance", "daily"}}).met, 0.85, 0.05);
}

}  // namespace rebalance_test
}  // namespace nines::scenarios
