// Tests how a scenario writes learners, witnesses, healing and the steps of people, and what the reader says to mistakes in them.
#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace members_schema_test {

using testing::HasSubstr;
using testing::Not;
using What = world::MemberStep::What;

constexpr const char* etcd = "profile: etcd-3.6, brokers: 4, replication: 3";
constexpr const char* zeebe = "profile: zeebe-8.9, brokers: 4, partitions: 4, replication: 3";

Result<Scenario> read(const std::string& cluster, const std::string& more = "") {
  return read_scenario(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: members}\n"
      "topology: {regions: [{name: us-east-1, zones: [a, b, c]}], nodePools: {pool: {zones: us-east-1/*, nodes: 18}}}\n" +
          (cluster.empty() ? "" : "cluster: {" + cluster + ", load: none}\n") + more,
      "members.yaml", catalogs());
}

std::string errors_of(const std::string& cluster, const std::string& more = "") {
  const auto scenario = read(cluster, more);
  return scenario ? "" : lines(scenario.error());
}

std::string warnings_of(const std::string& cluster, const std::string& more = "") {
  const auto scenario = read(cluster, more);
  EXPECT_TRUE(scenario) << lines(scenario.error());
  return scenario ? lines(scenario->warnings) : "";
}

std::string with(const char* cluster, const std::string& keys) { return cluster + (", " + keys); }
std::string script(const std::string& entry) { return "script: [{at: 1h, " + entry + "}]\n"; }

TEST(MembersInAScenario, LearnersRunOnSomeOfTheBrokers) {
  EXPECT_EQ(read(with(etcd, "learners: 1")).value().clusters[0].learners, 1);
  EXPECT_EQ(errors_of(with(etcd, "learners: 2")),
            "5:68: 'brokers' includes the learners. With 3 voters, write 'brokers: 5' and give the node pool as many nodes\n");
  EXPECT_THAT(errors_of("profile: consul-1, brokers: 17, replication: 3, learners: 14"), HasSubstr("voters and learners together, not 17"));
}

TEST(MembersInAScenario, WitnessesAreAMinorityOfTheVoters) {
  EXPECT_EQ(read("profile: tikv, brokers: 5, replication: 5, witness: 2").value().clusters[0].witnesses, 2);
  EXPECT_THAT(errors_of("profile: tikv, brokers: 4, replication: 4, witness: 2"), HasSubstr("Write 'replication: 5' or more"));
}

TEST(MembersInAScenario, AProductSaysWhatItLacks) {
  EXPECT_THAT(warnings_of(with(zeebe, "learners: 1")), HasSubstr("has no brokers without a vote"));
  EXPECT_THAT(warnings_of("profile: etcd-3.5, brokers: 5, replication: 3, learners: 2"),
              HasSubstr("allows at most one member without a vote, not 2"));
  EXPECT_THAT(warnings_of(with(etcd, "witness: 1")), HasSubstr("etcd has no witness"));
  EXPECT_THAT(warnings_of(with(etcd, "learners: 1, promotion: redundancy-zones")), HasSubstr("etcd has no redundancy zones"));
  EXPECT_THAT(warnings_of(with(etcd, "selfHealing: {}")), HasSubstr("'selfHealing' has no effect"));
  EXPECT_THAT(warnings_of(with(etcd, "selfHealing: off")), Not(HasSubstr("selfHealing")));
  EXPECT_EQ(warnings_of("profile: consul-1, brokers: 6, replication: 3, learners: 3, promotion: redundancy-zones, selfHealing: {minQuorum: 3}"), "");
}

TEST(MembersInAScenario, KeysWithoutEffectAreWarnedOf) {
  EXPECT_THAT(warnings_of(with(etcd, "promotion: by-hand")), HasSubstr("'promotion' has no effect without 'learners'"));
  EXPECT_THAT(warnings_of("profile: tikv, brokers: 4, replication: 3, selfHealing: {minQuorum: 3}"), HasSubstr("'minQuorum' has no effect"));
  EXPECT_THAT(warnings_of(etcd, "operations: {memberReplacement: {by: nobody, takes: 1h}}\n"), HasSubstr("'takes' has no effect if nobody does it"));
}

TEST(AnEntryOfAScript, IsEitherAFaultOrAStep) {
  EXPECT_THAT(errors_of(etcd, script("on: broker-0")), HasSubstr("'fault' is missing. For a membership change, write 'do'"));
  EXPECT_THAT(errors_of(etcd, script("do: remove, fault: stop, on: broker-0")), HasSubstr("'fault' describes a fault"));
  EXPECT_THAT(errors_of(etcd, script("do: remove, on: broker-0, for: 1h")), HasSubstr("'for' describes a fault"));
  EXPECT_THAT(errors_of(etcd, script("do: remove")), HasSubstr("'on' is missing"));
  EXPECT_THAT(errors_of(etcd, script("fault: stop")), HasSubstr("'on' is missing"));
  EXPECT_THAT(errors_of(zeebe, script("do: scale")), HasSubstr("'brokers' is missing"));
  EXPECT_THAT(errors_of(etcd, script("do: add, on: broker-3, brokers: 4")), HasSubstr("'brokers' applies only to 'do: scale'"));
  EXPECT_THAT(errors_of(etcd, script("fault: stop, on: broker-3, movePartitions: false")), HasSubstr("'movePartitions' applies only to 'do: scale'"));
  EXPECT_THAT(errors_of(etcd, script("do: promot")), testing::AllOf(HasSubstr("promote"), Not(HasSubstr("is missing"))));
}

TEST(StepsOfAScript, AreInTheOrderOfTime) {
  const Scenario scenario =
      read(etcd, "script: [{at: 3h, do: remove, on: broker-0}, {at: 1h, do: add-learner, on: broker-3}, {at: 2h, do: promote, on: broker-3}]\n").value();
  std::vector<What> steps;
  for (const world::MemberStep& step : scenario.member_steps) steps.push_back(step.what);
  EXPECT_THAT(steps, testing::ElementsAre(What::add_learner, What::promote, What::remove));
  EXPECT_EQ(scenario.member_steps.front().broker, BrokerId{3});
  EXPECT_TRUE(scenario.script.empty());
}

TEST(StepsOfAScript, ChangeOneBrokerOfOneGroup) {
  for (const std::string on : {"broker-4", "[broker-0, broker-1]", "us-east-1a"})
    EXPECT_THAT(errors_of(etcd, script("do: remove, on: " + on)), HasSubstr("expected one broker, 'broker-0' to 'broker-3'")) << on;
  EXPECT_THAT(errors_of(zeebe, script("do: remove, on: broker-0")), HasSubstr("write 'do: scale' for others"));
  EXPECT_THAT(errors_of(with(etcd, "raft: {membership: fixed}"), script("do: add, on: broker-3")), HasSubstr("the members are fixed"));
  EXPECT_THAT(errors_of("profile: zeebe-8.9, brokers: 4, replication: 3", script("do: add-learner, on: broker-3")),
              HasSubstr("has no members without a vote"));
}

TEST(StepsOfAScript, NameTheirClusterIfThereAreSeveral) {
  const std::string two = std::string("clusters: {orders: {") + zeebe + "}, keys: {" + etcd + "}}\n";
  EXPECT_EQ(read("", two + script("do: add, on: keys/3")).value().member_steps.at(0).cluster, 1);
  EXPECT_EQ(read("", two + script("do: scale, brokers: 6, on: orders")).value().member_steps.at(0).to, 6);
  EXPECT_THAT(errors_of("", two + script("do: add, on: broker-3")), HasSubstr("expected one broker, 'orders/0' to 'orders/3'"));
  EXPECT_THAT(errors_of("", two + script("do: scale, brokers: 6")), HasSubstr("expected the name of a cluster: 'on: orders'"));
}

TEST(ScalingInAScript, IsRefusedWhereItCannotWork) {
  const std::string to_six = script("do: scale, brokers: 6");
  EXPECT_THAT(errors_of(etcd, to_six), HasSubstr("write 'do: add' or 'do: remove' for each"));
  EXPECT_THAT(errors_of(with(zeebe, "raft: {membership: fixed}"), to_six), HasSubstr("the members are fixed"));
  EXPECT_THAT(errors_of("profile: zeebe-8.9, brokers: 1, replication: 1, placement: {fixed: [{partition: 1, replicas: [{broker: 0, priority: 1}]}]}", to_six),
              HasSubstr("scaling needs a placement that follows from the number of brokers"));
  EXPECT_THAT(errors_of(with(zeebe, "witness: 1"), to_six), HasSubstr("a cluster with learners or a witness cannot be scaled"));
  EXPECT_THAT(errors_of(zeebe, script("do: scale, brokers: 2")), HasSubstr("a replication factor of 3 needs as many brokers"));
  EXPECT_THAT(errors_of("profile: zeebe-8.9, brokers: 9, replication: 9", script("do: scale, brokers: 18")), HasSubstr("scale in fewer steps"));
}

TEST(ScalingInAScript, WarnsOfWhatItAssumesOrCannotChange) {
  EXPECT_THAT(warnings_of(zeebe, script("do: scale, brokers: 6")), HasSubstr("the bill includes the brokers that this script adds"));
  EXPECT_THAT(warnings_of(zeebe, script("do: scale, brokers: 3")), Not(HasSubstr("that this script adds")));
  EXPECT_THAT(warnings_of(zeebe, script("do: scale, brokers: 4")), HasSubstr("the cluster already has this number of brokers"));
  EXPECT_THAT(warnings_of(zeebe, script("do: scale, brokers: 6, movePartitions: false")),
              HasSubstr("new brokers have no effect unless partitions move"));
  EXPECT_THAT(warnings_of(with(zeebe, "spread: scheduler"), script("do: scale, brokers: 6")), HasSubstr("is assumed to be pinned"));
}

TEST(ScalingInAScript, WithoutMovingPartitionsStopsTheLastBrokers) {
  const Scenario scenario = read(zeebe, script("do: scale, brokers: 2, movePartitions: false")).value();
  EXPECT_TRUE(scenario.member_steps.empty());
  std::vector<std::string> stopped;
  for (const failure::ScriptedFault& fault : scenario.script) stopped.push_back(fault.on.at(0));
  EXPECT_THAT(stopped, testing::ElementsAre(testing::EndsWith("/3"), testing::EndsWith("/2")));
}

}  // namespace members_schema_test
}  // namespace nines::scenarios
