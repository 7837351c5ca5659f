// Compares two ways to compute the highest throughput: a simulation of every command in a saturated closed loop, and the bottleneck law.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "models/workload/capacity.hpp"
#include "models/workload/requests.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/requests.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/textbook/closed_network.hpp"

namespace nines::scenarios {
namespace incident_law_figures_test {

using Kind = workload::Change::Kind;

struct Condition {
  std::string scenario, name;
  std::vector<std::uint16_t> down;
};

std::vector<Condition> conditions_of(const std::string& name, const workload::Deployment& d) {
  std::vector<Condition> all{{name, "healthy", {}}};
  const auto node = workload::brokers_at(d.machine_of, d.machine_of[0]), zone = workload::brokers_at(d.zone_of, d.zone_of[0]);
  if (node.size() < d.brokers()) all.push_back({name, "a node lost", node});
  if (zone.size() < d.brokers() && zone != node) all.push_back({name, "a zone lost", zone});
  return all;
}

struct Measured {
  double per_s = 0;
  int outstanding = 0;
  workload::Timeline timeline;
};

// Doubles the number of clients until that no longer increases the throughput. The remaining difference to the maximum is simulation noise.
Measured saturated(const workload::Deployment& d, const Condition& condition, const workload::State& state) {
  workload::PipelineOptions options;
  options.load.kind = workload::Load::Kind::closed;
  options.load.routing = workload::Routing::even;
  options.load.timeout = std::chrono::hours{1};
  options.flow.writes.acceptable_backlog = 5000;  // The law names what lasts. With this, the backlog of exports has stopped growing after 10 s.
  for (const std::uint16_t b : condition.down) options.changes.push_back({Instant{}, Kind::broker_stops, b, 0, 0});
  for (std::size_t p = 0; p < state.leader.size(); ++p)
    if (state.leader[p] >= 0 && state.leader[p] != static_cast<std::int16_t>(d.partitions[p].brokers.front()))
      options.changes.push_back({Instant{}, Kind::leader_serves, static_cast<std::uint16_t>(state.leader[p]), 0, static_cast<std::uint16_t>(p)});
  const double expected = workload::capacity(d, state).per_s;
  // With at least 50,000 commands, the simulation noise is half a percent.
  const Duration span = from_seconds(std::clamp<double>(50'000 / expected, testing_worlds::sample_size(20), 200));
  const Duration warm = 1s * (d.service.exported > 0 ? 10 : testing_worlds::sample_size(10));
  options.edges = {Instant{warm}, Instant{warm + span}};
  Measured best;
  for (int outstanding = 200; outstanding <= 12'800; outstanding *= 2) {
    options.load.outstanding = outstanding;
    workload::Timeline timeline = workload::simulate(d, options);
    const double per_s = timeline.intervals[0].per_s(timeline.intervals[0].counts.completed);
    const bool grows = per_s > 1.01 * best.per_s;
    if (per_s > best.per_s) best = {per_s, outstanding, std::move(timeline)};
    if (!grows) break;
  }
  return best;
}

class LawAndIncident : public testing::TestWithParam<std::string> {};

TEST_P(LawAndIncident, AgreeOnWhatASaturatedClusterCarriesAndOnWhatBinds) {
  const Scenario scenario = library(GetParam());
  const workload::Deployment d = deployment_of(scenario, to_world(scenario), 0);
  for (const Condition& condition : conditions_of(GetParam(), d)) {
    SCOPED_TRACE(condition.name);
    const workload::State state = condition.down.empty() ? workload::healthy(d) : workload::without(d, condition.down);
    const workload::Capacity law = workload::capacity(d, state);
    if (law.per_s == 0) {
      std::printf("%-20s %-12s carries nothing\n", condition.scenario.c_str(), condition.name.c_str());
      continue;
    }
    const Measured measured = saturated(d, condition, state);
    const workload::Station* busiest = measured.timeline.busiest();
    ASSERT_NE(busiest, nullptr);
    const double lead = law.next.per_s / law.per_s;
    std::printf("%-20s %-12s law %8.1f/s %-18s next %5.0f %% above %-18s simulated %8.1f/s (%+.2f %%) with %5d clients, busiest %s, %.1f %%\n",
                condition.scenario.c_str(), condition.name.c_str(), law.per_s, name(law.binding.resource), 100 * (lead - 1), name(law.next.resource),
                measured.per_s, 100 * (measured.per_s / law.per_s - 1), measured.outstanding, name(*busiest, d).c_str(), 100 * busiest->utilisation);
    if (lead >= 1.15) {
      // The one known deviation, see guide/how/load.md: these members have CPU, thread and network within about 20 % of each other.
      const double tolerance = GetParam() == "etcd-five-nodes" ? 0.08 : 0.03;
      EXPECT_NEAR(measured.per_s, law.per_s, tolerance * law.per_s);
      EXPECT_STREQ(name(busiest->resource), name(law.binding.resource));
      continue;
    }
    analysis::ClosedNetwork network;
    for (const workload::Limit& limit : law.limits)
      if (limit.per_s > 0 && std::isfinite(limit.per_s)) network.stations.push_back({1 / limit.per_s, 1});
    const analysis::LoopBounds bounds = analysis::asymptotic_bounds(network, measured.outstanding);
    EXPECT_GE(measured.per_s, bounds.least_per_s);
    EXPECT_LE(measured.per_s, 1.01 * bounds.most_per_s);  // Allows for 1 % of simulation noise.
  }
}

TEST(LawAndIncidentOnSmallHardware, AgreeWhereVcpusShareACoreAndWhereIopsAreFew) {
  using workload::Resource;
  const std::string pool = "topology.nodePools.brokers.";
  const std::vector<std::pair<Setting, Resource>> cases{
      {{pool + "type", "m6i.large"}, Resource::cpu}, {{pool + "type", "t3.large"}, Resource::cpu}, {{pool + "disk.iops", "120/s"}, Resource::flush_rate}};
  for (const auto& [setting, scarce] : cases) {
    const Scenario scenario = library("camunda-three-zones", {setting, {"cluster.service.storage", "0"}});
    const workload::Deployment d = deployment_of(scenario, to_world(scenario), 0);
    const workload::Capacity law = workload::capacity(d, workload::healthy(d));
    const Measured measured = saturated(d, {}, workload::healthy(d));
    EXPECT_EQ(law.binding.resource, scarce) << setting.value;
    EXPECT_EQ(measured.timeline.busiest()->resource, scarce) << setting.value;
    EXPECT_NEAR(measured.per_s, law.per_s, 0.03 * law.per_s) << setting.value;
  }
}

INSTANTIATE_TEST_SUITE_P(Library, LawAndIncident,
                         testing::Values("camunda-single-node", "camunda-single-zone", "camunda-three-zones", "camunda-two-regions",
                                         "etcd-three-zones", "etcd-five-nodes"),
                         [](const auto& one) {
                           std::string name = one.param;
                           std::replace(name.begin(), name.end(), '-', '_');
                           return name;
                         });

}  // namespace incident_law_figures_test
}  // namespace nines::scenarios
