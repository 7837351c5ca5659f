#include "scenarios/compare/comparison_table.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "analysis/report/alarms.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::scenarios {
namespace {

std::string availability_cell(const DesignColumn& design) {
  const analysis::Metric* up = design.figures.find(analysis::named::uptime_all);
  return up == nullptr ? std::string() : analysis::availability_said(*up);
}

std::string downtime_cell(const DesignColumn& design) {
  const analysis::Metric* down = design.figures.find(analysis::named::downtime);
  if (down == nullptr || (!down->value && !down->high)) return {};
  return (down->value ? "" : "at most ") + analysis::time_said(60 * down->value.value_or(down->high.value_or(0))) + " a year";
}

// The loss of the cluster's site, and other losses if they are more frequent or the only ones.
std::string data_loss_cell(const DesignColumn& design) {
  const std::string site = analysis::data_lost_with(design.figures.cluster);
  if (site.empty()) return analysis::data_loss_line(design.figures).words;
  const auto others = analysis::frequent_losses(design.figures.cluster, design.figures.find(analysis::named::data_loss));
  return others ? site + "; " + analysis::once_in(*others) + " from all causes" : site;
}

std::string recovery_cell(const DesignColumn& design) {
  const auto& worst = design.figures.cluster.disasters.destruction;
  return worst ? analysis::objectives_said(*worst) + " if a " + analysis::place_said(*worst) + " is destroyed" +
                     (design.figures.cluster.has_lone_optimize ? "; Optimize is not covered" : "")
               : "";
}

// Costs belong to the whole scenario, not to one cluster.
std::string money_cell(const DesignColumn& design, const char* name) {
  const analysis::Metric* cost = analysis::find(*design.figures.metrics, name);
  if (cost == nullptr || (!cost->value && !cost->low)) return {};
  const std::string currency = cost->unit.substr(0, cost->unit.find('/'));
  return (cost->value ? "" : "at least ") + analysis::money_said(cost->value.value_or(cost->low.value_or(0)), currency) + " a month";
}

}  // namespace

analysis::AnswerTable comparison_table(const std::vector<DesignColumn>& designs) {
  analysis::AnswerTable table{.headings = {{""}}};
  for (const DesignColumn& design : designs) table.headings.push_back({design.name});
  const auto add = [&](const char* label, const std::function<std::string(const DesignColumn&)>& cell_of) {
    std::vector<std::string> row{label};
    bool has_figure = false;
    for (const DesignColumn& design : designs) {
      const std::string cell = cell_of(design);
      has_figure |= !cell.empty();
      row.push_back(cell.empty() ? "-" : cell);
    }
    if (has_figure) table.rows.push_back(std::move(row));
  };
  add("Verdict", [](const DesignColumn& design) { return design.verdict; });
  add("Availability", availability_cell);
  add("Requests", [](const DesignColumn& design) {
    const analysis::Metric* served = design.figures.find(analysis::named::requests_succeeded);
    return served != nullptr && (served->value || served->low) ? analysis::availability_said(*served) + " succeed" : std::string();
  });
  add("Downtime", downtime_cell);
  add("Survives", [](const DesignColumn& design) { return analysis::survives_said(design.figures); });
  add("Quorum loss", [](const DesignColumn& design) { return analysis::quorum_loss_line(design.figures).words; });
  add("Failover", [](const DesignColumn& design) { return analysis::failover_line(design.figures).words; });
  add("Throughput", [](const DesignColumn& design) { return analysis::throughput_line(design.figures).words; });
  add("Latency", [](const DesignColumn& design) { return analysis::latency_line(design.figures).words; });
  // The loss of all regions is not the same event for designs with one region and with several.
  const auto needs_recovery = [&](const DesignColumn& design) {
    return design.requires_recovery || design.figures.cluster.regions.size() != designs.front().figures.cluster.regions.size();
  };
  if (std::any_of(designs.begin(), designs.end(), needs_recovery)) {
    add("Recovery", recovery_cell);
    add("Data loss", [](const DesignColumn& design) {
      const double per_year = design.figures.value(analysis::named::data_loss).value_or(0);
      return per_year > 0 ? analysis::once_in(per_year) + ", from all causes" : std::string();
    });
  } else {
    add("Data loss", data_loss_cell);
  }
  add("Cost", [](const DesignColumn& design) { return money_cell(design, analysis::named::cost_month); });
  add("Downtime cost", [](const DesignColumn& design) { return money_cell(design, analysis::named::cost_downtime); });
  add("Worth it?", [](const DesignColumn& design) { return design.worth; });
  return table;
}

}  // namespace nines::scenarios
