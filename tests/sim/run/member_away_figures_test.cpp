// Compares the limits for faults that meet an absent or empty member with simulations. Seeds are fixed.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/exact/away.hpp"
#include "models/base/time.hpp"
#include "models/world/options.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "sim/sampling/gaps.hpp"
#include "tests/sim/run/large_clusters.hpp"
#include "tests/sim/run/operated.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/worlds.hpp"

namespace nines::scenarios::member_away_figures_test {

using operated::fault;
using operated::lognormal;

// Its nodes are in three regions that are equally far apart.
struct FarCluster {
  std::string profile;
  double round_trip_ms = 180, p99_ms = 200, loss = 0;
  int brokers = 3, partitions = 1, state_mb = 1000, chunk_kb = 0;
  std::string faults = fault("gc", "broker", "pause", 1, "50ms");

  std::string text() const {
    const std::string link = fmt::format("rtt: {{p50: {:.1f}ms, p99: {:.1f}ms, loss: {:.2f}%}}", round_trip_ms, p99_ms, 100 * loss);
    return fmt::format(
        "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: far}}\ncatalogs: {{faults: none}}\ntopology:\n"
        "  regions: [{{name: a, zones: [a]}}, {{name: b, zones: [a]}}, {{name: c, zones: [a]}}]\n"
        "  distances: [{{between: [a, b], {0}}}, {{between: [a, c], {0}}}, {{between: [b, c], {0}}}]\n"
        "  nodePools: {{nodes: {{zones: [a/*, b/*, c/*], nodes: {1}}}}}\n"
        "cluster: {{profile: {2}, brokers: {1}, partitions: {3}, replication: 3, state: {4}MB, raft: {{snapshotChunk: {5}KB}}, load: {{{6}: "
        "20/s}}}}\n"
        "faults:\n{7}",
        link, brokers, profile, partitions, state_mb, chunk_kb, profile.starts_with("camunda") ? "processInstances" : "appends", faults);
  }

  // Nothing waits for people.
  world::Options world() const {
    const auto scenario = read_scenario(text(), "far.yaml", embedded_catalogs());
    if (!scenario) throw std::runtime_error(scenario.error().front().what);
    world::Options options = to_world(*scenario);
    options.member_replacements.clear();
    return options;
  }
};

FarCluster with_drawn_links(std::uint64_t seed) {
  constexpr std::array profiles{"rabbitmq-4", "camunda-8.9", "kafka-kraft-4", "nats-2.14", "redpanda-24"};
  fuzz::Dice dice(seed, 0);
  FarCluster cluster{.profile = profiles.at(seed % profiles.size())};
  cluster.round_trip_ms = dice.magnitude(2.0, 180.0);
  cluster.p99_ms = std::min(400.0, cluster.round_trip_ms * dice.magnitude(1.1, 10.0));  // Longer delays would start elections.
  cluster.loss = dice.chance(0.3) ? dice.magnitude(0.001, 0.01) : 0;
  cluster.state_mb = dice.between(3000, 8000);
  cluster.chunk_kb = dice.chance(0.2) ? 0 : dice.between(250, 2000);
  return cluster;
}

// The first broker comes back empty, and soon another one stops for good. If that one leads, the transfer begins again, so the partition is down for
// all of it.
double longest_outage_s(world::Options options) {
  options.horizon = from_seconds(3 * world::reseed_s(options, 0) + 600);
  double longest_s = 0;
  for (const std::size_t stopped : {1U, 2U}) {
    options.script = {testing_worlds::scripted(100s, "replace", {options.brokers[0].name}, 60s),
                      testing_worlds::scripted(170s, "stop", {options.brokers[stopped].name}, options.horizon)};
    const world::Record record = world::simulate(options, 1, 0);
    for (const world::Outage& outage : record.outages) longest_s = std::max(longest_s, seconds(outage.end - outage.start));
  }
  return longest_s;
}

TEST(MemberAway, AnEmptyOneIsFilledAsFastAsCalculated) {
  for (std::uint64_t seed = 0; std::cmp_less(seed, testing_worlds::sample_size(300)); ++seed) {
    const FarCluster cluster = with_drawn_links(seed);
    const world::Options options = cluster.world();
    const double reseed_s = world::reseed_s(options, 0), simulated_s = longest_outage_s(options);
    EXPECT_GT(simulated_s, 0.9 * reseed_s) << cluster.text();
    EXPECT_LT(simulated_s, world::slowest_reseed * reseed_s) << cluster.text();
  }
}

// Machines are away for days. Disks are lost only where an empty member votes; elsewhere the solver refuses if that is so frequent.
FarCluster with_drawn_faults(std::uint64_t seed) {
  constexpr std::array profiles{"camunda-8.9", "rabbitmq-4", "nats-2.14", "redpanda-24", "tikv"};
  fuzz::Dice dice(seed, 1);
  FarCluster cluster{.profile = profiles.at(seed % profiles.size())};
  cluster.round_trip_ms = dice.magnitude(10.0, 180.0);
  cluster.p99_ms = 1.1 * cluster.round_trip_ms;
  cluster.brokers = dice.chance(0.7) ? 3 : 4;
  cluster.partitions = dice.between(2, 6);
  cluster.faults = fault("repair", "node", "stop", 3, "2day") + fault("crash", "broker", "stop", 12, lognormal("1min"));
  if (dice.chance(0.5)) cluster.faults += fault("gc", "broker", "pause", 60, lognormal("2s"));
  if (!cluster.world().clusters[0].profile.match_may_fall) return cluster;
  cluster.faults += fault("wipe", "node", "replace", 6, "1h");
  cluster.state_mb = dice.between(2000, 10000);
  cluster.chunk_kb = dice.chance(0.5) ? 0 : 20000;
  return cluster;
}

// With three standard errors, a true limit raises a false alarm in one of 700 comparisons at most.
TEST(MemberAway, TheMarginCoversWhatSingleFaultsMiss) {
  constexpr double errors = 3;
  bool was_needed = false;
  for (std::uint64_t seed = 0; std::cmp_less(seed, testing_worlds::sample_size(12)); ++seed) {
    const FarCluster cluster = with_drawn_faults(seed);
    const auto plan = std::make_shared<const world::Plan>(cluster.world());
    const analysis::GapSum::Mean single = large_clusters::sampled(analysis::GapSampler(plan, seed), 150).some();
    const analysis::Gap margin = analysis::MemberAway(plan->options, 0).margin_of(single.value);
    std::vector<analysis::Excess> years(80);
    for (std::size_t r = 0; r < years.size(); ++r)
      years[r].add(analysis::excess_of(world::simulate(plan, seed, r), Instant{}, 0, static_cast<std::uint32_t>(cluster.partitions)), 1 / seconds(year));
    const analysis::GapSum::Mean raw = large_clusters::mean_of(years, &analysis::Excess::some_s);
    const double missed = raw.value - single.value, noise = errors * std::hypot(raw.error, single.error);
    EXPECT_GT(missed + noise, margin.low) << cluster.text();
    EXPECT_LT(missed - noise, margin.high) << cluster.text();
    was_needed = was_needed || missed > noise;
  }
  EXPECT_TRUE(was_needed);
}

}  // namespace nines::scenarios::member_away_figures_test
