// Compares calculated recovery times and losses of data with simulated ones. Seeds are fixed. Simulated intervals are stretched to four standard
// errors, so each comparison raises a false alarm with a probability of about 0.0001.
#include "sim/run/figures/recovery.hpp"

#include <gtest/gtest.h>

#include "analysis/stats/decision.hpp"
#include "analysis/stats/summary.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/figures/site_loss.hpp"
#include "sim/run/solutions.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace recovery_test {

using analysis::Metric;
using analysis::Metrics;

world::Options design(const std::string& name, const std::vector<Setting>& settings = {}) {
  const auto source = Source::open(name, settings);
  if (!source) throw std::runtime_error(source.error().errors.front().what);
  return to_world(source->scenario());
}

// The design with one small partition and only this failure mode, which is called "it".
world::Options with_fault(const std::string& name, const std::string& fault, std::vector<Setting> settings = {}) {
  settings.insert(settings.begin(), {{"catalogs.faults", "none"}, {"faults.it", fault}, {"cluster.partitions", "1"}, {"cluster.state", "1MiB"}});
  return design(name, settings);
}

Metric named(const Metrics& metrics, const std::string& name) {
  const Metric* metric = analysis::find(metrics, name);
  if (metric == nullptr) throw std::runtime_error("no metric " + name);
  return *metric;
}

Metric calculated(const world::Options& world, const std::string& name) {
  if (name == "data_loss.per_year") return lost_data_metrics("", world, 0).rate.value();
  return named(recovery_metrics(world, 0, "", RecoveryRows::all), name);
}

// Simulates about so many faults of each element.
void expect_agreement(world::Options world, double faults, std::initializer_list<const char*> names) {
  constexpr std::uint64_t replications = 2;
  world.horizon = from_seconds(faults * world.modes.front().up_time.mean_s() / replications);
  analysis::Summary summary(world);
  for (std::uint64_t r = 0; r < replications; ++r) summary.add(world::simulate(world, 1, r));
  const Metrics metrics = summary.metrics();
  for (const char* name : names) {
    const Metric ours = calculated(world, name), seen = analysis::stretched(named(metrics, name), 2);
    ASSERT_TRUE(seen.value && seen.low && seen.high) << name << ": " << seen.method;
    EXPECT_LE(ours.low.value(), *seen.high) << name;
    EXPECT_GE(ours.high.value(), *seen.low) << name;
    // Wide limits must not hide a wrong value. Only a rate whose limits are far apart has none.
    if (!ours.value && ours.high > 2 * ours.low.value()) continue;
    EXPECT_LE(ours.value.value(), 1.25 * *seen.high) << name;
    EXPECT_GE(ours.value.value(), 0.8 * *seen.low) << name;
  }
}

std::vector<Setting> replicas(int count) {
  const std::string number = std::to_string(count);
  return {{"topology.nodePools.brokers.nodes", "6"}, {"cluster.brokers", number}, {"cluster.replication", number}};
}

TEST(Recovery, LossesOfDataThatEndWithTheirPodsAreAsFrequentAsSimulated) {
  expect_agreement(with_fault("camunda-three-zones", "{scope: node, effect: planned-stop, rate: 100/year, duration: 12h}",
                              {{"topology.nodePools.brokers.disk.lifetime", "pod"}}),
                   4000, {"data_loss.per_year"});
  expect_agreement(with_fault("etcd-three-zones", "{scope: node, effect: planned-stop, rate: 400/year, duration: 12min}",
                              {{"topology.nodePools.members.disk.lifetime", "pod"}}),
                   6000, {"data_loss.per_year"});
}

TEST(Recovery, LossesWithoutBackupsAreAsFrequentAsSimulated) {
  for (const auto& [count, hours] : {std::pair{1, "1h"}, {2, "6h"}, {3, "12h"}, {4, "16h"}, {5, "24h"}}) {
    SCOPED_TRACE(count);
    const std::string fault = std::string("{scope: node, effect: replace, rate: 100/year, duration: ") + hours + "}";
    expect_agreement(with_fault("camunda-three-zones", fault, replicas(count)), 500 * count, {"data_loss.per_year"});
  }
}

TEST(Recovery, TheLastReplicaAvoidsTheLossesOfARestore) {
  const std::string fault = "{scope: node, effect: replace, rate: 100/year, duration: 12h}";
  const Setting backup{"operations.backup.every", "1h"};
  const world::Options forced = with_fault("camunda-three-zones", fault, {backup, {"operations.lastReplica", "{}"}});
  expect_agreement(forced, 1500, {"data_loss.per_year"});
  world::Options unprepared = with_fault("camunda-three-zones", fault, {backup});
  expect_agreement(unprepared, 1500, {"data_loss.per_year"});
  EXPECT_LE(calculated(forced, "data_loss.per_year").value, calculated(unprepared, "data_loss.per_year").value);
  unprepared.last_replicas.clear();
  EXPECT_LT(calculated(forced, "data_loss.per_year").value, 0.25 * *calculated(unprepared, "data_loss.per_year").value);
}

TEST(Recovery, TheLastReplicaEndsTheLossOfTheLargerZone) {
  world::Options world =
      with_fault("camunda-two-zones", "{scope: zone, effect: replace, rate: 1/year, duration: 48h}", {{"operations.lastReplica", "{}"}});
  const Metric rto = calculated(world, "rto.it");
  EXPECT_EQ(rto.value, calculated(world, "rto.last-replica").value);
  EXPECT_LT(calculated(world, "rpo.it").high, 2);
  world.modes.front().recorded = true;
  world.script = {{.at = 1h, .mode = "it", .on = {world.topology.zones.front().name}, .duration = 48h}};
  const world::Rescue rescue = world::simulate(world, 1, 0).rescues.at(0);
  EXPECT_EQ(rescue.forced - rescue.lost, 45min);
  EXPECT_GE(seconds(rescue.writable - rescue.lost), rto.low);
  EXPECT_LE(seconds(rescue.writable - rescue.lost), rto.high);
}

TEST(Recovery, RestoresAreAsFrequentAndAsLongAsSimulated) {
  for (const auto& [count, hours] : {std::pair{1, "1h"}, {2, "6h"}, {3, "3h"}, {4, "8h"}, {5, "6h"}}) {
    SCOPED_TRACE(count);
    std::vector<Setting> settings = replicas(count);
    settings.push_back({"operations.backup.every", "1h"});
    const std::string fault = std::string("{scope: node, effect: replace, rate: 100/year, duration: ") + hours + "}";
    world::Options world = with_fault("camunda-three-zones", fault, settings);
    world.last_replicas.clear();  // So that every lost majority is restored.
    expect_agreement(world, 600 * count, {"data_loss.per_year", "rto.backup"});
  }
}

TEST(Recovery, EtcdLosesDataOnlyWithItsLastDisk) {
  expect_agreement(with_fault("etcd-three-zones", "{scope: node, effect: replace, rate: 400/year, duration: 12min}"), 6000, {"data_loss.per_year"});
}

TEST(Recovery, ALossCountsOnceForAllPartitionsWithOrWithoutLoad) {
  for (const Setting& setting : {Setting{"operations.backup.every", "1h"}, Setting{"cluster.load", "none"}})
    expect_agreement(with_fault("camunda-three-zones", "{scope: node, effect: replace, rate: 10/year, duration: 1h}",
                                {{"cluster.replication", "1"}, {"cluster.partitions", "6"}, setting}),
                     100, {"data_loss.per_year"});
}

TEST(Recovery, AnEmptyMajorityOfZeebeCanOutvoteTheSurvivor) {
  const world::Options world = with_fault("camunda-two-zones", "{scope: zone, effect: replace, rate: 10/year, duration: {exponential: {mean: 1h}}}",
                                          {{"cluster.partitions", "3"}});
  expect_agreement(world, 200, {"data_loss.per_year"});
  EXPECT_FALSE(calculated(world, "rpo.it").value);
}

TEST(Recovery, DisksThatWaitForTheSameMorningReturnTogether) {
  expect_agreement(with_fault("camunda-three-zones", "{scope: node, effect: replace, rate: 20/year, duration: 12h, repair: people}",
                              {{"operations.coverage", "8x5"}}),
                   1000, {"data_loss.per_year"});
}

TEST(Recovery, AFailoverTakesAsLongAsSimulated) {
  for (const char* coverage : {"24x7", "8x5"}) {
    for (const char* fault : {"scope: region, effect: stop", "scope: region-pair, effect: cut"}) {
      SCOPED_TRACE(std::string(coverage) + ' ' + fault);
      expect_agreement(with_fault("camunda-two-regions-failover", std::string("{rate: 3/year, duration: {lognormal: {median: 3h, sigma: 1.2}}, ") + fault + "}",
                                  {{"operations.coverage", coverage}}),
                       400, {"rto.it", "rto.it.p95", "rto.it.failback"});
    }
  }
}

TEST(Recovery, AFailbackWaitsForALargeState) {
  expect_agreement(
      with_fault("camunda-two-regions-failover", "{scope: region, effect: stop, rate: 3/year, duration: 3h}", {{"cluster.state", "50GiB"}}), 100,
      {"rto.it.failback"});
}

TEST(Recovery, AfterAFailoverTheRemainingRegionHoldsTheOnlyCopies) {
  const std::string fault = "{scope: region, effect: replace, rate: 100/year, duration: 6h}";
  expect_agreement(with_fault("camunda-two-regions-failover", fault, {{"operations.backup.every", "1h"}}), 1000, {"data_loss.per_year", "rto.backup"});
}

TEST(Recovery, AStandbyWaitsForWorkingHoursOnce) {
  const std::string fault = "{scope: region, effect: replace, rate: 4/year, duration: 90h}";
  const world::Options always = with_fault("camunda-cold-standby", fault),
                       by_day = with_fault("camunda-cold-standby", fault, {{"operations.coverage", "8x5"}});
  const double rto_s = calculated(by_day, "rto.it").value.value();
  EXPECT_NEAR((rto_s - calculated(always, "rto.it").value.value()) / 3600, 15.24, 0.2);  // (4 x 16^2 + 64^2) / 2 / 168
  const SiteLoss loss = site_loss_of(by_day, 0);
  EXPECT_NEAR(loss.elsewhere_s + loss.restoring_s, rto_s, 30);
  expect_agreement(by_day, 400, {"rto.backup", "rto.backup.p95"});
}

TEST(Recovery, ASlowRestoreStartsAgainWhenAMachineStops) {
  expect_agreement(with_fault("camunda-single-node-backups", "{scope: node, effect: replace, rate: 10/year, duration: 1h}",
                              {{"faults.stops", "{scope: node, effect: stop, rate: 200/year, duration: 1h}"}, {"operations.backup.download", "24h"}}),
                   300, {"rto.backup", "data_loss.per_year"});
}

// The mean time without writes after one fault of ten minutes, in the worst zone and over the runs in which it took a leader.
double simulated_outage_s(world::Options world) {
  world.modes.front().recorded = true;
  world.horizon = 30min;
  world.clusters.front().rebalancing.every = 0s;  // A leader balancer causes another short gap after the repair.
  double worst = 0;
  for (const topology::Zone& zone : world.topology.zones) {
    world.script = {{.at = 1min, .mode = "it", .on = {zone.name}, .duration = 10min}};
    double sum = 0, outages = 0;
    for (std::uint64_t r = 0; r < 100; ++r) {  // With few runs, one split vote would make its zone the worst.
      Instant end{};
      for (const world::Outage& outage : world::simulate(world, 1, r).outages) end = std::max(end, outage.end);
      if (end == Instant{}) continue;
      sum += seconds(end - Instant{1min});
      ++outages;
    }
    if (outages > 0) worst = std::max(worst, sum / outages);
  }
  return worst;
}

TEST(Recovery, ElectionsAndRepairsTakeAsLongAsSimulated) {
  const auto check = [](const char* name, const std::vector<Setting>& settings) {
    const world::Options world = with_fault(name, "{scope: zone, effect: stop, rate: 1/year, duration: 10min}", settings);
    SCOPED_TRACE(name + (' ' + world.clusters[0].profile.name));
    const Metric ours = calculated(world, "rto.it");
    const double seen_s = simulated_outage_s(world);
    EXPECT_LE(ours.low.value(), seen_s);
    EXPECT_GE(ours.high.value(), seen_s);
    EXPECT_NEAR(ours.value.value() / seen_s, 1, 0.35);
  };
  for (const char* name :
       {"camunda-three-zones", "camunda-two-zones", "camunda-replication-five", "camunda-three-regions-2-2-1", "redpanda-three-zones"})
    check(name, {{"cluster.partitions", "5"}});
  for (const char* profile : {"etcd-3.4", "etcd-3.5", "kafka-kraft-4", "consul-1", "nuraft", "tikv", "cockroachdb", "raft-paper"})
    check("etcd-three-zones", {{"cluster.profile", profile}});
}

TEST(Recovery, EveryMeanHasItsPercentileInAReport) {
  const Metrics metrics = recovery_metrics(design("camunda-backups-elsewhere"), 0, "");
  for (const char* name : {"rto.zone-outage", "rto.region-outage", "rto.site-loss", "rto.backup"})
    EXPECT_GE(named(metrics, name + std::string(".p95")).value.value(), named(metrics, name).value.value()) << name;
}

// The 95th percentile of the time without writes after a fault, over 300 faults. Its standard error is 7 % for the repair.
TEST(Recovery, PercentilesOfElectionsAndRepairsAreAsSimulated) {
  for (const char* scope : {"zone", "region"}) {
    const std::string fault = std::string("{scope: ") + scope + ", effect: stop, rate: 1/year, duration: {lognormal: {median: 1h, sigma: 0.6}}}";
    world::Options world = with_fault("camunda-three-zones", fault);
    world.horizon = from_seconds(300 * seconds(year));
    std::vector<double> lengths;
    for (const world::Outage& outage : world::simulate(world, 1, 0).outages) lengths.push_back(seconds(outage.end - outage.start));
    ASSERT_GT(lengths.size(), 200u);
    std::sort(lengths.begin(), lengths.end());
    const double seen_s = lengths[lengths.size() * 95 / 100];
    const Metric ours = calculated(world, "rto.it.p95");
    EXPECT_NEAR(ours.value.value() / seen_s, 1, 0.25) << scope;
    EXPECT_GE(ours.value.value(), calculated(world, "rto.it").value.value()) << scope;
  }
}

TEST(Recovery, DecidesRequirementsOfEveryDesign) {
  using enum analysis::Verdict;
  const auto at_most = [](const world::Options& world, const char* name, Duration limit) {
    return analysis::judge(named(recovery_metrics(world, 0, ""), name), analysis::Comparison::at_most, seconds(limit)).verdict;
  };
  EXPECT_EQ(at_most(design("camunda-three-regions-2-2-1"), "rto.region-outage", 1min), passed);
  EXPECT_EQ(at_most(design("camunda-three-zones"), "rto.zone-outage", 1min), passed);
  EXPECT_EQ(at_most(design("camunda-three-zones"), "rto.region-outage", 2h), failed);
  EXPECT_EQ(at_most(design("camunda-three-zones"), "rpo.site-loss", 1h), failed);
  EXPECT_EQ(at_most(design("camunda-single-node"), "rpo.node-replacement", 0s), passed) << "its volume survives";
  EXPECT_EQ(at_most(design("camunda-single-node"), "rpo.volume-loss", 1h), failed);
  const world::Options both = design("camunda-two-regions-failover", {{"operations.backup.every", "1h"}});
  EXPECT_EQ(at_most(both, "rpo.site-loss", 0s), passed);
  EXPECT_EQ(at_most(both, "rto.site-loss", 16min), passed);
  EXPECT_EQ(at_most(both, "rpo.neighbours-loss", 1h), passed);
  EXPECT_EQ(at_most(design("camunda-two-regions-failover", {{"operations.coverage", "8x5"}}), "rto.region-outage", 3h), failed);
}

TEST(Recovery, ALimitOnTheIntervalOfBackupsIsMissedWithoutBackups) {
  const auto within_a_day = [](const world::Options& world) {
    const analysis::Metrics all = recovery_metrics(world, 0, "", RecoveryRows::all);
    return analysis::judge(named(all, "backup.interval"), analysis::Comparison::at_most, seconds(24h)).verdict;
  };
  EXPECT_EQ(within_a_day(design("camunda-three-zones")), analysis::Verdict::failed);
  EXPECT_EQ(within_a_day(design("camunda-three-zones", {{"operations.backup.every", "6h"}})), analysis::Verdict::passed);
}

TEST(Recovery, ASlowBackupLosesItsIntervalAndItsDuration) {
  const world::Options world = design("camunda-three-zones", {{"operations.backup", "{every: 6h, takes: 5h}"}});
  EXPECT_EQ(calculated(world, "rpo.backup.max").value, 11 * 3600);
  EXPECT_EQ(site_loss_of(world, 0).loses_at_most_s, 11 * 3600);
  EXPECT_EQ(calculated(world, "rpo.site-loss").value, 8 * 3600);
}

TEST(Recovery, OnlyAScriptThatDestroysDisksHidesTheRateOfLosses) {
  const auto with = [](const std::string& effect) {
    return lost_data_metrics("", design("camunda-three-zones", {{"script", "[{at: 1h, fault: " + effect + ", on: broker-0, for: 1h}]"}}), 0).rate;
  };
  EXPECT_EQ(with("stop").value().value, calculated(design("camunda-three-zones"), "data_loss.per_year").value);
  EXPECT_FALSE(with("replace"));
}

TEST(Recovery, LeavesOutTimesThatDependOnSpareParts) {
  const Metrics metrics =
      recovery_metrics(design("camunda-single-node", {{"faults.node-replacement.repair", "{spares: 1, delivery: 10days}"}}), 0, "");
  EXPECT_EQ(analysis::find(metrics, "rto.node-replacement"), nullptr);
  EXPECT_NE(analysis::find(metrics, "rpo.node-replacement"), nullptr);
}

}  // namespace recovery_test
}  // namespace nines::scenarios
