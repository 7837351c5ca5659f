// Finds the values of Camunda's chart where people keep them. Each text has the form that the tool documents.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace chart_values_test {

using testing::HasSubstr;
using testing::Not;

struct Size {
  int brokers = 0, partitions = 0, replication = 0;
  std::string profile;
  friend bool operator==(const Size&, const Size&) = default;
  friend void PrintTo(const Size& size, std::ostream* out) {
    *out << size.brokers << " brokers, " << size.partitions << " partitions, replication " << size.replication << ", " << size.profile;
  }
};

Size size_of(const Imported& imported) {
  EXPECT_EQ(imported.errors, "");
  if (imported.scenario.clusters.empty()) return {};
  const Cluster& cluster = imported.scenario.clusters.front();
  return {cluster.brokers, cluster.partitions, cluster.replication, cluster.profile.name};
}

TEST(ChartValues, AreFoundBelowTheKeyOfAnUmbrellaChart) {
  EXPECT_EQ(size_of(import_helm(
                {"ingress-nginx: {controller: {replicaCount: 2}}\ncamunda-platform:\n  orchestration: {clusterSize: 4, partitionCount: 9}\n"})),
            (Size{4, 9, 3, "zeebe-8.9"}));
  // An alias, two levels down.
  EXPECT_EQ(size_of(import_helm({"apps:\n  process-engine:\n    zeebe: {clusterSize: 7, partitionCount: 14}\n"})), (Size{7, 14, 3, "zeebe-8.7"}));
  EXPECT_THAT(import_helm({"engine: {zeebe: {replicas: 7}}\n"}).warnings, HasSubstr("did you mean 'zeebe.clusterSize'?"));
}

// https://helm.sh/docs/chart_template_guide/subcharts_and_globals: the parent's globals reach the chart below it.
TEST(ChartValues, HaveTheGlobalsOfTheirUmbrella) {
  const Imported imported = import_helm({"global: {multiregion: {regions: 2}}\ncamunda: {orchestration: {clusterSize: 6}}\n"});
  EXPECT_EQ(imported.scenario.topology.regions.size(), 2u);
}

TEST(ChartValues, AreFoundInAnApplicationOfArgoCd) {
  const std::string before =
      "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: engine}\nspec:\n  source:\n    chart: camunda-platform\n    "
      "targetRevision: 11.4.0\n"
      "    helm:\n";
  const Imported text = import_helm({before + "      values: |\n        zeebe:\n          clusterSize: 5\n          replicas: 5\n"});
  EXPECT_EQ(size_of(text), (Size{5, 3, 3, "zeebe-8.6"}));
  EXPECT_THAT(text.text, HasSubstr("# a.yaml:11 zeebe.clusterSize"));
  EXPECT_THAT(text.warnings, HasSubstr("a.yaml:12:11: the chart of 8.6 has no key 'zeebe.replicas'"));
  // Parameters win over valuesObject, which replaces values.
  EXPECT_EQ(size_of(import_helm({before +
                                 "      values: 'zeebe: {replicationFactor: 1}'\n      valuesObject: {zeebe: {clusterSize: 4, partitionCount: 8}}\n"
                                 "      parameters: [{name: zeebe.partitionCount, value: \"16\"}]\n"})),
            (Size{4, 16, 3, "zeebe-8.6"}));
  const Imported elsewhere = import_helm({before + "      valueFiles: [$values/prod.yaml]\n"});
  EXPECT_THAT(elsewhere.warnings, HasSubstr("the values in $values/prod.yaml (valueFiles) are not read"));
}

TEST(ChartValues, AreFoundInOneOfSeveralSourcesAndInAnApplicationSet) {
  EXPECT_EQ(size_of(import_helm(
                {"kind: ApplicationSet\napiVersion: argoproj.io/v1alpha1\nspec:\n  template:\n    spec:\n      sources:\n"
                 "        - {repoURL: https://example.org/x.git, ref: values}\n"
                 "        - {chart: camunda-platform, targetRevision: 14.1.0, helm: {valuesObject: {orchestration: {clusterSize: 5}}}}\n"})),
            (Size{5, 3, 3, "zeebe-8.9"}));
}

TEST(ChartValues, AreFoundInAHelmReleaseAmongOtherDocuments) {
  const std::string release =
      "---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: engine}\nspec:\n"
      "  chart: {spec: {chart: camunda-platform, version: 13.x}}\n  valuesFrom: [{kind: ConfigMap, name: sizes}]\n  values: {orchestration: "
      "{clusterSize: 6}}\n";
  const std::string others =
      "# Our platform.\napiVersion: v1\nkind: Namespace\nmetadata: {name: engine}\n---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
      "metadata: {name: search}\nspec: {chart: {spec: {chart: opensearch}}, values: {replicas: 3}}\n";
  const Imported alone = import_helm({others + release});
  EXPECT_EQ(size_of(alone), (Size{6, 3, 3, "zeebe-8.8"}));
  EXPECT_THAT(alone.text, HasSubstr("# a.yaml:17 orchestration.clusterSize"));
  EXPECT_THAT(alone.warnings, HasSubstr("the values in sizes (valuesFrom) are not read"));
  const Imported both =
      import_helm({release + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: sizes}\ndata:\n  values.yaml: |\n    orchestration:\n"
                             "      partitionCount: 18\n      clusterSize: 3\n"});
  EXPECT_EQ(size_of(both), (Size{6, 18, 3, "zeebe-8.8"}));
  EXPECT_THAT(both.warnings, Not(HasSubstr("valuesFrom")));
}

TEST(ChartValues, HaveTheVersionOfTheRepositoryThatAReleaseRefersTo) {
  const std::string repository =
      "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {name: engine}\nspec:\n"
      "  url: oci://ghcr.io/camunda/helm/camunda-platform\n  ref: {tag: 13.4.0}\n";
  EXPECT_EQ(size_of(import_helm({repository + "---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: engine}\nspec:\n"
                                              "  chartRef: {kind: OCIRepository, name: engine}\n  values: {orchestration: {clusterSize: 4}}\n"})),
            (Size{4, 3, 3, "zeebe-8.8"}));
  EXPECT_THAT(import_helm({repository}).errors, HasSubstr("sets none of its values"));
}

TEST(ChartValues, AreFoundInAHelmChartOfK3s) {
  EXPECT_EQ(size_of(import_helm(
                {"apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: engine}\nspec:\n  chart: camunda-platform\n  version: 10.3.1\n"
                 "  set: {zeebe.partitionCount: 10}\n  valuesContent: |-\n    zeebe:\n      clusterSize: 5\n      partitionCount: 5\n"})),
            (Size{5, 10, 3, "zeebe-8.5"}));
}

TEST(ChartValues, AreFoundInKustomizationsAndHelmfiles) {
  EXPECT_EQ(size_of(import_helm({"helmCharts:\n- {name: redis, valuesInline: {replicas: 3}}\n"
                                 "- {name: camunda-platform, version: 12.0.0, valuesInline: {zeebe: {clusterSize: 4}}}\n"})),
            (Size{4, 3, 3, "zeebe-8.7"}));
  EXPECT_EQ(
      size_of(import_helm(
          {"releases:\n- name: engine\n  chart: camunda/camunda-platform\n  version: 13.2.0\n  values: [{orchestration: {clusterSize: 5}}]\n"})),
      (Size{5, 3, 3, "zeebe-8.8"}));
}

TEST(ChartValues, AreFoundInAReleaseOfCrossplane) {
  EXPECT_EQ(size_of(import_helm({"apiVersion: helm.crossplane.io/v1beta1\nkind: Release\nspec:\n  forProvider:\n"
                                 "    chart: {name: camunda-platform, version: 11.0.0}\n    values: {zeebe: {clusterSize: 4}}\n"})),
            (Size{4, 3, 3, "zeebe-8.6"}));
}

TEST(ChartValues, AreTheOutputOfHelmGetValues) {
  EXPECT_EQ(size_of(import_helm({"USER-SUPPLIED VALUES:\norchestration:\n  clusterSize: 5\n  image:\n    tag: 8.8.12\n"})),
            (Size{5, 3, 3, "zeebe-8.8"}));
  EXPECT_EQ(size_of(import_helm({"COMPUTED VALUES:\r\nzeebe:\r\n  partitionCount: 6\r\n"})), (Size{3, 6, 3, "zeebe-8.7"}));
  EXPECT_EQ(size_of(import_helm({"USER-SUPPLIED VALUES:\nnull\n"})), (Size{3, 3, 3, "zeebe-8.9"}));
  EXPECT_EQ(size_of(import_helm({"{\"orchestration\": {\"partitionCount\": 4}}"})), (Size{3, 4, 3, "zeebe-8.9"}));
}

TEST(ChartValues, MayBeInUtf16) {
  std::string text("\xff\xfe", 2);
  for (const char c : std::string("zeebe:\r\n  clusterSize: 5\r\n")) text += {c, '\0'};
  EXPECT_EQ(size_of(import_helm({text})), (Size{5, 3, 3, "zeebe-8.7"}));
}

TEST(ChartValues, OfAnotherChartAreRefused) {
  const auto errors = [](const std::string& text) { return import_helm({text}).errors; };
  EXPECT_EQ(errors("controller: {replicaCount: 2}\n"),
            "a.yaml:1:1: nothing here belongs to Camunda's chart: there is only 'controller'; the chart reads its brokers from 'orchestration', and "
            "up to 8.7 "
            "from 'zeebe'\n");
  EXPECT_THAT(errors("orchestation: {clusterSize: 5}\n"), HasSubstr("did you mean 'orchestration'?"));
  EXPECT_THAT(errors("zeebe.clusterSize: 5\n"), HasSubstr("nest the parts of the key, as in 'zeebe: {clusterSize: ...}'"));
  EXPECT_THAT(errors("zeebe: {broker: {cluster: {clusterSize: 5}}}\n"), HasSubstr("this is an application.yaml"));
  EXPECT_THAT(errors("services:\n  zeebe: {image: 'camunda/zeebe:8.7.3', command: [x]}\n  operate: {image: 'camunda/operate:8.7.3'}\n"),
              HasSubstr("there is only 'services'"));
  EXPECT_THAT(errors("apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: search}\nspec: {values: {replicas: 3}}\n"),
              HasSubstr("HelmRelease 'search' in line 4 sets none of its values"));
  EXPECT_THAT(errors("camunda-a: {zeebe: {clusterSize: 3}}\ncamunda-b: {zeebe: {clusterSize: 5}}\n"),
              HasSubstr("values for several releases of the chart: 'camunda-a' in line 1, 'camunda-b' in line 2"));
}

TEST(ChartValues, WithErrorsNameTheLineOfTheFile) {
  EXPECT_THAT(import_helm({"kind: HelmChart\nspec:\n  chart: camunda-platform\n  valuesContent: |\n    zeebe:\n      clusterSize: many\n"}).errors,
              HasSubstr("a.yaml:6:20: zeebe.clusterSize: expected a whole number"));
}

}  // namespace chart_values_test
}  // namespace nines::scenarios
