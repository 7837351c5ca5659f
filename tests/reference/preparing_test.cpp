// Preparing never harms, over drawn scenarios: a backup, a standby or a prepared last replica, each with its default times, never raises the expected
// amount of lost work. It raises the time without a quorum only where it saves work. Both figures are calculated, and are compared within their margins.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/source/source.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::preparing_test {

struct Harm {
  analysis::Recurring down;
  double lost_s = 0, lost_low_s = 0, lost_high_s = 0;  // A year.
  bool places_return_together = false;
};

// Two destroyed zones or regions return in the same instant if both wait for the morning and then take a fixed time, as a move to a standby does.
bool returns_places_together(const failure::Mode& mode) {
  const bool is_of_place = mode.scope == failure::Scope::zone || mode.scope == failure::Scope::region;
  const bool waits = mode.repair.people && !mode.repair.shift.always();
  return is_of_place && traits(mode.effect).destroys() && waits && mode.duration.kind == Law::Kind::fixed;
}

// Absent if the solver has no figure at all.
std::optional<Harm> harm_of(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  const auto model = analysis::unchecked_model_of(world);
  if (!model) return std::nullopt;
  Harm harm{.down = analysis::QuorumSolver(*model, 0).some_lost(analysis::laws_of(*model))};
  harm.places_return_together = std::ranges::any_of(world.modes, returns_places_together);
  const analysis::Metrics metrics = durability_of(world);
  if (const analysis::Metric* work = analysis::find(metrics, "data_loss.work_per_year")) {
    harm.lost_s = work->value.value_or(0);
    harm.lost_low_s = work->low.value_or(0);
    harm.lost_high_s = work->high.value_or(0);
  }
  return harm;
}

// Operations with the defaults of each precaution.
Operations defaults_with(const std::string& standby) {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: s}\ntopology: {regions: [{name: us-east-1, zones: [a]}], nodePools: {n: {zones: "
      "us-east-1/a, "
      "nodes: 3}}}\ncluster: {profile: etcd-3.6, brokers: 3, replication: 3}\noperations: {lastReplica: {}, backup: {every: 1h}, standby: {kind: " +
      standby + "}}\n";
  return read_scenario(text, "s.yaml", embedded_catalogs()).value().operations.value_or(Operations{});
}

// Bit 0 of `has` stands for a backup, bit 1 for a standby, bit 2 for the last replica.
Scenario prepared(Scenario scenario, const Operations& defaults, unsigned has) {
  Operations operations = scenario.operations.value_or(Operations{});
  operations.backup = (has & 1U) != 0 ? defaults.backup : std::nullopt;
  operations.standby = (has & 2U) != 0 ? defaults.standby : std::nullopt;
  operations.last_replica = (has & 4U) != 0 ? defaults.last_replica : std::nullopt;
  scenario.operations = operations;
  return scenario;
}

// Returns whether the precaution saves work.
bool expect_no_harm(const Harm& before, const Harm& after) {
  EXPECT_LE(after.lost_low_s, before.lost_high_s * (1 + 1e-9));
  // Empty brokers that return together can outvote the last replica. The manual states this limit of the standby's model.
  if (before.places_return_together || !after.places_return_together) {
    EXPECT_LE(after.lost_s, std::max(before.lost_s * 1.001, before.lost_high_s)) << "before: " << before.lost_s;
  }
  const bool saves_work = after.lost_s < 0.99 * before.lost_s;
  if (!saves_work) {
    EXPECT_LE(after.down.fraction - after.down.off, (before.down.fraction + before.down.off) * 1.005);
  }
  return saves_work;
}

TEST(Preparing, NeverHarms) {
  const std::vector<Operations> defaults{defaults_with("cold"), defaults_with("warm"), defaults_with("hot")};
  int compared = 0, saved = 0;
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(60); ++seed) {
    const std::string text = reference::drawn_scenario(seed);
    const Scenario scenario = read_scenario(text, "drawn.yaml", embedded_catalogs()).value();
    std::vector<std::optional<Harm>> harms;
    for (unsigned has = 0; has < 8; ++has) harms.push_back(harm_of(prepared(scenario, defaults[seed % 3], has)));
    for (unsigned has = 0; has < 8; ++has)
      for (const unsigned more : {1U, 2U, 4U}) {
        const std::optional<Harm>&before = harms[has], &after = harms[has | more];
        if ((has & more) != 0 || !before || !after) continue;
        SCOPED_TRACE(testing::Message() << "seed " << seed << ": precaution " << more << " in addition to " << has << '\n' << text);
        ++compared;
        saved += expect_no_harm(*before, *after) ? 1 : 0;
      }
  }
  EXPECT_GT(saved, compared / 20) << "the scenarios must lose data for the law to say anything";
}

}  // namespace nines::scenarios::preparing_test
