// The solver's sampled runs send a snapshot of many chunks as a whole.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>

#include <gtest/gtest.h>

#include "models/base/time.hpp"
#include "models/world/options.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/sampling/gaps.hpp"
#include "tests/sim/run/large_clusters.hpp"
#include "tests/support/worlds.hpp"

namespace nines::scenarios::large_clusters::whole_snapshots_figures_test {

std::shared_ptr<const world::Plan> one_queue(int regions, std::int64_t state_bytes) {
  Large rabbit{.profile = "rabbitmq-4", .regions = regions, .nodes = 3, .brokers = 3, .partitions = 1};
  rabbit.faults = fault("gc", "broker", "pause", 1, "50ms");
  world::Options options = rabbit.plan()->options;
  options.clusters[0].state_bytes = state_bytes;
  options.member_replacements.clear();  // It does not wait for people.
  options.horizon = 1h;
  return std::make_shared<const world::Plan>(std::move(options));
}

// One broker is replaced, and a follower stops for long while the first receives its snapshot. So the queue is down until the snapshot has arrived.
// If the leader stopped, it would be down for longer.
double wait_for_snapshot_s(world::Options options) {
  double shortest = infinity;
  for (const std::size_t stopped : {1U, 2U}) {
    options.script = {testing_worlds::scripted(100s, "replace", {options.brokers[0].name}, 60s),
                      testing_worlds::scripted(220s, "stop", {options.brokers[stopped].name}, 50min)};
    const world::Record record = world::simulate(std::make_shared<const world::Plan>(options), 1, 0);
    double sum = 0;
    for (const world::Outage& outage : record.outages) sum += seconds(outage.end - outage.start);
    shortest = std::min(shortest, sum);
  }
  return shortest;
}

TEST(WholeSnapshots, TakeAsLongAsTheirChunks) {
  for (const auto& [regions, state_bytes] : {std::pair{1, 16'000'000'000}, std::pair{3, 4'000'000'000}}) {
    const auto plan = one_queue(regions, state_bytes);
    const GapSampler sampler(plan, 1);
    std::unique_ptr<const GapSampler::Rest> rest;
    sampler.life(0, {1}, &rest);
    const world::Plan& sampled = rest->world.plan();
    ASSERT_EQ(sampled.options.clusters[0].profile.snapshots.chunk_bytes, 0);
    EXPECT_EQ(sampled.site.starts, plan->site.starts);
    const double in_chunks_s = wait_for_snapshot_s(plan->options);
    EXPECT_GT(in_chunks_s, 100);
    EXPECT_LT(in_chunks_s, 1000);
    EXPECT_NEAR(wait_for_snapshot_s(sampled.options), in_chunks_s, 0.05 * in_chunks_s) << regions << " regions";
  }
}

}  // namespace nines::scenarios::large_clusters::whole_snapshots_figures_test
