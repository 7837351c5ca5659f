// Each release of Camunda's chart reads its own keys. Source: values.yaml and templates of camunda/camunda-platform-helm@b5c494d.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/import/helm/chart_version.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace chart_release_test {

using testing::HasSubstr;
using testing::Not;

std::string profile_of(const Imported& imported) {
  EXPECT_EQ(imported.errors, "");
  return imported.scenario.clusters.empty() ? "" : imported.scenario.clusters.front().profile.name;
}

TEST(ChartRelease, IsReadFromVersionsOfCamundaAndOfItsChart) {
  for (const auto& [version, release] : std::initializer_list<std::pair<const char*, const char*>>{{"8.7", "8.7"},
                                                                                                   {"8.7.3", "8.7"},
                                                                                                   {"v8.9.0-alpha2", "8.9"},
                                                                                                   {"12.8.1", "8.7"},
                                                                                                   {"~13.0", "8.8"},
                                                                                                   {">=14.0.0 <15", "8.9"},
                                                                                                   {"10", "8.5"},
                                                                                                   {"9.1.0", "8.4"},
                                                                                                   {"15.0.0-alpha4", "8.10"},
                                                                                                   {"8", ""},
                                                                                                   {"*", ""},
                                                                                                   {"latest", ""},
                                                                                                   {"", ""}})
    EXPECT_EQ(camunda_release(version), release) << version;
}

TEST(ChartRelease, IsThatOfTheBrokersImage) {
  const Imported imported = import_helm({"orchestration: {image: {tag: 8.8.30}}\n"});
  EXPECT_EQ(profile_of(imported), "zeebe-8.8");
  EXPECT_THAT(imported.text, HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 3, resources: {cpu: 2}}"));
  EXPECT_EQ(profile_of(import_helm({"global: {image: {tag: 8.6.2}}\nzeebe: {clusterSize: 3}\n"})), "zeebe-8.6");
  EXPECT_EQ(profile_of(import_helm({"zeebe: {image: {tag: our-build-7}}\n"})), "zeebe-8.7");
}

TEST(ChartRelease, IsThatOfTheGlobalImageRatherThanAComponents) {
  EXPECT_EQ(profile_of(import_helm({"global: {image: {tag: 8.6.2}}\nconnectors: {image: {tag: 8.5.4}}\nzeebe: {clusterSize: 3}\n"})), "zeebe-8.6");
}

TEST(ChartRelease, BeforeTheOldestChartIsReadAsThatOne) {
  const Imported imported = import_helm({"zeebe: {image: {tag: 8.4.7}}\n"});
  EXPECT_EQ(profile_of(imported), "zeebe-8.5");
  EXPECT_THAT(imported.warnings, HasSubstr("older than every known chart"));
}

TEST(ChartRelease, APreReleaseMayReadKeysThatTheFinalChartLacks) {
  const auto warnings = [](const std::string& version) {
    return import_helm({"{kind: HelmRelease, spec: {chart: {spec: {chart: camunda-platform, version: " + version + "}}, values: {core: {pvcSize: 9Gi}}}}"})
        .warnings;
  };
  EXPECT_THAT(warnings("13.0.0"), HasSubstr("has no key 'core' and ignores it"));
  for (const char* version : {"13.0.0-alpha2", "0.0.0-rc-8.8"}) EXPECT_THAT(warnings(version), HasSubstr("the key core is not read"));
}

TEST(ChartRelease, ThatIsTooOldOrUnknownIsRefusedByName) {
  EXPECT_EQ(import_helm({"zeebe: {image: {tag: 8.3.7}}\n"}).errors,
            "a.yaml:1:22: the chart of Camunda 8.3 is too old. The import supports the charts of 8.5 to 8.10\n");
  EXPECT_THAT(import_helm({"orchestration: {image: {tag: 8.12.0}}\n"}).errors, HasSubstr("there is no known chart for Camunda 8.12"));
}

TEST(ChartRelease, WithoutAVersionIsTheNewestThatKnowsTheKeys) {
  EXPECT_EQ(profile_of(import_helm({"orchestration: {clusterSize: 3}\n"})), "zeebe-8.9");
  EXPECT_EQ(profile_of(import_helm({"zeebe: {enabled: true, clusterSize: 3}\n"})), "zeebe-8.7");
  EXPECT_EQ(profile_of(import_helm({"orchestration: {clusterSize: 3}\ncamundaHub: {enabled: true}\n"})), "zeebe-8.10");
  // Only 8.8 runs Elasticsearch beside 'orchestration' without being told.
  EXPECT_EQ(profile_of(import_helm({"orchestration: {clusterSize: 3}\nelasticsearch: {master: {replicaCount: 5}}\n"})), "zeebe-8.8");
}

TEST(ChartRelease, IgnoresKeysThatItDoesNotHave) {
  const auto warnings = [](const std::string& values) { return import_helm({values}).warnings; };
  EXPECT_THAT(warnings("zeebe: {replicaCount: 5}\n"),
              HasSubstr("a.yaml:1:9: the chart of 8.7 has no key 'zeebe.replicaCount' and ignores it; did you mean 'zeebe.clusterSize'?"));
  EXPECT_THAT(warnings("orchestration: {storageClass: gp3}\n"), HasSubstr("did you mean 'orchestration.pvcStorageClassName'?"));
  EXPECT_THAT(warnings("orchestration: {podDisruptionBudget: {minavailable: 2}}\n"),
              HasSubstr("did you mean 'orchestration.podDisruptionBudget.minAvailable'?"));
  EXPECT_THAT(warnings("orchestration: {enabled: true}\nclusterSize: 5\n"), HasSubstr("did you mean 'orchestration.clusterSize'?"));
  EXPECT_THAT(warnings("camunda-platform: {enabled: true, zeebe: {clusterSize: 3}}\n"), Not(HasSubstr("has no key")));
  EXPECT_THAT(warnings("orchestration: {nodeSelector: {disk: fast}, podAnnotations: {a: b}}\nelasticsearch: {config: {a: b}}\n"),
              Not(HasSubstr("has no key")));
}

// z_compatibility_helpers.tpl of the chart of 8.8.
TEST(ChartRelease, Of88ReadsZeebeIfItIsSwitchedOn) {
  const ImportSettings of_88{.chart_version = "8.8"};
  const Imported on =
      import_helm({"zeebe: {enabled: true, clusterSize: 5, resources: {limits: {cpu: 960m}}}\norchestration: {clusterSize: 3, partitionCount: 6}\n"}, of_88);
  EXPECT_EQ(on.scenario.clusters.at(0).brokers, 5);
  EXPECT_EQ(on.scenario.clusters.at(0).partitions, 6);
  EXPECT_DOUBLE_EQ(on.scenario.clusters.at(0).cpu_limit, 2);  // 960m was the default of 8.7, which the chart replaces.
  const Imported off = import_helm({"zeebe: {clusterSize: 5}\n"}, of_88);
  EXPECT_EQ(off.scenario.clusters.at(0).brokers, 3);
  EXPECT_THAT(off.warnings, HasSubstr("or under 'zeebe' with 'enabled: true'"));
  EXPECT_THAT(import_helm({"zeebe: {enabled: true, env: [{name: A, value: b}]}\n"}, of_88).errors,
              HasSubstr("refuses zeebe.env; write it to orchestration.env"));
  EXPECT_THAT(import_helm({"zeebe: {clusterSize: 5, image: {tag: 8.8.1}}\n"}).errors, HasSubstr("the chart of 8.8 does not read 'zeebe'"));
}

TEST(ChartRelease, Of810HasTheHubAndATopology) {
  const ImportSettings of_810{.chart_version = "8.10"};
  EXPECT_THAT(import_helm({"camundaHub: {enabled: true}\n"}, of_810).text,
              testing::AllOf(HasSubstr("console: {replicas: 1}"), HasSubstr("webModeler: {replicas: 1}")));
  EXPECT_THAT(import_helm({"global: {topology: {mode: hub}}\n"}, of_810).errors, HasSubstr("this release has no brokers"));
  EXPECT_THAT(import_helm({"global: {topology: {mode: orchestration}}\ncamundaHub: {enabled: true}\n"}, of_810).text, Not(HasSubstr("management:")));
}

TEST(ChartRelease, IsAdvisedOnlyWhatItReads) {
  EXPECT_THAT(import_helm({"zeebe: {clusterSize: 3}\n"}).warnings,
              testing::AllOf(HasSubstr("zeebe.affinity.podAntiAffinity, required for topology.kubernetes.io/zone"),
                             Not(HasSubstr("topologySpreadConstraints"))));
  // A required anti-affinity would keep three of six brokers from starting in three zones.
  EXPECT_THAT(import_helm({"zeebe: {clusterSize: 6}\n"}).warnings, HasSubstr("preferred for topology.kubernetes.io/zone"));
}

// camunda-docs of 8.10, "Configure zone-aware multi-region deployments".
TEST(ChartRelease, KnowsThePartitioningOf810) {
  const std::string values = "orchestration: {partitioning: {numberOfZones: 2, zoneIndex: 0}}\n";
  const Imported imported = import_helm({values});
  EXPECT_EQ(profile_of(imported), "zeebe-8.10");
  EXPECT_EQ(imported.scenario.topology.regions.size(), 2u);
  EXPECT_THAT(imported.warnings, testing::Not(HasSubstr("has no key")));
  EXPECT_THAT(import_helm({values}, {.chart_version = "8.9"}).warnings, HasSubstr("the chart of 8.9 has no key 'orchestration.partitioning'"));
}

}  // namespace chart_release_test
}  // namespace nines::scenarios
