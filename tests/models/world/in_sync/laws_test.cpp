// Laws of clusters with in-sync replicas, over drawn layouts, rules and scripts whose faults overlap.
#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include <gmock/gmock.h>

#include "models/world/history.hpp"
#include "scenarios/fuzz/dice.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/worlds.hpp"

namespace nines::world {
namespace in_sync_laws_test {

using testing_worlds::seeds;

constexpr Duration faults_until = 4min;

enum class Disks : std::uint8_t { keep_all, may_fail };

failure::ScriptedFault drawn_fault(fuzz::Dice& dice, int nodes, Disks disks) {
  constexpr std::array effects{"stop", "stop", "planned-stop", "pause", "cut", "cut-out", "hung-disk", "replace", "corrupt"};
  const std::string effect = effects.at(static_cast<std::size_t>(dice.between(0, disks == Disks::may_fail ? 8 : 6)));
  const int node = dice.between(0, nodes - 1);
  std::vector<std::string> on{dice.chance(0.5) ? "b" + std::to_string(node) : dice.chance(0.7) ? "n" + std::to_string(node) : "r/a"};
  if (effect == "cut" && nodes > 1 && dice.chance(0.5)) on = {"b" + std::to_string(node), "b" + std::to_string((node + 1) % nodes)};
  const Duration at = from_seconds(dice.uniform() * seconds(faults_until));
  return testing_worlds::scripted(at, effect, on, from_seconds(dice.magnitude(0.5, 120.0)));
}

Options drawn_world(std::uint64_t seed, Disks disks) {
  fuzz::Dice dice(seed, 0);
  const int brokers = dice.between(1, 6);
  const int replicas = dice.between(1, std::min(brokers, 4));
  const int controllers = dice.chance(0.7) ? 3 : 1;
  const int first_controller = brokers >= controllers && dice.chance(0.5) ? 0 : brokers;
  const int nodes = std::max(brokers, first_controller + controllers);
  const auto size = [](int number) { return static_cast<std::size_t>(number); };
  Options options = testing_worlds::cluster(size(nodes), size(std::min(nodes, 3)), 1, 1, testing_worlds::kraft());
  Cluster& cluster = options.clusters.front();
  cluster.partitions = testing_worlds::cluster(size(brokers), 1, size(dice.between(1, 6)), size(replicas), cluster.profile).clusters.front().partitions;
  cluster.load = {.appends_per_second = 1000, .bytes = 100};
  InSync& in_sync =
      cluster.in_sync.emplace(InSync{.rules = {.handover = 150ms, .admission = 200ms, .rejoin = 100ms}, .controllers = {}, .retention = 1h, .refill = 1min});
  for (int c = 0; c < controllers; ++c) in_sync.controllers.emplace_back(size(first_controller + c));
  in_sync.rules.acks = dice.chance(0.7) ? Acks::all : Acks::leader;
  in_sync.rules.min_replicas = dice.between(1, replicas);
  in_sync.rules.unclean_election = dice.chance(0.2);
  in_sync.rules.eligible_leaders = dice.chance(0.7);
  cluster.writes = in_sync.rules.write_rule();
  for (int left = dice.between(1, 10); left > 0; --left) options.script.push_back(drawn_fault(dice, nodes, disks));
  std::ranges::sort(options.script, {}, &failure::ScriptedFault::at);
  options.horizon = 20min;
  return options;
}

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
    const Options options = drawn_world(seed, Disks::may_fail);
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
    const Record record = simulate(drawn_world(seed, Disks::may_fail), seed, 0);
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
    Options options = drawn_world(seed, Disks::keep_all);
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
    Options options = drawn_world(seed, Disks::may_fail);
    const Record asleep = simulate(options, seed, 0);
    options.fidelity = Fidelity::full;
    ASSERT_EQ(story_of(simulate(options, seed, 0)), story_of(asleep)) << "seed " << seed;
  }
}

TEST(InSyncLaws, StepsAndCopiesChangeNothing) {
  for (std::uint64_t seed = 0; seed < seeds(500); ++seed) {
    const auto plan = std::make_shared<const Plan>(drawn_world(seed, Disks::may_fail));
    fuzz::Dice dice(seed, 1);
    History history(plan, Streams(seed, 0));
    for (Instant t{}; t < Instant{2 * faults_until}; t += from_seconds(dice.magnitude(0.1, 60.0))) history.run_until(t);
    History copy = history;
    ASSERT_EQ(story_of(copy.finish(Instant{plan->options.horizon})), story_of(simulate(plan, seed, 0))) << "seed " << seed;
  }
}

// The sampling of rare faults relies on this.
TEST(InSyncLaws, ABranchHasTheSameOutagesFromThenOn) {
  for (std::uint64_t seed = 0; seed < seeds(500); ++seed) {
    const auto plan = std::make_shared<const Plan>(drawn_world(seed, Disks::may_fail));
    const Instant from{from_seconds(fuzz::Dice(seed, 2).uniform() * seconds(faults_until))};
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
