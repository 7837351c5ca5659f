// Label selectors, and what the rules with them mean for the brokers of Camunda's chart.
#include "scenarios/reader/import/kubernetes/selector.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace selector_test {

using testing::HasSubstr;
using testing::Not;

bool selects_a_pod(const std::string& selector) {
  const auto root = read_values({"a.yaml", "selector: " + selector});
  return selects(root.value().find("selector"), {{"app", "flows"}, {"tier", "data"}, {"release", unknown_label_value}});
}

TEST(Selector, NeedsAllOfItsLabelsAndExpressions) {
  for (const char* selector : {"{}", "{matchLabels: {app: flows, tier: data}}", "{matchLabels: {release: any}}",
                               "{matchExpressions: [{key: app, operator: In, values: [mail, flows]}, {key: tier, operator: Exists}]}",
                               "{matchExpressions: [{key: app, operator: NotIn, values: [mail]}, {key: team, operator: NotIn, values: [a]}]}",
                               "{matchExpressions: [{key: team, operator: DoesNotExist}]}"})
    EXPECT_TRUE(selects_a_pod(selector)) << selector;
  for (const char* selector : {"null", "{matchLabels: {app: flows, tier: web}}", "{matchLabels: {team: a}}",
                               "{matchLabels: {app: flows}, matchExpressions: [{key: tier, operator: NotIn, values: [data]}]}",
                               "{matchExpressions: [{key: app, operator: In, values: []}]}", "{matchExpressions: [{key: team, operator: Exists}]}",
                               "{matchExpressions: [{key: app, operator: DoesNotExist}]}", "{matchExpressions: [{key: app, operator: Equals}]}"})
    EXPECT_FALSE(selects_a_pod(selector)) << selector;
}

TEST(Selector, KnowsTheLabelsOfSpotMachines) {
  EXPECT_TRUE(is_spot_label("eks.amazonaws.com/capacityType", "SPOT"));
  EXPECT_TRUE(is_spot_label("kubernetes.azure.com/scalesetpriority", "spot"));
  EXPECT_TRUE(is_spot_label("cloud.google.com/gke-preemptible", "true"));
  EXPECT_TRUE(is_spot_label("pool", "spot-workers"));
  EXPECT_FALSE(is_spot_label("cloud.google.com/gke-spot", "false"));
  EXPECT_FALSE(is_spot_label("pool", "non-spot"));
  EXPECT_FALSE(is_spot_label("team", "hotspot"));
}

std::string spread_for(const std::string& labels, const std::string& more = "") {
  return "orchestration:\n  topologySpreadConstraints:\n    - topologyKey: topology.kubernetes.io/zone\n      labelSelector: {matchLabels: {" +
         labels + "}}\n" + more;
}
Spread spread_of(const Imported& imported) { return imported.scenario.clusters.at(0).spread; }

TEST(Selector, ThatMissesTheBrokersSpreadsNothing) {
  const Imported imported = import_helm({spread_for("app.kubernetes.io/component: zeebe")});
  EXPECT_EQ(spread_of(imported), Spread::node);
  EXPECT_THAT(imported.warnings, HasSubstr("a.yaml:4:22: orchestration.topologySpreadConstraints: this labelSelector selects no broker"));
  EXPECT_THAT(imported.warnings, HasSubstr("they have the label app.kubernetes.io/component: zeebe-broker"));
}

TEST(Selector, SeesTheLabelsThatTheChartAndTheValuesGive) {
  EXPECT_EQ(spread_of(import_helm({spread_for("app: camunda-platform, app.kubernetes.io/instance: prod")})), Spread::scheduler);
  EXPECT_EQ(spread_of(import_helm({spread_for("team: a, role: b", "  podLabels: {role: b}\nglobal: {commonLabels: {team: a}}\n")})), Spread::scheduler);
  EXPECT_EQ(spread_of(import_helm({spread_for("app.kubernetes.io/name: camunda-platform", "nameOverride: flows\n")})), Spread::node);
}

TEST(Selector, OfAnAntiAffinityIsEvaluatedToo) {
  const auto rule = [](const std::string& component) {
    return "{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: "
           "[" +
           component + "]}]}}";
  };
  const auto with = [](const std::string& rules) {
    return import_helm({"zeebe: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [" + rules + "]}}}\n"});
  };
  const Imported wrong = with(rule("zeebe-gateway")), both = with(rule("zeebe-gateway") + ", " + rule("zeebe-broker"));
  EXPECT_EQ(spread_of(wrong), Spread::node);
  EXPECT_THAT(wrong.warnings, HasSubstr("selects no broker"));
  EXPECT_THAT(wrong.warnings, HasSubstr("no rule keeps brokers on separate nodes"));
  EXPECT_EQ(spread_of(both), Spread::scheduler);
  EXPECT_THAT(both.warnings, Not(HasSubstr("selects no broker")));
}

TEST(Selector, OfSpotNodesBuysSpotMachines) {
  const std::string affinity =
      "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: "
      "karpenter.sh/capacity-type, operator: OPERATOR, values: [spot]}]}]}}}";
  const auto with = [&](const char* how) { return std::string(affinity).replace(affinity.find("OPERATOR"), 8, how); };
  for (const std::string& values : {std::string("global: {nodeSelector: {cloud.google.com/gke-spot: 'true'}}\n"), "orchestration: {" + with("In") + "}\n"})
    EXPECT_THAT(import_helm({values}).text, HasSubstr("brokers: {purchase: spot}")) << values;
  EXPECT_THAT(import_helm({"orchestration: {" + with("NotIn") + "}\n"}).text, Not(HasSubstr("purchase")));
  EXPECT_THAT(import_helm({"orchestration: {tolerations: [{key: kubernetes.azure.com/scalesetpriority, value: spot}]}\n"}).warnings,
              HasSubstr("may run on spot machines"));
  const Imported storage = import_helm({"elasticsearch: {enabled: true, master: {nodeSelector: {lifecycle: spot}}}\n"});
  EXPECT_THAT(storage.text, HasSubstr("storage: {purchase: spot}"));
  EXPECT_THAT(storage.text, Not(HasSubstr("brokers: {purchase")));
}

}  // namespace selector_test
}  // namespace nines::scenarios
