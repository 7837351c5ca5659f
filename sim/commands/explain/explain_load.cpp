#include "sim/commands/explain/explain_load.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "analysis/load/calibrate.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/explain/explain_disks.hpp"
#include "sim/run/figures/capacity_evidence.hpp"
#include "sim/run/figures/load_study.hpp"

namespace nines::scenarios {
namespace {

using analysis::human_time;
using analysis::significant;

// The text is in MB/s if the product counts bytes. The number always counts commands.
analysis::Cell rate(double per_s, const Cluster& cluster) {
  if (!std::isfinite(per_s)) return {"no limit", {}};
  const double bytes = command_bytes_of(cluster), shown = bytes > 0 ? per_s * bytes / 1e6 : per_s;
  return {shown >= 1000 ? analysis::grouped(static_cast<std::uint64_t>(std::llround(shown))) : significant(shown, 3), per_s};
}
std::string load_unit(const Cluster& cluster, const std::string& usual) { return command_bytes_of(cluster) > 0 ? "MB/s" : usual; }
analysis::Cell time(double s) { return std::isfinite(s) ? analysis::Cell{human_time(s, 3), s} : analysis::Cell{"-", {}}; }

std::vector<analysis::Cell> state_row(const LoadStudy::State& state, double demand, const Cluster& cluster) {
  const auto& [what, capacity, latency] = state;
  const bool next = std::isfinite(capacity.next.per_s) && capacity.per_s > 0;
  const double over = demand > 0 && std::isfinite(capacity.per_s) ? capacity.per_s / demand - 1 : HUGE_VAL;
  // While a follower catches up, the capacity left for clients equals the demand, apart from rounding.
  const double margin = std::fabs(over) < 1e-9 ? 0 : over;
  return {{what, {}},
          rate(capacity.per_s, cluster),
          {workload::name(capacity.binding.resource), {}},
          {next ? workload::name(capacity.next.resource) : "-", {}},
          next ? analysis::Cell{"+" + significant(100 * (capacity.next.per_s / capacity.per_s - 1), 2) + " %", capacity.next.per_s / capacity.per_s - 1}
               : analysis::Cell{"-", {}},
          std::isfinite(margin) ? analysis::Cell{(margin < 0 ? "" : "+") + significant(100 * margin, 2) + " %", margin} : analysis::Cell{"-", {}},
          time(latency.p50_s),
          time(latency.p99_s)};
}

// Adds the source of the measured costs, and the CPU use that the measurements predict for this demand.
void add_calibration(const Cluster& cluster, double demand, analysis::Table& sheet) {
  const Calibration& calibration = *cluster.calibration;
  sheet.notes.push_back("Costs: " + calibration.source + '.');
  if (!calibration.line || demand <= 0) return;
  const analysis::Prediction cores = analysis::predict(*calibration.line, demand);
  std::string note = "A linear fit predicts that a broker uses " + significant(cores.value, 3) + " cores at " + significant(demand, 3) + ' ' +
                     command_words(cluster) + " per second";
  if (std::isfinite(cores.low))
    note += " (95 % of measurements fall between " + significant(std::max(0.0, cores.low), 3) + " cores and " + significant(cores.high, 3) + " cores)";
  sheet.notes.push_back(note + '.');
}

analysis::Table states_sheet(const LoadStudy& study) {
  const Cluster& cluster = study.cluster();
  const double demand = study.demand();
  analysis::Table sheet{.key = "capacity",
                        .title = "Throughput in " + load_unit(cluster, command_words(cluster) + std::string(" per second")) + ", and its bottleneck",
                        .method = "bottleneck analysis, with commands spread evenly over the partitions; the latency is an analytical approximation",
                        .columns = {{"state", "when", ""},
                                    {"capacity", "sustains, " + load_unit(study.cluster(), "1/s"), "1/s"},
                                    {"binding", "binds", ""},
                                    {"next", "then", ""},
                                    {"next_margin", "at", "1"},
                                    {"headroom", "over demand", "1"},
                                    {"p50", "median", "s"},
                                    {"p99", "99 %", "s"}},
                        .rows = {},
                        .notes = {}};
  const LoadStudy::States states = study.states();
  for (const LoadStudy::State& state : states.all) sheet.rows.push_back(state_row(state, demand, cluster));
  if (states.catch_up_s && std::isfinite(*states.catch_up_s))
    sheet.notes.push_back("A follower that missed " + human_time(seconds(LoadStudy::missed), 2) + " of this load catches up in " +
                          human_time(*states.catch_up_s, 2) + '.');
  else if (states.catch_up_s)
    sheet.notes.emplace_back("A follower that falls behind never catches up at this load.");
  if (demand > 0)
    sheet.notes.push_back("Demand: " + rate(demand, cluster).text + ' ' + load_unit(cluster, command_words(cluster) + std::string(" per second")) +
                          ". The table shows the worst failure of each kind.");
  if (const double measured = most_measured_per_s(cluster); states.all.front().capacity.per_s > measured)
    sheet.notes.push_back(measured > 0 ? "Untested above " + rate(measured, cluster).text + ' ' + load_unit(cluster, "per second") +
                                             " with this many brokers. Higher figures are extrapolated."
                                       : "Untested: no load test of this product is known.");
  if (study.deployment().storage.is_assumed && states.all.front().capacity.binding.resource == workload::Resource::secondary_storage)
    sheet.notes.emplace_back("The size of the secondary storage is assumed. Describe it under 'components.secondaryStorage'.");
  if (cluster.calibration) add_calibration(cluster, demand, sheet);
  return sheet;
}

// Shows how latency grows with the load, at these shares of the capacity.
analysis::Table curve_sheet(const LoadStudy& study, std::span<const double> shares) {
  analysis::Table sheet{.key = "latency",
                        .title = "Latency against load",
                        .method = "analytical approximation; above 80 % of the capacity it is up to a third too high",
                        .columns = {{"share", "of capacity", "1"},
                                    {"load", load_unit(study.cluster(), std::string(command_words(study.cluster())) + ", 1/s"), "1/s"},
                                    {"p50", "median", "s"},
                                    {"p90", "90 %", "s"},
                                    {"p99", "99 %", "s"},
                                    {"p99_node_lost", "99 %, a node lost", "s"},
                                    {"rejects", "", "1"}},
                        .rows = {},
                        .notes = {}};
  for (const auto& [share, per_s, healthy, node_lost] : study.curve(shares)) {
    sheet.rows.push_back({{analysis::fixed(100 * share, 0) + " %", share},
                          rate(per_s, study.cluster()),
                          time(healthy.p50_s),
                          time(healthy.p90_s),
                          time(healthy.p99_s),
                          time(node_lost.p99_s),
                          {"", healthy.is_limited ? 1.0 : 0.0}});
    if (healthy.is_limited && sheet.notes.empty())
      sheet.notes.push_back("At " + rate(per_s, study.cluster()).text + ' ' + load_unit(study.cluster(), "per second") +
                            " or more, back pressure rejects some commands to keep the latency this low.");
  }
  return sheet;
}

// Shows the throughput with more cores per machine, and with more brokers, nodes and partitions in the same proportions.
analysis::Table scale_sheet(const LoadStudy& study) {
  analysis::Table sheet{.key = "scale",
                        .title = "Larger machines or more of them",
                        .method = "bottleneck analysis, with the same placement rule and the same number of partitions per broker",
                        .columns = {{"change", "change", ""},
                                    {"cores", "cores", "1"},
                                    {"capacity", "sustains, " + load_unit(study.cluster(), "1/s"), "1/s"},
                                    {"per_core", "per core, " + load_unit(study.cluster(), "1/s"), "1/s"},
                                    {"binding", "binds", ""}},
                        .rows = {},
                        .notes = {}};
  for (const auto& [title, cores, capacity] : study.sizes())
    sheet.rows.push_back({{title, {}},
                          {analysis::shortest(std::round(100 * cores) / 100), cores},
                          rate(capacity.per_s, study.cluster()),
                          rate(capacity.per_s / cores, study.cluster()),
                          {workload::name(capacity.binding.resource), {}}});
  if (const workload::SecondaryStorage& storage = study.deployment().storage; storage.records_per_s > 0)
    sheet.method += storage.is_assumed ? "; the storage grows too" : "; the same storage";
  if (!study.knows_larger_machines())
    sheet.notes.emplace_back(
        "There is no prediction for larger machines, because the CPU costs were fitted to a closed-loop test, assuming one core per broker.");
  return sheet;
}

}  // namespace

analysis::Table latency_against_load(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::vector<double> shares;
  for (int permille = 20; permille < 995; permille += permille < 800 ? 20 : 5) shares.push_back(permille / 1000.0);  // The curve rises at its end.
  return curve_sheet(LoadStudy(scenario, world, cluster), shares);
}

void add_load(const Scenario& scenario, const world::Options& world, std::size_t index, Numbers throughput, const std::string& of, analysis::Book& book) {
  const LoadStudy study(scenario, world, index);
  const auto add = [&](analysis::Table sheet) {
    sheet.key += of;
    if (!of.empty()) sheet.title += " (" + scenario.clusters[index].name + ')';
    book.sheets.push_back(std::move(sheet));
  };
  if (throughput == Numbers::with) {
    add(states_sheet(study));
    add(curve_sheet(study, std::array{0.1, 0.25, 0.5, 0.7, 0.8, 0.9, 0.95}));
    add(scale_sheet(study));
  }
  for (analysis::Table& sheet : disk_sheets(scenario, world, index, study)) add(std::move(sheet));
}

}  // namespace nines::scenarios
