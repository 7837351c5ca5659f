#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(HelmPods, ReadsRequestsThatDifferFromTheChart) {
  const Imported imported =
      import_helm({"orchestration: {resources: {requests: {cpu: 500m, memory: 1500Mi}}}\n"
                   "connectors: {resources: {requests: {cpu: 0, memory: 256Mi}}}\n"});
  ASSERT_EQ(imported.errors, "");
  EXPECT_THAT(imported.text, HasSubstr("\n    requests: {cpu: 0.5} "));
  EXPECT_EQ(imported.scenario.clusters.at(0).request, (Resources{0.5, 1500 << 20}));
  EXPECT_THAT(imported.text, HasSubstr("connectors: {replicas: 1, resources: {requests: {cpu: 0, memory: 256Mi}}}"));
  EXPECT_THAT(import_helm({"orchestration: {resources: {requests: {cpu: 1}}}"}).text, Not(HasSubstr("requests")));
}

TEST(HelmPods, ReportsARequestThatIsNoQuantity) {
  EXPECT_THAT(import_helm({"connectors:\n  resources: {requests: {cpu: lots}}\n"}).errors,
              HasSubstr("a.yaml:2:31: connectors.resources.requests.cpu"));
}

TEST(HelmPods, EnlargesOnlyAMachineThatIsAssumed) {
  const std::string values = "orchestration: {resources: {requests: {cpu: 12}, limits: {cpu: 12}}}";
  const auto machine = [&](const ImportSettings& settings) { return import_helm({values}, settings).scenario.topology.pools.at(0).type; };
  EXPECT_EQ(machine({}), "m6i.4xlarge");
  const NodePool google = import_helm({values}, {.regions = {"europe-west1"}}).scenario.topology.pools.at(0);
  EXPECT_GT(google.machine.cores, 12);
  EXPECT_THAT(google.type, HasSubstr("-standard-"));
  EXPECT_EQ(machine({.machine = "m6i.xlarge"}), "m6i.xlarge");
}

TEST(HelmPods, GivesProgramsAPoolOnlyIfTheirSelectorExcludesTheBrokersNodes) {
  const auto pools = [](const std::string& selector) {
    return import_helm({"orchestration: {nodeSelector: {role: zeebe}}\nconnectors: {nodeSelector: {" + selector + "}}"}).scenario.topology.pools.size();
  };
  EXPECT_EQ(pools("role: apps"), 2u);
  EXPECT_EQ(pools("role: zeebe"), 1u);
  EXPECT_EQ(pools("kubernetes.io/os: linux"), 1u);
}

}  // namespace
}  // namespace nines::scenarios
