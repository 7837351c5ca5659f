// A scripted rolling update goes as fast as its pods become ready, and no further than they do.
#include <gmock/gmock.h>

#include "sim/commands/incident/incident_facts.hpp"
#include "sim/commands/incident/incident_people.hpp"
#include "sim/commands/incident/incident_starts.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::rolling_update_test {

using testing::Contains;
using testing::HasSubstr;
using testing::Optional;

// The update begins after 10 s, and each broker is stopped for 30 s.
Played update(const std::string& name, std::vector<Setting> settings, Duration length = 5min, std::uint64_t seed = 1) {
  settings.push_back({"operations.upgrades.every", "30days"});
  const auto source = Source::open(name, settings);
  if (!source) throw std::runtime_error(source.error().errors.front().what);
  Incident incident;
  incident.script = {{.at = 10s, .mode = "rolling-upgrade", .on = {"cluster"}, .duration = 30s}};
  incident.length = length;
  incident.load = default_load(source->scenario().clusters[0]);
  incident.load.rates = {{Instant{}, 1}};
  return play(source->scenario(), incident, seed).value();
}

double step_s(const Played& played) { return seconds(played.incident.script.at(1).at - played.incident.script.at(0).at); }
double outage_s(const Played& played) { return seconds(longest_gap(played.timeline).length()); }

TEST(RollingUpdateIncident, WaitsAsLongAsTheScenarioSays) {
  const double usual_s = step_s(update("etcd-three-zones", {}));
  EXPECT_NEAR(step_s(update("etcd-three-zones", {{"cluster.start.readyAfter", "5s"}})), usual_s - 25, 1e-6);
}

TEST(RollingUpdateIncident, WithoutAProbeItStopsTheNextBrokerWhileTheLastOneStarts) {
  const std::vector<Setting> no_probe{{"cluster.start.readyWhen", "running"}, {"cluster.start.process", "20s"}, {"cluster.state", "1MB"}};
  const Played hasty = update("etcd-three-zones", no_probe);
  EXPECT_NEAR(step_s(hasty), 10.5, 0.01);
  EXPECT_GT(outage_s(hasty), 25);
  std::vector<Setting> patient = no_probe;
  patient.push_back({"cluster.start.readyAfter", "25s"});
  EXPECT_LT(outage_s(update("etcd-three-zones", patient)), 5);
}

TEST(RollingUpdateIncident, StopsAtABrokerThatItsProbeKills) {
  const Played played = update("camunda-three-zones", {{"cluster.start.probe", "5s"}});
  EXPECT_TRUE(played.is_killed_at_start);
  EXPECT_EQ(played.faults.size(), 1U);
}

TEST(RollingUpdateIncident, StopsAtAFollowerThatNeverCatchesUp) {
  const auto with_state = [](const char* state) {
    return update("etcd-three-zones", {{"cluster.profile", "consul-1"}, {"cluster.state", state}, {"cluster.load.appends", "1000/s"}}, 30min);
  };
  const Played stuck = with_state("4GiB");
  EXPECT_EQ(stuck.faults.size(), 1U);
  EXPECT_THAT(procedure_lines(stuck), Contains(HasSubstr("It cannot finish")));
  EXPECT_THAT(longest_start_words(stuck), Optional(HasSubstr("the leader deletes its log")));
  EXPECT_EQ(with_state("100MiB").faults.size(), 3U);
}

// etcd keeps the log for a follower, so only the probe can end this snapshot.
TEST(RollingUpdateIncident, StopsAtABrokerWhoseSnapshotOutlastsItsProbe) {
  const auto with = [](const char* appends, const char* probe, const char* ready_when) {
    return update("etcd-three-zones",
                  {{"cluster.state", "1500MiB"}, {"cluster.load.appends", appends}, {"cluster.start.probe", probe}, {"cluster.start.readyWhen", ready_when}},
                  30min);
  };
  const Played killed = with("5000/s", "30s", "joined");
  EXPECT_FALSE(killed.is_killed_at_start);
  EXPECT_EQ(killed.faults.size(), 1U);
  EXPECT_THAT(longest_start_words(killed), Optional(HasSubstr("the probe kills")));
  EXPECT_EQ(with("5000/s", "1h", "joined").faults.size(), 3U);
  EXPECT_EQ(with("1/s", "30s", "joined").faults.size(), 3U) << "It needs no snapshot.";
  EXPECT_EQ(with("5000/s", "30s", "running").faults.size(), 3U) << "The probe does not wait for it.";
}

TEST(RollingUpdateIncident, WaitsUntilAnEmptyMemberHasBeenReplaced) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const Played played = update("etcd-three-zones", {{"topology.nodePools.members.disk.lifetime", "pod"}}, 6h, seed);
    const auto has_rejoined = [](const world::Step& step) { return step.what == world::Step::What::rejoined; };
    const auto first = std::ranges::find_if(played.record.steps, has_rejoined);
    ASSERT_NE(first, played.record.steps.end());
    EXPECT_GT(Instant{played.incident.script.at(1).at}, first->at + 30s);
    EXPECT_LT(Instant{played.incident.script.at(1).at}, first->at + 2min);
    EXPECT_TRUE(played.record.data_losses.empty());
  }
}

}  // namespace nines::scenarios::rolling_update_test
