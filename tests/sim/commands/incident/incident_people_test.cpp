// Tests how the manual steps in an incident are reported: as a table in order of time, and as a sentence.
#include "sim/commands/incident/incident_people.hpp"

#include <gtest/gtest.h>

#include <string>

#include "sim/commands/incident/incident_report.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace incident_people_test {

Played played(const std::string& name, std::vector<failure::ScriptedFault> faults, Duration length, double per_s, const std::vector<Setting>& settings = {}) {
  const Scenario scenario = library(name, settings);
  Incident incident;
  incident.name = "test";
  incident.script = std::move(faults);
  incident.length = length;
  incident.load = default_load(scenario.clusters[0]);
  incident.load.rates = {{Instant{}, per_s}};
  auto out = play(scenario, incident, 1);
  EXPECT_TRUE(out);
  return std::move(*out);
}

std::string told(const analysis::Table& sheet) {
  std::string all;
  for (const auto& row : sheet.rows) all += row[1].text + '\n';
  return all;
}

void expect_in_order(const analysis::Table& sheet) {
  for (std::size_t r = 1; r < sheet.rows.size(); ++r) EXPECT_LE(*sheet.rows[r - 1][0].value, *sheet.rows[r][0].value);
}

TEST(IncidentPeople, GoBackToABackup) {
  const Played story = played("camunda-single-node-backups", {{.at = 60s, .mode = "replace", .on = {"us-east-1/a"}, .duration = 60s}}, 35min, 2);
  const auto sheet = steps_sheet(story);
  ASSERT_TRUE(sheet);
  expect_in_order(*sheet);
  ASSERT_EQ(sheet->rows.size(), 6u) << told(*sheet);
  EXPECT_NEAR(*sheet->rows[0][0].value, 60, 1e-6);
  EXPECT_NEAR(*sheet->rows[1][0].value, 60 + 300, 1e-6);  // Detection and decision take five minutes each.
  EXPECT_NEAR(*sheet->rows[2][0].value, 60 + 600, 1e-6);
  EXPECT_NE(sheet->rows[2][1].text.find("to restore the backup taken"), std::string::npos);
  EXPECT_EQ(sheet->rows[5][1].text, "all partitions accept writes again");
  const auto lines = people_lines(story);
  ASSERT_EQ(lines.size(), 1u);
  EXPECT_NE(lines[0].find("operators decide to restore the backup taken"), std::string::npos) << lines[0];
  EXPECT_NE(lines[0].find("before the loss. All partitions accept writes again at"), std::string::npos) << lines[0];
  const Played short_story = played("camunda-single-node-backups", {{.at = 60s, .mode = "replace", .on = {"us-east-1/a"}, .duration = 60s}}, 5min, 2);
  EXPECT_EQ(people_lines(short_story),
            (std::vector<std::string>{"Data is lost, and operators do not decide to restore a backup before the incident ends."}));
}

TEST(IncidentPeople, ForceTheLastReplica) {
  const Played story = played("camunda-three-zones", {{30s, "zone-loss", {"us-east-1/a"}, 1h}, {60s, "zone-loss", {"us-east-1/b"}, 1h}}, 5min, 1,
                              {{"operations.lastReplica", "{detection: 1min, decision: 1min, force: 1min}"}});
  EXPECT_NE(told(steps_sheet(story).value()).find("the survivors become the only voters of 3 partitions"), std::string::npos);
  EXPECT_TRUE(
      people_lines(story).at(0).starts_with("Operators force the last replica back into service at 4:00. All partitions accept writes again at 4:0"))
      << people_lines(story).at(0);
}

TEST(IncidentPeople, ARollingUpdateBecomesItsStops) {
  const Played story =
      played("camunda-three-zones", {{10s, "rolling-upgrade", {"cluster"}, 20s}}, 10min, 1, {{"operations.upgrades.every", "30days"}});
  ASSERT_EQ(story.faults.size(), 3u);
  EXPECT_EQ(story.faults[0].what, "broker cluster/2 shuts down gracefully");
  EXPECT_GT(story.faults[1].from, story.faults[0].to + 30s);
  EXPECT_EQ(story.delayed, 0u);
  EXPECT_TRUE(story.record.quorum_losses.empty());
  EXPECT_EQ(told(steps_sheet(story).value()), "the rolling update begins\nthe rolling update is complete\n");
  EXPECT_TRUE(people_lines(story).at(0).starts_with("A rolling update begins at 0:10 and completes at ")) << people_lines(story).at(0);
}

TEST(IncidentPeople, ADeadNodeIsReplacedWhenItsVolumeIsFree) {
  const Played story =
      played("camunda-three-zones", {{20s, "node-replacement", {"brokers-0"}, 1s}}, 15min, 1, {{"operations.nodeReplacement.newNode", "2min"}});
  EXPECT_EQ(story.faults.at(0).to, Instant{} + 13min + 10s);
  EXPECT_EQ(told(steps_sheet(story).value()),
            "the platform gives up on node brokers-0 and evicts its pods\na new machine replaces node brokers-0\n"
            "the volumes are detached from node brokers-0 by force\nnode brokers-0 is replaced, and its brokers start\n");
  EXPECT_EQ(people_lines(story).at(0), "The platform gives up on node brokers-0 at 6:10. Its brokers start on another node at 13:10.");
}

TEST(IncidentPeople, GiveUpARegionAndTakeItBack) {
  const Played story = played("camunda-two-regions-failover", {{.at = 60s, .mode = "stop", .on = {"eu-west-2"}, .duration = 25min}}, 75min, 1);
  const auto sheet = steps_sheet(story);
  ASSERT_TRUE(sheet);
  expect_in_order(*sheet);
  const std::string all = told(*sheet);
  for (const char* step : {"lose their quorum when region eu-west-2 fails", "decide to continue without the region", "removed by force",
                           "accept writes again", "restart without data", "have caught up and can vote"})
    EXPECT_NE(all.find(step), std::string::npos) << step << " in\n" << all;
  const auto lines = people_lines(story);
  ASSERT_EQ(lines.size(), 1u);
  EXPECT_EQ(lines[0].rfind("Operators give up region eu-west-2 and remove its brokers by force at", 0), 0u) << lines[0];
  const Played brief = played("camunda-two-regions-failover", {{.at = 60s, .mode = "stop", .on = {"eu-west-2"}, .duration = 2min}}, 10min, 1);
  ASSERT_EQ(people_lines(brief).size(), 1u);
  EXPECT_NE(people_lines(brief)[0].find("because the quorums are back"), std::string::npos) << people_lines(brief)[0];
}

TEST(IncidentPeople, DoNothingWhereNothingIsTheirs) {
  const Played story = played("camunda-three-zones", {{.at = 10s, .mode = "stop", .on = {"us-east-1/a"}, .duration = 10s}}, 40s, 1);
  EXPECT_FALSE(steps_sheet(story));
  EXPECT_TRUE(people_lines(story).empty());
}

}  // namespace incident_people_test
}  // namespace nines::scenarios
