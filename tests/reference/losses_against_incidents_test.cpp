// Plays the fault of each row of the table of losses, command by command, and compares what clients see with the row. The table follows from rules;
// the incident simulates Raft and every command. The row's RTO and RPO are compared with the means of many histories of that fault.
// --all takes the whole library and 100 drawn scenarios. NINES_DRAWN=FIRST-LAST chooses others.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/report/scorecard/rows.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/clients/requests.hpp"
#include "models/world/in_sync/network_cut.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/worlds.hpp"

namespace nines::scenarios {
namespace losses_against_incidents_test {

constexpr Duration longest_fault = 10min;
constexpr Duration before_fault = 150s;  // Half of the usual time between snapshots, so that a restart replays a mean amount.
constexpr double tolerance = 0.25;

Scenario with_short_faults(Scenario scenario) {
  for (failure::Mode& mode : scenario.faults) {
    mode.duration = Law::fixed(std::min(from_seconds(std::ceil(mode.duration.sample_mean_s())), longest_fault));
    mode.repair = {};
  }
  return scenario;
}

bool has_succession(const world::Record& record, PartitionId partition, const analysis::Succession& wanted) {
  BrokerId leader, successor;
  for (const world::Leadership& lead : record.leaderships) {
    if (lead.partition != partition || successor.exists()) continue;
    (lead.from < Instant{before_fault} ? leader : successor) = lead.leader;
  }
  return (!wanted.leader.exists() || leader == wanted.leader) && (!wanted.successor.exists() || successor == wanted.successor);
}

// Whether a cut stops in-sync replicas depends on the active controller. The row is about the worst one.
BrokerId worst_controller(const world::Options& world, std::size_t cluster, const analysis::ClientImpact& impact) {
  const bool cuts = failure::is_cut(failure::effect_of(world.script.front(), world.modes));
  if (!world.clusters[cluster].in_sync || !cuts || impact.cause != analysis::FailureCause::no_quorum) return {};
  return world::in_sync::NetworkCut(world, world::site_of(world), cluster, impact.place).controller();
}

// The world must have only one cluster.
BrokerId first_controller(const world::Options& world, std::uint64_t seed) {
  return world.clusters.front().in_sync.value().controllers.at(testing_worlds::Stage(world, seed, 0).world.group(PartitionId{0U}).writer());
}

// One simulated course of an incident's fault.
struct History {
  std::uint64_t seed = 0;
  double down_s = 0;                   // The sum over all partitions.
  double recovery_s = 0;               // The longest outage of a partition.
  std::optional<double> backup_age_s;  // The age of the backup that was restored, if there was a restore.
};

History history_of(const world::Record& record, std::uint64_t seed) {
  History history{.seed = seed, .backup_age_s = {}};
  for (const world::Outage& outage : record.outages) {
    history.down_s += seconds(outage.end - outage.start);
    if (outage.is_rebalancing || outage.phase == world::Phase::access || outage.phase == world::Phase::full_disk) continue;
    history.recovery_s = std::max(history.recovery_s, seconds(outage.end - outage.start));
  }
  if (!record.restorations.empty()) history.backup_age_s = seconds(record.restorations.front().lost - record.restorations.front().backup);
  return history;
}

// A single partition may have its leader anywhere. The row names the worst case, so only histories with its leaders count.
std::vector<History> histories_of(const Scenario& scenario, const Incident& incident, const analysis::ClientImpact& impact) {
  constexpr std::size_t count = 24, most_tries = 1000;
  const world::Options world = world_of(scenario, incident);
  const std::uint64_t first = count * testing_worlds::test_seed();
  std::vector<History> all;
  const BrokerId controller = worst_controller(world, incident.cluster, impact);
  for (std::uint64_t seed = first; all.size() < count && seed < first + most_tries; ++seed) {
    if (controller.exists() && first_controller(world, seed) != controller) continue;
    const world::Record record = world::simulate(world, seed, 0);
    if (has_succession(record, PartitionId{world::first_partition_of(world, incident.cluster)}, impact.succession))
      all.push_back(history_of(record, seed));
  }
  EXPECT_EQ(all.size(), count) << "the leaders of the row hardly ever lead";
  return all;
}

// People and elections take random times, and the table has their means. So the history is the one whose outages are nearest to the mean of many.
std::uint64_t typical_seed(const std::vector<History>& histories) {
  double mean_s = 0;
  for (const History& one : histories) mean_s += one.down_s / static_cast<double>(histories.size());
  return std::ranges::min(histories, {}, [&](const History& one) { return std::fabs(one.down_s - mean_s); }).seed;
}

// The whole sample has about 500 such comparisons. With 5 standard errors of 24 values, it raises a false alarm in about 1 of 40 runs.
void expect_mean_within(const analysis::TimeRange& stated, const std::vector<double>& seen_s, const std::string& what) {
  const auto count = static_cast<double>(seen_s.size());
  const double mean = std::accumulate(seen_s.begin(), seen_s.end(), 0.0) / count;
  const double variance = std::max(0.0, std::inner_product(seen_s.begin(), seen_s.end(), seen_s.begin(), 0.0) / count - mean * mean);
  const double margin = 5 * std::sqrt(variance / (count - 1));
  const std::string line =
      fmt::format("{}: stated {:.4g} s ({:.4g} to {:.4g}), simulated {:.4g} s +- {:.2g}", what, stated.value, stated.low, stated.high, mean, margin);
  std::cout << "  " << line << '\n';
  EXPECT_GE(mean + margin, stated.low) << line;
  EXPECT_LE(mean - margin, stated.high) << line;
}

void expect_recovery_as_in(const std::vector<History>& histories, const analysis::Recovery& stated) {
  std::vector<double> recoveries_s, ages_s;
  for (const History& one : histories) {
    if (one.recovery_s > 0) recoveries_s.push_back(one.recovery_s);
    if (one.backup_age_s) ages_s.push_back(*one.backup_age_s);
  }
  if (stated.time && recoveries_s.size() > 2) expect_mean_within(stated.time->mean, recoveries_s, "RTO");
  if (stated.loss == world::DataLost::since_copy && ages_s.size() > 2) expect_mean_within(stated.lost, ages_s, "RPO");
}

// A row of the table, and the mode that it shows.
struct Case {
  std::size_t cluster = 0;
  const failure::Mode* mode = nullptr;
  const FaultImpacts::OfMode* of = nullptr;
};

Incident incident_of(const Scenario& scenario, const Case& row) {
  constexpr double enough_commands = 6000;
  const analysis::ClientImpact& impact = row.of->impacts.front();
  const double lasts_s = world::mean_repair_s(*row.mode);
  Incident incident;
  incident.cluster = row.cluster;
  incident.length = before_fault + from_seconds(std::ceil(std::max(lasts_s + 90, (impact.time.value > 2 * lasts_s ? 4 : 2) * impact.time.value)));
  incident.script = {{.at = before_fault, .mode = row.mode->name, .on = row.of->place, .duration = from_seconds(lasts_s)}};
  incident.load = default_load(scenario.clusters[row.cluster]);
  const bool needs_whole_load = impact.cause == analysis::FailureCause::overload || impact.cause == analysis::FailureCause::full_disks;
  const double own_per_s = incident.load.rates.empty() ? 20 : incident.load.rates.front().per_s;
  incident.load.rates = {{Instant{}, needs_whole_load ? own_per_s : std::min(own_per_s, enough_commands / seconds(incident.length))}};
  return incident;
}

void expect_as_in_incident(const Scenario& scenario, const Case& row, double election_s) {
  const Incident incident = incident_of(scenario, row);
  const std::vector<History> histories = histories_of(scenario, incident, row.of->impacts.front());
  ASSERT_FALSE(histories.empty());
  const auto played = play(scenario, incident, typical_seed(histories));
  ASSERT_TRUE(played) << played.error().why;
  const std::vector<analysis::Cell> seen = requests_sheet(*played, scenario.clusters[row.cluster], "").rows.at(0);
  const analysis::ClientImpact& impact = row.of->impacts.front();
  const double seen_s = seen.at(1).value.value_or(0), failed_s = (1 - seen.at(0).value.value_or(0)) * seconds(incident.length);
  const std::string what = fmt::format("{}: {}: table {:.1f} s, {:.1f} failed ({}); incident {:.1f} s, {:.1f} failed ({})", scenario.metadata.name,
                                       row.of->method, impact.time.value, impact.failed_s(), words_of(impact.cause).name, seen_s, failed_s, seen.at(3).text);
  std::cout << what << '\n';
  for (const auto& [stated, found] : {std::pair{impact.time.value, seen_s}, {impact.failed_s(), failed_s}}) {
    const double allowed = std::max(tolerance * found, election_s);
    EXPECT_LE(stated, found + allowed) << what;
    EXPECT_GE(impact.may_last_longer() ? found : stated, found - allowed) << what;
  }
  // Clusters that share a zone start as slowly as the slowest of them, but an incident simulates only one.
  if (!impact.may_last_longer() && scenario.clusters.size() == 1) expect_recovery_as_in(histories, impact.recovery);
  // Within one election, chance decides which cause ends last.
  const bool is_clear = std::min(impact.time.value, seen_s) > election_s && !impact.may_last_longer();
  // It also decides whether an empty majority elects itself, for which the row says "up to all".
  const bool starts_anew = impact.recovery.loss == world::DataLost::perhaps_all && seen.at(3).text == words_of(analysis::FailureCause::rebuild).name;
  EXPECT_TRUE(!is_clear || starts_anew || seen.at(3).text == words_of(impact.cause).name) << what;
}

// Returns the number of rows that were played.
int compare_rows(const Scenario& written) {
  const Scenario scenario = with_short_faults(written);
  const world::Options world = to_world(scenario);
  const FaultImpacts impacts(scenario, world);
  const analysis::Metrics metrics = impacts.metrics(world);
  int played = 0;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    for (const analysis::ScoreRow& row : analysis::score_rows()) {
      const analysis::Metric* time = row.loss ? find(metrics, metric_prefix(world, c) + row.metric) : nullptr;
      for (std::size_t m = 0; time != nullptr && m < world.modes.size(); ++m) {
        const FaultImpacts::OfMode& of = impacts.of(c, m);
        if (of.impacts.empty() || !time->method.ends_with(": " + of.method)) continue;
        expect_as_in_incident(scenario, {c, &world.modes[m], &of}, seconds(analysis::RepairTimes(world).election()));
        ++played;
      }
    }
  }
  return played;
}

// A design with the single failure mode "it". Each region has the zones a, b and c.
struct Design {
  int regions = 1, nodes = 3;
  std::string cluster, fault;
  std::string operations{};
  std::string load = "none";
};

Scenario scenario_of(const Design& design) {
  const bool has_two = design.regions == 2;
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: small}}\ncatalogs: {{faults: none}}\n"
      "topology:\n  regions: [{{name: eu-west-1, zones: [a, b, c]}}{}]\n"
      "  nodePools: {{main: {{zones: [eu-west-1/*{}], nodes: {}, type: m6i.xlarge, disk: {{type: gp3, size: 32Gi}}}}}}\n"
      "cluster: {{state: 1MiB, load: {}, {}}}\noperations: {{platform: ecs, coverage: 24x7, {}}}\nfaults: {{it: {{rate: 1/year, {}}}}}\n",
      has_two ? ", {name: eu-west-2, zones: [a, b, c]}" : "", has_two ? ", eu-west-2/*" : "", design.nodes, design.load, design.cluster,
      design.operations, design.fault);
  return read_scenario(text, "small.yaml", embedded_catalogs(), {}).value();
}

// Compares the design's row with its incident, and returns the row.
FaultImpacts::OfMode played_row(const Design& design) {
  const Scenario scenario = scenario_of(design);
  EXPECT_EQ(compare_rows(scenario), 1);
  return FaultImpacts(scenario, to_world(scenario)).of(0, 0);
}

double per_year_of(const Design& design, const std::string& kind) {
  const Scenario scenario = scenario_of(design);
  const world::Options world = to_world(scenario);
  const analysis::Metrics metrics = FaultImpacts(scenario, world).metrics(world);
  const analysis::Metric* rate = find(metrics, "loss." + kind + ".per_year");
  return rate == nullptr ? -1 : rate->value.value_or(-1);
}

// Zone a has a voter and the learner. So a leader in another zone can lose two of the four servers, and the primary only one.
TEST(LossesOfOneFault, ACutLinkIsWorstForALeaderThatIsNotThePrimary) {
  const FaultImpacts::OfMode row = played_row({.nodes = 4,
                                               .cluster = "profile: etcd-3.6, brokers: 4, replication: 3, learners: 1, promotion: never",
                                               .fault = "scope: zone-pair, effect: cut, duration: 2min"});
  EXPECT_NEAR(row.impacts.front().share.value, 0.5, 1e-9);
  EXPECT_TRUE(row.method.ends_with(" while cluster/1 leads")) << row.method;
}

// Each of three nodes fails once a year, and holds the leader for a third of the time.
TEST(LossesOfOneFault, TryingEachLeaderCountsNoFaultTwice) {
  const Design design{.cluster = "profile: etcd-3.6, brokers: 3, replication: 3, client: {way: leader}",
                      .fault = "scope: node, effect: stop, duration: 2min"};
  EXPECT_NEAR(per_year_of(design, "node"), 1, 1e-3);
}

// The leader in zone b loses its quorum. A successor in zone c reaches every server, but one in zone a misses two of five.
TEST(LossesOfOneFault, ACutLinkIsPlayedWithTheSuccessorThatTheRowNames) {
  const FaultImpacts::OfMode row = played_row({.nodes = 5,
                                               .cluster = "profile: etcd-3.6, brokers: 5, replication: 4, learners: 1, promotion: never",
                                               .fault = "scope: zone-pair, effect: cut, duration: 2min"});
  EXPECT_NEAR(row.impacts.front().share.value, 0.4, 0.02);
  EXPECT_TRUE(row.impacts.front().succession.successor.exists()) << row.method;
}

// The same with load: the follower in zone c has the longest log, so only it can win.
TEST(LossesOfOneFault, AReplicaWithAnOldLogIsNoSuccessor) {
  const FaultImpacts::OfMode row = played_row({.nodes = 5,
                                               .cluster = "profile: etcd-3.6, brokers: 5, replication: 4, learners: 1, promotion: never",
                                               .fault = "scope: zone-pair, effect: cut, duration: 2min",
                                               .load = "{appends: 5/s}"});
  EXPECT_FALSE(row.impacts.front().succession.successor.exists()) << row.method;
}

// The platform starts the gateway on another node after 150 s.
TEST(LossesOfOneFault, ClientsOfADeadMachineDoNotFollowItsGatewayToAnotherNode) {
  const FaultImpacts::OfMode row = played_row(
      {.nodes = 6,
       .cluster = "profile: zeebe-8.6, brokers: 6, partitions: 2, replication: 3, client: {keepAlive: 400s}, "
                  "components: {gateway: {runs: process, replicas: 3}, identityProvider: {runs: external}, secondaryStorage: {runs: external}}",
       .fault = "scope: node, effect: stop, duration: 10min"});
  EXPECT_NEAR(row.impacts.front().time.value, 400, 1);
}

// Pauses have impacts, but no row in the table.
TEST(LossesOfOneFault, PausesAgreeWithIncidents) {
  for (const std::string cluster :
       {"etcd-3.6", "etcd-3.6, client: {library: etcd-go}", "nats-2.14, partitions: 3", "rabbitmq-4, partitions: 3", "zeebe-8.9, partitions: 3",
        "zeebe-8.9, partitions: 3, client: {library: camunda-java-grpc}", "redpanda-24, partitions: 3", "kafka-4, partitions: 3"}) {
    for (const std::string length : {"30s", "3min"}) {
      SCOPED_TRACE(cluster);
      const Scenario scenario =
          scenario_of({.cluster = "brokers: 3, replication: 3, profile: " + cluster, .fault = "scope: node, effect: pause, duration: " + length});
      const world::Options world = to_world(scenario);
      const FaultImpacts impacts(scenario, world);
      expect_as_in_incident(scenario, {0, &world.modes.front(), &impacts.of(0, 0)}, seconds(analysis::RepairTimes(world).election()));
    }
  }
}

// After the keep-alive, only 2 to 5 % of the tokens have expired.
TEST(LossesOfOneFault, SparseFailuresOfExpiredTokensBelongToTheIncident) {
  const FaultImpacts::OfMode row = played_row(
      {.nodes = 8,
       .cluster = "profile: camunda-8.9, brokers: 8, partitions: 2, replication: 5, client: {tokenLifetime: 50min}, "
                  "components: {gateway: {runs: process, replicas: 2}, identityProvider: {runs: process}, secondaryStorage: {runs: external}}",
       .fault = "scope: node, effect: stop, duration: 10min"});
  EXPECT_EQ(row.impacts.front().cause, analysis::FailureCause::tokens);
}

// The first region has a replica and a spare broker. The spare still runs, so nobody fails over, and people must force the other replica.
TEST(LossesOfOneFault, ARegionWithARunningSpareIsNotLost) {
  const FaultImpacts::OfMode row = played_row({.regions = 2,
                                               .nodes = 6,
                                               .cluster = "profile: redpanda-24, selfHealing: {after: 1h}, brokers: 3, partitions: 1, replication: 2",
                                               .fault = "scope: node, effect: replace, duration: 10min",
                                               .operations = "failover: {decision: 1s}, lastReplica: {decision: 1h}"});
  EXPECT_EQ(row.impacts.front().cause, analysis::FailureCause::forced_restart);
}

TEST(LossesOfOneFault, AMajorityThatReturnsEmptyBeforeTheFailoverMustStillBeForced) {
  const FaultImpacts::OfMode row = played_row({.regions = 2,
                                               .nodes = 6,
                                               .cluster = "profile: camunda-8.9, brokers: 6, partitions: 3, replication: 3",
                                               .fault = "scope: region, effect: replace, duration: 10min",
                                               .operations = "failover: {decision: 1h}, lastReplica: {decision: 10min}"});
  EXPECT_EQ(row.impacts.front().cause, analysis::FailureCause::forced_restart);
}

TEST(LossesOfOneFault, EmptyMembersThatReturnBeforeTheFailoverGiveALowerBoundIfAQuorumMustAddThem) {
  const FaultImpacts::OfMode row = played_row({.regions = 2,
                                               .nodes = 6,
                                               .cluster = "profile: tikv, brokers: 4, partitions: 1, replication: 4, spread: zone",
                                               .fault = "scope: region, effect: replace, duration: 2min",
                                               .operations = "failover: {decision: 1h}"});
  EXPECT_TRUE(row.impacts.front().may_last_longer());
  EXPECT_NEAR(row.impacts.front().time.value, 120, 30);
}

// A Raft group would elect the replica that reaches the others. Kafka keeps a leader that the controller hears.
TEST(LossesOfOneFault, ACutLinkStopsInSyncReplicasThatNeedBothEnds) {
  for (const int replicas : {2, 3, 4})
    for (int minimum = 1; minimum <= replicas; ++minimum) {
      const std::string cluster =
          fmt::format("profile: kafka-4, brokers: 6, partitions: 6, spread: zone, replication: {}, inSync: {{minReplicas: {}}}", replicas, minimum);
      SCOPED_TRACE(cluster);
      const FaultImpacts::OfMode row = played_row({.nodes = 6, .cluster = cluster, .fault = "scope: zone-pair, effect: cut, duration: 10min"});
      const int in_one_zone = (replicas + 2) / 3;
      EXPECT_EQ(row.impacts.front().cause == analysis::FailureCause::no_quorum, replicas - in_one_zone < minimum);
    }
}

std::vector<std::string> library_sample() {
  return testing_worlds::takes_whole_samples()
             ? library_names()
             : std::vector<std::string>{"camunda-eks", "camunda-two-regions-failover", "etcd-three-zones", "kafka-three-zones"};
}

std::vector<int> drawn_sample() {
  int first = 1, last = testing_worlds::takes_whole_samples() ? 50 : 3;
  const char* range = std::getenv("NINES_DRAWN");
  if (range != nullptr) {
    char* rest = nullptr;
    first = static_cast<int>(std::strtol(range, &rest, 10));
    last = *rest == '-' ? static_cast<int>(std::strtol(rest + 1, nullptr, 10)) : first;
  }
  std::vector<int> all(static_cast<std::size_t>(last - first + 1));
  std::iota(all.begin(), all.end(), first);
  for (int number = first; range == nullptr && number <= last; ++number) all.push_back(reference::first_kafka_seed + number);
  return all;
}

class LossesOfLibrary : public testing::TestWithParam<std::string> {};
TEST_P(LossesOfLibrary, AgreeWithIncidents) { EXPECT_GT(compare_rows(library(GetParam())), 0); }
INSTANTIATE_TEST_SUITE_P(Scorecard, LossesOfLibrary, testing::ValuesIn(library_sample()));

// A drawn scenario with a round trip of 1 to 300 ms between its sites, and with up to two days until a deletion is noticed.
Scenario with_distance(const std::string& text, std::uint64_t number) {
  fuzz::Dice dice(number, 127);
  // An incident always begins at the same hour of the week, but the table has the mean wait for people.
  std::vector<Setting> settings{{"operations.coverage", "24x7"}};
  const Scenario near = read_scenario(text, "drawn.yaml", embedded_catalogs(), settings).value();
  const world::Options world = to_world(near);
  if (world::site_of(world).zones.size() > 1) settings.push_back({"rtt", fmt::format("{:.1f}ms", dice.magnitude(1.0, 300.0))});
  if (const world::BackupRestore* restore = world::restore_of(world, 0); restore != nullptr && restore->has_backups)
    settings.push_back({"operations.backup.noticed", fmt::format("{}h", dice.between(1, 48))});
  return read_scenario(text, "drawn.yaml", embedded_catalogs(), settings).value();
}

class LossesOfDrawn : public testing::TestWithParam<int> {};
TEST_P(LossesOfDrawn, AgreeWithIncidents) {
  const auto number = static_cast<std::uint64_t>(GetParam());
  const std::string text = reference::drawn_scenario(number);
  SCOPED_TRACE(text);
  EXPECT_GT(compare_rows(with_distance(text, number)), 0);
}
INSTANTIATE_TEST_SUITE_P(Scorecard, LossesOfDrawn, testing::ValuesIn(drawn_sample()));

}  // namespace losses_against_incidents_test
}  // namespace nines::scenarios
