// Compares the solver with raw simulated years, for drawn scenarios. Nothing of the simulated side passes through the solver.
// NINES_DRAWN=FIRST-LAST chooses other scenarios than 1-10, and NINES_DRAWN_FOLDER gets their files, also those that the solver refuses.
// NINES_TEST_SEED chooses the random numbers of both sides.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/exact/combine.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/solved.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace solver_against_years_test {

// All 100 scenarios have up to 1,000 comparisons. By Bonferroni's inequality, they raise a false alarm in 1 of 100 runs if each has this level, and the
// usual scenarios in 1 of 1,000. The level is approximate, because sums of years and of samples are only nearly normal.
constexpr double level = 1 - 0.01 / 1000;
constexpr double errors = 4.42;  // The normal quantile of that level, on both sides.
constexpr double enough_events = 30;

struct Drawn {
  std::string text;
  Scenario scenario;
};

// The first scenario of a number that the solver accepts.
Drawn solvable(std::uint64_t number) {
  for (std::uint64_t seed = 100 * number;; ++seed) {
    std::string text = reference::drawn_with_all_keys(seed);
    if (const char* folder = std::getenv("NINES_DRAWN_FOLDER")) std::ofstream(fmt::format("{}/drawn-{}.yaml", folder, seed)) << text;
    auto scenario = read_scenario(text, "drawn.yaml", embedded_catalogs());
    if (!scenario) throw std::runtime_error(scenario.error().front().what + '\n' + text);
    if (Evaluator().evaluate(*scenario, {.method = Request::Method::exact}).refusal().empty()) return {std::move(text), std::move(*scenario)};
  }
}

// A sum in each year.
struct Yearly {
  double years = 0, sum = 0, squares = 0, events = 0;

  void add(double value, std::size_t more_events) {
    years += 1;
    sum += value;
    squares += value * value;
    events += static_cast<double>(more_events);
  }
  double mean() const { return sum / years; }
  double variance() const { return std::max(0.0, squares - sum * mean()) / (years - 1); }
};

struct ClusterYears {
  Yearly downtime, quorum_losses, data_losses;
  Yearly failed;                    // Commands, as minutes of the load.
  std::vector<double> failovers_s;  // Ascending.
  double failover_episodes = 0;

  void add(const world::Plan& plan, std::size_t cluster, const world::Record& record, const analysis::ClusterEpisodes& seen) {
    double minutes = 0;
    for (const analysis::Episode& outage : seen.down) minutes += seconds(outage.length) / 60;
    downtime.add(minutes, seen.down.size());
    double failed_s = 0;
    for (const world::FailedCommands& period : record.failed_commands) failed_s += period.cluster == cluster ? period.failed_s : 0;
    failed.add(failed_s / 60, static_cast<std::size_t>(std::ranges::count(record.failed_commands, cluster, &world::FailedCommands::cluster)));
    quorum_losses.add(static_cast<double>(seen.quorum_loss.size()), seen.quorum_loss.size());
    data_losses.add(static_cast<double>(seen.data_loss.size()), seen.data_loss.size());
    for (const world::Failover& failover : record.failovers)
      if (plan.groups[failover.partition.index()].cluster == cluster) failovers_s.push_back(seconds(failover.duration));
    failover_episodes += static_cast<double>(seen.failover.size());
  }
};

struct Years {
  std::vector<ClusterYears> clusters;
  Yearly without_every_cluster;  // In minutes.

  double count() const { return clusters.front().downtime.years; }
};

// As many years as a fixed number of protocol events allows.
Years years_of(const world::Options& world) {
  const auto most_events = static_cast<std::uint64_t>(testing_worlds::sample_size(100'000'000));
  constexpr std::uint64_t most_years = 2000, least_years = 20;
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Reducer reducer(world);
  Years years{std::vector<ClusterYears>(world.clusters.size()), {}};
  for (std::uint64_t number = 0, events = 0; number < least_years || (number < most_years && events < most_events); ++number) {
    const world::Record record = world::simulate(plan, testing_worlds::test_seed(), number);
    events += record.events;
    const auto seen = reducer.reduce(record);
    for (std::size_t c = 0; c < seen.size(); ++c) years.clusters[c].add(*plan, c, record, seen[c]);
    double minutes = 0;
    std::size_t outages = 0;
    for (const services::CapabilityOutage& outage : record.capability_outages) {
      if (world.services.capabilities[outage.capability].name != analysis::named::every_cluster) continue;
      minutes += seconds(outage.mean) / 60;
      ++outages;
    }
    years.without_every_cluster.add(minutes, outages);
  }
  for (ClusterYears& cluster : years.clusters) std::ranges::sort(cluster.failovers_s);
  return years;
}

// The solver's figure. Its limits consist of bounds for its approximations and a 95 % interval for its sampled elections.
struct Solved {
  std::string name;
  std::optional<double> value{};  // Absent for a bound.
  double low = 0, high = 0;
  double error = 0;  // The standard error of the sampled part.
};

// A cluster that cannot lose data has no such metric, which counts as 0.
Solved figure_of(const analysis::Metrics& metrics, const std::string& name, double error = 0) {
  const analysis::Metric* metric = analysis::find(metrics, name);
  if (metric == nullptr) return {.name = name, .value = 0};
  return {name, metric->value, metric->low.value_or(0), metric->high.value_or(metric->value.value_or(infinity)), error};
}

// The minutes a year that an uptime lacks.
Solved minutes_without(const analysis::Metrics& metrics, const std::string& name, double error) {
  const analysis::Metric* up = analysis::find(metrics, name);
  if (up == nullptr) return {.name = name, .value = 0};
  const auto minutes = [](double share) { return (1 - share) * seconds(year) / 60; };
  return {name, up->value ? std::optional(minutes(*up->value)) : std::nullopt, minutes(up->high.value_or(1)), minutes(up->low.value_or(0)), error};
}

// Collects one line for each figure that differs.
class Comparison {
 public:
  // A miss if the simulated range lies outside the solver's limits. However wide these are, an estimate must not be off by a factor of two.
  void of_range(const Solved& solved, double seen, double least, double most) {
    const std::string line = fmt::format("{}: solved {:.4g} ({:.4g} to {:.4g}), simulated {:.4g} ({:.4g} to {:.4g})", solved.name,
                                         solved.value.value_or(NAN), solved.low, solved.high, seen, least, most);
    std::cout << "  " << line << '\n';
    const bool is_far_off = solved.value && (*solved.value > 2 * most || 2 * *solved.value < least);
    if (solved.low > most || solved.high < least || is_far_off) misses_.push_back(line);
  }

  // The noise of both sides is independent. The solver's limits already contain 1.96 of its own standard errors.
  void of_sum(const Solved& solved, const Yearly& seen, double least_variance) {
    if (seen.events < enough_events) return;
    // The variance of a sum of random events grows with its mean. Years that are too good by chance understate it.
    const double variance = std::max(seen.variance(), least_variance) * std::max(1.0, solved.low / seen.mean());
    const double margin = errors * std::sqrt(variance / seen.years + solved.error * solved.error) - 1.96 * solved.error;
    of_range(solved, seen.mean(), seen.mean() - margin, seen.mean() + margin);
  }

  const std::vector<std::string>& misses() const { return misses_; }

 private:
  std::vector<std::string> misses_;
};

// Both sides get an interval of the test's level.
void compare_p99(const SolvedWorld& solved, std::size_t cluster, const std::string& prefix, const ClusterYears& years, Comparison& comparison) {
  if (years.failover_episodes < enough_events) return;
  Solved p99 = figure_of(solved.report.metrics, prefix + analysis::named::failover_p99);
  if (const auto wide = solved.gaps[cluster].failover_times().percentile(0.99, level)) {
    p99.low = std::min(p99.low, wide->low);
    p99.high = std::max(p99.high, wide->high);
  }
  const auto at = [&](double share) { return years.failovers_s.at(static_cast<std::size_t>(share * static_cast<double>(years.failovers_s.size()))); };
  const double off = errors * std::sqrt(0.99 * 0.01 / years.failover_episodes);
  comparison.of_range(p99, at(0.99), at(0.99 - off), 0.99 + off < 1 ? at(0.99 + off) : seconds(year));
}

// Years that lack the rare long outages understate their own variance.
double least_variance_of(const world::Options& world, std::size_t cluster, const ClusterYears& years) {
  if (years.quorum_losses.events >= 10 * enough_events) return 0;
  return analysis::variance_of_losses(analysis::model_of(world).value(), cluster, world.modes) * seconds(year) / 3600;
}

// Solves `world`, and returns one line for each figure that differs from the simulated years. Tests of omissions pass an incomplete world.
std::vector<std::string> misses_of(const Scenario& scenario, const world::Options& world, const Years& years) {
  namespace named = analysis::named;
  Question question{.scenario = &scenario, .world = world, .provenance = {}};
  question.provenance.seed = testing_worlds::test_seed();
  if (years.count() < 100) question.relative_error = 1;  // Where years are so slow to simulate, single faults are too.
  Outcome outcome;
  const SolvedWorld solved = solve_world(question, WallTime::clock::now(), outcome, {.relative_error = question.relative_error.value_or(gaps_relative_error)});
  const analysis::Metrics& metrics = solved.report.metrics;
  const double minutes_a_year = seconds(year) / 60;
  Comparison comparison;
  double all_errors = 0, all_variances = 0;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const std::string prefix = metric_prefix(world, c);
    const analysis::GapSum& gaps = solved.gaps.at(c);
    const ClusterYears& seen = years.clusters[c];
    const double least_variance = least_variance_of(world, c, seen);
    const double error = gaps.some().error * minutes_a_year, error_of_requests = std::max(gaps.of_mean().error, gaps.every().error) * minutes_a_year;
    comparison.of_sum(figure_of(metrics, prefix + named::downtime, error), seen.downtime, least_variance);
    comparison.of_sum(minutes_without(metrics, prefix + named::requests_succeeded, error_of_requests), seen.failed, least_variance);
    comparison.of_sum(figure_of(metrics, prefix + named::quorum_per_year), seen.quorum_losses, seen.quorum_losses.mean());
    comparison.of_sum(figure_of(solved.durability, prefix + named::data_loss), seen.data_losses, seen.data_losses.mean());
    compare_p99(solved, c, prefix, seen, comparison);
    all_errors += error;
    all_variances += least_variance;
  }
  const std::string of_all = fmt::format("capability.{}.uptime", named::every_cluster);
  comparison.of_sum(minutes_without(metrics, of_all, all_errors), years.without_every_cluster, all_variances);
  return comparison.misses();
}

std::vector<std::uint64_t> numbers() {
  std::uint64_t first = 1, last = testing_worlds::takes_whole_samples() ? 100 : 10;
  if (const char* range = std::getenv("NINES_DRAWN")) {
    const std::string text = range;
    first = std::stoull(text);
    last = std::stoull(text.substr(text.find('-') + 1));
  }
  std::vector<std::uint64_t> all;
  for (; first <= last; ++first) all.push_back(first);
  return all;
}

class SolverAgainstYears : public testing::TestWithParam<std::uint64_t> {};

TEST_P(SolverAgainstYears, AgreeWithinTheMargin) {
  const Drawn drawn = solvable(GetParam());
  const world::Options world = to_world(drawn.scenario);
  const Years years = years_of(world);
  std::cout << drawn.scenario.metadata.name << ", " << years.count() << " years\n";
  EXPECT_THAT(misses_of(drawn.scenario, world, years), testing::IsEmpty()) << drawn.text;
}
INSTANTIATE_TEST_SUITE_P(Drawn, SolverAgainstYears, testing::ValuesIn(numbers()), testing::PrintToStringParamName());

// Two empty brokers return in the same instant of a morning, and outvote the third. The solver stated a fortieth of these losses.
TEST(RepairsThatEndTogether, LoseDataAlthoughOperatorsWouldForceTheLastReplica) {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: mornings}
catalogs: {faults: none}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {main: {zones: eu-west-1/*, nodes: 3}}
cluster: {profile: camunda-8.9, brokers: 3, partitions: 1, replication: 3, state: 1MiB, load: none}
operations: {coverage: 8x5, lastReplica: {decision: 10min}}
faults: {swap: {scope: node, effect: replace, rate: 8/year, duration: 150s, repair: people}}
)";
  const Scenario scenario = read_scenario(text, "mornings.yaml", embedded_catalogs()).value();
  const world::Options world = to_world(scenario);
  EXPECT_THAT(misses_of(scenario, world, years_of(world)), testing::IsEmpty());
}

// An empty NATS server receives its streams only from a leader, so it cannot end a loss of the quorum.
TEST(AMemberThatMustCopyItsLog, WaitsUntilTheOthersHaveAQuorum) {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: copies}
catalogs: {faults: none}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {main: {zones: eu-west-1/*, nodes: 3}}
cluster: {profile: nats-2.14, brokers: 3, partitions: 1, replication: 3, state: 1MiB, load: {appends: 5/s}}
faults:
  repair: {scope: node, effect: stop, rate: 4/year, duration: 12h}
  swap: {scope: node, effect: replace, rate: 8/year, duration: 10min}
)";
  const Scenario scenario = read_scenario(text, "copies.yaml", embedded_catalogs()).value();
  const world::Options world = to_world(scenario);
  EXPECT_THAT(misses_of(scenario, world, years_of(world)), testing::IsEmpty());
}

// The machine returns within a minute, but its member only after it has been replaced. The solver stated a sixth of these failures.
TEST(AMemberThatAwaitsItsReplacement, KeepsClientsWaitingUntilTheirKeepAliveEnds) {
  for (const char* way : {"leader", "any-member"}) {
    const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: replaced}}
catalogs: {{faults: none}}
topology:
  regions: [{{name: eu-west-1, zones: [a]}}]
  nodePools: {{main: {{zones: eu-west-1/*, nodes: 5}}}}
cluster: {{profile: etcd-3.5, brokers: 5, partitions: 1, replication: 5, state: 1MiB, load: none, client: {{way: {}, keepAlive: 300s}}}}
faults: {{swap: {{scope: node, effect: replace, rate: 3/year, duration: 50s}}}}
)",
                                         way);
    const Scenario scenario = read_scenario(text, "replaced.yaml", embedded_catalogs()).value();
    const world::Options world = to_world(scenario);
    EXPECT_THAT(misses_of(scenario, world, years_of(world)), testing::IsEmpty()) << way;
  }
}

// Whether one of the 100 scenarios shows that the solver was not told something. `omit` returns false if the world does not have it.
bool is_noticed(const std::function<bool(world::Options&)>& omit) {
  for (std::uint64_t number = 1; number <= 100; ++number) {
    const Drawn drawn = solvable(number);
    const world::Options world = to_world(drawn.scenario);
    world::Options told = world;
    if (!omit(told) || !analysis::expressible(told)) continue;
    const double without = time_without_quorum(told, 0), with = time_without_quorum(world, 0);
    if (std::abs(with - without) < 0.3 * with) continue;  // This only saves time.
    if (!misses_of(drawn.scenario, told, years_of(world)).empty()) return true;
  }
  return false;
}

TEST(PlantedOmission, OfRestoresIsNoticed) {
  EXPECT_TRUE(is_noticed([](world::Options& world) { return !std::exchange(world.restores, {}).empty(); }));
}

TEST(PlantedOmission, OfFailoversIsNoticed) {
  EXPECT_TRUE(is_noticed([](world::Options& world) { return !std::exchange(world.failovers, {}).empty(); }));
}

// The solver takes an empty member to vote at once, as in Zeebe. So nobody has to replace it, or to improvise after a lost majority.
TEST(PlantedOmission, OfTheWaitOfNewMembersIsNoticed) {
  EXPECT_TRUE(is_noticed([](world::Options& world) {
    world.member_replacements.clear();
    std::erase_if(world.last_replicas, [](const world::LastReplica& steps) { return steps.is_improvised; });
    return !std::exchange(world.clusters.front().profile.match_may_fall, true);
  }));
}

}  // namespace solver_against_years_test
}  // namespace nines::scenarios
