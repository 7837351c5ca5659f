// Changes that can move a figure in only one direction, over drawn designs of all products.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/report/scorecard/standing.hpp"
#include "analysis/why/recovery.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/recovery.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::directions_test {

// Every fourth design has Kafka's partitions.
std::vector<std::string> drawn_designs() {
  std::vector<std::string> all;
  for (std::uint64_t number = 1; number <= 60; ++number)
    all.push_back(reference::drawn_with_catalog(number + (number % 4 == 0 ? reference::first_kafka_seed : 0)));
  return all;
}

Scenario with(const std::string& text, const std::vector<Setting>& settings) {
  return read_scenario(text, "drawn.yaml", embedded_catalogs(), settings).value();
}

analysis::DesignStanding standing_of(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  analysis::Metrics all = FaultImpacts(scenario, world).metrics(world);
  if (world.clusters.size() == 1)
    for (analysis::Metric& metric : recovery_metrics(world, 0, "")) all.push_back(std::move(metric));
  return {all, {}};
}

TEST(Directions, AddingABackupNeverMakesADesignLessSafe) {
  fuzz::Dice dice(testing_worlds::test_seed(), 0);
  int compared = 0;
  for (const std::string& text : drawn_designs()) {
    if (text.find("backup:") != std::string::npos) continue;
    const std::string backup = fmt::format("{{every: {}h, place: {}, download: {}min}}", dice.between(1, 168),
                                           dice.chance(0.3) ? "same-region" : "another-region", dice.between(1, 600));
    EXPECT_THAT(given_up(standing_of(with(text, {{"operations.backup", backup}})), standing_of(with(text, {}))), testing::IsEmpty()) << backup << '\n'
                                                                                                                                     << text;
    ++compared;
  }
  EXPECT_GE(compared, 20);
}

// By cluster and mode, for the faults that an election ends.
std::map<std::pair<std::size_t, std::string>, double> elections_s(const world::Options& world) {
  std::map<std::pair<std::size_t, std::string>, double> all;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const analysis::Recoveries recoveries(world, c);
    for (const failure::Mode& mode : world.modes)
      if (const auto recovery = recoveries.after(mode); recovery && recovery->time && recovery->by == world::RecoveryBy::election)
        all[{c, mode.name}] = recovery->time.value().mean.value;
  }
  return all;
}

TEST(Directions, ALongerDistanceNeverShortensAnElection) {
  fuzz::Dice dice(testing_worlds::test_seed(), 1);
  int longer = 0;
  for (const std::string& text : drawn_designs()) {
    if (to_world(with(text, {})).topology.zones.size() < 2) continue;
    const double near_ms = dice.magnitude(1.0, 100.0), far_ms = near_ms * dice.magnitude(1.1, 3.0);
    const auto at = [&](double ms) { return elections_s(to_world(with(text, {{"rtt", fmt::format("{:.2f}ms", ms)}}))); };
    const auto near = at(near_ms);
    for (const auto& [fault, far_s] : at(far_ms)) {
      EXPECT_GE(far_s, near.at(fault)) << fault.second << " at " << near_ms << " and " << far_ms << " ms\n" << text;
      longer += far_s > near.at(fault) ? 1 : 0;
    }
  }
  EXPECT_GE(longer, 60);
}

// The bill's traffic, by the price that the catalogue has for the route of the backups.
std::multimap<std::int64_t, double> traffic_by_price(const std::string& name, const std::string& every) {
  std::multimap<std::int64_t, double> all;
  const Scenario base = library(name);
  const std::string home = base.topology.regions.front().name;
  for (const cost::Region& region : base.prices->regions) {
    const cost::TransferPrice* route = find_transfer(*base.prices, cost::Scope::cross_region, home, region.name);
    if (region.name == home || route == nullptr) continue;
    const Scenario scenario = library(name, {{"operations.backup.every", every}, {"operations.recoveryRegion", region.name}});
    analysis::Metrics metrics;
    CostAnswer(scenario).put_into(metrics);
    all.emplace(route->per_gb_out + route->per_gb_in, analysis::find(metrics, "cost.traffic")->value.value());
  }
  return all;
}

TEST(Directions, AMoreExpensiveRouteNeverLowersTheBill) {
  fuzz::Dice dice(testing_worlds::test_seed(), 2);
  int rises = 0;
  for (const char* name :
       {"camunda-three-zones", "etcd-three-zones", "kafka-three-zones", "nats-three-zones", "rabbitmq-three-zones", "redpanda-three-zones"}) {
    double cheaper = 0;
    for (const auto& [price, traffic] : traffic_by_price(name, fmt::format("{}h", dice.between(1, 48)))) {
      EXPECT_GE(traffic, cheaper) << name << " at the price " << price;
      rises += cheaper > 0 && traffic > cheaper ? 1 : 0;
      cheaper = traffic;
    }
  }
  EXPECT_GE(rises, 3);
}

}  // namespace nines::scenarios::directions_test
