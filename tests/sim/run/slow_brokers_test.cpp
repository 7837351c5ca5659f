// Slow disks and CPUs in the requests and the latency of `nines run`, against the simulation of single commands.
#include <algorithm>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include <fmt/format.h>

#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/slow_figures.hpp"
#include "sim/run/request_losses.hpp"
#include "sim/run/shared_work.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace slow_brokers_test {

using analysis::SlowBrokers;

// Each broker is slow for an hour in a hundred.
constexpr double share_of_time = 0.01;

Scenario read(const std::string& cluster, const std::string& effect, const std::vector<Setting>& settings = {}) {
  const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: slow}}
catalogs: {{faults: none}}
topology:
  regions: [{{name: us-east-1, zones: [a, b, c]}}]
  nodePools: {{brokers: {{zones: us-east-1/*, nodes: 3}}}}
cluster: {{brokers: 3, replication: 3, {}}}
faults:
  sick: {{scope: broker, availability: 99%, duration: 1h, {}}}
  crash: {{scope: cluster, effect: stop, rate: 10/year, duration: 1min}}
simulation: {{years: 0.1, replications: 40}}
incidents: {{one: {{length: 310s, script: [{{at: 5s, fault: sick, on: leader, for: 300s}}]}}}}
)",
                                       cluster, effect);
  return read_scenario(text, "slow.yaml", embedded_catalogs(), settings).value();
}

SlowFigures figures_of(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  return slow_study(scenario, world, 0, deployment_of(scenario, world, 0)).figures(world);
}

constexpr const char* one_partition = "profile: camunda-8.8, partitions: 1, load: {processInstances: 50/s}";

// The fault is long, because back pressure needs minutes to reach its limit.
TEST(SlowBrokers, TheCalculationAgreesWithAnIncident) {
  const std::string etcd = "profile: etcd-3.6, partitions: 1, load: {appends: 50/s}";
  const std::string three = "profile: camunda-8.8, partitions: 3, load: {processInstances: 45/s}";
  const std::pair<std::string, std::string> cases[] = {
      {one_partition, "effect: slow-disk, extraDelay: 20ms"}, {one_partition, "effect: slow-disk, extraDelay: 300ms"},
      {one_partition, "effect: slow-cpu, loss: 30%"},         {one_partition, "effect: slow-cpu, loss: 90%"},
      {three, "effect: slow-disk, extraDelay: 100ms"},        {three, "effect: slow-disk, extraDelay: 300ms"},
      {etcd, "effect: slow-disk, extraDelay: 30ms"},          {etcd, "effect: slow-disk, extraDelay: 300ms"}};
  for (const auto& [cluster, effect] : cases) {
    SCOPED_TRACE(cluster);
    SCOPED_TRACE(effect);
    const Scenario scenario = read(cluster, effect);
    const workload::Interval during = play(scenario, scenario.incidents.at(0), 1).value().phases.at(1).of;
    const auto share = [&](std::uint64_t count) { return static_cast<double>(count) / static_cast<double>(during.counts.offered); };
    // A gateway can redirect a new instance, but not the completion of a job.
    const double failed = 1 - share(during.counts.completed) + (1 - client_rules_of(scenario.clusters[0]).free_share) * share(during.counts.retried);
    const SlowFigures slow = figures_of(scenario);
    EXPECT_NEAR(slow.sum(&SlowBrokers::failed) / share_of_time / scenario.clusters[0].partitions, failed, 0.1);
    const double ratio = std::ranges::max(slow.modes, {}, &SlowBrokers::p99_s).p99_s / seconds(during.latency.p99);
    analysis::Metrics metrics;
    slow.put_latencies("", metrics);
    const bool overloads_cpu = scenario.faults.at(0).loss > 0 && failed > 0.1;
    EXPECT_EQ(metrics.at(0).value.has_value(), !overloads_cpu) << "without the queue at the gateway, it is only a lower bound";
    EXPECT_GT(ratio, overloads_cpu ? 0.2 : 0.5);
    EXPECT_LT(ratio, overloads_cpu ? 1 : 2);
  }
}

TEST(SlowBrokers, BothMethodsShowThemInRequestsAndLatency) {
  const std::string effect = "effect: slow-disk, extraDelay: 300ms";
  const Scenario slow = read(one_partition, effect), well = read(one_partition, "effect: slow-disk, extraDelay: 1us");
  const double failed = figures_of(slow).sum(&SlowBrokers::failed);
  EXPECT_GT(failed, share_of_time / 2);
  for (const Request::Method method : {Request::Method::exact, Request::Method::simulate}) {
    SCOPED_TRACE(word(method));
    const Request request{.method = method, .effort = Request::Effort::ranking};
    const Evaluation with = Evaluator().evaluate(slow, request), without = Evaluator().evaluate(well, request);
    const auto value = [](const Evaluation& of, const char* name) { return of.metric(0, name).value().value.value(); };
    EXPECT_NEAR(value(without, "requests.succeeded") - value(with, "requests.succeeded"), failed, failed / 20);
    EXPECT_EQ(analysis::find(with.availability(), "requests.succeeded")->value, value(with, "requests.succeeded"));
    EXPECT_GT(value(with, "requests.delayed"), without.metric(0, "requests.delayed").value().value.value_or(0));
    EXPECT_GT(value(with, "latency.p99_slow"), 6 * 0.3);
    EXPECT_NEAR(request_losses(with, 0).by_mode.at("sick"), failed, failed / 20);
  }
}

TEST(SlowBrokers, FrequentOnesRaiseTheP99ButNotTheMedian) {
  const std::string effect = "effect: slow-disk, extraDelay: 20ms";
  const SlowFigures often = figures_of(read(one_partition, effect, {{"faults.sick.availability", "95%"}}));
  EXPECT_NEAR(often.sum(&SlowBrokers::slowed), 0.05, 1e-3);
  EXPECT_GT(analysis::quantile_with(often.usual, often.modes, 0.99), often.modes.at(0).latency.p50_s);
  EXPECT_LT(analysis::quantile_with(often.usual, often.modes, 0.5), often.usual.p90_s);
  EXPECT_NEAR(analysis::quantile_with(often.usual, {}, 0.99), often.usual.p99_s, 1e-9);
}

TEST(SlowBrokers, ALeaderWhoseDiskOutlastsTheElectionTimeoutIsReplaced) {
  EXPECT_TRUE(figures_of(read(one_partition, "effect: slow-disk, extraDelay: 10s")).modes.empty());
}

TEST(SlowBrokers, SlightlySlowDisksWakeNoGroup) {
  const auto events = [](const char* delay) {
    const std::string effect = std::string("effect: slow-disk, extraDelay: ") + delay;
    const Scenario scenario =
        read("profile: etcd-3.6, partitions: 1, load: {appends: 50/s}", effect, {{"simulation.years", "0.001"}, {"faults.sick.duration", "10s"}});
    const world::Record record = world::simulate(to_world(scenario), 1, 0);
    EXPECT_FALSE(record.slowdowns.empty());
    return record.events;
  };
  EXPECT_LT(10 * events("100ms"), events("200ms"));
}

TEST(SlowBrokers, DesignsWithOtherRatesShareNoFigures) {
  const Evaluator evaluator;
  const auto p99 = [&](const char* availability) {
    const Scenario scenario = read(one_partition, "effect: slow-disk, extraDelay: 20ms", {{"faults.sick.availability", availability}});
    return evaluator.evaluate(scenario, {.effort = Request::Effort::ranking}).metric(0, "latency.p99").value().value.value();
  };
  EXPECT_GT(p99("90%"), 2 * p99("99.99%"));
}

// The figures on load, beside figures on requests that slow brokers can move.
analysis::Metrics figures_of(const LoadAnswer& load) {
  analysis::Metrics metrics;
  for (const char* name : {"requests.succeeded", "requests.delayed"})
    metrics.push_back({.name = name, .value = 0.5, .low = 0.5, .high = 0.5, .unit = "1", .method = {}});
  load.put_into(metrics);
  return metrics;
}

TEST(SlowBrokers, SharedFiguresOnLoadAreThoseOfTheDesignAlone) {
  SharedWork shared({}, 1, ExactPoints::most_bytes);
  std::mt19937_64 random(1);
  const auto one_of = [&](std::initializer_list<const char*> all) { return std::string(std::data(all)[random() % all.size()]); };
  std::set<std::string> shapes;
  for (int draw = 0; draw < 100; ++draw) {
    const std::string cluster = one_of({one_partition, "profile: etcd-3.6, partitions: 1, load: {appends: 50/s}"});
    const std::string effect = one_of({"effect: slow-disk, extraDelay: 20ms", "effect: slow-disk, extraDelay: 300ms", "effect: slow-cpu, loss: 60%"}) +
                               one_of({"", ", escalates: {to: region, probability: 30%}"});
    Scenario scenario = read(
        cluster, effect, {{"faults.sick.availability", one_of({"90%", "99%", "99.99%"})}, {"faults.sick.duration", one_of({"5min", "1h", "9h"})}});
    const bool is_reversed = random() % 2 == 0;
    if (is_reversed) std::ranges::reverse(scenario.faults);
    shapes.insert(fmt::format("{} {} {}", cluster, effect, is_reversed));
    const Question question{.scenario = &scenario, .world = to_world(scenario), .provenance = {}};
    EXPECT_EQ(figures_of(*shared.load(question)), figures_of(LoadAnswer(scenario, question.world))) << "draw " << draw;
  }
  EXPECT_EQ(shared.counts().loads, shapes.size()) << "rates and durations of faults need no new calculation";
}

}  // namespace slow_brokers_test
}  // namespace nines::scenarios
