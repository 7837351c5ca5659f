// Compares the simulation with episodes against raw simulated years, a closed form, and solvers with a planted mistake.
#include <cmath>
#include <iostream>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "sim/run/tally.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"
#include "sim/sampling/episodes/episode_sampler.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/support/seeds.hpp"

namespace nines::analysis {
namespace episodes_against_years_test {

using scenarios::Known;

struct Design {
  explicit Design(const std::string& text)
      : scenario(read(text)), world(scenarios::to_world(scenario)), plan(std::make_shared<const world::Plan>(world)) {}

  static scenarios::Scenario read(const std::string& text) {
    auto scenario = scenarios::read_scenario(text, "design.yaml", scenarios::embedded_catalogs());
    if (!scenario) throw std::runtime_error(scenario.error().front().what);
    return *scenario;
  }
  // Replications `first` to `end` of a run that has `all`.
  scenarios::Tally sampled(std::uint64_t first, std::uint64_t end, std::uint64_t all) const {
    const EpisodeSampler sampler(plan, all);
    scenarios::Tally tally(scenario, world, {});
    for (std::uint64_t r = first; r < end; ++r) {
      const SampledReplication one = sampler.simulate(testing_worlds::test_seed(), r);
      tally.add(one.record, one.sums);
    }
    return tally;
  }
  Metrics simulated_metrics(const scenarios::Tally& tally) const { return tally.look(Known(scenario, world, Known::Solve::nothing)).metrics; }

  scenarios::Scenario scenario;
  world::Options world;
  std::shared_ptr<const world::Plan> plan;
};

std::string library_text(const std::string& name) { return scenarios::library_file(name).value().text; }

// Without the catalogue's many short faults, a year is cheap.
std::string small_design(const std::string& regions, int brokers, const std::string& rest) {
  return fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: small}}\ncatalogs: {{faults: none}}\n"
      "topology:\n  regions: [{0}]\n  nodePools: {{main: {{zones: [{3}], nodes: {1}, type: m6i.xlarge, disk: {{type: gp3, size: 32Gi}}}}}}\n"
      "cluster: {{profile: zeebe-8.9, brokers: {1}, partitions: 2, replication: {1}, load: {{processInstances: 5/s}}}}\n{2}",
      regions, brokers, rest, brokers == 4 ? "eu-west-1/*, eu-west-2/*" : "eu-west-1/*");
}
constexpr const char* one_region = "{name: eu-west-1, zones: [a, b, c]}";
constexpr const char* two_regions = "{name: eu-west-1, zones: [a, b]}, {name: eu-west-2, zones: [a, b]}";

// The faults are long, so that they often overlap and an outage that is counted twice or never would show.
std::string text_of(const std::string& name) {
  if (name == "crews_and_parts")
    return small_design(one_region, 3, R"(operations: {platform: bare-metal, coverage: 8x5}
faults:
  board: {scope: node, effect: stop, rate: 0.016/year, duration: {exponential: {mean: 10days}}, repair: {crews: 1}}
  fan: {scope: node, effect: stop, rate: 0.016/year, duration: 1days, repair: {spares: 0, delivery: 30days}}
  crash: {scope: node, effect: stop, rate: 2/year, duration: 12h}
  power: {scope: zone, effect: stop, rate: 0.016/year, duration: 5days, escalates: {to: region, probability: 20%}}
  error: {scope: cluster, effect: stop, rate: 0.05/year, arrival: {weibull: {shape: 0.7}}, duration: 1h, repair: people}
)");
  if (name == "restores")
    return small_design(one_region, 3, R"(operations: {coverage: 8x5, backup: {every: 1h, place: another-region, download: 20h}}
faults:
  crash: {scope: node, effect: stop, rate: 2/year, duration: 2h}
  fire: {scope: region, effect: replace, rate: 0.04/year, duration: {lognormal: {median: 10h, sigma: 1}}}
  bug: {scope: cluster, effect: replace, rate: 0.05/year, duration: 10min}
)");
  if (name == "failovers")
    return small_design(two_regions, 4, R"(operations: {coverage: 16x7, failover: {decision: 2h}}
faults:
  crash: {scope: node, effect: stop, rate: 2/year, duration: 2h}
  flood: {scope: region, effect: stop, rate: 0.02/year, duration: {lognormal: {median: 3days, sigma: 1}}}
  cable: {scope: region-pair, effect: cut, rate: 0.05/year, duration: {exponential: {mean: 5h}}}
)");
  if (name.starts_with("drawn_")) return reference::drawn_with_catalog(std::stoull(name.substr(name.find('_') + 1)));
  if (name == "kafka")
    return R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {faults: none}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {main: {zones: eu-west-1/*, nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}}
cluster: {profile: kafka-4, brokers: 4, partitions: 2, replication: 3, inSync: {minReplicas: 2}, load: {appends: 1/s}}
operations: {backup: {every: 1h, place: another-region, download: 20h}}
faults:
  crash: {scope: node, effect: stop, rate: 2/year, duration: 12h}
  power: {scope: zone, effect: stop, rate: 0.016/year, duration: 5days, escalates: {to: region, probability: 20%}}
  fire: {scope: region, effect: replace, rate: 0.04/year, duration: {lognormal: {median: 10h, sigma: 1}}}
)";
  return library_text(name == "bare_metal" ? "camunda-bare-metal" : "camunda-single-node-backups");
}

constexpr std::array compared{Measure::Kind::down, Measure::Kind::failed_requests, Measure::Kind::quorum_losses, Measure::Kind::data_losses};
constexpr std::array compared_names{"downtime (s)", "failed requests (s)", "quorum losses", "data losses"};
using Spreads = std::array<Spread, compared.size()>;

double variance_of(const Spread& spread) { return spread.squares() / static_cast<double>(spread.number() - 1); }

Spreads raw_years(const Design& design, std::uint64_t count) {
  Reducer reducer(design.world);
  Spreads all;
  for (std::uint64_t r = 0; r < count; ++r) {
    const world::Record record = world::simulate(design.plan, 1000 * testing_worlds::test_seed(), r);
    const ClusterEpisodes& seen = reducer.reduce(record).front();
    double down_s = 0, failed_s = 0;
    for (const Episode& outage : seen.down) down_s += seconds(outage.length);
    for (const world::FailedCommands& failed : record.failed_commands) failed_s += failed.failed_s;
    const std::array values{down_s, failed_s, static_cast<double>(seen.quorum_loss.size()), static_cast<double>(seen.data_loss.size())};
    for (std::size_t i = 0; i < all.size(); ++i) all.at(i).add(values.at(i));
  }
  return all;
}

class EpisodesAgainstYears : public testing::TestWithParam<std::string> {};

// Each mean raises a false alarm in about 1 of 10,000 runs. The variance of 30 normal values is off by a factor of 2 in 1 of 75, and by 4 in 1 of 70,000.
TEST_P(EpisodesAgainstYears, HaveTheSameMeanAndTheVarianceThatTheyReport) {
  const bool is_whole = testing_worlds::takes_whole_samples();
  const std::uint64_t seeds = 30, replications = is_whole ? 500 : 100;
  const std::uint64_t plain_years = !is_whole ? 5000 : GetParam() == "bare_metal" || GetParam().starts_with("drawn_") ? 30'000 : 200'000;
  const Design design(text_of(GetParam()));
  const EpisodeSampler sampler(design.plan, replications);
  Spreads estimated;
  Spread reported;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    EpisodeSums sums;
    for (std::uint64_t r = 0; r < replications; ++r) sums.merge(sampler.simulate(1000 * testing_worlds::test_seed() + seed, r).sums);
    const EpisodeEstimates estimates = EpisodeEstimates::of(design.world, sums, replications).value();
    for (std::size_t i = 0; i < compared.size(); ++i) estimated.at(i).add(estimates.rate({compared.at(i)}).value * seconds(year));
    reported.add(estimates.rate({Measure::Kind::down}).variance() * std::pow(seconds(year), 2));
  }
  const Spreads raw = raw_years(design, plain_years);
  for (std::size_t i = 0; i < compared.size(); ++i) {
    const double error = std::sqrt(variance_of(estimated.at(i)) / seeds + variance_of(raw.at(i)) / static_cast<double>(plain_years));
    std::cout << fmt::format("  {}: {:.5g} with episodes, {:.5g} plain, joint error {:.2g}\n", compared_names.at(i), estimated.at(i).mean(),
                             raw.at(i).mean(), error);
    EXPECT_NEAR(estimated.at(i).mean(), raw.at(i).mean(), 4 * error) << compared_names.at(i);
  }
  const double ratio = reported.mean() / variance_of(estimated.front()), most = is_whole ? 2 : 4;
  std::cout << fmt::format("  reported variance: {:.2f} times that between the seeds\n", ratio);
  EXPECT_THAT(ratio, testing::AllOf(testing::Gt(1 / most), testing::Lt(most)));
}

std::vector<std::string> designs() {
  std::vector<std::string> all{"crews_and_parts", "restores", "failovers", "kafka"};
  if (testing_worlds::takes_whole_samples()) all.insert(all.end(), {"bare_metal", "single_node"});
  for (int number = 1; number <= 3 && testing_worlds::takes_whole_samples(); ++number)
    all.push_back(fmt::format("drawn_{}", reference::first_kafka_seed + number));
  return all;
}
INSTANTIATE_TEST_SUITE_P(Designs, EpisodesAgainstYears, testing::ValuesIn(designs()), [](const auto& one) { return one.param; });

// Twenty modes stop the cluster for 1 % of the time each. Their sum would be 20 %, but the cluster is up only if none is present.
TEST(Episodes, CountOverlappingOutagesOnce) {
  constexpr int modes = 20;
  std::string faults = "faults:\n";
  for (int m = 0; m < modes; ++m) faults += fmt::format("  stop-{}: {{scope: cluster, effect: stop, rate: 0.045/year, duration: 80days}}\n", m);
  const Design design(small_design(one_region, 3, faults + "simulation: {years: 10}\n"));
  const Metrics metrics = design.simulated_metrics(design.sampled(0, 300, 300));
  EXPECT_THAT(find(metrics, named::uptime_all)->method, testing::HasSubstr("episodes"));
  // The standard error is about 0.0012.
  EXPECT_NEAR(find(metrics, named::uptime_all)->value.value(), std::pow(1 + 0.045 * 80 / 365.25, -modes), 0.005);
}

TEST(Episodes, LeaveTheFiguresOfSingleYearsAsTheyWere) {
  const Design design(text_of("restores"));
  scenarios::Tally plain(design.scenario, design.world, {});
  for (std::uint64_t r = 0; r < 100; ++r) plain.add(world::simulate(design.plan, testing_worlds::test_seed(), r));
  const Metrics before = design.simulated_metrics(plain), now = design.simulated_metrics(design.sampled(0, 100, 100));
  EXPECT_EQ(before.size(), now.size());
  for (const char* name : {named::downtime_simulated, "downtime.p90", named::missed_month, named::failover_p99})
    EXPECT_EQ(*find(before, name), *find(now, name)) << name;
  for (const char* name : {named::downtime, named::requests_succeeded, named::quorum_per_year, named::data_loss, "downtime.share.fire"})
    EXPECT_THAT(find(now, name)->method, testing::HasSubstr("episodes")) << name;
}

TEST(Episodes, OfStoredBlocksMergeToTheSameBytes) {
  const Design design(text_of("failovers"));
  scenarios::Tally merged = design.sampled(0, 37, 100), later(design.scenario, design.world, {});
  ASSERT_TRUE(later.read(design.sampled(37, 100, 100).bytes()));
  merged.merge(later);
  EXPECT_TRUE(merged.bytes() == design.sampled(0, 100, 100).bytes());
}

TEST(Episodes, AreNotUsedIfABlockOfAnOlderJournalLacksThem) {
  const Design design(text_of("restores"));
  scenarios::Tally tally(design.scenario, design.world, {});
  tally.add(world::simulate(design.plan, testing_worlds::test_seed(), 0));
  tally.merge(design.sampled(1, 120, 120));
  const Metrics metrics = design.simulated_metrics(tally);
  EXPECT_EQ(find(metrics, named::downtime)->value, find(metrics, named::downtime_simulated)->value);
}

std::vector<std::string> flagged_modes(const scenarios::Tally& tally, const Design& design, const world::Options& solved) {
  std::vector<std::string> names;
  for (const SelfCheck& check : tally.check(Known(design.scenario, solved), nullptr))
    for (const SelfCheck::Mode& mode : check.modes)
      if (mode.p.value_or(1) < SelfCheck::alarm) names.push_back(mode.name);
  return names;
}

class HalvedRestore : public testing::TestWithParam<std::string> {};

// A region is lost once in 500 years. The solver gets a world in which new machines and each step of the restore take half as long.
TEST_P(HalvedRestore, AfterALostRegionIsNoticedAtTheCataloguesRates) {
  const Design design(library_text("camunda-" + GetParam()));
  const auto replications = static_cast<std::uint64_t>(design.scenario.simulation.replications);
  const scenarios::Tally tally = design.sampled(0, replications, replications);
  EXPECT_THAT(flagged_modes(tally, design, design.world), testing::IsEmpty());

  world::Options halved = design.world;
  for (failure::Mode& mode : halved.modes)
    if (failure::loses(mode, failure::Scope::region)) mode.duration = mode.duration.stretched(0.5);
  for (world::BackupRestore& restore : halved.restores) {
    for (Law* step : {&restore.detection, &restore.decision, &restore.download, &restore.start}) *step = step->stretched(0.5);
    if (restore.standby) restore.standby->start = restore.standby->start.stretched(0.5);
    restore.history /= 2;
  }
  EXPECT_THAT(flagged_modes(tally, design, halved), testing::Contains("site-loss"));
}

std::vector<std::string> restoring_designs() {
  if (!testing_worlds::takes_whole_samples()) return {"backups-elsewhere"};
  return {"backups-elsewhere", "cold-standby", "three-zones"};
}
INSTANTIATE_TEST_SUITE_P(Library, HalvedRestore, testing::ValuesIn(restoring_designs()));

}  // namespace episodes_against_years_test
}  // namespace nines::analysis
