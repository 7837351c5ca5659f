// Tests that a design gets its own figures on load, whichever designs were evaluated before it.
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/shared_work.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios::shared_load_test {

analysis::Metrics figures_of(const LoadAnswer& load) {
  analysis::Metrics metrics;
  load.put_into(metrics);
  return metrics;
}

// Each design has a drawn subset of the changes.
void expect_own_figures(const std::string& name, const std::vector<Setting>& changes, const std::vector<Setting>& always = {}) {
  SharedWork shared({}, 1, ExactPoints::most_bytes);
  std::mt19937_64 random(1);
  for (int draw = 0; draw < 40; ++draw) {
    std::vector<Setting> settings = always;
    for (const Setting& change : changes)
      if (random() % 2 == 0) settings.push_back(change);
    const Scenario scenario = library(name, settings);
    const Question question{.scenario = &scenario, .world = to_world(scenario), .provenance = {}};
    ASSERT_EQ(figures_of(*shared.load(question)), figures_of(LoadAnswer(scenario, question.world))) << name << ", draw " << draw;
  }
}

TEST(SharedLoad, DesignsWithOtherControllersHaveTheirOwnThroughputAfterALoss) {
  expect_own_figures("kafka-two-sites", {{"topology.nodePools.controllers.zones", "[eu-central-1/a, eu-central-1/b, eu-west-3/a]"},
                                         {"cluster.controllers.count", "1"},
                                         {"cluster.inSync.minReplicas", "3"}});
}

TEST(SharedLoad, DesignsWithOtherRacksHaveTheirOwnSlowBrokers) {
  const auto room_with = [](const std::string& racks) {
    return Setting{"topology.regions", "[{name: site, zones: [{name: room, racks: [" + racks + "]}]}]"};
  };
  expect_own_figures("camunda-bare-metal", {room_with("a, b"), room_with("a"), {"faults.hot.rate", "50/year"}, {"faults.hot.loss", "80%"}},
                     {room_with("a, b, c"), {"faults.hot", "{scope: rack, effect: slow-cpu, loss: 50%, rate: 10/year, duration: 4h}"}});
}

}  // namespace nines::scenarios::shared_load_test
