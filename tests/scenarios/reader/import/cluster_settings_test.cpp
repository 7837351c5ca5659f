// Environment variables and files of settings override the chart's own keys, as they do in the broker.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace cluster_settings_test {

using testing::HasSubstr;

const Cluster& cluster_of(const Imported& imported) {
  static const Cluster none;
  EXPECT_EQ(imported.errors, "");
  return imported.scenario.clusters.empty() ? none : imported.scenario.clusters.front();
}

TEST(ClusterSettings, OfVariablesWinOverTheChartsKeys) {
  const Imported now = import_helm({"orchestration:\n  partitionCount: 3\n  env: [{name: CAMUNDA_CLUSTER_PARTITIONCOUNT, value: \"12\"}]\n"});
  EXPECT_EQ(cluster_of(now).partitions, 12);
  EXPECT_THAT(now.text, HasSubstr("# a.yaml:3 orchestration.env CAMUNDA_CLUSTER_PARTITIONCOUNT"));
  const Imported old = import_helm({"zeebe: {clusterSize: 5, env: [{name: ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR, value: 5}]}\n"});
  EXPECT_EQ(cluster_of(old).replication, 5);
}

// Camunda's values for two regions set the old name, also since 8.8.
TEST(ClusterSettings, OfCompressionAreReadUnderBothNames) {
  const std::string old_name = "{name: ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION, value: GZIP}";
  const auto compression_of = [](const std::string& values) { return cluster_of(import_helm({values})).compression; };
  EXPECT_EQ(compression_of("zeebe: {env: [" + old_name + "]}\n"), Compression::gzip);
  EXPECT_EQ(compression_of("orchestration: {env: [" + old_name + "]}\n"), Compression::gzip);
  EXPECT_EQ(compression_of("orchestration: {env: [{name: CAMUNDA_CLUSTER_COMPRESSIONALGORITHM, value: NONE}, " + old_name + "]}\n"), Compression::none);
  EXPECT_EQ(compression_of("orchestration: {extraConfiguration: [{file: a.yaml, content: 'camunda.cluster.compression-algorithm: snappy'}]}\n"),
            Compression::snappy);
  EXPECT_THAT(import_helm({"zeebe: {env: [{name: ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION, value: LZ4}]}\n"}).warnings,
              HasSubstr("'LZ4' is not NONE, GZIP or SNAPPY"));
}

TEST(ClusterSettings, OfFilesWinOverTheChartsKeysButNotOverVariables) {
  const std::string file =
      "orchestration:\n  extraConfiguration:\n    - file: size.yaml\n      content: |\n        camunda.cluster:\n          partition-count: 20\n"
      "          replicationFactor: 1\n";
  EXPECT_EQ(cluster_of(import_helm({file})).partitions, 20);
  EXPECT_EQ(cluster_of(import_helm({file})).replication, 1);
  EXPECT_EQ(cluster_of(import_helm({file + "  env: [{name: CAMUNDA_CLUSTER_PARTITION_COUNT, value: 30}]\n"})).partitions, 30);
  EXPECT_EQ(cluster_of(import_helm({file + "      springImport: false\n"})).partitions, 3);
  const std::string two = "orchestration: {extraConfiguration: [{file: a.yaml, content: \"a: 1\\n---\\ncamunda.cluster.partition-count: 11\"}]}\n";
  EXPECT_EQ(cluster_of(import_helm({two})).partitions, 11);
  const std::string java = "orchestration: {env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx1g -Dcamunda.cluster.partition-count=13}]}\n";
  EXPECT_EQ(cluster_of(import_helm({java})).partitions, 13);
  // Up to 8.8, the files are a map.
  EXPECT_EQ(cluster_of(import_helm({"zeebe: {extraConfiguration: {application-size.yaml: \"zeebe: {broker: {cluster: {partitionsCount: 7}}}\"}}\n"})).partitions, 7);
}

// UnifiedConfigurationHelper.java in camunda/camunda: a new property wins over the old one, and the chart writes the new one.
TEST(ClusterSettings, OfOldNamesHaveNoEffectSince88) {
  const Imported imported = import_helm({"orchestration: {env: [{name: ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT, value: 9}]}\n"});
  EXPECT_EQ(cluster_of(imported).partitions, 3);
  EXPECT_THAT(imported.warnings, HasSubstr("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT has no effect"));
  EXPECT_THAT(imported.warnings, HasSubstr("set CAMUNDA_CLUSTER_PARTITIONCOUNT"));
  EXPECT_THAT(import_helm({"zeebe: {env: [{name: CAMUNDA_CLUSTER_PARTITIONCOUNT, value: 9}]}\n"}).warnings,
              HasSubstr("Camunda 8.7 does not read it"));
}

TEST(ClusterSettings, OfACompleteConfigurationReplaceThoseOfTheChart) {
  const Imported imported = import_helm({"orchestration:\n  partitionCount: 8\n  configuration: |\n    zeebe.broker.cluster.replicationFactor: 3\n"});
  EXPECT_EQ(cluster_of(imported).partitions, 1);
  EXPECT_EQ(cluster_of(imported).replication, 3);
  EXPECT_THAT(imported.warnings, HasSubstr("partitionCount is not among them. The broker's default is 1"));
}

TEST(ClusterSettings, ThatCannotBeReadAreReported) {
  EXPECT_THAT(import_helm({"orchestration: {env: [{name: CAMUNDA_CLUSTER_PARTITIONCOUNT, value: many}]}\n"}).errors,
              HasSubstr("a.yaml:1:69: orchestration.env CAMUNDA_CLUSTER_PARTITIONCOUNT: expected a whole number from 1 to 20000, not 'many'"));
  EXPECT_THAT(import_helm({"orchestration: {env: [{name: CAMUNDA_CLUSTER_SIZE, valueFrom: {configMapKeyRef: {name: a, key: b}}}]}\n"}).warnings,
              HasSubstr("the value of CAMUNDA_CLUSTER_SIZE is in another resource"));
}

// The import wrote an empty entry under `unread`, which made its scenario invalid.
TEST(ClusterSettings, WithoutAUsableNameAreReportedWithTheirPlace) {
  for (const std::string value : {"value: '5'", "valueFrom: {fieldRef: {fieldPath: metadata.name}}"}) {
    const Imported imported = import_helm({"orchestration: {env: [{nmae: CAMUNDA_CLUSTER_SIZE, " + value + "}]}\n"});
    EXPECT_THAT(imported.warnings, HasSubstr("a.yaml:1:23: a variable without a name is not read"));
    EXPECT_EQ(imported.scenario.unread.size(), 1U) << value;
  }
  for (const std::string name : {"", ".", "_", "[]", " ", "://x", ": x", "=x", "_=x", "\\t"}) {
    const Imported imported = import_helm({"orchestration: {env: [{name: \"" + name + "\", valueFrom: {secretKeyRef: {name: a, key: b}}}]}\n"});
    EXPECT_EQ(imported.errors, "") << name;
    EXPECT_THAT(imported.text, testing::Not(HasSubstr("- \"\""))) << name;
  }
}

TEST(ClusterSettings, MustStartAsManyBrokersAsTheyExpect) {
  const Imported imported = import_helm({"orchestration: {env: [{name: CAMUNDA_CLUSTER_SIZE, value: 5}]}\n"});
  EXPECT_EQ(cluster_of(imported).brokers, 5);
  EXPECT_THAT(imported.warnings, HasSubstr("the brokers expect a cluster of 5, but the chart starts 3. Set orchestration.clusterSize to 5 too"));
}

}  // namespace cluster_settings_test
}  // namespace nines::scenarios
