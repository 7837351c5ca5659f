#include "sim/commands/explain/downtime_split.hpp"

#include <algorithm>
#include <vector>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/explain/explanation.hpp"

namespace nines::scenarios {
namespace {

// A stop of exports does not count: it hits the whole cluster, but larger disks outlast it.
bool hits_any_layout(const failure::Mode& mode) {
  return traits(mode.effect).hits_brokers() && (mode.scope == failure::Scope::cluster || mode.scope == failure::Scope::backbone);
}

std::string minutes_said(double minutes) { return analysis::time_said(60 * minutes); }

}  // namespace

std::optional<DowntimeSplit> downtime_split(const world::Options& world, std::size_t cluster, const analysis::ClusterFigures& figures) {
  const auto down = figures.value(analysis::named::downtime), without_quorum = figures.value(analysis::named::quorum_fraction);
  if (!down || !without_quorum || *down <= 0) return std::nullopt;
  DowntimeSplit split;
  double explained = 0, locked_out = 0;
  for (const failure::Mode& mode : world.modes) {
    const double minutes = *down * figures.value(analysis::named::downtime_share + mode.name).value_or(0);
    explained += minutes;
    if (hits_any_layout(mode)) split.common += minutes;
    if (!traits(mode.effect).hits_brokers() && mode.scope != failure::Scope::cluster) locked_out += minutes;  // The way into a place is cut.
    const bool is_planned = traits(mode.effect).planned;
    const bool is_of_the_team = is_planned || (hits_any_layout(mode) && mode.scope == failure::Scope::cluster);
    if (is_of_the_team && minutes > split.practice.value_or(DowntimeSplit::Practice{}).minutes) split.practice = {mode.name, is_planned, minutes};
  }
  if (explained <= 0) return std::nullopt;
  split.common = std::min(split.common, *down);
  const double full_disks = analysis::full_disk_shares(world, cluster).some.value * minutes_a_year;
  split.removable = std::min(*down - split.common, std::max(0.0, *without_quorum * minutes_a_year - split.common) + full_disks + locked_out);
  split.elections = *down - split.common - split.removable;
  return split;
}

std::string hardware_said(const DowntimeSplit& split) {
  const double stays = split.common + split.elections, least = 0.005 * (stays + split.removable);
  if (stays < least) return "adding machines could remove almost all of the downtime";
  std::vector<std::string> parts;
  if (split.common >= least) parts.push_back("faults that hit all brokers at once (" + minutes_said(split.common) + ')');
  if (split.elections >= least) parts.push_back("elections and restarts (" + minutes_said(split.elections) + ')');
  return "adding machines would save " +
         (split.removable < least ? "almost no downtime" : "at most " + minutes_said(split.removable) + " of downtime a year") +
         ". The remaining downtime comes from " + parts.front() + (parts.size() > 1 ? " and from " + parts.back() : "");
}

std::string practice_said(const DowntimeSplit::Practice& practice) {
  const std::string faults = analysis::faults_called(practice.mode);
  return (practice.is_planned ? "stop brokers half as often for " + faults : "halve the time to recover from " + faults) + ". This saves about " +
         minutes_said(practice.minutes / 2) + " of downtime a year";
}

}  // namespace nines::scenarios
