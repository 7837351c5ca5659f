// Tests the capabilities that cover several clusters: one for users who need all clusters, and one for users who can switch to another cluster.
#include <cmath>
#include <string>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "tests/support/exact_answer.hpp"

namespace nines::scenarios::all_clusters_test {

TEST(AllClusters, OfSingleNodesMultiplyAsTheyShould) {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: two}
catalogs: {faults: none, prices: none}
topology:
  regions: [{name: r, zones: [a, b]}]
  nodePools: {one: {zones: r/a, nodes: 1}, other: {zones: r/b, nodes: 1}}
clusters:
  one: {profile: etcd-3.5, brokers: 1, replication: 1, nodePool: one}
  other: {profile: etcd-3.5, brokers: 1, replication: 1, nodePool: other}
faults: {f: {scope: node, effect: stop, availability: 99%, duration: 8h}}
)";
  const auto scenario = read_scenario(text, "two.yaml", *read_catalogs(embedded_files("catalog")));
  ASSERT_TRUE(scenario) << scenario.error().front().what;
  Question question{.scenario = &*scenario, .world = to_world(*scenario), .provenance = {}};
  question.provenance.seed = 1;
  const auto answer = exact_answer(question);
  ASSERT_TRUE(answer);
  const auto uptime = [&](const std::string& name) {
    for (const analysis::Metric& metric : answer->report.metrics)
      if (metric.name == "capability." + name + ".uptime") return metric.value.value_or(0);
    return 0.0;
  };
  EXPECT_NEAR(uptime("reach-every-cluster"), 0.99 * 0.99, 1e-5) << "restarts take a second or so";
  EXPECT_NEAR(uptime("reach-some-cluster"), 1 - 0.01 * 0.01, 1e-5);
}

}  // namespace nines::scenarios::all_clusters_test
