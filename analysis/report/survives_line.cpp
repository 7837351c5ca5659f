// Says which failures a cluster survives, and what it loses with them nevertheless.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

// What stops or slows down although the quorums remain: " (but not its secondary storage)".
std::string exceptions_said(const ClusterFigures& figures, const SurvivedFailures& survives) {
  std::vector<std::string> all;
  if (const auto left = figures.value(survives.region ? named::throughput_region_lost : named::throughput_zone_lost); left && *left < figures.cluster.demand_per_s)
    all.emplace_back("at full load");
  if (figures.cluster.has_fragile_storage) all.emplace_back("its secondary storage");
  if (const std::vector<std::string>& lost = survives.zone_takes; !lost.empty())
    all.push_back(function_called(lost.front()) + (lost.size() > 1 ? " and " + number_of(lost.size() - 1, "other function", "other functions") : std::string()));
  std::string words;
  for (const std::string& one : all) words += (words.empty() ? " (but not " : ", nor ") + one;
  return words.empty() ? words : words + ')';
}

std::string places_said(const ClusterFigures& figures, const SurvivedFailures& survives, const std::string& zone, const std::string& region) {
  const Metric* chance = figures.find(named::survives_zone);
  if (chance != nullptr && chance->value && *chance->value > 0 && *chance->value < 1)
    return "a " + zone + " only by chance (" + said(std::min(99.0, 100 * *chance->value)) + " %)";
  const bool has_zone = survives.zone && (chance == nullptr || chance->value != 0.0);
  std::string words = !has_zone ? "not every " + zone : "any " + (survives.region ? region : zone);
  if (!has_zone && figures.cluster.zones == 1) words = "not the loss of its " + zone;
  if (has_zone && figures.cluster.layout == Subject::Cluster::Layout::pinned) words += figures.cluster.words.say(" if {broker}s are pinned");
  if (has_zone) words += exceptions_said(figures, survives);
  if (survives.region || figures.cluster.regions.size() < 2) return words;
  return words + (survives.region_by_failover ? "; a " + region + " after a manual failover" : "; not every " + region);
}

std::string machines_said(const ProductWords& words, const SurvivedFailures& survives) {
  const std::string noun = survives.shares_machines ? "machine" : words.broker;
  if (survives.machines == 0) return "not the loss of one " + noun + (survives.has_upgrades && !survives.upgrading ? ", nor an upgrade" : "");
  std::string all = number_of(survives.machines, noun.c_str(), (noun + 's').c_str());
  if (!survives.has_upgrades) return all;
  if (!survives.upgrading) return all + ", but no upgrade";
  return all + ", " + (*survives.upgrading == 0 ? "none" : std::to_string(*survives.upgrading)) + " during an upgrade";
}

}  // namespace

std::string survives_said(const ClusterFigures& figures, const char* zone, const char* region) {
  if (!figures.cluster.survives) return {};
  const SurvivedFailures& survives = *figures.cluster.survives;
  if (figures.cluster.copies == 1) return "no failure: there is only one replica";
  return places_said(figures, survives, zone, region) + "; " + machines_said(figures.cluster.words, survives);
}

AnswerLine survives_line(const ClusterFigures& figures) { return {.figure = "Survives", .words = survives_said(figures)}; }

}  // namespace nines::analysis
