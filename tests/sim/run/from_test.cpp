#include "sim/run/source/from.hpp"

#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/schema/rewrite.hpp"
#include "sim/commands/compare/head_places.hpp"
#include "sim/commands/compare/unread_changes.hpp"

namespace nines::scenarios {
namespace from_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

using Files = std::map<std::string, std::string>;

constexpr const char* head = "apiVersion: nines/v1\nkind: Scenario\n";
constexpr const char* values = R"(orchestration:
  clusterSize: "6"
  replicationFactor: "3"
  pvcSize: 64Gi
  podDisruptionBudget: {enabled: true, maxUnavailable: 1}
)";

Source::Loaded open_text(const std::string& text, const Files& files, const std::vector<Setting>& settings = {}) {
  Inputs inputs{.scenario = {"ci/cluster.yaml", text}, .folder = "ci"};
  inputs.reader = [files](const std::string& path, std::size_t) -> Result<std::string> {
    if (!files.contains(path)) return fail(Place{}, "cannot read " + path);
    return files.at(path);
  };
  return with_basis(std::move(inputs), settings).and_then([&](Inputs whole) { return Source::of(std::move(whole), settings); });
}

Source on_values(const std::string& keys, const std::string& text = values, const std::vector<Setting>& settings = {}) {
  auto source = open_text(head + std::string("from: values.yaml\n") + keys, {{"ci/values.yaml", text}}, settings);
  if (!source) throw std::runtime_error(render(source.error().errors, ""));
  return std::move(*source);
}

std::string refusal_of(const std::string& keys, const std::string& text = values) {
  const auto source = open_text(head + keys, {{"ci/values.yaml", text}});
  return source ? "accepted" : render(source.error().errors, "");
}

std::string line_of(const Source& source, const std::string& path) {
  const Place place = source.scenario().place_of(path);
  return place.file + ':' + std::to_string(place.line);
}

std::vector<std::string> unread_after(const std::string& before, const std::string& after, const std::string& keys = {}) {
  std::vector<std::string> lines;
  const Source was = on_values(keys, before), is = on_values(keys, after);
  for (const UnreadChange& one : unread_changes(was.inputs(), is.inputs()))
    lines.push_back(one.text.substr(0, one.text.rfind(": nines does not read")));
  for (const ChangedSetting& one : overridden_changes(was, is)) lines.push_back("overridden " + scenarios::line_of(one));
  return lines;
}

TEST(From, LaterFilesWinAndValuesKeepTheirLines) {
  const auto source = open_text(head + std::string("from: [../values.yaml, prod.yaml]\nregion: eu-west-1\nload: 70/s\nexpect: uptime.all >= 99%\n"),
                                {{"ci/../values.yaml", values}, {"ci/prod.yaml", "# Production\norchestration:\n  replicationFactor: 5\n"}});
  ASSERT_TRUE(source);
  const Scenario& scenario = source->scenario();
  EXPECT_EQ(scenario.metadata.name, "cluster");
  EXPECT_EQ(scenario.clusters.at(0).brokers, 6);
  EXPECT_EQ(scenario.clusters.at(0).replication, 5);
  EXPECT_DOUBLE_EQ(scenario.clusters.at(0).load.process_instances_per_s, 70);
  EXPECT_EQ(scenario.topology.regions.at(0).name, "eu-west-1");
  EXPECT_EQ(scenario.expect.size(), 1u);
  EXPECT_EQ(line_of(*source, "cluster.brokers"), "values.yaml:2");
  EXPECT_EQ(line_of(*source, "cluster.replication"), "ci/prod.yaml:3");
  EXPECT_EQ(line_of(*source, "cluster.load.processInstances"), "ci/cluster.yaml:5");
  EXPECT_EQ(line_of(*source, "cluster.partitions"), "values.yaml:0");  // The default of the chart.
}

TEST(From, OwnKeysOverrideTheFilesAndSettingsOverrideBoth) {
  const Source source = on_values("cluster: {partitions: 12, replication: 5}\noperations: {maxUnavailable: null, backup: {every: 1h}}\n", values,
                                  {{"cluster.replication", "1"}});
  const Scenario& scenario = source.scenario();
  EXPECT_EQ(scenario.clusters.at(0).brokers, 6);
  EXPECT_EQ(scenario.clusters.at(0).partitions, 12);
  EXPECT_EQ(scenario.clusters.at(0).replication, 1);
  EXPECT_EQ(scenario.operations->max_unavailable, 0);
  EXPECT_TRUE(scenario.operations->backup);
  EXPECT_EQ(source.with({{"cluster.brokers", "9"}}).value().scenario().clusters.at(0).brokers, 9);
}

TEST(From, ARegionOfAnotherCloudBringsItsPrices) {
  EXPECT_EQ(on_values("region: westeurope\n").scenario().catalogs.prices, "azure");
  EXPECT_EQ(on_values("region: eu-west-1\n", values, {{"region", "europe-west1"}}).scenario().catalogs.prices, "gcp");
}

TEST(From, TwoRegionsTakeAListOrNamesWithCommas) {
  const std::string two = "global: {multiregion: {regions: 2}}\norchestration: {clusterSize: 8, replicationFactor: 4}\n";
  EXPECT_EQ(on_values("region: [eu-west-2, eu-west-3]\n", two).scenario().topology.regions.at(1).name, "eu-west-3");
  EXPECT_EQ(on_values("", two, {{"region", "us-east-1,us-west-2"}}).scenario().topology.regions.at(1).name, "us-west-2");
}

TEST(From, NamesWhatItAssumedUntilTheScenarioSaysIt) {
  const std::string assumed = on_values("").scenario().warnings.at(0).what;
  for (const char* part : {"assumed", "load 10/s", "region us-east-1", "zones 3", "nodes 12", "machine "}) EXPECT_THAT(assumed, HasSubstr(part));
  const Source told =
      on_values("load: {processInstances: 50/s, tasksPerInstance: 4}\nregion: eu-west-1\nzones: 2\nmachine: m7i.xlarge\n", values, {{"nodes", "8"}});
  EXPECT_EQ(told.scenario().topology.pools.at(0).nodes, 8);
  EXPECT_EQ(told.scenario().topology.regions.at(0).zones.size(), 2u);
  for (const char* part : {"load", "region ", "zones", "nodes", "machine"}) EXPECT_THAT(told.scenario().warnings.at(0).what, Not(HasSubstr(part)));
}

TEST(From, AFileNameIsNoAssumption) {
  const auto source = open_text(head + std::string("from: assumed.yaml\n"), {{"ci/assumed.yaml", values}});
  ASSERT_TRUE(source);
  EXPECT_EQ(line_of(*source, "cluster.brokers"), "ci/assumed.yaml:2");
  EXPECT_THAT(source->scenario().warnings.at(0).what, Not(HasSubstr("brokers")));
}

TEST(From, MistakesPointAtTheFileThatHasThem) {
  EXPECT_THAT(refusal_of("from: [values.yaml, lost.yaml]\n"), HasSubstr("ci/cluster.yaml:3:21: error: cannot read ci/lost.yaml"));
  EXPECT_THAT(refusal_of("form: values.yaml\n"), HasSubstr("ci/cluster.yaml:3:1: error: unknown key 'form'; did you mean 'from'?"));
  EXPECT_THAT(refusal_of("from: []\n"), HasSubstr("ci/cluster.yaml:3:7: error: expected at least 1"));
  EXPECT_THAT(refusal_of("from: values.yaml\n", "orchestration:\n  clusterSize: many\n"), HasSubstr("ci/values.yaml:2:16: error"));
  EXPECT_THAT(refusal_of("from: values.yaml\ncluster: {broker: 3}\n"), HasSubstr("ci/cluster.yaml:4:11: error"));
  EXPECT_THAT(refusal_of("from: values.yaml\ncluster: {brokers: 3, brokers: 4}\n"), HasSubstr("ci/cluster.yaml:4:23: error"));
  EXPECT_THAT(refusal_of("from: values.yaml\nload: fast\n"), HasSubstr("ci/cluster.yaml:4:7: error"));
  EXPECT_THAT(refusal_of("from: values.yaml\nchartVersion: 7.1\n"), HasSubstr("ci/cluster.yaml:4:15: error"));
  EXPECT_THAT(refusal_of("from: values.yaml\nclusters: {a: {}}\n"), HasSubstr("'from' describes one cluster"));
  EXPECT_THAT(refusal_of("from: values.yaml\n", "colour: blue\n"), HasSubstr("ci/values.yaml"));
}

TEST(From, AFileOfADeploymentStandsForAScenario) {
  const auto source = open_text(values, {}, {{"load", "30/s"}});
  ASSERT_TRUE(source);
  EXPECT_EQ(source->scenario().clusters.at(0).brokers, 6);
  EXPECT_EQ(line_of(*source, "cluster.brokers"), "ci/cluster.yaml:2");
}

TEST(From, AStoredBasisNeedsNoFilesAndHoldsNoSecrets) {
  const Source source = on_values("", values + std::string(R"(connectors:
  env: [{name: DB_PASSWORD, value: hunter2}, {name: DATABASE, value: "sql://a:hunter2@b"}]
  security: {authentication: {oidc: {secret: hunter2}}}
  command: [start, --pass, hunter2]
)"));
  const std::string stored = stored_text(*source.inputs().basis);
  EXPECT_THAT(stored, Not(HasSubstr("hunter2")));
  const Inputs inputs{.scenario = source.inputs().scenario, .basis = read_stored_basis(stored).value()};
  const Source again = Source::of(with_basis(inputs, {}).value()).value();
  EXPECT_THAT(changed_settings(source.scenario(), again.scenario()), IsEmpty());
  EXPECT_EQ(line_of(again, "cluster.brokers"), "ci/values.yaml:2");
  EXPECT_THAT(with_basis(inputs, {{"nodes", "9"}}).error().errors.at(0).what, HasSubstr("not the files"));
  EXPECT_FALSE(read_stored_basis(stored.substr(0, stored.size() / 2)));
}

TEST(From, AWarningIsNotNewBecauseAStoredResultHasOtherWordsForIt) {
  const std::string mistyped = values + std::string("  clusterSise: 3\n");
  const Source source = on_values("", mistyped);
  Basis earlier = *read_stored_basis(stored_text(*source.inputs().basis)).value();
  ASSERT_THAT(earlier.warnings, Not(IsEmpty()));
  for (Error& warning : earlier.warnings) warning.what = "an earlier release said it differently";
  const Source stored = Source::of({.scenario = source.inputs().scenario, .basis = std::make_shared<const Basis>(earlier)}).value();
  EXPECT_THAT(new_warnings(stored, source), IsEmpty());
  EXPECT_THAT(new_warnings(stored, on_values("", mistyped + "  pvcSise: 1Gi\n")), Not(IsEmpty()));
}

TEST(From, ARewrittenScenarioIsComplete) {
  const Source source = on_values("load: 40/s\n");
  const Inputs& inputs = source.inputs();
  const std::string text = rewritten(inputs.scenario.text, inputs.scenario.name, {}, "", inputs.basis.get()).value();
  EXPECT_THAT(changed_settings(source.scenario(), read_scenario(text, "whole.yaml", embedded_catalogs()).value()), IsEmpty());
  EXPECT_THAT(read_scenario(inputs.scenario.text, "cluster.yaml", embedded_catalogs()).error().at(0).what, HasSubstr("api::open()"));
}

TEST(From, ARequestThatEqualsTheDefaultIsNotCalledMissing) {
  const auto with_cpu = [](const std::string& cpu) { return on_values("", "orchestration: {resources: {requests: {cpu: " + cpu + "}}}\n"); };
  const std::vector<ChangedSetting> changed = changed_settings(with_cpu("2").scenario(), with_cpu("1").scenario());
  EXPECT_EQ(scenarios::line_of(changed.at(0)), "cluster.resources.requests.cpu: 2 -> (default)");
}

TEST(HeadPlaces, FollowKeysAndNamedItemsAsFarAsTheyExist) {
  const Source before = on_values("", R"(orchestration:
  clusterSize: 3
  env:
    - {name: A, value: a}
    - {name: B, value: b}
  pvcSize: 64Gi
)");
  const Source after = on_values("", R"(# Moved down.
orchestration:
  env:
    - {name: C, value: c}
    - {name: D, value: d}
    - {name: A, value: z}
  clusterSize: 3
)");
  HeadPlaces places(before, after);
  EXPECT_EQ(places.of({"ci/values.yaml", 2, 16}).line, 7);  // It is still there.
  EXPECT_EQ(places.of({"ci/values.yaml", 4, 24}).line, 6);
  EXPECT_EQ(places.of({"ci/values.yaml", 5, 24}).line, 3);  // The list.
  EXPECT_EQ(places.of({"ci/values.yaml", 6, 12}).line, 2);
  EXPECT_EQ(places.of({"ci/values.yaml", 0, 0}).line, 0);
}

TEST(HeadPlaces, PointAtFromIfAFileIsNoLongerRead) {
  const Files files{{"ci/values.yaml", values}, {"ci/prod.yaml", "orchestration: {partitionCount: 6}\n"}};
  const Source before = open_text(head + std::string("from: [values.yaml, prod.yaml]\n"), files).value(), after = on_values("");
  const Place place = HeadPlaces(before, after).of(before.scenario().place_of("cluster.partitions"));
  EXPECT_EQ(place.file, "ci/cluster.yaml");
  EXPECT_EQ(place.line, 3);
}

TEST(UnreadChanges, KeysThatAreShortenedToOneNameStayApart) {
  EXPECT_THAT(unread_after("connectors: {a b: 1, a c: 1}\n", "connectors: {a b: 2, a c: 1}\n"),
              ElementsAre("connectors.a...: changed (ci/values.yaml:1)"));
}

TEST(UnreadChanges, NameIgnoredKeysThatMayMatter) {
  EXPECT_THAT(unread_after(values + std::string("  priorityClassName: high\n"), values + std::string("  hostNetwork: true\n")),
              ElementsAre("orchestration.hostNetwork: added (ci/values.yaml:6)", "orchestration.priorityClassName: removed (ci/values.yaml:1)"));
}

TEST(UnreadChanges, LeaveOutWhatIsJudgedOrCannotMatter) {
  const std::string before =
      "orchestration:\n  clusterSize: 3\n  image: {tag: 8.9.1}\n  tolerations: [{key: a, operator: Exists}]\n  logLevel: info\n";
  const std::string after =
      "# New.\norchestration:\n  tolerations:\n    - operator: 'Exists'\n      key: a\n  image: {tag: 8.9.2}\n  clusterSize: 6\n  podLabels: {team: "
      "b}\n";
  EXPECT_THAT(unread_after(before, after), IsEmpty());
}

TEST(UnreadChanges, NameAValueThatTheScenarioOverrides) {
  EXPECT_THAT(unread_after("orchestration: {replicationFactor: 3}\n", "orchestration: {replicationFactor: 1}\n", "cluster: {replication: 3}\n"),
              ElementsAre("overridden cluster.replication: 3 -> 1 (ci/values.yaml:1)"));
}

}  // namespace from_test
}  // namespace nines::scenarios
