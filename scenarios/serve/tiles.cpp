#include "scenarios/serve/tiles.hpp"

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/sweep/aims.hpp"

namespace nines::scenarios::serve {
namespace {

namespace named = analysis::named;
using analysis::Metric;

// The metrics of the report that belong to the same cluster as the worst one of this name.
analysis::ClusterFigures worst_figures(const analysis::Report& report, const char* name) {
  const Metric* worst = worst_of(report.metrics, name);
  analysis::ClusterFigures figures{.metrics = &report.metrics, .prefix = worst == nullptr || worst->cluster.empty() ? "" : worst->cluster + '.'};
  for (const analysis::Subject::Cluster& cluster : report.subject.clusters)
    if (figures.prefix.empty() || figures.prefix == cluster.name + '.') figures.cluster = cluster;
  return figures;
}

Tile empty_tile(const char* label, const analysis::ClusterFigures& figures) {
  return {label + (figures.prefix.empty() ? "" : " of " + figures.cluster.name), unknown_figure, ""};
}

Tile availability_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Availability", figures);
  if (const Metric* up = figures.find(named::uptime_all)) tile.figure = analysis::availability_said(*up);
  if (const Metric* down = figures.find(named::downtime); down != nullptr && down->value)
    tile.note = analysis::time_said(60 * *down->value) + " of downtime a year" + analysis::ranges_said(*down);
  return tile;
}

Tile quorum_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Quorum loss", figures);
  const Metric* often = figures.find(named::quorum_per_year);
  if (often == nullptr) return tile;
  const analysis::Metrics alone{*often};
  tile.figure = analysis::quorum_loss_line({.metrics = &alone, .prefix = figures.prefix}).words;
  if (const auto mean_s = figures.value("quorum_loss.cluster.mean")) tile.note = analysis::time_said(*mean_s) + " on average";
  return tile;
}

Tile throughput_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Throughput", figures);
  if (const auto per_s = figures.value(named::throughput_healthy)) tile.figure = analysis::throughput_said(*per_s, figures.cluster.commands);
  tile.note = figures.cluster.demand_per_s > 0 ? analysis::rate_said(figures.cluster.demand_per_s) + " needed" : "no load is given";
  return tile;
}

Tile cost_tile(const analysis::Subject& subject) {
  return subject.price.empty() ? Tile{"Cost", unknown_figure, "the scenario has no prices"} : Tile{"Cost", subject.price, "a month" + subject.price_lacks};
}

}  // namespace

std::vector<Tile> tiles_of(const analysis::Report& report) {
  return {availability_tile(worst_figures(report, named::uptime_all)), quorum_tile(worst_figures(report, named::quorum_per_year)),
          throughput_tile(worst_figures(report, named::throughput_healthy)), cost_tile(report.subject)};
}

}  // namespace nines::scenarios::serve
