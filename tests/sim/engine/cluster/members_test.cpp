// Members come and go: healing, learners, a witness, the steps of people, replacements and scaling.
#include <algorithm>
#include <set>

#include <gmock/gmock.h>

#include "models/world/procedures/healing.hpp"
#include "sim/engine/cluster/procedures/procedure_healing.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/worlds.hpp"

namespace nines::world::members_test {

using testing::ElementsAre;
using testing_worlds::at;
using testing_worlds::scripted;
using What = MemberStep::What;
using Refusal = StepOutcome::Refusal;

// One partition with voters on the first brokers, learners on the next ones, and spares on the rest.
Options group_of(std::size_t brokers, std::size_t voters, std::size_t learners = 0, raft::Profile profile = testing_worlds::etcd(raft::PreVote::freshness)) {
  if (profile.membership == raft::Membership::fixed) profile.membership = raft::Membership::single;
  Options o = testing_worlds::cluster(brokers, 3, 1, voters, profile);
  Cluster& cluster = o.clusters[0];
  cluster.load = {10, 512};
  cluster.state_bytes = 50'000'000;
  cluster.members.learners.resize(1);
  cluster.members.spares.resize(1);
  for (std::size_t b = voters; b < brokers; ++b)
    (b < voters + learners ? cluster.members.learners : cluster.members.spares)[0].push_back({BrokerId{b}});
  o.horizon = 1000s;
  return o;
}

failure::ScriptedFault stop(Duration from, int broker, Duration lasts = 1h) { return scripted(from, "stop", {"b" + std::to_string(broker)}, lasts); }

std::set<std::uint32_t> voters_at(const Options& options, const Record& record, Duration time) {
  std::set<std::uint32_t> voters;
  for (const Replica& replica : options.clusters[0].partitions[0]) voters.insert(replica.broker.value);
  for (const VoterChange& change : record.voter_changes) {
    if (change.at <= at(time) && change.votes) voters.insert(change.broker.value);
    if (change.at <= at(time) && !change.votes) voters.erase(change.broker.value);
  }
  return voters;
}

Duration without_quorum(const Record& record) {
  Duration sum{0};
  for (const QuorumLoss& loss : record.quorum_losses) sum += loss.end - loss.start;
  return sum;
}

TEST(Healing, FiveVotersOutlastThreeDeathsInARowUnlessTheLeastNumberForbidsIt) {
  Options o = group_of(5, 5);
  o.clusters[0].members.healing.removes_after = Law::fixed(15s);
  o.script = {stop(100s, 4), stop(200s, 3), stop(300s, 2)};
  const Record healed = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(healed), 0s);
  EXPECT_THAT(voters_at(o, healed, 114s), ElementsAre(0, 1, 2, 3, 4));
  EXPECT_THAT(voters_at(o, healed, 999s), ElementsAre(0, 1));
  o.clusters[0].members.least_voters = 4;
  EXPECT_EQ(without_quorum(simulate(o, 1, 0)), 700s);
}

TEST(Healing, ARemovedVoterDoesNotEndAnOutageByComingBack) {
  Options o = group_of(3, 3);
  o.script = {stop(100s, 0, 200s), stop(200s, 1, 400s)};
  EXPECT_EQ(without_quorum(simulate(o, 1, 0)), 100s);
  o.clusters[0].members.healing = {.replaces_after = {}, .removes_after = Law::fixed(15s), .shift = {}, .stable = 10s};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 400s);
  EXPECT_THAT(voters_at(o, record, 700s), ElementsAre(0, 1, 2));
}

Options removing_for_good() {
  Options o = group_of(5, 5);
  o.clusters[0].members.least_voters = 3;
  o.clusters[0].members.healing.removes_after = Law::fixed(15s);
  o.clusters[0].members.healing.rejoining = Rejoining{.takes = Law::fixed(300s), .shift = {}};
  return o;
}

// hashicorp/vault, pull request 20583.
TEST(Healing, AServerThatCannotRejoinStaysOutUntilPeopleJoinIt) {
  Options o = removing_for_good();
  o.script = {stop(100s, 4, 100s), stop(300s, 3, 100s), stop(300s, 2, 100s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 100s);
  EXPECT_THAT(voters_at(o, record, 499s), ElementsAre(0, 1, 2, 3)) << "without a quorum, nobody else was removed";
  EXPECT_THAT(voters_at(o, record, 510s), ElementsAre(0, 1, 2, 3, 4));
}

TEST(Healing, PeopleBeginAgainIfTheServerStopsWhileItIsOut) {
  Options o = removing_for_good();
  o.script = {stop(100s, 4, 100s), stop(400s, 4, 5s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_THAT(voters_at(o, record, 700s), ElementsAre(0, 1, 2, 3));
  EXPECT_THAT(voters_at(o, record, 715s), ElementsAre(0, 1, 2, 3, 4));
}

TEST(Healing, AServerNeedsNobodyIfItReturnsEmptyOrAScriptAddsIt) {
  Options o = removing_for_good();
  o.script = {scripted(100s, "replace", {"b4"}, 100s), stop(300s, 3, 100s)};
  o.member_steps = {{450s, 0, What::add, BrokerId{3U}}};
  const Record record = simulate(o, 1, 0);
  EXPECT_THAT(voters_at(o, record, 210s), ElementsAre(0, 1, 2, 3, 4));
  EXPECT_THAT(voters_at(o, record, 449s), ElementsAre(0, 1, 2, 4));
  EXPECT_THAT(voters_at(o, record, 460s), ElementsAre(0, 1, 2, 3, 4));
}

TEST(Healing, ALearnerOfTheSameZoneIsPromotedAndOfAnotherOnlyWhileTheZoneIsLost) {
  Options o = group_of(6, 3, 3);
  o.clusters[0].members.healing = {.replaces_after = Law::fixed(15s), .removes_after = {}, .shift = {}, .promotes = true, .by_zones = true};
  o.script = {stop(100s, 0, 100s), scripted(300s, "stop", {"r/b"}, 200s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_THAT(voters_at(o, record, 290s), ElementsAre(1, 2, 3)) << "the vote stays where it is";
  EXPECT_THAT(voters_at(o, record, 490s), ElementsAre(0, 2, 3));
  EXPECT_THAT(voters_at(o, record, 600s), testing::UnorderedElementsAre(1, 2, testing::AnyOf(0, 3))) << "each zone has a voter again";
}

TEST(Healing, AReplicaIsMadeAgainElsewhereAndMovesBack) {
  Options o = group_of(6, 3);
  o.clusters[0].members.healing = {.replaces_after = Law::fixed(60s), .removes_after = {}, .shift = {}, .copies = true, .stable = 50s};
  o.script = {stop(100s, 0, 400s), stop(300s, 1, 30s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 0s);
  EXPECT_THAT(voters_at(o, record, 540s), ElementsAre(1, 2, 3));
  EXPECT_THAT(voters_at(o, record, 600s), ElementsAre(0, 1, 2));
}

TEST(Healing, AnEarlierReplicaDoesNotCountTheSameLossAgain) {
  Options o = group_of(6, 3);
  o.clusters[0].members.healing = {.replaces_after = Law::fixed(20s), .removes_after = {}, .shift = {}, .copies = true, .stable = 10s};
  o.script = {stop(200s, 0, 60s), scripted(400s, "replace", {"r"}, 10s), stop(450s, 0, 60s), stop(600s, 1, 10s), stop(700s, 2, 10s),
              stop(800s, 0, 10s)};
  EXPECT_EQ(simulate(o, 1, 0).data_losses.size(), 1U);
}

// For every state of health: who is wanted belongs to the group's seats, and a healthy cluster wants what people intend.
TEST(Healing, NeverWantsMoreVotersThanIntendedNorAMemberThatItRemoves) {
  const std::vector<ZoneId> zones{ZoneId{0U}, ZoneId{1U}, ZoneId{2U}, ZoneId{0U}, ZoneId{1U}};
  const Lineup intended{all_of(4), all_of(3)};
  for (unsigned rules = 0; rules < 8; ++rules) {
    const Healing healing{
        .replaces_after = {}, .removes_after = {}, .shift = {}, .promotes = (rules & 1U) != 0, .copies = (rules & 2U) != 0, .by_zones = (rules & 4U) != 0};
    EXPECT_EQ(healed(healing, intended, intended.voters, {.to_replace = {}, .to_remove = {}, .stable = all_of(5)}, zones), intended);
    for (Members away = 0; away < 32; ++away)
      for (Members present = 1; present < 32; ++present) {
        const Lineup wanted = healed(healing, intended, present, {.to_replace = away, .to_remove = away, .stable = all_of(5) - away}, zones);
        ASSERT_LE(count(wanted.voters), 3);
        ASSERT_EQ(count((wanted.voters - wanted.members) | (wanted.members & away)), 0);
      }
  }
}

TEST(Learners, DoNotCountForTheQuorum) {
  Options o = group_of(6, 3, 3);
  o.script = {stop(100s, 3), stop(100s, 4), stop(100s, 5, 100s), stop(300s, 0, 200s), stop(400s, 1, 200s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 100s);
  for (const Leadership& lead : record.leaderships) EXPECT_LT(lead.leader.value, 3U);
}

// Broker 1 is away while the leader commits with the witness alone, and comes back when the leader has died.
TEST(Witness, NeverServesButPassesOnWhatOnlyItHas) {
  Options o = group_of(3, 3);
  o.clusters[0].members.witnesses = {BrokerId{2U}};
  o.script = {stop(100s, 1, 100s), stop(200s, 0)};
  for (std::uint64_t seed = 1; seed <= testing_worlds::seeds(20); ++seed) {
    const Record record = simulate(o, seed, 0);
    ASSERT_FALSE(record.outages.empty());
    EXPECT_LT(record.outages.back().end, at(215s)) << seed;
    EXPECT_TRUE(record.data_losses.empty());
    for (const Leadership& lead : record.leaderships) EXPECT_NE(lead.leader.value, 2U);
  }
}

TEST(MemberSteps, AreRefusedByTheProductsChecks) {
  Options o = group_of(6, 3);
  Membership& rules = o.clusters[0].members;
  rules.checks_health = rules.joins_as_voter = true;
  rules.most_learners = 1;
  o.script = {stop(100s, 2), stop(800s, 0), stop(800s, 1)};
  const std::vector<std::tuple<What, unsigned, Refusal>> steps{
      {What::add, 3, Refusal::voter_away},     {What::remove, 1, Refusal::too_few_voters},
      {What::remove, 4, Refusal::no_member},   {What::remove, 2, Refusal::none},
      {What::add, 2, Refusal::is_down},        {What::add, 1, Refusal::is_member},
      {What::add_learner, 3, Refusal::none},   {What::add_learner, 4, Refusal::too_many_learners},
      {What::promote, 1, Refusal::no_learner}, {What::promote, 3, Refusal::none},
      {What::add, 5, Refusal::none},           {What::add, 4, Refusal::no_quorum}};
  for (const auto& [what, broker, refusal] : steps) o.member_steps.push_back({160s + 60s * std::ssize(o.member_steps), 0, what, BrokerId{broker}});
  const Record record = simulate(o, 1, 0);
  ASSERT_EQ(record.step_outcomes.size(), steps.size());
  for (const StepOutcome& outcome : record.step_outcomes) EXPECT_EQ(outcome.refusal, std::get<Refusal>(steps[outcome.step])) << outcome.step;
  EXPECT_THAT(voters_at(o, record, 790s), ElementsAre(0, 1, 3, 5));
}

TEST(MemberSteps, AVoterThatIsAddedBeforeItRunsStopsAClusterOfOneUntilItStarts) {
  for (const char* fault : {"stop", "replace", "pause"}) {
    Options o = group_of(2, 1);
    o.clusters[0].members.replaces_empty = false;
    o.script = {scripted(50s, fault, {"b1"}, 250s)};
    o.member_steps = {{100s, 0, What::add, BrokerId{1U}}};
    EXPECT_EQ(simulate(o, 1, 0).step_outcomes.at(0).refusal, Refusal::is_down) << fault;
    o.clusters[0].members.accepts.add_absent = true;
    const Record record = simulate(o, 1, 0);
    ASSERT_EQ(record.outages.size(), 1U) << fault;
    EXPECT_NEAR(seconds(record.outages[0].end - record.outages[0].start), 203, 3) << fault;
    EXPECT_TRUE(record.data_losses.empty()) << fault;
  }
}

TEST(MemberSteps, ALearnerThatIsAwayIsPromotedOnlyIfItHadCaughtUp) {
  Options o = group_of(3, 1, 1);
  o.clusters[0].members.accepts = {.add_absent = true, .promote_absent = true};
  o.script = {stop(50s, 1, 450s), stop(50s, 2)};
  o.member_steps = {{100s, 0, What::add_learner, BrokerId{2U}}, {200s, 0, What::promote, BrokerId{2U}}, {300s, 0, What::promote, BrokerId{1U}}};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(record.step_outcomes.at(1).refusal, Refusal::is_down);
  EXPECT_THAT(voters_at(o, record, 999s), ElementsAre(0, 1));
  EXPECT_NEAR(seconds(without_quorum(record)), 200, 1);
}

TEST(MemberSteps, RemovingAVoterThatTheQuorumNeedsStopsWritesUntilTheDeadOneIsBack) {
  for (const unsigned removed : {0U, 1U}) {  // One of them leads.
    Options o = group_of(3, 3);
    o.clusters[0].members.accepts.remove_needed = true;
    o.script = {stop(50s, 2, 250s)};
    o.member_steps = {{100s, 0, What::remove, BrokerId{removed}}};
    const Record record = simulate(o, 1, 0);
    ASSERT_FALSE(record.outages.empty());
    EXPECT_NEAR(seconds(record.outages.back().end - record.outages.back().start), 203, 3) << removed;
    EXPECT_THAT(voters_at(o, record, 999s), ElementsAre(1 - removed, 2));
  }
}

// This and the next two were seen with etcd 3.4.23.
TEST(MemberSteps, AVoterThatHasNeverRunDoesNotDelayARemoval) {
  Options o = group_of(4, 3);
  o.clusters[0].members.accepts.add_absent = true;
  o.script = {stop(50s, 3)};
  o.member_steps = {{100s, 0, What::add, BrokerId{3U}}, {200s, 0, What::remove, BrokerId{0U}}};
  EXPECT_THAT(voters_at(o, simulate(o, 1, 0), 210s), ElementsAre(1, 2, 3));
}

TEST(MemberSteps, AVoterThatHasNeverRunHasLostNoData) {
  Options o = group_of(4, 3);
  o.clusters[0].members.accepts.add_absent = true;
  o.last_replicas = {{.cluster = 0, .shift = {}, .detection = Law::fixed(1h), .decision = Law::fixed(1h), .force = Law::fixed(1h)}};
  o.script = {stop(50s, 3, 250s), scripted(200s, "replace", {"b1"}, 1h)};
  o.member_steps = {{100s, 0, What::add, BrokerId{3U}}};
  EXPECT_LT(simulate(o, 1, 0).outages.back().end, at(310s));
}

TEST(MemberSteps, TheOnlyMemberStartsEmptyAlthoughNobodyReplacesMembers) {
  Options o = group_of(1, 1);
  o.clusters[0].members.replaces_empty = false;
  o.script = {scripted(100s, "replace", {"b0"}, 10s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_LT(record.outages.at(0).end, at(115s));
  EXPECT_EQ(record.data_losses.size(), 1U);
}

TEST(ReplaceMember, CountsOnlyAfterPeopleAndTheCopyWhichNeedsAQuorum) {
  Options o = group_of(3, 3);
  o.member_replacements = {{.cluster = 0, .by = MemberReplacement::By::people, .shift = {}, .takes = Law::fixed(100s), .copy = 200s}};
  o.script = {scripted(100s, "replace", {"b2"}, 10s), stop(300s, 1, 150s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 150s);
  std::vector<Instant> steps;
  for (const Step& step : record.steps) steps.push_back(step.at);
  EXPECT_THAT(steps, ElementsAre(at(100s), at(110s), at(210s), at(560s)));
}

TEST(LostMajority, HalfOfTheVotersAreForcedWhereAQuorumMustAddMembers) {
  Options o = group_of(4, 4);
  o.last_replicas = {{.cluster = 0, .shift = {}, .detection = Law::fixed(100s), .decision = Law::fixed(100s), .force = Law::fixed(100s)}};
  o.script = {scripted(100s, "replace", {"r/a"}, 10s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 300s);
  EXPECT_TRUE(record.data_losses.empty());
  EXPECT_THAT(voters_at(o, record, 999s), ElementsAre(0, 1, 2, 3));
}

// Broker 3 takes the replica of broker 0, in the same zone. Its copy takes 100 s from 160 s on.
Options scaling(bool joins_as_voter) {
  raft::Profile profile = testing_worlds::zeebe();
  profile.membership = raft::Membership::joint;
  Options o = group_of(4, 3, 0, profile);
  o.clusters[0].state_bytes = 5'000'000'000;
  o.clusters[0].members.joins_as_voter = joins_as_voter;
  o.member_steps = {{.at = 100s, .what = What::scale, .from = 3, .to = 4, .placement = {{{BrokerId{1U}, 3}, {BrokerId{2U}, 2}, {BrokerId{3U}, 1}}}}};
  return o;
}

TEST(Scale, MovesAReplicaAndItsLeadership) {
  const Options o = scaling(true);
  const Record record = simulate(o, 1, 0);
  EXPECT_EQ(without_quorum(record), 0s);
  EXPECT_THAT(voters_at(o, record, 200s), ElementsAre(0, 1, 2, 3));
  EXPECT_THAT(voters_at(o, record, 400s), ElementsAre(1, 2, 3));
  EXPECT_EQ(record.leaderships.back().leader.value, 1U);
  ASSERT_EQ(record.steps.size(), 3U);
  EXPECT_EQ(record.steps.back().partitions, 1U);
}

TEST(Scale, AZoneWithTheOldAndTheNewReplicaTakesTheQuorumOnlyIfTheNewOneVotesAtOnce) {
  for (const bool joins_as_voter : {true, false}) {
    Options o = scaling(joins_as_voter);
    o.script = {scripted(200s, "stop", {"r/a"}, 300s)};
    const Record record = simulate(o, 1, 0);
    EXPECT_EQ(without_quorum(record), joins_as_voter ? 300s : 0s);
    EXPECT_THAT(voters_at(o, record, 999s), ElementsAre(1, 2, 3));
  }
}

}  // namespace nines::world::members_test
