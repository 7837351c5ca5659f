// Tests what the loss of a whole region means for several designs, against values calculated by hand from the same inputs.
#include <cmath>

#include <gtest/gtest.h>

#include "analysis/report/short_answer.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/figures/subject.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace site_loss_figures_test {

constexpr double per_year = 0.002, hours_without_plan = 48 * 2.0544;  // The mean of a lognormal law: median x exp(1.2^2 / 2).

Answer answer_of(const Scenario& scenario) {
  Question question;
  question.scenario = &scenario;
  question.world = to_world(scenario);
  question.provenance.seed = 1;
  question.replications = 100;
  return answer(question);
}

double value(const Answer& answer, const char* name) {
  const analysis::Metric* metric = analysis::find(answer.report.metrics, name);
  EXPECT_TRUE(metric != nullptr && metric->value) << name;
  return metric != nullptr ? metric->value.value_or(0) : 0;
}

// The downtime that site losses cause, in minutes a year.
double added(std::vector<Setting> settings) {
  const double with = value(answer_of(library("camunda-three-zones", settings)), "downtime.minutes_per_year");
  settings.push_back({"faults.site-loss", "off"});
  return with - value(answer_of(library("camunda-three-zones", settings)), "downtime.minutes_per_year");
}

TEST(SiteLoss, CostsWhatItsRateAndLengthSay) {
  EXPECT_NEAR(added({}), per_year * hours_without_plan * 60, 0.5);
  EXPECT_NEAR(added({{"operations", "{backup: {every: 1h, download: 10min, start: 5min}}"}}), per_year * (hours_without_plan * 60 + 10 + 5), 0.5);
  // The standby takes 102 minutes: 30 for the decision, 40 for machines, 30 for the secondary storage, and 2 to redirect the users.
  EXPECT_NEAR(added({{"operations", "{standby: {}, backup: {every: 1h, download: 10min, start: 5min}}"}}), per_year * (102 + 10 + 5), 0.5);
}

TEST(SiteLoss, AStandbyAlsoReplacesAZoneThatHadTheQuorum) {
  const auto minutes_until_machines_run = [](const char* zones) {
    const world::Options world =
        to_world(library("camunda-three-zones", {{"catalogs.faults", "none"},
                                                 {"faults", "{fire: {scope: zone, effect: replace, rate: 0.01/year, duration: 4days}}"},
                                                 {"topology.nodePools.brokers.zones", zones},
                                                 {"operations", "{standby: {}, backup: {every: 1h}}"}}));
    return world.modes.at(0).duration.mean_s() / 60;
  };
  EXPECT_NEAR(minutes_until_machines_run("[us-east-1/a, us-east-1/b]"), 102, 1e-6);
  EXPECT_NEAR(minutes_until_machines_run("us-east-1/*"), 4 * 24 * 60, 1e-6);
}

TEST(SiteLoss, IsAsFrequentInARunAsItsRate) {
  const Answer answer = answer_of(library("camunda-three-zones"));
  EXPECT_NEAR(value(answer, "data_loss.per_year"), per_year + 0.0017, 1e-5) << "with the deletions of all data";
  ASSERT_EQ(answer.report.subject.clusters.size(), 1u);
  EXPECT_NEAR(answer.report.subject.clusters[0].site_losses_per_year, per_year, 1e-5);
  EXPECT_EQ(analysis::data_lost_with(answer.report.subject.clusters[0]),
            "once in 500 years. All data is lost, because there is no backup. Recovery takes 4 days");
}

// Only site losses occur. People have detected the loss and decided to restore before machines and secondary storage are ready after 102 minutes.
// Then the backup takes 10 minutes to download, and the brokers take 5 minutes to start.
TEST(SiteLoss, TakesTheStepsOfTheStandbyAndOfTheBackup) {
  const Scenario scenario = library("camunda-cold-standby", {{"catalogs.faults", "none"},
                                                             {"faults.site-loss", "{scope: region, effect: replace, rate: 2/year, duration: 90h}"},
                                                             {"operations.standby.machines", "40min"},
                                                             {"operations.backup.download", "10min"},
                                                             {"operations.backup.start", "5min"}});
  std::size_t seen = 0;
  for (std::uint64_t replication = 0; replication < 10; ++replication) {
    for (const world::Restoration& one : world::simulate(to_world(scenario), 1, replication).restorations) {
      if (one.restored == never) continue;
      ++seen;
      EXPECT_EQ(one.restored - one.lost, 117min);
      EXPECT_GE(one.lost - one.backup, 1min);  // A backup takes one minute to complete.
      EXPECT_LE(one.lost - one.backup, 61min);
    }
  }
  EXPECT_GT(seen, 5u);
}

// Which data each design loses, and how long it takes until the cluster runs elsewhere.
TEST(SiteLoss, SaysWhatIsLostAndForHowLong) {
  const auto said = [](const std::vector<Setting>& settings) {
    const Scenario scenario = library("camunda-three-zones", settings);
    return analysis::data_lost_with(subject_of(scenario.clusters[0], to_world(scenario), 0));
  };
  const std::string steps = "backup: {every: 1h, download: 10min, start: 5min}";
  EXPECT_EQ(said({}), "once in 500 years. All data is lost, because there is no backup. Recovery takes 4 days");
  EXPECT_EQ(said({{"operations", "{backup: {every: 1h, place: same-region}}"}}),
            "once in 500 years. All data is lost, including the backups. Recovery takes 4 days");
  EXPECT_EQ(said({{"operations", "{" + steps + "}"}}), "once in 500 years. Up to 61 min of data is lost. Recovery takes 4 days");
  // 117 minutes: 102 for the standby, 10 to download the backup, and 5 to start the brokers.
  EXPECT_EQ(said({{"operations", "{standby: {}, " + steps + "}"}}), "once in 500 years. Up to 61 min of data is lost. Recovery takes 117 min");
  // 37 minutes: 30 for the decision, 2 to redirect the users, and 5 to start the brokers.
  EXPECT_EQ(said({{"operations", "{standby: {kind: warm}, " + steps + "}"}}),
            "once in 500 years. Up to 61 min of data is lost. Recovery takes 37 min");
  EXPECT_EQ(said({{"operations", "{standby: {kind: hot}, " + steps + "}"}}), "once in 500 years. Up to 10 s of data is lost. Recovery takes 37 min");
}

// If the backups are in the lost region, nothing can be restored from them. A warm standby has its own copy of the data.
TEST(SiteLoss, TakesBackupsInTheSameRegionAlong) {
  const auto restored = [](const char* place, const char* kind) {
    const Scenario scenario = library("camunda-cold-standby", {{"catalogs.faults", "none"},
                                                               {"faults.site-loss", "{scope: region, effect: replace, rate: 2/year, duration: 90h}"},
                                                               {"operations.backup.place", place},
                                                               {"operations.standby.kind", kind}});
    const world::Record record = world::simulate(to_world(scenario), 1, 0);
    EXPECT_GT(record.majorities_lost, 0u);
    return record.restorations.size();
  };
  EXPECT_EQ(restored("same-region", "cold"), 0u);
  EXPECT_GT(restored("another-region", "cold"), 0u);
  EXPECT_GT(restored("same-region", "warm"), 0u);
}

// Only neighbouring regions are lost together.
TEST(SiteLoss, SeldomTakesTwoRegionsAtOnce) {
  const auto said = [](const std::string& name, const std::vector<Setting>& settings = {}) {
    const Scenario scenario = library(name, settings);
    return analysis::data_lost_with(subject_of(scenario.clusters[0], to_world(scenario), 0));
  };
  EXPECT_EQ(said("camunda-two-regions-failover"), "once in 2,000 years. All data is lost, because there is no backup. Recovery takes 4 days");  // London and Paris are neighbours.
  EXPECT_EQ(said("camunda-two-regions-failover", {{"faults.neighbours-loss.within", "5ms"}}), "");
  EXPECT_EQ(said("camunda-three-regions"), "");
}

// Source: Camunda docs, concepts/multi-region/dual-region and the operational procedure. First, users are sent to the other region. Then the lost
// brokers are removed by force, and the exporter to their region is switched off. When the region returns, its brokers are installed anew, its
// secondary storage is restored, and the brokers join again in one change of all partitions. Users can continue after 15 minutes (resilience tiers,
// Tier 2), and no data are lost.
TEST(SiteLoss, IsAnsweredByCamundasProcedureForTwoRegions) {
  const Scenario scenario =
      library("camunda-two-regions-failover",
              {{"catalogs.faults", "none"}, {"faults.site-loss", "{scope: region, effect: replace, rate: 1/year, duration: 48h}"}});
  std::size_t seen = 0;
  for (std::uint64_t replication = 0; replication < 5; ++replication) {
    for (const world::Procedure& one : world::simulate(to_world(scenario), 1, replication).procedures) {
      if (one.whole == never) continue;
      ++seen;
      EXPECT_EQ(one.rerouted - one.lost, 14min);
      EXPECT_EQ(one.forced - one.rerouted, 1min);
      EXPECT_LT(one.writable - one.forced, 10s);
      EXPECT_EQ(one.returned - one.lost, 48h);
      EXPECT_EQ(one.rejoined - one.returned, 35min);
      EXPECT_GE(one.whole, one.rejoined);
      EXPECT_EQ(one.lost_entries, 0u);
    }
  }
  EXPECT_GT(seen, 3u);
}

}  // namespace site_loss_figures_test
}  // namespace nines::scenarios
