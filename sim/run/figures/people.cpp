#include "sim/run/figures/people.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "analysis/stats/text.hpp"
#include "analysis/why/data_loss.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/consequences.hpp"
#include "models/world/procedures/healing.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "models/world/starts.hpp"
#include "sim/engine/cluster/procedures/procedure_healing.hpp"

namespace nines::scenarios {
namespace {

struct Task {
  std::string what, kind;
  double per_year = 0;
  double takes_s = 0;
  int steps = 1;
};

double faults_per_year(const failure::Site& site, const failure::Mode& mode) {
  const double cycle = mode.up_time.sample_mean_s() + mode.duration.sample_mean_s();
  return static_cast<double>(failure::elements_of(site, mode).size()) * seconds(year) / cycle;
}

// How often people begin a failover, and how often the fault lasts until they have completed it.
struct Failovers {
  double begun = 0, completed = 0;  // A year.
};
Failovers failovers_of(const world::Options& world, const world::RegionFailover& steps) {
  const world::Consequences consequences(world, steps.cluster);
  const world::Cases forced = world::failover_cases(steps);
  Failovers sum;
  for (const failure::Mode& mode : world.modes) {
    double per_year = 0;
    for (const world::Consequence& hit : consequences.of(mode)) per_year += hit.given_up() ? hit.per_s * seconds(year) : 0;
    if (per_year <= 0) continue;
    const world::Cases outlasting = forced[world::repair_cases(mode) > forced];
    sum.begun += per_year;
    sum.completed += per_year * static_cast<double>(outlasting.size()) / static_cast<double>(forced.size());
  }
  return sum;
}

// Servers that stop together are unsealed together.
double unsealings_per_year(const world::Options& world, const failure::Site& site, std::size_t cluster) {
  const auto starts = world::start_table_of(world, site);
  const auto is_ours = [&](std::uint32_t broker) { return site.broker_cluster[broker] == cluster; };
  double per_year = 0;
  for (const failure::Mode& mode : world.modes)
    for (const failure::Element& element : failure::elements_of(site, mode))
      if (const auto* entry = starts->find(element, mode.effect);
          entry != nullptr && entry->steps.sealed_s > 0 && std::any_of(entry->brokers.begin(), entry->brokers.end(), is_ours))
        per_year += seconds(year) / (mode.up_time.sample_mean_s() + mode.duration.sample_mean_s());
  return per_year;
}

double replacements_per_year(const world::Options& world, std::size_t cluster) {
  const world::Consequences consequences(world, cluster);
  double per_s = 0;
  for (const failure::Mode& mode : world.modes)
    if (traits(mode.effect).damages_disks())
      for (const world::Consequence& hit : consequences.of(mode))
        per_s += hit.empties && hit.by == world::RecoveryBy::election ? hit.per_s * static_cast<double>(hit.brokers.size()) : 0;
  return per_s * seconds(year);
}

// How often a server with its data is away for long enough to be removed. Each fault is taken to meet a complete cluster.
double rejoinings_per_year(const world::Options& world, std::size_t cluster) {
  const world::Cluster& of = world.clusters[cluster];
  const std::size_t voters = of.partitions.front().size(), least = static_cast<std::size_t>(of.members.least_voters);
  const std::size_t removable = world::holders_of(of, 0).size() - std::min(voters, least);
  const world::Consequences consequences(world, cluster);
  double per_s = 0;
  for (const failure::Mode& mode : world.modes) {
    if (!traits(mode.effect).takes_brokers() || traits(mode.effect).of_disks) continue;
    const double after_s = std::max(of.members.healing.removes_after->sample_mean_s(), traits(mode.effect).planned ? seconds(world::attended_stop) : 0);
    const double sealed_s = traits(mode.effect).stops ? seconds(of.start.costs.sealed_for(mode.effect)) : 0;
    const double share = mode.duration.survival(std::max(0.0, after_s - sealed_s));
    for (const world::Consequence& hit : consequences.of(mode))
      if (!hit.empties && !hit.loses_quorum()) per_s += share * hit.per_s * static_cast<double>(std::min(removable, hit.brokers.size()));
  }
  return per_s * seconds(year);
}

std::vector<Task> tasks_of(const world::Options& world) {
  std::vector<Task> tasks;
  const failure::Site site = world::site_of(world);
  for (const auto* modes : {&world.modes, &world.services.modes, &world.services.exporter_modes}) {
    for (const failure::Mode& mode : *modes) {
      const bool planned = traits(mode.effect).planned;
      if (!planned && !mode.repair.people && mode.repair.crew.empty()) continue;
      tasks.push_back({mode.name, planned ? "planned work" : "repair by people", faults_per_year(site, mode), mode.duration.sample_mean_s()});
    }
  }
  const auto of = [&](std::uint16_t cluster) { return world.clusters.size() > 1 ? " of " + world.clusters[cluster].name : std::string(); };
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    if (const failure::StartCosts& costs = world.clusters[c].start.costs; costs.is_sealed())
      tasks.push_back({"unsealing" + of(static_cast<std::uint16_t>(c)), "procedure", unsealings_per_year(world, site, c), seconds(costs.unseal), 1});
  for (const world::RegionFailover& steps : world.failovers) {
    const Failovers often = failovers_of(world, steps);
    tasks.push_back({"failover" + of(steps.cluster), "procedure", often.begun, world::failover_time(steps).work_s, 4});
    tasks.push_back({"failback" + of(steps.cluster), "procedure", often.completed, world::failback_time(steps).work_s, 2});
  }
  for (const world::BackupRestore& steps : world.restores) {
    if (const auto loss = analysis::data_loss_of(world, steps.cluster))
      tasks.push_back({"restore" + of(steps.cluster), "procedure", loss->lost.per_s * seconds(year), world::restore_time(steps).work_s, 4});
  }
  for (const world::LastReplica& steps : world.last_replicas) {
    if (const auto loss = analysis::data_loss_of(world, steps.cluster))
      tasks.push_back({"force the last replica" + of(steps.cluster), steps.is_improvised ? "improvised" : "procedure",
                       std::max(0.0, loss->majority_per_s - loss->lost.per_s) * seconds(year), world::forcing_time(steps).work_s, 3});
  }
  for (const world::MemberReplacement& steps : world.member_replacements)
    if (const double per_year = replacements_per_year(world, steps.cluster); per_year > 0 && steps.by == world::MemberReplacement::By::people)
      tasks.push_back({"replace a member" + of(steps.cluster), "procedure", per_year, steps.takes.sample_mean_s(), 2});
  for (std::uint16_t c = 0; c < static_cast<std::uint16_t>(world.clusters.size()); ++c)
    if (const auto& steps = world.clusters[c].members.healing.rejoining; steps && steps->takes && steps->is_by_people)
      if (const double per_year = rejoinings_per_year(world, c); per_year > 0)
        tasks.push_back({"join a removed server" + of(c), "procedure", per_year, steps->takes->sample_mean_s(), 2});
  std::erase_if(tasks, [](const Task& task) { return task.kind == "improvised" && task.per_year <= 0; });
  std::stable_sort(tasks.begin(), tasks.end(), [](const Task& a, const Task& b) { return a.per_year > b.per_year; });
  return tasks;
}

}  // namespace

double restoring_takes_s(const world::BackupRestore& backup) { return world::restore_time(backup).total_s(); }

std::optional<analysis::Table> people_sheet(const Scenario& scenario, const world::Options& world) {
  const std::vector<Task> tasks = tasks_of(world);
  if (tasks.empty()) return std::nullopt;
  const auto number = [](double value) { return analysis::Cell{analysis::significant(value, 3), value}; };
  analysis::Table sheet{.key = "people",
                        .title = "What operators have to do",
                        .method = "exact: expected over all elements, from rates and mean durations",
                        .columns = {{"what", "what", ""},
                                    {"kind", "kind", ""},
                                    {"per_year", "times/year", "1/year"},
                                    {"takes", "each takes", "s"},
                                    {"hours_per_year", "hours/year", "h/year"},
                                    {"steps", "steps", "1"}},
                        .rows = {},
                        .shown = 12,
                        .notes = {}};
  for (const Task& task : tasks)
    sheet.rows.push_back({{task.what, {}},
                          {task.kind, {}},
                          number(task.per_year),
                          {analysis::human_time(task.takes_s, 3), task.takes_s},
                          number(task.per_year * task.takes_s / 3600),
                          {std::to_string(task.steps), static_cast<double>(task.steps)}});
  const auto is_by = [&](world::MemberReplacement::By by) {
    return std::any_of(world.member_replacements.begin(), world.member_replacements.end(), [&](const auto& steps) { return steps.by == by; });
  };
  if (is_by(world::MemberReplacement::By::people) || is_by(world::MemberReplacement::By::operator_program))
    sheet.notes.push_back(std::string(is_by(world::MemberReplacement::By::people) ? "On-call staff are" : "A Kubernetes operator is") +
                          " assumed to replace a member that has lost its disk. See operations.memberReplacement.");
  if (std::any_of(world.clusters.begin(), world.clusters.end(), [](const world::Cluster& one) { return one.members.healing.rejoining.has_value(); }))
    sheet.notes.emplace_back(
        "A removed server stays out until its data is deleted and it rejoins. The time for this is assumed. See operations.memberReplacement.");
  if (std::any_of(tasks.begin(), tasks.end(), [](const Task& task) { return task.kind == "improvised"; }))
    sheet.notes.emplace_back("The time of an improvised recovery is an assumption. Use operations.lastReplica to describe a prepared procedure.");
  if (!world.failovers.empty())
    sheet.notes.emplace_back(
        "Every failover that begins is counted. Operators abort it if the region returns, so only completed failovers need a failback.");
  if (scenario.operations)
    sheet.notes.push_back("The platform is " + scenario.operations->platform + ", and operators are on call " + scenario.operations->coverage +
                          ". The times exclude the wait for an operator. The platform or the provider restarts everything that is not listed. For "
                          "the cost of staff, set costs.staff and run 'nines cost'.");
  return sheet;
}

}  // namespace nines::scenarios
