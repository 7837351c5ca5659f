// How much limits, neighbours, backups, standbys and spot machines change the figures of a plain cluster.
#include <gmock/gmock.h>

#include <algorithm>

#include "analysis/stats/known_metrics.hpp"
#include "models/workload/changing_capacity.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "tests/support/requests.hpp"

namespace nines::scenarios::plain_cluster {
namespace {

using Settings = std::vector<Setting>;
using workload::Resource;

const std::string brokers =
    "{profile: camunda-8.9, nodePool: pool.v2, brokers: 3, partitions: 3, replication: 3, service: {storage: 0}, load: {processInstances: 100/s}}";

// Every name contains a dot.
Scenario with(const Settings& settings) {
  static const Catalogs catalogs = *read_catalogs(embedded_files("catalog"));
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: plain}\ncatalogs: {prices: aws}\n"
      "topology:\n  regions: [{name: eu-west-1, zones: [a, b, c]}, {name: eu-west-2, zones: [a]}]\n"
      "  nodePools: {pool.v2: {zones: eu-west-1/*, nodes: 3, type: m6i.large}}\nclusters: {a.1: " +
      brokers + "}\n";
  auto scenario = read_scenario(text, "plain.yaml", catalogs, settings);
  if (!scenario) ADD_FAILURE() << scenario.error().front().what;
  return scenario.value();
}

workload::Deployment deployed(const Scenario& scenario) { return deployment_of(scenario, to_world(scenario), 0); }

double carried(const Settings& settings) {
  const workload::Deployment deployment = deployed(with(settings));
  return workload::capacity(deployment, workload::healthy(deployment)).per_s;
}

double costs(const Settings& settings, const char* name = "cost.month") {
  for (const analysis::Metric& metric : metrics_of(bill_of(with(settings)).value().bill))
    if (metric.name == name) return metric.value.value();
  return -1;
}

void expect_limit(const std::string& flow, Resource resource, double tolerance, Settings settings = {}) {
  settings.insert(settings.end(), {{"clusters.a.1.flowControl", flow}, {"topology.nodePools.pool.v2.type", "m6i.2xlarge"}});
  const Scenario scenario = with(settings);
  const workload::Deployment deployment = deployed(scenario);
  const workload::State state = workload::healthy(deployment);
  const workload::Capacity law = workload::capacity(deployment, state);
  ASSERT_EQ(law.binding.resource, resource) << flow;
  EXPECT_NEAR(workload::ChangingCapacity(std::make_shared<workload::Deployment>(deployment)).per_s(state), law.per_s, 1e-6) << flow;
  workload::PipelineOptions options;
  options.load.rates = {{Instant{}, 10 * law.per_s}};
  options.flow = scenario.clusters[0].flow;
  options.edges = {Instant{10s}, Instant{30s}};
  const workload::Interval seen = workload::simulate(deployment, options).intervals[0];
  EXPECT_NEAR(seen.per_s(seen.counts.completed), law.per_s, tolerance * law.per_s) << flow;
}

TEST(FlowLimits, BoundTheCapacityAsInAnIncident) {
  expect_limit("{writes: {limit: 98/s}}", Resource::write_limit, 0.03);
  expect_limit("{writes: {limit: 900/s}}", Resource::write_limit, 0.03);
  for (const char* limit : {"{fixed: 1}", "{fixed: 2}", "{aimd: {initial: 2, most: 2}}", "{aimd: {initial: 5, target: 2ms}}"})
    expect_limit(std::string("{requests: ") + limit + '}', Resource::request_limit, 0.15);
  expect_limit("{requests: {fixed: 2}}", Resource::request_limit, 0.15,
               {{"topology.nodePools.pool.v2.zones", "[eu-west-1/a, eu-west-2/a]"}, {"clusters.a.1.partitions", "1"}});
  expect_limit("{requests: {fixed: 1}}", Resource::request_limit, 0.15,
               {{"clusters.a.1.profile", "etcd-3.5"}, {"clusters.a.1.partitions", "1"}, {"clusters.a.1.load", "{appends: 10/s}"}});
  EXPECT_EQ(carried({}), carried({{"clusters.a.1.flowControl.requests", "off"}}));
}

TEST(SharedNodes, FourClustersCarryAsMuchAsOneWithAllTheirBrokers) {
  const double each = carried({{"clusters.b", brokers}, {"clusters.c", brokers}, {"clusters.d", brokers}});
  EXPECT_LT(each, 100);
  EXPECT_NEAR(4 * each, carried({{"clusters.a.1.brokers", "12"}, {"clusters.a.1.partitions", "12"}}), 1e-6);
}

TEST(SharedNodes, AnIdleNeighbourTakesLittleAndOneElsewhereNothing) {
  const workload::Deployment alone = deployed(with({}));
  const double idle = alone.service.idle_cores, left = alone.machines[0].cpu() - idle;
  EXPECT_NEAR(carried({{"clusters.b", brokers}, {"clusters.b.load", "none"}}) / carried({}), (left - idle) / left, 1e-6);
  EXPECT_EQ(carried({{"clusters.b", brokers}, {"clusters.b.nodePool", "other"}, {"topology.nodePools.other", "{zones: eu-west-1/*, nodes: 3}"}}), carried({}));
}

TEST(SharedNodes, CpuLimitsAddNoCores) {
  Settings many{{"clusters.a.1.brokers", "12"}, {"clusters.a.1.partitions", "12"}};
  const double unlimited = carried(many);
  many.push_back({"clusters.a.1.resources.cpu", "2"});
  EXPECT_NEAR(carried(many), unlimited, 1e-6);
}

TEST(SharedNodes, DisksAreSharedOnlyWithoutVolumes) {
  const auto writes = [](Settings settings) {
    settings.push_back({"topology.nodePools.pool.v2.type", "m6i.2xlarge"});  // It sustains more than two volumes write.
    return deployed(with(settings)).machines[0].disk_bytes_per_s;
  };
  EXPECT_EQ(writes({{"clusters.b", brokers}}), writes({}));
  EXPECT_LT(writes({{"clusters.b", brokers}, {"operations.platform", "vm"}}), writes({}));
}

TEST(Protection, ABackupIsBilledWithoutACostsSection) {
  EXPECT_GT(costs({{"operations.backup.every", "1h"}}), costs({}));
  EXPECT_EQ(costs({{"operations.backup.every", "1h"}}), costs({{"operations.backup.every", "1h"}, {"costs.backups.kept", "1"}}));
}

TEST(Protection, ARunningStandbyIsBilledOnce) {
  const Setting hot{"operations.standby.kind", "hot"}, own{"topology.nodePools.idle", "{zones: eu-west-2/a, nodes: 1, type: m6i.large}"};
  EXPECT_EQ(costs({{"operations.standby.kind", "cold"}}), costs({}));
  for (const char* part : {"cost.compute", "cost.storage", "cost.platform"}) {
    EXPECT_DOUBLE_EQ(costs({{"operations.standby.kind", "warm"}}, part), 2 * costs({}, part));
    EXPECT_EQ(costs({hot, own}, part), costs({own}, part));
  }
  EXPECT_GT(costs({hot}, "cost.traffic"), costs({}, "cost.traffic"));
  const Setting data{"topology.nodePools.data", "{zones: eu-west-1/*, nodes: 3, type: m6i.large}"};
  EXPECT_DOUBLE_EQ(costs({hot, data, {"clusters.a.1.components.secondaryStorage.nodePool", "data"}}, "cost.compute"), 4 * costs({}, "cost.compute"));
}

std::vector<failure::Mode> evictions(const Settings& settings) {
  std::vector<failure::Mode> modes = with(settings).faults;
  std::erase_if(modes, [](const failure::Mode& mode) { return !mode.name.ends_with("eviction"); });
  return modes;
}

TEST(SpotMachines, AreEvictedAsOftenAsTheScenarioSays) {
  const Setting spot{"costs.pools.pool.v2.purchase", "spot"}, other{"topology.nodePools.other", "{zones: eu-west-1/*, nodes: 3}"};
  EXPECT_TRUE(evictions({}).empty());
  EXPECT_TRUE(evictions({spot, {"faults.eviction", "off"}}).empty());
  EXPECT_THAT(evictions({spot, other}).at(0).pools, testing::ElementsAre("pool.v2"));
  for (const char* path : {"faults.eviction.rate", "topology.nodePools.pool.v2.faults.eviction.rate"}) {
    const std::vector<failure::Mode> modes = evictions({spot, other, {path, "6/year"}});
    ASSERT_EQ(modes.size(), 1U);
    EXPECT_NEAR(modes[0].up_time.mean_s(), seconds(year) / 6, 1);
  }
  EXPECT_EQ(evictions({{"faults.eviction", "{scope: node, effect: stop, rate: 1/year, duration: 1h}"}}).size(), 1U);
}

TEST(DottedNames, WorkInPathsAndMetrics) {
  const Scenario scenario = with({{"clusters.a", brokers},
                                  {"clusters.a.partitions", "5"},
                                  {"clusters.a.1.partitions", "7"},
                                  {"topology.regions.eu-west-2.name", "dc.2"},
                                  {"topology.regions.dc.2.zones", "[x, y]"},
                                  {"faults", "{ups.a: {scope: node, effect: stop, rate: 1/year, duration: 1h}}"},
                                  {"faults.ups.a.duration", "2h"},
                                  {"expect", "[a.1.uptime.all >= 99%, a.uptime.all >= 99%]"}});
  EXPECT_EQ(scenario.clusters.at(0).partitions, 7);
  EXPECT_EQ(scenario.clusters.at(1).partitions, 5);
  EXPECT_EQ(scenario.topology.regions.at(1).zones.size(), 2U);
  EXPECT_EQ(scenario.faults.back().duration, Law::fixed(2h));
  EXPECT_EQ(analysis::without_cluster("a.1.uptime.all"), "uptime.all");
  EXPECT_EQ(analysis::without_cluster("cost.eu.downtime.share.ups.a"), "downtime.share.ups.a");
}

}  // namespace
}  // namespace nines::scenarios::plain_cluster
