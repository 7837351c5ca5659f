#include "sim/run/source/unrest.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>
#include <vector>

#include "analysis/exact/kind.hpp"
#include "analysis/exact/parts/slices.hpp"
#include "analysis/exact/parts/steady_groups.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/quiet.hpp"
#include "scenarios/reader/translate/memo.hpp"
#include "scenarios/reader/translate/thresholds.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios {
namespace {

// The numbers of the Raft groups that may never become quiet.
std::vector<std::size_t> restless_groups(const world::Plan& plan) {
  std::vector<std::size_t> restless;
  for (const world::GroupPlan& group : plan.groups)
    if (!quiet_at(pace_of(plan, group), plan.profile(group), group).lasts) restless.push_back(group.partition.index());
  return restless;
}

// Groups are independent while nothing fails, so a few of them stand for all. They are spread evenly over the placements.
world::Plan with_few_of(const world::Plan& plan, std::vector<std::size_t> restless) {
  constexpr std::size_t few = 12;
  if (restless.size() <= 2 * few) return plan;
  std::ranges::stable_sort(restless, [&](std::size_t a, std::size_t b) { return plan.groups[a].brokers < plan.groups[b].brokers; });
  std::vector<bool> keeps(plan.groups.size());
  for (std::size_t i = 0; i < few; ++i) keeps[restless[(2 * i + 1) * restless.size() / (2 * few)]] = true;
  for (std::size_t g = 0; g < keeps.size(); ++g)  // No cluster may be empty.
    if (g == 0 || plan.groups[g].cluster != plan.groups[g - 1].cluster) keeps[g] = true;
  return analysis::with_partitions(plan, [&](std::size_t g) { return keeps[g]; });
}

std::string reason(const world::Plan& plan, const world::GroupPlan& group) {
  const world::Pace pace = pace_of(plan, group);
  const Duration silent_after = plan.profile(group).quiesce_after;
  if (world::falls_silent_between_writes(plan.profile(group), group))
    return "each partition goes idle after " + analysis::human_time(seconds(silent_after), 3) + " and is woken by a write every " +
           analysis::human_time(seconds(group.arrival_interval), 3);
  const std::string wait = "followers wait " + analysis::human_time(seconds(plan.profile(group).election_timeout), 3) + " for their leader, and ";
  return pace.flush > pace.most ? wait + "a write takes up to " + analysis::human_time(seconds(pace.flush), 3)
                                : wait + "a message takes up to " + analysis::human_time(seconds(pace.most), 3);
}

// Simulates longer periods without faults until a few failovers are seen or the limit of events is reached. That takes a second or two.
// Each group of `faultless` counts so many `times`.
Unrest measure_unrest(world::Plan faultless, double times, std::uint64_t seed, std::string why) {
  constexpr std::size_t enough_failovers = 5;
  constexpr std::uint64_t most_events = 4'000'000;
  const auto simulate = [&] { return world::simulate(std::make_shared<const world::Plan>(faultless), seed, 0); };
  world::Record record = simulate();
  while (record.failovers.size() < enough_failovers && record.events < most_events && faultless.options.horizon < year) {
    faultless.options.horizon *= 4;
    record = simulate();
  }
  const double simulated = years(record.horizon) / times;
  return Unrest{.failovers_per_year = static_cast<double>(record.failovers.size()) / simulated,
                .events_per_year = static_cast<double>(record.events) / simulated,
                .why = std::move(why)};
}

struct MeasuredUnrest {
  std::optional<Unrest> unrest;
  std::size_t bytes() const { return sizeof(*this) + (unrest ? unrest->why.size() : 0); }
};

MeasuredUnrest unrest_without_faults(const world::Options& calm, std::uint64_t seed) {
  const world::Plan whole(calm);
  const world::Plan& plan = whole.raft ? *whole.raft : whole;
  const std::vector<std::size_t> restless = restless_groups(plan);
  if (restless.empty()) return {};
  world::Plan sample = with_few_of(plan, restless);
  const double times = static_cast<double>(restless.size()) / static_cast<double>(restless_groups(sample).size());
  return {measure_unrest(std::move(sample), times, seed, reason(plan, plan.groups[restless.front()]))};
}

}  // namespace

std::string Unrest::sentence() const {
  if (!is_unstable()) return "This cluster does not settle between faults, because " + why + '.';
  const double tenths = std::pow(10, std::max(0.0, std::floor(std::log10(std::max(1.0, failovers_per_year))) - 1));
  const auto rounded = static_cast<std::uint64_t>(std::round(failovers_per_year / tenths) * tenths);  // Rounded to two digits.
  return "The cluster is unstable. It changes leaders about " + analysis::counted(rounded, "times") + " a year without any fault, because " + why + '.';
}

std::optional<Unrest> unrest_of(const world::Options& world, std::uint64_t seed) {
  world::Options calm = world;
  calm.modes.clear();
  calm.script.clear();
  calm.member_steps.clear();
  calm.trace = nullptr;
  calm.services = {};
  calm.horizon = 10min;
  // Loading a scenario, choosing its method and raising its alarms all ask for this.
  static Memo<MeasuredUnrest> measured(std::size_t{1} << 20);
  const auto measure = [&] { return std::make_shared<const MeasuredUnrest>(unrest_without_faults(calm, seed)); };
  return measured.get(analysis::content_of(calm, {}) + std::to_string(seed), measure)->unrest;
}

analysis::Alarm unrest_alarm(const Scenario& scenario, std::string sentence) {
  const auto is_restless = [](const Scenario& /*tried*/, const world::Options& world) {
    const world::Plan plan(world);
    return !restless_groups(plan.raft ? *plan.raft : plan).empty();
  };
  const auto threshold = threshold_alarm(scenario, 0, {"unrest", "Leaders are stable", is_restless});
  return threshold.value_or(analysis::Alarm{analysis::Alarm::Kind::unstable, {}, std::move(sentence)});
}

Result<void> is_at_rest(const world::Options& world, std::uint64_t seed) {
  const auto unrest = unrest_of(world, seed);
  constexpr double most_events = 1e7;  // The limit per year. The methods `exact` and `rare` simulate hundreds of years.
  if (!unrest || (!unrest->is_unstable() && unrest->events_per_year < most_events)) return {};
  return fail({Error{{}, unrest->sentence() + as_detail(" Only a simulation can model that") + as_hint(". Use --method simulate")}});
}

Result<void> is_at_rest_when_sampled(const world::Options& world, std::uint64_t seed) {
  const auto quiesces = [](const world::Cluster& cluster) { return cluster.profile.quiesce_after > 0ns; };
  if (std::ranges::any_of(world.clusters, quiesces)) {
    const auto steady = analysis::with_steady_groups(world::Plan(world));
    if (steady && restless_groups(*steady).empty()) return {};
  }
  return is_at_rest(world, seed);
}

std::optional<analysis::Alarm> short_simulation_alarm(const world::Options& world, const analysis::Provenance& run) {
  constexpr double enough_years = 10;
  if (run.years >= enough_years || world.modes.empty() || world::has_script(world)) return std::nullopt;
  if (is_at_rest(world, run.seed) || !is_at_rest_when_sampled(world, run.seed)) return std::nullopt;
  const std::string why = unrest_of(world, run.seed).value_or(Unrest{}).why;
  return analysis::Alarm{analysis::Alarm::Kind::unsolved,
                         {},
                         "This run simulated only " + analysis::human_time(run.years * seconds(year), 2) + ", so it misses most elections." +
                             as_detail(" The simulation is slow because " + why + '.') + as_hint(" Use --method exact.")};
}

void fit_to_unrest(Scenario& scenario) {
  Simulation& simulation = scenario.simulation;
  if (simulation.years_given && simulation.replications_given) return;
  const auto unrest = unrest_of(to_world(scenario), simulation.seed);
  constexpr double most_events = 6e7, least_years = 1.0 / 8766, day_years = 24 * least_years;
  constexpr int least_replications = 32;  // The minimum for an interval.
  if (!unrest || unrest->events_per_year * simulation.years * simulation.replications <= most_events) return;
  const double most_years = most_events / unrest->events_per_year;  // The sum over all replications.
  if (!simulation.years_given) {
    const double wanted = most_years / (simulation.replications_given ? simulation.replications : least_replications);
    simulation.years = std::clamp(std::floor(wanted / least_years) * least_years, least_years, std::min(simulation.years, 30 * day_years));
  }
  if (!simulation.replications_given)
    simulation.replications = std::clamp(static_cast<int>(most_years / simulation.years), least_replications, simulation.replications);
}

}  // namespace nines::scenarios
