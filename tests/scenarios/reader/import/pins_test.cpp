#include <algorithm>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/schema/layout.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace pins_test {

using testing::HasSubstr;
using testing::Not;

// Storage classes for the zones a, b and c, and a claim for each letter of `layout`. `zones` is what the class of zone # allows.
std::string claims(std::string_view layout, const std::string& separator, const std::string& zones = "eu-west-1#",
                   const std::string& set = "flow-zeebe") {
  std::string text;
  for (const char zone : {'a', 'b', 'c'}) {
    std::string allowed = zones;
    std::replace(allowed.begin(), allowed.end(), '#', zone);
    text += fmt::format(
        "{}{{apiVersion: v1, kind: StorageClass, metadata: {{name: in-{}}}, allowedTopologies: [{{matchLabelExpressions: [{{key: "
        "topology.ebs.csi.aws.com/zone, values: [{}]}}]}}]}}\n",
        separator, zone, allowed);
  }
  for (std::size_t pod = 0; pod < layout.size(); ++pod)
    text += fmt::format("{}{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: data-{}-{}}}, spec: {{storageClassName: in-{}}}}}\n",
                        separator, set, pod, layout[pod]);
  return text;
}

std::string in_values(const std::string& items) { return "global:\n  extraManifests:\n" + items; }
const std::string item = "    - ", document = "---\n";

const std::string six = R"(orchestration:
  clusterSize: 6
  partitionCount: 6
  topologySpreadConstraints:
    - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}
)";

double chance_of(const Imported& imported) {
  EXPECT_EQ(imported.errors, "");
  return imported.errors.empty() ? chance_of_surviving_zones(imported.scenario.clusters.at(0), places_of(imported.scenario.topology)).value : -1;
}

TEST(Pins, ClaimsThatTakeTheZonesInTurnAreASpreadOverZones) {
  const Imported imported = import_helm({"orchestration: {clusterSize: 6, partitionCount: 6}", in_values(claims("cabcab", item))});
  EXPECT_EQ(chance_of(imported), 1);
  EXPECT_EQ(imported.scenario.clusters.at(0).spread, Spread::zone);
  EXPECT_EQ(imported.scenario.topology.regions.at(0).name, "eu-west-1");
  EXPECT_THAT(imported.warnings, Not(HasSubstr("zone")));
}

TEST(Pins, ClaimsInAnotherOrderGiveTheLayoutThatTheyPin) {
  const Imported imported = import_helm({six, in_values(claims("abcacb", item))});
  EXPECT_EQ(chance_of(imported), 0);
  EXPECT_THAT(imported.warnings, HasSubstr("stops 1 of 6 partitions, and it is not the only such zone. The reason is that the volume claims are not "
                                           "spread round-robin over the zones"));
  EXPECT_THAT(import_helm({six, in_values(claims("aaaabc", item))}).warnings, HasSubstr("eu-west-1a stops 4 of 6 partitions"));
  EXPECT_THAT(import_helm({six, in_values(claims("aaaaaa", item))}).warnings, HasSubstr("all brokers run in the zone"));
}

TEST(Pins, EveryBrokerNeedsAClaimThatAllowsOneZone) {
  const Imported five = import_helm({six, in_values(claims("abcab", item))});
  EXPECT_NEAR(chance_of(five), 1.0 / 6, 1e-12);
  EXPECT_THAT(five.warnings, HasSubstr("only 5 of 6 brokers have a volume claim that pins them"));
  EXPECT_NEAR(chance_of(import_helm({six, in_values(claims("abcabc", item, "eu-west-1#, eu-west-1d"))})), 1.0 / 6, 1e-12);
  EXPECT_NEAR(chance_of(import_helm({six, in_values(claims("abcabc", item, "eu-west-1#", "flow-elasticsearch-master"))})), 1.0 / 6, 1e-12);
}

TEST(Pins, ClaimsMayBeInAFileNextToTheValues) {
  const Imported imported = import_files({{"values.yaml", six}, {"claims.yaml", claims("abcabc", document)}});
  EXPECT_EQ(chance_of(imported), 1);
  EXPECT_THAT(imported.warnings, Not(HasSubstr("StorageClass")));
}

TEST(Pins, ClaimsAmongManifestsPinTheSetOfTheirName) {
  const std::string set = R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: flow-zeebe}
spec:
  replicas: 6
  volumeClaimTemplates: [{metadata: {name: data}}]
  template:
    metadata: {labels: {app.kubernetes.io/component: zeebe-broker}}
    spec:
      containers:
        - image: camunda/camunda:8.9.0
          env:
            - {name: CAMUNDA_CLUSTER_SIZE, value: "6"}
            - {name: CAMUNDA_CLUSTER_PARTITIONCOUNT, value: "6"}
            - {name: CAMUNDA_CLUSTER_REPLICATIONFACTOR, value: "3"}
)";
  EXPECT_EQ(chance_of(import_files({{"all.yaml", set + claims("abcabc", document)}})), 1);
  EXPECT_EQ(chance_of(import_files({{"all.yaml", set + claims("abcabc", document, "eu-west-1#", "other-zeebe")}})), 0);
}

TEST(Pins, InTwoRegionsAClassAllowsOneZoneOfEach) {
  const std::string numbered = "orchestration: {clusterSize: 12, partitionCount: 12, replicationFactor: 4}\nglobal: {multiregion: {regions: 2}}\n";
  const std::string named = R"(orchestration:
  partitionCount: 12
  partitioning:
    scheme: zone-aware
    zones:
      - {name: eu-west-1, numberOfBrokers: 6, numberOfReplicas: 2, priority: 1}
      - {name: eu-west-2, numberOfBrokers: 6, numberOfReplicas: 2, priority: 1}
)";
  for (const std::string& values : {numbered, named}) {
    const Imported pinned = import_helm({values, in_values(claims("abcabc", item, "eu-west-1#, eu-west-2#"))});
    EXPECT_EQ(chance_of(pinned), 1) << values;
    EXPECT_THAT(pinned.warnings, Not(HasSubstr("the loss of the zone")));
    EXPECT_EQ(chance_of(import_helm({values, in_values(claims("aabbcc", item, "eu-west-1#, eu-west-2#"))})), 0) << values;
  }
}

TEST(Pins, ABudgetWithoutAReleaseCoversAllZonesOfARegion) {
  const std::string values = R"(orchestration:
  partitioning:
    scheme: zone-aware
    zones:
      - {name: zone-a, numberOfBrokers: 2, numberOfReplicas: 1, priority: 1}
      - {name: zone-b, numberOfBrokers: 2, numberOfReplicas: 1, priority: 1}
      - {name: zone-c, numberOfBrokers: 2, numberOfReplicas: 1, priority: 1}
)";
  const auto most_down = [&](const std::string& label) {
    const std::string budget = item + "{kind: PodDisruptionBudget, spec: {maxUnavailable: 1, selector: {matchLabels: {" + label + "}}}}\n";
    return import_helm({values, in_values(budget)}).scenario.operations.value().max_unavailable;
  };
  EXPECT_EQ(most_down("app.kubernetes.io/component: zeebe-broker"), 1);
  EXPECT_EQ(most_down("app.kubernetes.io/instance: mine"), 3);
  EXPECT_EQ(most_down("app.kubernetes.io/component: connectors"), 0);
}

}  // namespace pins_test
}  // namespace nines::scenarios
