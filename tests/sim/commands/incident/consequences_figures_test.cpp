// Scripts one long fault of every valid effect and scope, under every procedure. The raw record must agree with the predicted Consequence on quorum,
// procedure and lost data, and with the solver on the length. Commands must succeed again when the record says so.
#include <algorithm>
#include <array>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace consequences_figures_test {

struct Layout {
  int regions, zones, brokers, replicas;
};
constexpr std::array layouts{Layout{1, 3, 3, 3}, Layout{1, 2, 3, 3}, Layout{2, 2, 4, 4}, Layout{2, 1, 3, 3}, Layout{3, 1, 5, 5}};

constexpr const char* failover = "failover: {detection: 20s, decision: 20s, reroute: 10s, removal: 10s, redeploy: 10s, restore: 10s}";
constexpr const char* last_replica = "lastReplica: {detection: 20s, decision: 20s, force: 40s}";
constexpr const char* backup = "backup: {every: 1h, detection: 20s, decision: 20s, download: 100s, start: 20s}";

std::vector<std::string> procedures() {
  return {"",
          failover,
          last_replica,
          backup,
          "backup: {every: 1h, place: same-region, detection: 20s, decision: 20s, download: 100s, start: 20s}",
          fmt::format("{}, standby: {{kind: warm, decision: 1min, reroute: 1min}}", backup),
          fmt::format("{}, {}, {}", failover, last_replica, backup)};
}

Result<Scenario> scenario_of(const std::string& profile, const Layout& layout, const std::string& procedure, const std::string& effect, const std::string& scope) {
  std::vector<std::string> regions, zones;
  for (int r = 1; r <= layout.regions; ++r) {
    regions.push_back(fmt::format("{{name: eu-west-{}, zones: [{{name: a, racks: [r1, r2]}}{}{}]}}", r, layout.zones > 1 ? ", b" : "",
                                  layout.zones > 2 ? ", c" : ""));
    zones.push_back(fmt::format("eu-west-{}/*", r));
  }
  const bool is_zeebe = profile == "zeebe-8.9";
  const char* more = effect == "lossy" ? ", loss: 1%" : effect.starts_with("slow") ? ", extraDelay: 5ms" : "";
  return read_scenario(fmt::format("apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: one}}\ncatalogs: {{faults: none}}\n"
                                   "topology: {{regions: [{}], clients: outside, nodePools: {{main: {{zones: [{}], nodes: {}}}}}}}\n"
                                   "cluster: {{profile: {}, brokers: {}, partitions: {}, replication: {}, state: 1MiB, load: {{{}: 1/s}}}}\n"
                                   "operations: {{{}}}\nfaults: {{long: {{scope: {}, effect: {}, rate: 0.001/year, duration: 6min{}}}}}\n",
                                   fmt::join(regions, ", "), fmt::join(zones, ", "), layout.brokers, profile, layout.brokers, is_zeebe ? 2 : 1,
                                   layout.replicas, is_zeebe ? "processInstances" : "appends", procedure, scope, effect, more),
                       "one.yaml", embedded_catalogs());
}

world::RecoveryBy procedure_in(const world::Record& record) {
  for (const world::Step& step : record.steps) {
    if (step.what == world::Step::What::restored) return world::RecoveryBy::restore;
    if (step.what == world::Step::What::forced)
      return step.procedure == world::Step::Of::failover ? world::RecoveryBy::failover : world::RecoveryBy::last_replica;
  }
  return world::RecoveryBy::repair;
}

void expect_as_predicted(const world::Consequence& predicted, const world::Record& record, Instant at) {
  using enum world::DataLost;
  const auto is_lost = [&](const world::QuorumLoss& loss) { return loss.start <= at + 10s && loss.end > at + 10s; };
  EXPECT_EQ(std::count_if(record.quorum_losses.begin(), record.quorum_losses.end(), is_lost), predicted.partitions.no_quorum);
  EXPECT_EQ(procedure_in(record), predicted.loses_quorum() ? predicted.by : world::RecoveryBy::repair);
  for (const world::Step& step : record.steps) EXPECT_EQ(step.region, predicted.given_up().value_or(RegionId{}));
  const bool must_lose = predicted.lost == since_copy || predicted.lost == all;
  EXPECT_TRUE(record.data_losses.empty() ? !must_lose : predicted.lost != nothing) << record.data_losses.size() << " losses";
}

// At 1 command a second, 20 s without an answer have a chance of 1 in 500 million.
void expect_commands_after_outages(const Scenario& scenario, const Incident& incident) {
  const auto played = play(scenario, incident, 1);
  ASSERT_TRUE(played);
  analysis::Reducer reducer(played->world);
  const std::vector<analysis::Episode>& outages = reducer.reduce(played->record).front().down;
  for (auto outage = outages.begin(); outage != outages.end(); ++outage) {
    const Instant from = outage->start + outage->length, to = from + 20s;
    if (to > (outage + 1 == outages.end() ? Instant{} + incident.length : (outage + 1)->start)) continue;
    std::uint64_t completed = 0;
    for (const workload::Interval& interval : played->timeline.intervals)
      completed += interval.from >= from && interval.to <= to ? interval.counts.completed : 0;
    EXPECT_GT(completed, 0U) << "writable again after " << seconds(from - Instant{}) << " s";
  }
}

// Returns the number of faults that cost a quorum.
int check_all_elements(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  const auto mode = std::find_if(world.modes.begin(), world.modes.end(), [](const failure::Mode& one) { return one.name == "long"; });
  if (mode == world.modes.end()) return 0;  // A stop of exports hits no broker.
  const failure::Site site = world::site_of(world);
  const world::Consequences consequences(world, 0);
  const Duration lasts = from_seconds(mode->duration.sample_mean_s());
  Incident incident{
      .name = "one", .script = {}, .export_stops = {}, .length = lasts + 8min, .load = default_load(scenario.clusters.front()), .arrivals = {}, .arrivals_place = {}};
  double lost_s = 0;
  int losses = 0;
  for (const failure::Element& element : failure::elements_of(site, *mode)) {
    const std::vector<std::string>& names = failure::names_of(site, element.scope);
    incident.script = {{.at = 1min, .mode = "long", .on = {names[element.a]}, .duration = lasts}};
    if (failure::is_pair(element.scope)) incident.script.front().on.push_back(names[element.b]);
    SCOPED_TRACE(fmt::format("on {}", fmt::join(incident.script.front().on, " and ")));
    world::Options scripted = world_of(scenario, incident);
    if (consequences.of(element, mode->effect).by == world::RecoveryBy::last_replica) scripted.horizon += 3h;  // People may have to improvise.
    const world::Record record = world::simulate(scripted, 1, 0);
    const world::Consequence predicted = consequences.of(element, mode->effect);
    expect_as_predicted(predicted, record, Instant{} + 1min + (traits(mode->effect).planned ? failure::notice : 0s));
    analysis::Reducer reducer(scripted);
    for (const analysis::Episode& loss : reducer.reduce(record).front().quorum_loss) lost_s += seconds(loss.length);
    if (predicted.loses_quorum() && ++losses == 1) expect_commands_after_outages(scenario, incident);
  }
  const auto model = analysis::unchecked_model_of(world);  // model_of() refuses if only faults that overlap can start a failover.
  EXPECT_TRUE(model);
  if (!model) return losses;
  const analysis::Recurring solved = analysis::QuorumSolver(*model, 0).some_lost(analysis::laws_of(*model));
  const double cycle_s = mode->up_time.sample_mean_s() + mode->duration.sample_mean_s();
  EXPECT_NEAR(solved.fraction * cycle_s, lost_s, solved.off * cycle_s + 0.1 + 10 * losses);  // A start of a broker takes up to a few seconds more or less.
  return losses;
}

class OneLongFault : public testing::TestWithParam<std::tuple<std::string, std::size_t>> {};

TEST_P(OneLongFault, DoesWhatIsPredicted) {
  const auto& [profile, layout] = GetParam();
  // Without --all, each layout gets two or three procedures, and each procedure one or two layouts.
  std::vector<std::string> chosen;
  const std::vector<std::string> all = procedures();
  for (std::size_t p = 0; p < all.size(); ++p)
    if (testing_worlds::takes_whole_samples() || (p + layout) % 3 == 0) chosen.push_back(all[p]);
  int valid = 0, losses = 0;
  for (const std::string& procedure : chosen)
    for (const char* effect : {"stop", "planned-stop", "pause", "cut", "cut-out", "cut-one-way", "slow", "lossy", "replace", "corrupt", "slow-disk",
                               "hung-disk", "cut-clients", "export-stop"})
      for (const char* scope : {"broker", "node", "rack", "zone", "region", "zone-pair", "region-pair", "cluster", "pool-in-zone", "backbone"}) {
        const auto scenario = scenario_of(profile, layouts.at(layout), procedure, effect, scope);
        if (!scenario) continue;
        SCOPED_TRACE(fmt::format("{} of a {}, with {{{}}}", effect, scope, procedure));
        ++valid;
        losses += check_all_elements(*scenario);
      }
  // A product or a layout refuses some procedures altogether, but never all that are chosen.
  EXPECT_GT(valid, testing_worlds::takes_whole_samples() ? 450 : 90);
  EXPECT_GT(losses, testing_worlds::takes_whole_samples() ? 30 : 6);
}
INSTANTIATE_TEST_SUITE_P(Crossed, OneLongFault, testing::Combine(testing::Values("zeebe-8.9", "etcd-3.6"), testing::Range<std::size_t>(0, layouts.size())));

}  // namespace consequences_figures_test
}  // namespace nines::scenarios
