// Both imports read how long a probe lets a broker start.
#include <gmock/gmock.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios::probe_test {

Duration probe_of(const Imported& imported) { return imported.scenario.clusters.at(0).start.probe; }

TEST(ImportProbe, FromHelmValuesOnlyIfItIsEnabled) {
  EXPECT_EQ(probe_of(import_helm({"orchestration: {livenessProbe: {periodSeconds: 5}}\n"})), 0s);
  EXPECT_EQ(probe_of(import_helm({"orchestration: {livenessProbe: {enabled: true}}\n"})), 180s);
  EXPECT_EQ(probe_of(import_helm({"zeebe: {livenessProbe: {enabled: true}, startupProbe: {enabled: true, failureThreshold: 20}}\n"})), 630s);
  EXPECT_THAT(import_helm({"zeebe: {livenessProbe: {enabled: true, periodSeconds: often}}\n"}).errors, testing::HasSubstr("periodSeconds"));
}

TEST(ImportProbe, FromAPodWithTheDefaultsOfKubernetes) {
  const auto with = [](const std::string& probe) {
    const std::string text =
        "kind: List\napiVersion: v1\nitems:\n"
        "- {kind: Node, metadata: {name: n0, labels: {topology.kubernetes.io/region: eu-central-1, topology.kubernetes.io/zone: eu-central-1a}}}\n"
        "- kind: Pod\n  metadata: {name: zeebe-0, namespace: c, labels: {app.kubernetes.io/component: zeebe-broker}}\n  spec:\n    nodeName: n0\n"
        "    containers: [{name: zeebe, image: 'camunda/zeebe:8.6.5', " +
        probe + "}]\n";
    return probe_of(import_kubectl({{"all.yaml", text}}));
  };
  EXPECT_EQ(with("livenessProbe: {initialDelaySeconds: 15}"), 45s);
  EXPECT_EQ(with("readinessProbe: {initialDelaySeconds: 15}"), 0s);
}

}  // namespace nines::scenarios::probe_test
