// Which stops end the holder of the data, by platform, and what the reader accepts.
#include "scenarios/reader/schema/data_lifetime.hpp"

#include <gmock/gmock.h>

#include "sim/run/source/source.hpp"

namespace nines::scenarios::data_lifetime_test {

using failure::Effect;
using failure::Scope;
using testing::HasSubstr;

Result<Scenario> read(const std::string& disk, const std::string& rest = "", const std::string& second_disk = "") {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: s}\ntopology:\n  regions: [{name: eu-west-1, zones: [a, b, c]}]\n"
      "  nodePools:\n    one: {zones: eu-west-1/*, nodes: 3, disk: {" +
      disk +
      "}}\n"
      "    two: {zones: eu-west-1/*, nodes: 3, disk: {" +
      (second_disk.empty() ? disk : second_disk) +
      "}}\n"
      "cluster: {profile: etcd-3.5, nodePool: [one, two], brokers: 3, replication: 3}\n" +
      rest;
  return read_scenario(text, "s.yaml", embedded_catalogs());
}

Effect effect_of(const Scenario& scenario, const char* name) { return std::ranges::find(scenario.faults, name, &failure::Mode::name)->effect; }

TEST(DataLifetime, OnlyKubernetesEvictsThePodsOfAMachineThatIsDown) {
  const DataLifetime pods(read("lifetime: pod").value()), compose(read("lifetime: pod", "operations: {platform: vm}\n").value());
  EXPECT_EQ(pods.effect_of(Effect::stop, Scope::node), Effect::stop_empty);
  EXPECT_EQ(compose.effect_of(Effect::stop, Scope::node), Effect::stop);
  EXPECT_EQ(compose.effect_of(Effect::planned_stop, Scope::node), Effect::planned_stop);
  EXPECT_EQ(compose.effect_of(Effect::planned_stop, Scope::broker), Effect::planned_empty);
}

TEST(DataLifetime, EcsReplacesATaskThatHasCrashed) {
  EXPECT_EQ(effect_of(read("lifetime: pod").value(), "broker-crash"), Effect::stop);
  EXPECT_EQ(effect_of(read("lifetime: pod", "operations: {platform: ecs}\n").value(), "broker-crash"), Effect::stop_empty);
}

TEST(DataLifetime, MemoryEndsWithEachStopOfItsMachine) {
  const Scenario scenario = read("type: memory", "operations: {platform: vm}\n").value();
  EXPECT_EQ(effect_of(scenario, "region-outage"), Effect::stop_empty);
  EXPECT_EQ(effect_of(scenario, "node-patching"), Effect::planned_empty);
  EXPECT_EQ(effect_of(scenario, "broker-crash"), Effect::stop);
}

TEST(DataLifetime, AModeMaySayWhatItEnds) {
  EXPECT_EQ(effect_of(read("lifetime: pod", "faults: {node-loss: {ends: container}}\n").value(), "node-loss"), Effect::stop);
  EXPECT_EQ(effect_of(read("lifetime: node", "faults: {node-patching: {ends: node}}\n").value(), "node-patching"), Effect::planned_empty);
  EXPECT_THAT(read("lifetime: pod", "faults: {vm-pause: {ends: pod}}\n").error().front().what, HasSubstr("stop and planned-stop"));
}

TEST(DataLifetime, AScriptThatNamesAnEffectFollowsItToo) {
  const Scenario scenario =
      read("lifetime: pod", "script: [{at: 1h, fault: stop, on: broker-0, for: 1min}, {at: 2h, fault: stop, on: one-0, for: 1h}]\n").value();
  EXPECT_EQ(failure::effect_of(scenario.script.at(0), scenario.faults), Effect::stop);
  EXPECT_EQ(failure::effect_of(scenario.script.at(1), scenario.faults), Effect::stop_empty);
}

TEST(DataLifetime, OnlyNodesAndVolumesAreKeptApart) {
  const Scenario mixed = read("lifetime: node", "", "lifetime: volume").value();
  EXPECT_EQ(effect_of(mixed, "one/node-replacement"), Effect::replace);
  EXPECT_EQ(effect_of(mixed, "node-replacement"), Effect::stop);
  const Scenario shortened = read("lifetime: pod", "", "lifetime: volume").value();
  EXPECT_EQ(effect_of(shortened, "rolling-upgrade"), Effect::planned_empty);
  EXPECT_THAT(shortened.warnings, testing::Contains(testing::Field(&Error::what, HasSubstr("'two' has a different lifetime"))));
}

}  // namespace nines::scenarios::data_lifetime_test
