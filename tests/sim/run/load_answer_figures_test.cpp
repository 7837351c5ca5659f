// Tests what a run reports about load and costs.
#include "sim/run/figures/load_answer.hpp"

#include <gtest/gtest.h>

#include "analysis/report/report.hpp"
#include "models/workload/requests.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/requests.hpp"

namespace nines::scenarios {
namespace load_answer_figures_test {

Answer answer_of(const Scenario& scenario, std::uint64_t replications) {
  Question question;
  question.scenario = &scenario;
  question.world = to_world(scenario);
  question.provenance.seed = 1;
  question.replications = replications;
  return answer(question);
}

double value(const analysis::Metrics& metrics, const std::string& name) {
  const analysis::Metric* metric = analysis::find(metrics, name);
  EXPECT_TRUE(metric != nullptr && metric->value) << name;
  return metric == nullptr ? 0 : metric->value.value_or(0);
}

TEST(LoadAnswer, ARunShowsNinesThroughputLatencyAndCostTogether) {
  const Scenario scenario = library("camunda-three-zones", {{"operations.downtimeCost", "5000 USD/h"}});
  const Answer answer = answer_of(scenario, 40);
  const analysis::Metrics& metrics = answer.report.metrics;
  const double healthy = value(metrics, "throughput.healthy");
  EXPECT_GT(healthy, value(metrics, "throughput.long_run"));  // After a failover, leaders do not return by themselves.
  EXPECT_GT(value(metrics, "throughput.long_run"), value(metrics, "throughput.node_lost") * 0.9);
  EXPECT_EQ(value(metrics, "throughput.node_lost"), value(metrics, "throughput.zone_lost"));  // Each zone has one broker.
  EXPECT_EQ(analysis::find(metrics, "throughput.region_lost"), nullptr);                      // There is only one region.
  EXPECT_LE(value(metrics, "demand_met"), value(metrics, "uptime.all"));
  EXPECT_LT(value(metrics, "latency.p50"), value(metrics, "latency.p99"));
  EXPECT_NEAR(value(metrics, "cost.month"), 794.42, 0.005);
  EXPECT_NEAR(value(metrics, "cost.downtime"), (1 - value(metrics, "uptime.all")) * 730 * 5000, 1e-6);
  const analysis::Metric *up = analysis::find(metrics, "uptime.all"), *downtime = analysis::find(metrics, "cost.downtime");
  ASSERT_TRUE(up->band_low && downtime->band_high);
  EXPECT_NEAR(*downtime->band_high, (1 - *up->band_low) * 730 * 5000, 1e-6);
  const std::string table = analysis::figures(answer.report, analysis::Color::off);
  for (const char* words : {"nines", "throughput 266/s (secondary storage of assumed size", "over the years", "after a node fails",
                            "after a zone fails", "latency p99", "costs 794.42 USD a month", "expected"})
    EXPECT_NE(table.find(words), std::string::npos) << words;
}

// Zeebe up to 8.6 keeps at most two appends of 32 KiB in flight. With a round trip of 100 ms, that limits a partition to 640 KiB/s. Version 8.7 and
// later keep six in flight, so the partition's thread becomes the bottleneck.
TEST(LoadAnswer, AStretchedClusterIsBoundByItsReplicationWindow) {
  const std::vector<Setting> far{{"cluster.profile", "zeebe-8.9"}, {"topology.distances", "[{between: [eu-west-2, eu-west-3], rtt: {p50: 100ms}}]"}};
  const auto healthy = [&](const std::string& window) {
    std::vector<Setting> settings = far;
    settings.push_back({"cluster.raft.appendWindow", window});
    const Scenario scenario = library("camunda-two-regions", settings);
    analysis::Metrics metrics;
    LoadAnswer(scenario, to_world(scenario)).put_into(metrics);
    const analysis::Metric* metric = analysis::find(metrics, "throughput.healthy");
    return metric == nullptr ? analysis::Metric{} : *metric;
  };
  const analysis::Metric two = healthy("2"), six = healthy("6");
  EXPECT_TRUE(two.method.starts_with("replication window")) << two.method;
  const double bytes = 23.2 * 1024, ceiling = 6 * 640 * 1024 / bytes;  // Six partitions, and the log of a process instance.
  EXPECT_LT(*two.value, ceiling);                                      // The follower's work and its fsync take additional time.
  EXPECT_GT(*two.value, 0.75 * ceiling);
  EXPECT_NEAR(*six.value, 3 * *two.value, 0.1 * *six.value);
  EXPECT_FALSE(healthy("12").method.starts_with("replication window"));
}

TEST(LoadAnswer, DemandBeyondTheCapacityIsNeverMet) {
  const Scenario scenario = library("camunda-three-zones", {{"cluster.load.processInstances", "1000/s"}});
  const Answer answer = answer_of(scenario, 5);
  EXPECT_LT(value(answer.report.metrics, "demand_met"), 1e-6);
  const analysis::Metric* latency = analysis::find(answer.report.metrics, "latency.p99");
  ASSERT_NE(latency, nullptr);
  EXPECT_FALSE(latency->value);
}

// No simulation is needed to know this, and the metric says why there is no latency.
TEST(LoadAnswer, DemandBeyondTheCapacityIsNotMetByAnyMethod) {
  const Scenario scenario = library("camunda-three-zones", {{"cluster.load.processInstances", "2000/s"}});
  LoadAnswer load(scenario, to_world(scenario));
  EXPECT_FALSE(load.needs_records());
  analysis::Metrics metrics;
  load.put_into(metrics);
  EXPECT_EQ(value(metrics, "demand_met"), 0);
  EXPECT_NE(analysis::find(metrics, "latency.p99")->method.find("the load exceeds the throughput"), std::string::npos);
}

struct Times {
  double p50_s = 0, p99_s = 0;
};
Times told(const Scenario& scenario) {
  analysis::Metrics metrics;
  LoadAnswer(scenario, to_world(scenario)).put_into(metrics);
  return {value(metrics, "latency.p50"), value(metrics, "latency.p99")};
}
// Simulates every command, as for an incident without faults. Returns the mean of two simulations of five minutes each.
Times simulated(const Scenario& scenario) {
  Times mean;
  for (const std::uint64_t seed : {1U, 2U}) {
    workload::PipelineOptions options;
    options.seed = seed;
    options.load = default_load(scenario.clusters[0]);
    options.flow = scenario.clusters[0].flow;
    options.edges = {Instant{10s}, Instant{310s}};
    const workload::Latency latency = workload::simulate(deployment_of(scenario, to_world(scenario), 0), options).intervals[0].latency;
    mean.p50_s += seconds(latency.p50) / 2;
    mean.p99_s += seconds(latency.p99) / 2;
  }
  return mean;
}
void expect_alike(const std::vector<Setting>& settings, const char* what, const char* design = "camunda-three-zones") {
  const Scenario scenario = library(design, settings);
  const Times run = told(scenario), incident = simulated(scenario);
  EXPECT_NEAR(run.p50_s, incident.p50_s, 0.2 * incident.p50_s) << what;
  EXPECT_NEAR(run.p99_s, incident.p99_s, 0.2 * incident.p99_s) << what;
}

// The closed form is an approximation and may differ by 20 %. The capacity is 266 process instances a second.
TEST(LoadAnswer, LatencyIsThatOfAnIncidentUpToTheCapacity) {
  for (const char* rate : {"240/s", "255/s"}) expect_alike({{"cluster.load.processInstances", rate}}, rate);
}

TEST(LoadAnswer, LatencyGrowsWithTheSizeOfRecordsAsInAnIncident) {
  const auto of = [](const char* size) { return library("camunda-three-zones", {{"cluster.load.payload", size}}); };
  EXPECT_GT(told(of("150KiB")).p50_s, 1.2 * told(of("0.5KiB")).p50_s);
  expect_alike({{"cluster.load.payload", "150KiB"}}, "150KiB");
  expect_alike({{"cluster.load.payload", "150KiB"}, {"cluster.load.processInstances", "160/s"}},
               "150KiB at 160/s, with disks busy for four fifths of the time");
}

TEST(LoadAnswer, LatencyIsThatOfAnIncidentWithAnyNumberOfBrokersAndPartitions) {
  expect_alike({{"cluster.load.processInstances", "300/s"}}, "seven brokers", "camunda-seven-brokers");
  expect_alike({{"cluster.load.processInstances", "300/s"}, {"cluster.partitions", "9"}, {"cluster.service.storage", "0"}}, "nine partitions");
}

TEST(LoadAnswer, DemandThatOnlyBalancedLeadersMeetIsMetSometimes) {
  const Scenario scenario = library("camunda-three-zones", {{"cluster.load.processInstances", "280/s"},
                                                            {"cluster.resources.cpu", "2"},
                                                            {"operations.rebalance", "never"},
                                                            {"cluster.service.storage", "0"}});
  const Answer answer = answer_of(scenario, 40);
  const double met = value(answer.report.metrics, "demand_met");
  EXPECT_GT(met, 0.001);
  EXPECT_LT(met, 0.5);
  const analysis::Metric* metric = analysis::find(answer.report.metrics, "demand_met");
  ASSERT_TRUE(metric->low);
  EXPECT_LT(*metric->low, met);
}

TEST(LoadAnswer, WithoutALoadThereIsCapacityAndNoDemand) {
  const Scenario scenario = library("etcd-three-zones", {{"cluster.load", "none"}});
  const Answer answer = answer_of(scenario, 2);
  EXPECT_GT(value(answer.report.metrics, "throughput.healthy"), 1000);
  EXPECT_EQ(analysis::find(answer.report.metrics, "demand_met"), nullptr);
  EXPECT_EQ(analysis::find(answer.report.metrics, "latency.p50"), nullptr);
}

TEST(CostAnswer, WhatCannotBePricedIsSaid) {
  const Scenario scenario = library("camunda-three-zones", {{"topology.nodePools.brokers.type", "z9.huge"}});
  analysis::Metrics metrics;
  const CostAnswer costs(scenario);
  costs.put_into(metrics);
  const std::vector<std::string>& warnings = costs.warnings();
  const analysis::Metric* month = analysis::find(metrics, "cost.month");
  ASSERT_NE(month, nullptr);
  EXPECT_EQ(month->bound(), analysis::Bound::at_least);
  EXPECT_EQ(warnings, (std::vector<std::string>{"The costs are a lower bound: no price for z9.huge in us-east-1."}));
}

}  // namespace load_answer_figures_test
}  // namespace nines::scenarios
