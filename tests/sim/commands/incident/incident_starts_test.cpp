// Starts in incidents: the outage that clients see, and the words of the answer.
#include "sim/commands/incident/incident_starts.hpp"

#include <gmock/gmock.h>

#include "sim/commands/incident/incident_facts.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::incident_starts_test {

using testing::HasSubstr;

// Few commands are simulated. The starts follow from the cluster's own load.
Played played(const std::string& name, const std::vector<Setting>& settings, std::vector<failure::ScriptedFault> script) {
  const auto source = Source::open(name, settings);
  if (!source) throw std::runtime_error(source.error().errors.front().what);
  Incident incident;
  incident.script = std::move(script);
  incident.length = 7min;
  incident.load = default_load(source->scenario().clusters[0]);
  incident.load.rates = {{Instant{}, 3}};
  return play(source->scenario(), incident, 1).value();
}

Played restarted(const char* state, Duration at) {
  return played("camunda-three-zones", {{"cluster.state", state}}, {{.at = at, .mode = "stop", .on = {"cluster"}, .duration = 10s}});
}

double outage_s(const Played& history) { return seconds(longest_gap(history.timeline).length()); }

// camunda/camunda, issue 13775, and Zeebe chaos days, 2026-03-19.
TEST(IncidentStarts, ARestartGrowsWithStateAndLog) {
  const Played both = restarted("7GiB", 280s);
  EXPECT_NEAR(outage_s(both), 10 + 32 + 38 + 3, 4);
  EXPECT_NEAR(outage_s(restarted("10MiB", 280s)), 10 + 38 + 3, 4);
  EXPECT_NEAR(outage_s(restarted("7GiB", 310s)), 10 + 32 + 1 + 3, 4);
  EXPECT_EQ(longest_start_words(both), "70 s, starting at 4:50. This time includes 32 s to load the state and 38 s to replay the log");
  EXPECT_THAT(start_lines(both), testing::ElementsAre(HasSubstr("after the stop of cluster")));
}

// Leaders send their export position every 15 s (Zeebe ExporterDirectorContext.java).
TEST(IncidentStarts, ANewLeaderExportsAtMostFifteenSecondsAgain) {
  const Played history = played("camunda-three-zones", {}, {{.at = 190s, .mode = "stop", .on = {"cluster/1"}, .duration = 100s}});
  EXPECT_GT(exported_again_s(history), 5);
  EXPECT_LE(exported_again_s(history), 15);
}

// hashicorp/consul, issue 9609: the second server stops while the first still receives 4 GiB.
TEST(IncidentStarts, AFollowerThatReceivesASnapshotLeavesNoQuorum) {
  const auto under = [](const char* load) {
    return played("etcd-three-zones", {{"cluster.profile", "consul-1"}, {"cluster.state", "4GiB"}, {"cluster.load.appends", load}},
                  {{.at = 10s, .mode = "stop", .on = {"cluster/2"}, .duration = 3min}, {.at = 200s, .mode = "stop", .on = {"cluster/0"}, .duration = 3min}});
  };
  const Played light = under("80/s");
  EXPECT_GT(outage_s(light), 60);
  EXPECT_THAT(longest_start_words(light).value(), HasSubstr("to receive a snapshot"));
  // Under the higher load, the log behind the snapshot is gone before the snapshot has arrived.
  const Played heavy = under("1000/s");
  EXPECT_GT(outage_s(heavy), 60);
  EXPECT_THAT(longest_start_words(heavy).value(), HasSubstr("the leader deletes its log"));
}

}  // namespace nines::scenarios::incident_starts_test
