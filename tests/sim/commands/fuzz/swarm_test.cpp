// The swarm: a run follows from its seed, everything that can be done is done, the core stands it, and a finding is made small.
#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include <gtest/gtest.h>

#include "sim/commands/fuzz/dice.hpp"
#include "sim/commands/fuzz/faults.hpp"
#include "sim/commands/fuzz/shrink.hpp"
#include "tests/sim/commands/fuzz/swarm.hpp"
#include "tests/support/worlds.hpp"

namespace nines::fuzz {
namespace swarm_test {

using swarm::profiles;

TEST(Swarm, ARunFollowsFromItsPlan) {
  const std::vector<raft::Profile> some = profiles();
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const Plan a = draw_plan(seed, some, Rules::also_mixed), b = draw_plan(seed, some, Rules::also_mixed);
    ASSERT_EQ(story_of(a, 1'000'000), story_of(b, 1'000'000)) << "seed " << seed;
  }
}

// Drawing subsets is the point: most seeds leave most kinds out, and each kind is left out somewhere.
TEST(Swarm, EverySeedLeavesKindsOut) {
  const std::vector<raft::Profile> some = profiles();
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    std::set<std::uint8_t> kinds;
    for (const Action& action : draw_plan(seed, some, Rules::also_mixed).actions) kinds.insert(action.kind);
    EXPECT_LT(kinds.size(), faults().size()) << "seed " << seed;
  }
}

// A majority that is never made whole again cannot be live: the finding is real, small, and told.
TEST(Shrinking, TakesAwayWhatDoesNotMatter) {
  const std::vector<raft::Profile> some{testing_worlds::raft_paper()};
  Plan plan = draw_plan(3, some, Rules::of_profiles);
  ASSERT_GT(plan.actions.size(), 20u);
  plan.core = 0;  // Everybody is stopped for good.
  const Outcome outcome = run_plan(plan);
  ASSERT_TRUE(outcome.finding);
  EXPECT_EQ(outcome.finding->property, "liveness");
  const Plan small = shrink(plan, *outcome.finding, 500);
  EXPECT_TRUE(small.actions.empty());
  EXPECT_NE(story_of(small, 50).find("the other members stop permanently"), std::string::npos);
}

TEST(Shrinking, EndsWhenItIsToldTo) {
  const std::vector<raft::Profile> some{testing_worlds::raft_paper()};
  Plan plan = draw_plan(3, some, Rules::of_profiles);
  plan.core = 0;
  const Outcome outcome = run_plan(plan);
  ASSERT_TRUE(outcome.finding);
  const Plan same = shrink(plan, *outcome.finding, 500, [] { return true; });
  EXPECT_EQ(same.actions.size(), plan.actions.size());
  int asked = 0;
  const Plan smaller = shrink(plan, *outcome.finding, 500, [&] { return ++asked > 4; });
  EXPECT_FALSE(smaller.actions.empty());
  EXPECT_LT(smaller.actions.size(), plan.actions.size());
}

// Three voters and a spare without faults.
Plan quiet_plan() {
  Plan plan;
  plan.profile = testing_worlds::raft_paper();
  plan.profile.membership = raft::Membership::joint;
  plan.members = 4;
  plan.configuration.incoming = quorum::first_members(3);
  plan.core = quorum::first_members(4);
  plan.hostile = 20s;
  plan.patience = patience_for(plan.profile, plan.members);
  return plan;
}

std::uint64_t times(const Outcome& outcome, Turn turn) { return outcome.coverage.taken[static_cast<std::size_t>(turn)]; }

TEST(Procedures, EachEndsInAGroupWithoutFaults) {
  constexpr std::array ends{Turn::replaced_as_learner, Turn::replaced_as_voter, Turn::removed_voter_returns,
                            Turn::learner_takes_over,  Turn::replica_moved,     Turn::leader_moved};
  ASSERT_EQ(first_procedure + ends.size(), faults().size());
  for (std::uint64_t seed = 0; seed < 16 * ends.size(); ++seed) {
    Plan plan = quiet_plan();
    plan.seed = seed;
    const auto kind = static_cast<std::uint8_t>(first_procedure + seed % ends.size());
    plan.actions.push_back({.at = Instant{2s}, .kind = kind, .word = Dice(seed, 0).word(), .lasts = 15s, .strength = 0.2});
    const Outcome outcome = run_plan(plan);
    ASSERT_FALSE(outcome.finding) << "seed " << seed << ": " << outcome.finding->what;
    ASSERT_EQ(times(outcome, ends[seed % ends.size()]), 1u) << story_of(plan, 60);
    const bool empties = faults()[kind].hold == Hold::replace_as_learner || faults()[kind].hold == Hold::replace_as_voter;
    EXPECT_EQ(story_of(plan, 60).find("is emptied") != std::string::npos, empties);
  }
}

// The leader's disk hangs, so only the witness has its last entry on disk. Then the leader crashes.
TEST(Procedures, AWitnessWithTheNewestLogHoldsUpTheGroupUnlessItStandsIn) {
  Plan plan = quiet_plan();
  plan.members = 2;
  plan.core = plan.configuration.incoming = quorum::first_members(2);
  plan.configuration.witnesses = quorum::member(1);
  const auto row = [](std::string_view name) {
    return static_cast<std::uint8_t>(std::find_if(faults().begin(), faults().end(), [&](const Fault& one) { return one.name == name; }) - faults().begin());
  };
  plan.demand.informed = 1;
  plan.actions = {{.at = Instant{2s}, .kind = row("hung-disk-leader"), .lasts = 100ms},
                  {.at = Instant{2010ms}, .kind = row("client-write")},
                  {.at = Instant{2050ms}, .kind = row("crash-leader"), .lasts = 100ms}};
  EXPECT_EQ(times(run_plan(plan), Turn::held_up), 1u);
  plan.witnesses_stand_in = true;
  const Outcome outcome = run_plan(plan);
  EXPECT_EQ(times(outcome, Turn::converged), 1u);
  EXPECT_EQ(times(outcome, Turn::witness_stands_in), 1u);
  EXPECT_EQ(times(outcome, Turn::witness_hands_over), 1u);
}

TEST(Faults, AGripHoldsOnlyMembersOfTheGroup) {
  for (const Fault& fault : faults())
    for (raft::Member members = 1; members <= 7; ++members)
      for (std::uint64_t word = 1; word < 2000; word += 7) {
        const std::array<std::uint8_t, raft::max_members> zone{0, 1, 2, 0, 1, 2, 0};
        const Grip grip = take(fault.whom, word * 0x9e3779b97f4a7c15ull, {members, word % 2 == 0 ? raft::nobody : raft::Member{0}, zone});
        ASSERT_EQ(grip.members >> members, 0) << fault.name;
        for (raft::Member from = 0; from < raft::max_members; ++from) {
          ASSERT_EQ(grip.links[from] >> members, 0) << fault.name;
          ASSERT_EQ(grip.links[from] >> from & 1, 0) << fault.name << ": a link to itself";
          ASSERT_TRUE(from < members || grip.links[from] == 0) << fault.name;
        }
      }
}

}  // namespace swarm_test
}  // namespace nines::fuzz
