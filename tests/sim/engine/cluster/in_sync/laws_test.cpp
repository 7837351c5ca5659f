// Laws of clusters with in-sync replicas, over drawn layouts, rules and scripts whose faults overlap.
#include <algorithm>
#include <cstdint>
#include <memory>
#include <tuple>
#include <vector>

#include <gmock/gmock.h>

#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/history.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/support/in_sync_worlds.hpp"
#include "tests/support/seeds.hpp"

namespace nines::world {
namespace in_sync_laws_test {

using testing_worlds::Disks;
using testing_worlds::drawn_in_sync_world;
using testing_worlds::in_sync_faults_until;
using testing_worlds::seeds;

InSyncRules& rules_of(Options& options) { return options.clusters.front().in_sync.value().rules; }

// All that clients see of a history.
auto story_of(const Record& record) {
  std::vector<std::tuple<std::uint32_t, std::int64_t, std::int64_t>> story;
  for (const Outage& one : record.outages) story.emplace_back(one.partition.value, count_ns(one.start), count_ns(one.end));
  for (const QuorumLoss& one : record.quorum_losses) story.emplace_back(one.partition.value, count_ns(one.start), count_ns(one.end));
  for (const Lockout& one : record.read_outages) story.emplace_back(one.cluster, count_ns(one.start), count_ns(one.end));
  for (const DataLoss& one : record.data_losses) story.emplace_back(one.partition.value, count_ns(one.at), one.entries);
  return story;
}

TEST(InSyncLaws, AllReplicasAreInSyncAndAllPartitionsWritableAfterTheLastFault) {
  for (std::uint64_t seed = 0; seed < seeds(1000); ++seed) {
    const Options options = drawn_in_sync_world(seed, Disks::may_fail);
    const Record record = simulate(options, seed, 0);
    for (const Outage& outage : record.outages) ASSERT_LT(outage.end, Instant{options.horizon}) << "seed " << seed;
    for (const Lockout& outage : record.read_outages) ASSERT_LT(outage.end, Instant{options.horizon}) << "seed " << seed;
    const auto returns = std::ranges::count(record.voter_changes, true, &VoterChange::votes);
    ASSERT_EQ(2 * returns, std::ssize(record.voter_changes)) << "seed " << seed;
  }
}

TEST(InSyncLaws, EachLossOfAQuorumLiesWithinAnOutage) {
  std::size_t losses = 0;
  for (std::uint64_t seed = 0; seed < seeds(1000); ++seed) {
    const Record record = simulate(drawn_in_sync_world(seed, Disks::may_fail), seed, 0);
    losses += record.quorum_losses.size();
    for (const QuorumLoss& loss : record.quorum_losses) {
      const auto contains = [&](const Outage& one) { return one.partition == loss.partition && one.start <= loss.start && loss.end <= one.end; };
      ASSERT_TRUE(std::ranges::any_of(record.outages, contains)) << "seed " << seed;
    }
  }
  EXPECT_GT(losses, seeds(1000) / 2);
}

TEST(InSyncLaws, NothingIsLostWithAcksAllCleanElectionsAndFlushedWrites) {
  std::size_t lost_otherwise = 0;
  for (std::uint64_t seed = 0; seed < seeds(1000); ++seed) {
    Options options = drawn_in_sync_world(seed, Disks::keep_all);
    lost_otherwise += simulate(options, seed, 0).data_losses.empty() ? 0U : 1U;
    rules_of(options).acks = Acks::all;
    rules_of(options).unclean_election = false;
    rules_of(options).writeback = 0s;
    options.clusters.front().writes = rules_of(options).write_rule();
    ASSERT_THAT(simulate(options, seed, 0).data_losses, testing::IsEmpty()) << "seed " << seed;
  }
  EXPECT_GT(lost_otherwise, seeds(1000) / 10);
}

TEST(InSyncLaws, SleepingControllersGiveTheSameHistory) {
  for (std::uint64_t seed = 0; seed < seeds(100); ++seed) {
    Options options = drawn_in_sync_world(seed, Disks::may_fail);
    const Record asleep = simulate(options, seed, 0);
    options.fidelity = Fidelity::full;
    ASSERT_EQ(story_of(simulate(options, seed, 0)), story_of(asleep)) << "seed " << seed;
  }
}

TEST(InSyncLaws, StepsAndCopiesChangeNothing) {
  for (std::uint64_t seed = 0; seed < seeds(500); ++seed) {
    const auto plan = std::make_shared<const Plan>(drawn_in_sync_world(seed, Disks::may_fail));
    fuzz::Dice dice(seed, 1);
    History history(plan, Streams(seed, 0));
    for (Instant t{}; t < Instant{2 * in_sync_faults_until}; t += from_seconds(dice.magnitude(0.1, 60.0))) history.run_until(t);
    History copy = history;
    ASSERT_EQ(story_of(copy.finish(Instant{plan->options.horizon})), story_of(simulate(plan, seed, 0))) << "seed " << seed;
  }
}

// The sampling of rare faults relies on this.
TEST(InSyncLaws, ABranchHasTheSameOutagesFromThenOn) {
  for (std::uint64_t seed = 0; seed < seeds(500); ++seed) {
    const auto plan = std::make_shared<const Plan>(drawn_in_sync_world(seed, Disks::may_fail));
    const Instant from{from_seconds(fuzz::Dice(seed, 2).uniform() * seconds(in_sync_faults_until))};
    const auto later_part = [&](Record record) {
      const auto is_over = [&](const auto& one) { return one.end <= from; };
      std::erase_if(record.outages, is_over);
      std::erase_if(record.quorum_losses, is_over);
      std::erase_if(record.read_outages, is_over);
      std::erase_if(record.data_losses, [&](const DataLoss& loss) { return loss.at < from; });
      return story_of(record);
    };
    History history(plan, Streams(seed, 0));
    history.run_until(from);
    ASSERT_EQ(later_part(history.branch().finish(Instant{plan->options.horizon})), later_part(simulate(plan, seed, 0))) << "seed " << seed;
  }
}

}  // namespace in_sync_laws_test
}  // namespace nines::world
