// Slow links, slow disks and lost packets lower the capacity, so they count in demand_met and throughput.long_run.
#include <gtest/gtest.h>

#include "analysis/load/long_run.hpp"
#include "models/workload/capacity.hpp"
#include "models/workload/requests.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/requests.hpp"

namespace nines::scenarios {
namespace slow_faults_test {

// The cluster of zeebe-chaos, 2021-07-06.
constexpr const char* one_partition = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: slow}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3}}
cluster: {profile: camunda-8.5, brokers: 3, partitions: 1, replication: 3, load: {processInstances: 75/s, payload: 32KiB}}
simulation: {years: 0.1, replications: 100}
)";

Scenario read(const std::vector<Setting>& settings) { return read_scenario(one_partition, "slow.yaml", embedded_catalogs(), settings).value(); }

struct Carried {
  double short_s = 0;  // While the demand is not met.
  double share = 0;    // Of the healthy capacity, during the fault.
};

// One fault of 10 minutes. Broker 0 leads.
Carried during(const std::string& mode, const std::string& on) {
  const Scenario scenario =
      read({{"faults.slowness", "{" + mode + ", rate: 0.0001/year, duration: 1min}"}, {"script", "[{at: 1h, fault: slowness, on: " + on + ", for: 10min}]"}});
  const world::Options world = to_world(scenario);
  const workload::Deployment deployment = deployment_of(scenario, world, 0);
  analysis::LongRun long_run(deployment, {}, 75);
  long_run.add(world::simulate(world, 1, 0));
  const double lost = 1 - long_run.throughput(0).value.value() / workload::capacity(deployment, healthy(deployment)).per_s;
  return {long_run.shortfall_s(), 1 - lost * seconds(world.horizon) / 600};
}

// The post: with 100 ms more at the leader, 77 instances a second fell to 7, and there was no election.
TEST(SlowFaults, ASlowLeaderCarriesLessThanATenth) {
  const Carried slow = during("scope: node, effect: slow, extraDelay: 100ms", "brokers-0");
  EXPECT_NEAR(slow.short_s, 600, 1e-6);
  EXPECT_GT(slow.share, 0);
  EXPECT_LT(slow.share, 0.1);
}

TEST(SlowFaults, TheQuorumDoesWithoutOneSlowFollower) {
  EXPECT_EQ(during("scope: node, effect: slow, extraDelay: 100ms", "brokers-2").short_s, 0);
  EXPECT_EQ(during("scope: node, effect: slow-disk, extraDelay: 100ms", "brokers-2").short_s, 0);
  EXPECT_EQ(during("scope: zone-pair, effect: slow, extraDelay: 100ms", "[us-east-1/a, us-east-1/b]").short_s, 0);
}

TEST(SlowFaults, SlowDisksAndLostPacketsCount) {
  EXPECT_NEAR(during("scope: region, effect: slow-disk, extraDelay: 100ms", "us-east-1").short_s, 600, 1e-6);
  EXPECT_NEAR(during("scope: node, effect: lossy, loss: 1%", "brokers-0").short_s, 600, 1e-6);
}

// The leader's node is slow for 20 of 8,786 hours. The seed is fixed; with another one, a 95 % interval misses that in 1 of 20 cases.
TEST(SlowFaults, TheSolverAndTheSimulationAgreeOnDemandMet) {
  const Scenario scenario = read({{"faults.delay", "{scope: node, effect: slow, extraDelay: 100ms, rate: 20/year, duration: 1h}"},
                                  {"faults.freeze", "{scope: cluster, effect: pause, rate: 20/year, duration: 1s}"}});
  EXPECT_TRUE(LoadAnswer(scenario, to_world(scenario)).needs_records());
  for (const Request::Method method : {Request::Method::exact, Request::Method::simulate}) {
    const analysis::Metric met = Evaluator().evaluate(scenario, {.method = method, .effort = Request::Effort::ranking}).metric(0, "demand_met").value();
    EXPECT_LT(met.low.value(), 1 - 20.0 / 8786) << word(method);
    EXPECT_GT(met.high.value(), 1 - 20.0 / 8786) << word(method);
    EXPECT_LT(met.high.value(), 1 - 15.0 / 8786) << word(method);
  }
}

TEST(SlowFaults, TheSolverSimulatesNothingIfTheLoadIsCarriedAnyway) {
  const Scenario scenario =
      read({{"faults.delay", "{scope: node, effect: slow, extraDelay: 1ms, rate: 20/year, duration: 1h}"}, {"cluster.load.processInstances", "20/s"}});
  EXPECT_FALSE(LoadAnswer(scenario, to_world(scenario)).needs_records());
}

TEST(SlowFaults, TheLawAgreesWithSingleCommandsOnALossyLink) {
  for (const char* profile : {"camunda-8.5", "camunda-8.9"}) {
    const Scenario scenario = read({{"cluster.profile", profile}, {"cluster.flowControl.requests", "off"}, {"cluster.load.payload", "8KiB"}});
    workload::Deployment lossy = deployment_of(scenario, to_world(scenario), 0);
    for (topology::LinkLaw& link : lossy.links) link.loss = 0.05;
    workload::PipelineOptions options;
    options.load.kind = workload::Load::Kind::closed;
    options.load.outstanding = 400;
    options.load.timeout = 1h;
    options.edges = {Instant{60s}, Instant{240s}};
    const workload::Interval measured = workload::simulate(lossy, options).intervals.at(0);
    const workload::Capacity law = workload::capacity(lossy, healthy(lossy));
    EXPECT_EQ(law.binding.resource, workload::Resource::replication_window) << profile;
    EXPECT_NEAR(measured.per_s(measured.counts.completed) / law.per_s, 1, 0.25) << profile;
  }
}

}  // namespace slow_faults_test
}  // namespace nines::scenarios
