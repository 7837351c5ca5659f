#include "scenarios/report/paper_losses.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/recovery.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/run/figures/recovery.hpp"
#include "scenarios/run/figures/survived.hpp"

namespace nines::scenarios {
namespace {

using analysis::Recovery;
using failure::DiskDamage;

std::array<std::pair<failure::Scope, const char*>, 3> kinds_of_places(const PlaceWords& places) {
  return {{{failure::Scope::node, "node"}, {failure::Scope::zone, places.zone}, {failure::Scope::region, places.region}}};
}

std::string recovery_time_said(const Recovery& recovery) {
  if (recovery.by == Recovery::By::nothing) return "no outage";
  if (!recovery.time) return "until it is repaired";
  const std::string time = analysis::time_said(recovery.time->mean.value);
  switch (recovery.by) {
    case Recovery::By::election: return time + ", automatic";
    case Recovery::By::failover: return time + ", manual failover";
    case Recovery::By::last_replica: return time + ", manual restart";
    case Recovery::By::restore: return time + ", restore";
    default: return time + (recovery.loss == Recovery::Loss::all ? ", starts empty" : ", until it is back");
  }
}

std::string lost_data_said(const Recovery& recovery, const ClusterInWorld& in, const failure::Mode& mode) {
  switch (recovery.loss) {
    case Recovery::Loss::nothing: return "no data lost";
    case Recovery::Loss::unknown: return "data can be lost";
    case Recovery::Loss::perhaps_all: return "all data can be lost";
    case Recovery::Loss::all: return "all data lost";
    case Recovery::Loss::last_writes:
    case Recovery::Loss::since_copy: break;
  }
  return analysis::lost_work_said(most_lost_s(*in.world, in.cluster, mode, recovery));
}

// Whether `value` misses a requirement on `objective`, which is "rto" or "rpo".
bool misses_objective(const ClusterInWorld& in, const failure::Mode& mode, const std::string& objective, double value) {
  if (in.verdict == nullptr) return false;
  const bool is_covered = loses(mode, failure::Scope::zone) || loses(mode, failure::Scope::region);
  return std::any_of(in.verdict->missed.begin(), in.verdict->missed.end(), [&](const analysis::Expectation& line) {
    return line.verdict == analysis::Verdict::failed &&
           (line.metric == objective ? is_covered && value > line.limit : line.metric == objective + '.' + mode.name);
  });
}

// Empty if the model has no such fault.
Paper::Cell loss_cell(const ClusterInWorld& in, const analysis::Recoveries& recoveries, failure::Scope scope, DiskDamage damage) {
  const failure::Mode* mode = usual_fault(*in.world, in.cluster, scope, damage);
  const auto recovery = mode == nullptr ? std::nullopt : recoveries.after(*mode);
  if (!recovery) return {};
  return {recovery_time_said(*recovery), lost_data_said(*recovery, in, *mode),
          misses_objective(in, *mode, analysis::named::rto, recovery->time ? recovery->time->mean.value : 0),
          misses_objective(in, *mode, analysis::named::rpo, most_lost_s(*in.world, in.cluster, *mode, *recovery))};
}

// For how long nobody can log in when the worst zone fails. Empty if the model has no log-ins, or no such fault.
Paper::Cell log_in_cell(const ClusterInWorld& in) {
  const std::vector<services::Capability>& all = in.world->services.capabilities;
  const auto log_in = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.name == "log-in" && one.cluster == in.cluster; });
  const failure::Mode* mode = usual_fault(*in.world, in.cluster, failure::Scope::zone, DiskDamage::none);
  if (log_in == all.end() || mode == nullptr) return {};
  const ZoneEffect effect = zone_effects(*in.world, *mode)[static_cast<std::size_t>(log_in - all.begin())];
  if (effect.longest == 0ns) return {"no outage"};
  return {effect.is_final ? "until it is back" : analysis::time_said(seconds(effect.longest)) + ", automatic"};
}

std::string frequency_said(const failure::Mode& mode) {
  const double per_year = seconds(year) / mode.up_time.mean_s();
  return per_year < 0.5 ? analysis::once_in(per_year) : analysis::said(per_year) + " times a year";
}

}  // namespace

std::vector<Paper::Row> loss_rows(const std::vector<ClusterInWorld>& clusters, const PlaceWords& places) {
  std::vector<std::optional<analysis::Recoveries>> recoveries(clusters.size());
  for (std::size_t i = 0; i < clusters.size(); ++i)
    if (clusters[i].world != nullptr) recoveries[i].emplace(*clusters[i].world, clusters[i].cluster);
  std::vector<Paper::Row> rows;
  const auto add = [&](const std::string& label, std::vector<Paper::Cell> cells) {
    if (std::all_of(cells.begin(), cells.end(), [](const Paper::Cell& cell) { return cell.text.empty(); })) return;
    for (std::size_t i = 0; i < cells.size(); ++i)
      if (cells[i].text.empty()) cells[i].text = recoveries[i] ? "not in its model" : "not stored";
    rows.push_back({label, std::move(cells)});
  };
  for (const auto& [scope, name] : kinds_of_places(places)) {
    std::vector<Paper::Cell> outages(clusters.size()), losses(clusters.size());
    for (std::size_t i = 0; i < clusters.size(); ++i) {
      if (!recoveries[i]) continue;
      outages[i] = loss_cell(clusters[i], *recoveries[i], scope, DiskDamage::none);
      losses[i] = loss_cell(clusters[i], *recoveries[i], scope, DiskDamage::all);
    }
    const bool are_equal = outages == losses;
    add(fmt::format("A {} fails{}", name, are_equal ? " or is destroyed" : ""), std::move(outages));
    if (!are_equal) add(scope == failure::Scope::node ? "A node loses its disk" : fmt::format("A {} is destroyed", name), std::move(losses));
    if (scope != failure::Scope::zone) continue;
    std::vector<Paper::Cell> log_ins(clusters.size());
    for (std::size_t i = 0; i < clusters.size(); ++i)
      if (recoveries[i]) log_ins[i] = log_in_cell(clusters[i]);
    add(fmt::format("Log-ins when a {} fails", name), std::move(log_ins));
  }
  std::vector<Paper::Cell> deletions(clusters.size());
  for (std::size_t i = 0; i < clusters.size(); ++i)
    if (recoveries[i]) deletions[i] = loss_cell(clusters[i], *recoveries[i], failure::Scope::cluster, DiskDamage::all);
  add("Data are destroyed by mistake", std::move(deletions));
  return rows;
}

std::string failure_rates_said(const world::Options& world, std::size_t cluster, const PlaceWords& places) {
  std::string words;
  for (const auto& [scope, name] : kinds_of_places(places)) {
    std::vector<std::string> faults;
    for (const auto& [damage, verb] :
         {std::pair{DiskDamage::none, "fails "}, {DiskDamage::all, scope == failure::Scope::node ? "loses its disk " : "is destroyed "}})
      if (const failure::Mode* mode = usual_fault(world, cluster, scope, damage); mode != nullptr && std::isfinite(mode->up_time.mean_s()))
        faults.push_back(verb + frequency_said(*mode));
    if (!faults.empty()) words += fmt::format("{}a {} {}", words.empty() ? "" : "; ", name, analysis::listed(faults));
  }
  return words;
}

}  // namespace nines::scenarios
