// Values mean what Helm makes of them with the chart's templates.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace as_rendered_test {

using testing::HasSubstr;
using testing::Not;

constexpr const char* spread = "orchestration: {topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {}}]}\n";

TEST(AsRendered, SpreadConstraintsNeedAChartThatHasThem) {
  const auto spread_with = [](const char* version) { return import_helm({spread}, {.chart_version = version}).scenario.clusters.at(0).spread; };
  for (const char* version : {"13.12.3", "13.9.0", "~14.7.0", "14.2.x"}) EXPECT_EQ(spread_with(version), Spread::node) << version;
  for (const char* version : {"13.12.4", "~13.12.0", "14.10.0", "^14.0.0", "8.9.3"}) EXPECT_EQ(spread_with(version), Spread::scheduler) << version;
  EXPECT_THAT(import_helm({spread}, {.chart_version = "8.9", .exact_chart = "14.6.1"}).warnings,
              HasSubstr("a.yaml:1:44: chart 14.6.1 ignores orchestration.topologySpreadConstraints, which was added in chart 14.8.0"));
  EXPECT_THAT(import_helm({spread}).text, HasSubstr("assumed: chart 14.8.0 or later"));
}

TEST(AsRendered, AdviceNamesOnlyKeysThatTheChartReads) {
  const Imported early = import_helm({"orchestration: {clusterSize: 3}\n"}, {.chart_version = "13.4.0"});
  EXPECT_THAT(early.warnings, HasSubstr("orchestration.affinity.podAntiAffinity, required for topology.kubernetes.io/zone"));
  EXPECT_THAT(early.warnings + early.text, Not(HasSubstr("topologySpreadConstraints")));
  EXPECT_THAT(import_helm({"orchestration: {topologySpreadConstraint: []}\n"}, {.chart_version = "13.4.0"}).warnings,
              Not(HasSubstr("topologySpreadConstraints")));
  EXPECT_THAT(import_helm({}, {.chart_version = "8.8"}).warnings, HasSubstr("since chart 13.12.4"));
}

TEST(AsRendered, TheOldNameOfTheGatewayWinsUpTo87) {
  const Imported imported = import_helm({"zeebeGateway: {replicas: 3}\nzeebe-gateway: {replicas: 4}\n"});
  EXPECT_THAT(imported.text, HasSubstr("gateway: {replicas: 4}"));
  EXPECT_THAT(imported.warnings, Not(HasSubstr("has no key")));
}

TEST(AsRendered, TheStorageFollowsTheChartsSwitches) {
  const auto text = [](const std::string& values, const char* version = "8.9") { return import_helm({values}, {.chart_version = version}).text; };
  EXPECT_THAT(text("orchestration: {exporters: {rdbms: {enabled: true}}}\nglobal: {elasticsearch: {enabled: true}}\n"), HasSubstr("kind: rdbms"));
  EXPECT_THAT(text("optimize: {database: {opensearch: {enabled: true}}}\n"), HasSubstr("kind: opensearch"));
  EXPECT_THAT(text("global: {noSecondaryStorage: true}\nelasticsearch: {enabled: true}\n"), HasSubstr("secondaryStorage: off"));
  EXPECT_THAT(text("orchestration: {data: {secondaryStorage: {type: rdbms}}}\nglobal: {elasticsearch: {enabled: true}}\n", "8.8"),
              HasSubstr("kind: elasticsearch"));
  EXPECT_THAT(text("orchestration: {env: [{name: CAMUNDA_DATA_SECONDARYSTORAGE_TYPE, value: rdbms}]}\n"), HasSubstr("kind: rdbms"));
}

TEST(AsRendered, AnUmbrellaChartKeepsItsOwnSections) {
  for (const std::string key : {"camunda-platform", "engine"}) {
    const Imported imported =
        import_helm({"operate: {dashboards: true}\nglobal: {multiregion: {regions: 2}}\n" + key + ": {orchestration: {clusterSize: 8}}\n"});
    EXPECT_EQ(imported.scenario.clusters.at(0).brokers, 8) << key;
    EXPECT_EQ(imported.scenario.topology.regions.size(), 2u) << key;
  }
  const Imported both = import_helm({"orchestration: {clusterSize: 9}\ncamunda-platform: {orchestration: {clusterSize: 4}}\n"});
  EXPECT_EQ(both.scenario.clusters.at(0).brokers, 4);
  EXPECT_THAT(both.warnings, HasSubstr("receives only 'camunda-platform' and 'global'"));
}

TEST(AsRendered, ComposeFilesAndSettingsOfProgramsHoldNoValues) {
  EXPECT_THAT(import_helm({"services:\n  worker:\n    depends_on: {zeebe: {condition: service_started}}\n"}).errors,
              HasSubstr("nothing here belongs"));
  EXPECT_THAT(import_helm({"apiVersion: v1\nkind: ConfigMap\ndata:\n  environment-config.yaml: |\n    zeebe:\n      partitionCount: 9\n"}).errors,
              HasSubstr("nothing here belongs"));
}

TEST(AsRendered, ChartsUpTo86KeepMoreOfTheDiskFreeUntilTheirVariablesAreReplaced) {
  const auto free = [](const std::string& values) {
    return import_helm({values}, {.chart_version = "8.6"}).scenario.clusters.at(0).footprint.free_for_commands;
  };
  EXPECT_EQ(free("zeebe: {data: {disk: {freeSpace: {processing: 9GB}}}}\n"), 3LL << 30);
  EXPECT_EQ(free("zeebe: {env: [{name: TZ, value: UTC}]}\n"), 2LL << 30);
}

TEST(AsRendered, ALimitBelowTheChartsRequestKeepsThatRequest) {
  const auto request = [](const std::string& values) { return import_helm({values}).scenario.clusters.at(0).request.cpu; };
  EXPECT_DOUBLE_EQ(request("orchestration: {resources: {limits: {cpu: 400m}}}\n"), 1);
  EXPECT_DOUBLE_EQ(request("orchestration: {resources: {limits: {cpu: 400m}, requests: {cpu: 0.4}}}\n"), 0.4);
}

TEST(AsRendered, AFileWithoutValuesChangesNothing) {
  EXPECT_EQ(import_helm({"orchestration: {clusterSize: 5}\n", "# as in staging\r\n---\r\n"}).scenario.clusters.at(0).brokers, 5);
}

TEST(AsRendered, ProgramsFollowTheSwitchesOfWhatTheyNeed) {
  const std::string old = import_helm({"identityKeycloak: {replicaCount: 3, postgresql: {enabled: false}}\n"}, {.chart_version = "8.7"}).text;
  EXPECT_THAT(old, HasSubstr("identityProvider: {kind: keycloak, replicas: 3}"));
  EXPECT_THAT(old, HasSubstr("database: {runs: external}"));
  EXPECT_THAT(import_helm({"global: {noSecondaryStorage: true}\noptimize: {enabled: true}\n"}).text,
              testing::AllOf(HasSubstr("operate: off"), HasSubstr("optimize: off")));
}

TEST(AsRendered, ValuesThatAreNotReadAreKeptForTheGate) {
  const auto deployment = read_helm(
      {{"a.yaml", "orchestration:\n  envFrom: [{configMapRef: {name: tuning}}]\nelasticsearch: {enabled: true, master: {heapSize: 256m}}\n"}}, {}, catalogs());
  std::vector<std::string> unread;
  for (const UnreadSetting& setting : deployment.value().unread)
    unread.push_back(std::to_string(setting.place.line) + ' ' + setting.name + '=' + setting.value);
  EXPECT_THAT(unread, testing::ElementsAre("2 orchestration.envFrom tuning=", "3 elasticsearch.master.heapSize=256m"));
}

}  // namespace as_rendered_test
}  // namespace nines::scenarios
