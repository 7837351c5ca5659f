// A fault that is repeated has independent outcomes, also where terms, log indices or the numbers of chunks begin anew each time.
#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tests/support/worlds.hpp"

namespace nines::world::group_draws_test {

using testing_worlds::scripted;

constexpr Duration period = 600s;  // A multiple of every heartbeat and tick, so that only random draws can tell two repetitions apart.
constexpr int repetitions = 20;

// Ticks are left out, because each process draws their phase anew. That would hide other draws that repeat.
std::vector<raft::Profile> profiles() {
  std::vector<raft::Profile> all{testing_worlds::raft_paper(), testing_worlds::kraft(), testing_worlds::zeebe()};
  for (raft::Profile& profile : all) profile.membership = raft::Membership::joint;
  return all;
}

// One partition on links with random delays. Without load, its log has the same length after each repetition.
Options cluster(const raft::Profile& profile, std::size_t brokers) {
  Options o = testing_worlds::cluster(brokers, brokers, 1, brokers, profile);
  o.topology.same_region = o.topology.other_region = testing_worlds::jittered_delay(5ms);
  o.horizon = (repetitions + 1) * period;
  return o;
}

void repeat(Options& o, Duration at, const std::string& effect, const std::string& on, Duration lasts) {
  for (int i = 1; i <= repetitions; ++i) o.script.push_back(scripted(i * period + at, effect, {on}, lasts));
}

// Each delay is one of 65,536 values and each outcome depends on several, so two of 20 outcomes are equal in less than 1 of 300 runs. Three pairs
// are in less than 1 of 10^8. With draws that repeat, there are at most a few different outcomes.
void expect_different(const std::vector<Duration>& outcomes) {
  ASSERT_EQ(outcomes.size(), repetitions);
  EXPECT_GE(std::set(outcomes.begin(), outcomes.end()).size(), repetitions - 2);
}

// For each repetition, when its last outage ended.
std::vector<Duration> recoveries(const Record& record) {
  std::vector<Duration> ends(repetitions);
  for (const Outage& outage : record.outages)
    ends.at(static_cast<std::size_t>((outage.end - Instant{}) / period) - 1) = (outage.end - Instant{}) % period;
  return ends;
}

class RepeatedFault : public testing::TestWithParam<std::uint64_t> {};

TEST_P(RepeatedFault, ThatEmptiesAllDisksEndsInAnotherElection) {
  for (const raft::Profile& profile : profiles()) {
    SCOPED_TRACE(profile.name);
    Options o = cluster(profile, 3);
    repeat(o, 0s, "replace", "r", 60s);
    expect_different(recoveries(simulate(o, GetParam(), 0)));
  }
}

TEST_P(RepeatedFault, ThatNeedsARestoreEndsInAnotherElection) {
  for (const raft::Profile& profile : profiles()) {
    SCOPED_TRACE(profile.name);
    Options o = cluster(profile, 3);
    BackupRestore& restore = o.restores.emplace_back();
    restore.detection = restore.decision = restore.download = restore.start = Law::fixed(30s);
    repeat(o, 0s, "replace", "r", 60s);
    const Record record = simulate(o, GetParam(), 0);
    ASSERT_EQ(record.restorations.size(), repetitions);
    expect_different(recoveries(record));
  }
}

// All disks are emptied first, so that the survivors have the same terms each time.
TEST_P(RepeatedFault, ThatNeedsAForcedMajorityEndsInAnotherElection) {
  for (const raft::Profile& profile : profiles()) {
    SCOPED_TRACE(profile.name);
    Options o = cluster(profile, 5);
    o.last_replicas = {{.cluster = 0, .shift = {}, .detection = Law::fixed(30s), .decision = Law::fixed(20s), .force = Law::fixed(10s)}};
    for (int i = 1; i <= repetitions; ++i) {
      o.script.push_back(scripted(i * period, "replace", {"r"}, 10s));
      for (const char* broker : {"b0", "b1", "b2"}) o.script.push_back(scripted(i * period + 200s, "replace", {broker}, 200s));
    }
    std::vector<Duration> outcomes;
    for (const Rescue& rescue : simulate(o, GetParam(), 0).rescues)
      if (rescue.forced != never) outcomes.push_back(rescue.writable - rescue.forced);
    expect_different(outcomes);
  }
}

// The time that a follower of the first leader needs for a snapshot of 20 chunks, after each start.
std::vector<Duration> transfers(const Options& o, std::uint64_t seed) {
  testing_worlds::Stage stage(o, seed);
  Group& group = stage.world.group(PartitionId{0U});
  raft::Output scratch;
  std::vector<Duration> times;
  for (int i = 1; i <= repetitions; ++i) {
    stage.run_until(testing_worlds::at(i * period + 60s + 1ns));
    const auto is_receiving = [&] { return group.core(group.writer()).progress(2).pending_snapshot != 0; };
    while (!is_receiving()) group.advance_by_one(*stage.plan, scratch);
    const Instant began = group.now();
    while (is_receiving()) group.advance_by_one(*stage.plan, scratch);
    times.push_back(group.now() - began);
  }
  return times;
}

TEST_P(RepeatedFault, ThatReplacesAMemberInOneTermHasAnotherTransfer) {
  Options o = cluster(testing_worlds::zeebe(), 3);
  o.fidelity = Fidelity::full;
  o.clusters[0].state_bytes = 20'000;
  o.clusters[0].profile.snapshots.chunk_bytes = 1000;
  repeat(o, 0s, "replace", "b2", 60s);
  expect_different(transfers(o, GetParam()));
}

INSTANTIATE_TEST_SUITE_P(Seeds, RepeatedFault, testing::Values(1, 2, 3), testing::PrintToStringParamName());

}  // namespace nines::world::group_draws_test
