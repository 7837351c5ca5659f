// Lockouts of clients, cuts of the backbone, the wait for people, the assumed share and rankings, each against a closed form. Seeds are fixed.
#include <cmath>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/uncertain_design.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace evidence_figures_test {

using Method = Request::Method;

// `more` holds further keys of the topology.
Result<Scenario> read_design(int regions, const std::string& more, const std::string& rest) {
  static const auto catalogs = read_catalogs(embedded_files("catalog"));
  const std::vector<std::string> sites{"[{name: eu-west-1, zones: [a, b, c]}]", "[{name: eu-west-1, zones: [a, b]}, {name: eu-central-1, zones: [a]}]",
                                       "[{name: eu-west-1, zones: [a]}, {name: eu-central-1, zones: [a]}, {name: eu-north-1, zones: [a]}]"};
  return read_scenario(fmt::format("apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: x}}\ncatalogs: {{faults: none}}\n"
                                   "topology: {{regions: {}, nodePools: {{all: {{zones: '*/*', nodes: 3}}}}, {}}}\n"
                                   "cluster: {{profile: camunda-8.10, brokers: 3, partitions: 1, replication: 3}}\n{}\n",
                                   sites.at(static_cast<std::size_t>(regions - 1)), more, rest),
                       "x.yaml", *catalogs);
}

Evaluation design(int regions, const std::string& more, const std::string& rest, Method method = Method::exact) {
  auto scenario = read_design(regions, more, rest);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return Evaluator().evaluate(std::move(*scenario), {.method = method, .replications = 500});
}

double figure(const Evaluation& evaluation, const char* name) { return evaluation.metric(0, name).value().value.value_or(0); }
double minutes_down(const Evaluation& evaluation) { return figure(evaluation, "downtime.minutes_per_year"); }

constexpr const char* entries = R"(faults:
  region-entry: {scope: region, effect: cut-clients, rate: 2/year, duration: 1h}
  provider-entry: {scope: backbone, effect: cut-clients, rate: 1/year, duration: 30min}
  crash: {scope: cluster, effect: stop, rate: 1/year, duration: 10min})";

// 1,500 simulated lockouts have a relative standard error of 3 %.
TEST(Lockouts, CountAsDowntimeButNotAsQuorumLossOrFailover) {
  for (const Method method : {Method::exact, Method::rare, Method::simulate}) {
    const Evaluation inside = design(1, "", entries, method), outside = design(1, "clients: outside", entries, method);
    EXPECT_NEAR(minutes_down(inside), 10, 0.5) << word(method);
    EXPECT_NEAR(minutes_down(outside) - minutes_down(inside), 150, method == Method::simulate ? 15 : 0.5) << word(method);
    EXPECT_NEAR(figure(outside, "quorum_loss.cluster.per_year"), 1, 0.05) << word(method);
    EXPECT_THAT(outside.report().alarms, testing::IsEmpty()) << word(method);
  }
  EXPECT_EQ(figure(design(1, "clients: outside", entries, Method::simulate), "failover.per_year"), 0);
}

TEST(Lockouts, ClientsUseAnotherRegionOfTheCluster) {
  EXPECT_NEAR(minutes_down(design(3, "clients: outside", entries)), 30 + 10, 0.5);
  EXPECT_NEAR(minutes_down(design(3, "clients: outside", entries, Method::simulate)), 30 + 10, 5);
}

// Each lockout of an hour exceeds the 43 minutes that 99.9 % allow in 30 days.
TEST(Lockouts, ExhaustErrorBudgetsAsLongOutages) {
  const Evaluation outside = design(1, "clients: outside", "faults: {entry: {scope: region, effect: cut-clients, rate: 2/year, duration: 1h}}");
  EXPECT_NEAR(figure(outside, "budget.exhausted_month"), -std::expm1(-2 * 30 / 365.25), 0.003);
}

TEST(Lockouts, TakeCapabilitiesThatNeedNoPartition) {
  for (const Method method : {Method::exact, Method::simulate}) {
    const auto lost = [&](const char* clients) {
      const std::vector<Setting> settings{
          {"topology.clients", clients},
          {"catalogs.faults", "none"},
          {"faults",
           "{entry: {scope: region, effect: cut-clients, rate: 50/year, duration: 1h}, crash: {scope: component, effect: stop, rate: 1/year, "
           "duration: 1s}, slip: {scope: cluster, effect: stop, rate: 1/year, duration: 1s}}"}};
      const Evaluation evaluation = Evaluator().evaluate(library("camunda-aks", settings), {.method = method, .replications = 40});
      return (1 - figure(evaluation, "capability.log-in.uptime")) * 8766;
    };
    EXPECT_NEAR(lost("outside") - lost("inside"), 50, 4) << word(method);
  }
}

// The diagrams of this cluster once had more than two million nodes.
TEST(Capabilities, AreSolvedWhereAllProgramsShareTheMachinesOfTwoSites) {
  static const auto catalogs = read_catalogs(embedded_files("catalog"));
  const auto scenario = read_scenario(R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: x}
catalogs: {faults: on-prem}
topology:
  regions: [{name: east, zones: [a, b, c]}, {name: west, zones: [a, b, c]}]
  distances: [{between: [east, west], rtt: {p50: 6ms}}]
  nodePools: {all: {zones: '*/*', nodes: 6}}
cluster:
  {profile: camunda-8.9, brokers: 6, partitions: 6, replication: 4,
   components: {secondaryStorage: {replicas: 6}, connectors: {replicas: 2}, identityProvider: {runs: process, replicas: 2}}}
operations: {platform: kubernetes, failover: {}, backup: {every: 24h}}
)",
                                      "x.yaml", *catalogs);
  const Evaluation solved = Evaluator().evaluate(scenario.value(), {.method = Method::exact, .effort = Request::Effort::ranking});
  const double start = figure(solved, "capability.start-process-instance.uptime"), tasks = figure(solved, "capability.work-on-user-tasks.uptime");
  EXPECT_GT(tasks, 0.99);
  EXPECT_LT(tasks, start);
  EXPECT_LT(figure(solved, "capability.log-in.uptime"), 0.99999) << "nobody logs in while all brokers are down";
}

// One of the three brokers leads at any time, so the cluster is down for as long as one broker is closed: 4 hours a year. 500 years have
// 2,000 faults of a leader, with a relative standard error of 2.2 %.
TEST(Lockouts, ALeaderThatRefusesCallsIsNotReplaced) {
  for (const Method method : {Method::exact, Method::simulate}) {
    const Evaluation closed = design(1, "", "faults: {firewall: {scope: broker, effect: cut-clients, rate: 4/year, duration: 1h}}", method);
    EXPECT_NEAR(minutes_down(closed), 240, 24);
    EXPECT_NEAR(1 - figure(closed, "requests.succeeded"), 240 / 525'960.0, 24 / 525'960.0);
    EXPECT_EQ(figure(closed, "failover.per_year"), 0);
    EXPECT_EQ(figure(closed, "quorum_loss.per_year"), 0);
    EXPECT_NEAR(figure(closed, "impact.firewall.seconds"), 3600, 1);
  }
}

TEST(Lockouts, HitOnlyBrokersRegionsClustersAndTheBackbone) {
  for (const char* rest : {"faults: {x: {scope: node, effect: cut-clients, rate: 1/year, duration: 1h}}",
                           "script: [{at: 1h, fault: cut-clients, on: eu-west-1/a, for: 1h}]"})
    EXPECT_THAT(read_design(1, "", rest).error().front().what, testing::HasSubstr("broker, region, cluster or backbone"));
  EXPECT_THAT(read_design(3, "", "faults: {x: {scope: backbone, effect: stop, rate: 1/year, duration: 1h}}").error().front().what,
              testing::HasSubstr("the backbone supports only the effects"));
}

TEST(Backbone, ItsCutCostsTheQuorumUnlessOneRegionHasAMajority) {
  const std::string cut = "faults: {split: {scope: backbone, effect: cut, rate: 2/year, duration: 1h}}\n";
  for (const std::string& operations : {std::string(), std::string("operations: {failover: {}}")}) {  // A failover cannot join three regions.
    const Evaluation three = design(3, "", cut + operations, Method::simulate);
    EXPECT_NEAR(minutes_down(three), 120, 12) << operations;
    EXPECT_THAT(three.report().alarms, testing::IsEmpty()) << operations;
    EXPECT_NEAR(minutes_down(design(3, "", cut + operations)), 120, 1) << operations;
  }
  EXPECT_LT(minutes_down(design(2, "", cut)), 1);
  // Independent cuts of the three pairs, each as frequent, hardly cost anything.
  EXPECT_LT(minutes_down(design(3, "", "faults: {split: {scope: region-pair, effect: cut, rate: 2/year, duration: 1h}}")), 2);
}

// A fault waits (4 x 16 x 16 + 64 x 64) / 2 / 168 = 15.2 hours on average. The catalogue has 0.17 operator errors and 0.12 software faults a year.
TEST(People, OperatorErrorsAndBadReleasesWaitForWorkingHours) {
  const auto minutes_with = [](const char* coverage, Method method) {
    const Scenario scenario = library("camunda-three-zones", {{"operations.coverage", coverage}, {"faults.exporter-stuck", "off"}});
    return minutes_down(Evaluator().evaluate(scenario, {.method = method}));
  };
  const double waits = (0.17 + 0.12) * 5120 / 2 / 168 * 60, always = minutes_with("24x7", Method::exact);
  EXPECT_NEAR(minutes_with("8x5", Method::exact), always + waits, 2);
  EXPECT_NEAR(minutes_with("8x5", Method::rare), always + waits, 0.1 * waits);
}

// Within hours, a stuck exporter fills the disk. It seldom does so if somebody is there, and mostly if it waits for the morning or for Monday.
TEST(People, AStuckExporterWaitsForWorkingHours) {
  const auto added_with = [](const char* coverage) {
    const auto minutes = [](const std::vector<Setting>& settings) {
      return minutes_down(Evaluator().evaluate(library("camunda-three-zones", settings), {.method = Method::exact}));
    };
    return minutes({{"operations.coverage", coverage}}) - minutes({{"operations.coverage", coverage}, {"faults.exporter-stuck", "off"}});
  };
  const double waits = 0.2 * 5120 / 2 / 168 * 60, added = added_with("8x5") - added_with("24x7");
  EXPECT_GT(added, waits / 2);
  EXPECT_LT(added, waits);
}

// The self-check compares 1,000 simulated waits with the solver's mean wait.
TEST(People, TheMeanWaitAgreesWithTheSimulation) {
  const std::string rest = "faults: {slip: {scope: cluster, effect: stop, rate: 2/year, duration: 1h, repair: people}}\noperations: {coverage: 8x5}";
  const Evaluation simulated = design(1, "", rest, Method::simulate);
  ASSERT_THAT(simulated.report().self_checks, testing::SizeIs(1));
  EXPECT_GT(simulated.report().self_checks.front().quorum.value(), 0.01);
  EXPECT_FALSE(simulated.metric(0, "quorum_loss.cluster.fraction")->exact);
}

TEST(People, APromisedAvailabilityIncludesTheWait) {
  const Scenario scenario = library("camunda-three-zones", {{"operations.coverage", "8x5"}, {"faults.operator-error.availability", "99.99%"}});
  const Evaluation evaluation = Evaluator().evaluate(scenario);
  EXPECT_NEAR(figure(evaluation, "downtime.share.operator-error") * minutes_down(evaluation), 52.6, 2);
}

TEST(AssumedShare, AddsUpTheFaultsWithAssumedRatesAndNamesTheLargest) {
  const std::string rest = R"(faults:
  counted: {scope: cluster, effect: stop, rate: 1/year, duration: 6h}
  fire: {scope: cluster, effect: stop, rate: 1/year, duration: 3h, evidence: assumed}
  flood: {scope: cluster, effect: stop, rate: 1/year, duration: 1h, source: assumption})";
  for (const Method method : {Method::exact, Method::simulate}) {
    const analysis::Metric share = design(1, "", rest, method).metric(0, "downtime.assumed").value();
    EXPECT_NEAR(share.value.value(), 0.4, 0.02) << word(method);
    EXPECT_EQ(share.detail, "fires");
  }
}

TEST(AssumedShare, FallsWhenTheScenarioGivesItsOwnRateAndDuration) {
  const Evaluation guessed = Evaluator().evaluate(library("camunda-three-zones"));
  const Evaluation own =
      Evaluator().evaluate(library("camunda-three-zones", {{"faults.operator-error.rate", "0.17/year"},
                                                           {"faults.operator-error.duration", "{lognormal: {median: 45min, sigma: 1.0}}"}}));
  EXPECT_EQ(guessed.metric(0, "downtime.assumed")->detail, "major operator errors");
  EXPECT_NEAR(figure(guessed, "downtime.assumed") - figure(own, "downtime.assumed"), figure(own, "downtime.share.operator-error"), 0.001);
}

constexpr const char* uncertain_slip = "slip: {scope: cluster, effect: stop, rate: {low: 0.25/year, base: 1/year, high: 4/year}, duration: 10h}";

// The first design wins while its rate is below 1.2 a year: with the chance Phi(1.96 ln 1.2 / ln 4) = 60 %. 400 draws have a standard error of 2.5 %.
TEST(Rankings, AreOpenIfOneRateCanTurnThem) {
  const Evaluation first = design(1, "", fmt::format("faults: {{{}}}", uncertain_slip));
  const Evaluation second = design(1, "", "faults: {crash: {scope: cluster, effect: stop, rate: 1.2/year, duration: 10h}}");
  const Ranking ranking = ranking_of(first, second, 0).value();
  EXPECT_NEAR(static_cast<double>(ranking.wins) / static_cast<double>(ranking.draws), 0.6, 0.075);
  EXPECT_EQ(ranking.verdict(), Ranking::Verdict::open);
  EXPECT_EQ(ranking.decider.value().mode, "slip");
  EXPECT_NEAR(ranking.decider.value().turns_at.value(), 1.2, 0.02);
  EXPECT_FALSE(ranking_of(second, first, 0));
}

// The ranges of the two answers overlap almost entirely.
TEST(Rankings, AreCertainIfBothDesignsShareTheUncertainRate) {
  const Evaluation first = design(1, "", fmt::format("faults: {{{}}}", uncertain_slip));
  const Evaluation second = design(1, "", fmt::format("faults: {{{}, crash: {{scope: cluster, effect: stop, rate: 1/year, duration: 1h}}}}", uncertain_slip));
  const Ranking ranking = ranking_of(first, second, 0).value();
  EXPECT_EQ(ranking.wins, ranking.draws);
  EXPECT_EQ(ranking.verdict(), Ranking::Verdict::certain);
}

TEST(Rankings, ADifferenceWithinTheSimulationNoiseIsOpen) {
  const auto same = design(1, "", fmt::format("faults: {{{}}}", uncertain_slip)).uncertain(0);
  const Ranking ranking = ranking_of(*same, *same, {8, -2, 18, {}}, 1).value();
  EXPECT_GT(ranking.wins, 360U);
  EXPECT_EQ(ranking.verdict(), Ranking::Verdict::open);
  EXPECT_EQ(ranking.decider.value().of, Ranking::Decider::Of::simulation_noise);
}

// `compare` knows only the metrics of an answer, `explain` and `advise` also its gaps.
TEST(Rankings, GapsFromSharesGiveTheSameDrawsAsMeasuredOnes) {
  const Evaluation evaluation = Evaluator().evaluate(library("camunda-three-zones", {{"topology.clients", "outside"}}));
  const auto measured = evaluation.uncertain(0), derived = UncertainDesign::of(evaluation.world(), 0, evaluation.report().metrics);
  const analysis::Draws draws(measured->modes(), 1);
  const auto drawn = [&](std::uint64_t draw, std::size_t mode) { return draws.at(draw, mode); };
  const std::vector<double> expected = measured->minutes_under(40, drawn), found = derived->minutes_under(40, drawn);
  for (std::size_t i = 0; i < expected.size(); ++i) EXPECT_NEAR(found[i] / expected[i], 1, 0.03) << i;
}

// Earlier catalogues let outages of a zone grow, and repaired operator errors without people.
TEST(EarlierCatalogues, ScenariosThatChangedAPartOfAModeStayValid) {
  const auto mode_of = [](const Scenario& scenario, const char* name) {
    return *std::find_if(scenario.faults.begin(), scenario.faults.end(), [&](const failure::Mode& mode) { return mode.name == name; });
  };
  const auto grows = mode_of(library("camunda-three-zones", {{"faults.zone-outage.escalates.probability", "10%"}}), "zone-outage").escalation.value();
  EXPECT_EQ(grows.to, failure::Scope::region);
  EXPECT_DOUBLE_EQ(grows.probability, 0.1);
  EXPECT_FALSE(mode_of(library("camunda-three-zones", {{"faults.operator-error.effect", "pause"}}), "operator-error").repair.people);
}

}  // namespace evidence_figures_test
}  // namespace nines::scenarios
