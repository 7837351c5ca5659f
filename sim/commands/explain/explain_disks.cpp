#include "sim/commands/explain/explain_disks.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/workload/backlog.hpp"
#include "models/workload/storage.hpp"
#include "models/world/full_disks.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/disks.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration night = 16h;  // From the end of one working day to the beginning of the next.

analysis::Cell duration_cell(Duration duration) {
  return duration == Duration::max() ? analysis::Cell{"never", {}} : analysis::Cell{analysis::human_time(seconds(duration), 3), seconds(duration)};
}
analysis::Cell number_cell(double value) { return {analysis::said(value), value}; }

analysis::Table filling_sheet(const LoadStudy& study) {
  analysis::Table sheet{.key = "stuck_exporter",
                        .title = "Time until the disk is full if exports stop",
                        .method = "exact for this load; the disk holds the state of its replicas and all log written since exports stopped",
                        .columns = {{"broker", "fullest disk", ""},
                                    {"log", "log, MB/s", "MB/s"},
                                    {"reject", "commands rejected after", "s"},
                                    {"stop", "replication stops after", "s"}},
                        .rows = {},
                        .shown = 1,
                        .notes = {}};
  for (const LoadStudy::Disk& disk : study.filling_disks())
    sheet.rows.push_back({{disk.machine, {}},
                          {analysis::significant(disk.log_bytes_per_s / 1e6, 3), disk.log_bytes_per_s / 1e6},
                          duration_cell(disk.rejects_after),
                          duration_cell(disk.stops_after)});
  return sheet;
}

analysis::Table stops_sheet(const analysis::FullDisks& full) {
  analysis::Table sheet{.key = "export_stops",
                        .title = "What stops exports, and how often that fills the disks",
                        .method = "calculated fault by fault; scripted faults are left out",
                        .columns = {{"mode", "fault", ""},
                                    {"stops", "a year", "1/year"},
                                    {"mean", "lasts, on average", "s"},
                                    {"fills", "fills the disks, a year", "1/year"},
                                    {"downtime", "minutes a year", "min/year"}},
                        .rows = {},
                        .shown = 3,
                        .notes = {}};
  for (const analysis::FullDisks::Cause& cause : full.causes())
    sheet.rows.push_back({{cause.mode, {}},
                          number_cell(cause.stops_per_s * seconds(year)),
                          duration_cell(from_seconds(cause.mean_s)),
                          number_cell(cause.fills_per_s * seconds(year)),
                          number_cell(cause.share * seconds(year) / 60)});
  return sheet;
}

analysis::Table sizes_sheet(const BrokerDisks& disks, const analysis::FullDisks& full, const LoadStudy& study) {
  analysis::Table sheet{.key = "disk_sizes",
                        .title = "How large the disks must be",
                        .method = "exact for this load; the downtime counts only full disks of this size",
                        .columns = {{"stop", "exports stop for", "s"},
                                    {"size", "disk, GiB", "GiB"},
                                    {"downtime", "minutes a year", "min/year"},
                                    {"drain", "backlog drains in", "s"}},
                        .rows = {},
                        .notes = {}};
  const workload::Deployment& deployment = study.deployment();
  const workload::Backlog backlog{.in_per_s = exported_per_s(study.cluster()),
                                  .out_per_s = workload::export_capacity(deployment, workload::healthy(deployment), study.demand())};
  constexpr Duration weekend = 48h + night;
  for (const auto& [name, stop] : {std::pair<const char*, Duration>{"4 h", 4h}, {"a night, 16 h", night}, {"a weekend, 64 h", weekend}}) {
    const double gib = std::ceil(disks.size_for(stop) / 0x1p30);
    sheet.rows.push_back({{name, seconds(stop)},
                          {analysis::fixed(gib, 0), gib},
                          number_cell(full.share_with(stop) * seconds(year) / 60),
                          duration_cell(workload::drain_time(backlog, from_seconds(disks.written_s(stop))))});
  }
  return sheet;
}

}  // namespace

std::optional<LargerDisks> larger_disks(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const analysis::FullDisks full(world, cluster);
  const double share = full.shares().some.value;
  const std::optional<Duration> mostly = full.time_for(share / 10);
  if (share <= 0 || !mostly) return std::nullopt;
  const Duration longest = from_seconds(full.causes().front().longest_s);
  const Duration lasts = longest <= 2 * *mostly ? std::max(longest, *mostly) : *mostly;
  constexpr double step_gib = 8;
  return LargerDisks{.gib = step_gib * std::ceil(BrokerDisks(scenario, world, cluster).size_for(lasts) / 0x1p30 / step_gib),
                     .lasts = lasts,
                     .saved_share = share - full.share_with(lasts)};
}

std::optional<analysis::AnswerLine> full_disk_line(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const services::Exporter* exporter = world::exporter_of(world, cluster);
  if (exporter == nullptr || exporter->fills_after >= year) return std::nullopt;
  std::string words = exporter->fills_after > 0ns ? "if the exporters stop, the disks fill up in " + analysis::time_said(seconds(exporter->fills_after))
                                                  : "the disks are full as soon as exports stop";
  if (exporter->fills_after < night)
    words += ". To ride out an overnight export outage of 16 h, each disk would need " +
             analysis::said(std::ceil(BrokerDisks(scenario, world, cluster).size_for(night) / 0x1p30)) + " GiB";
  return analysis::AnswerLine{"Full disk", words};
}

std::vector<analysis::Table> disk_sheets(const Scenario& scenario, const world::Options& world, std::size_t cluster, const LoadStudy& study) {
  const services::Exporter* exporter = world::exporter_of(world, cluster);
  if (exporter == nullptr) return {};
  const analysis::FullDisks full(world, cluster);
  std::vector<analysis::Table> sheets{filling_sheet(study)};
  if (exporter->throttles_after < exporter->fills_after)
    sheets.front().notes.push_back("After " + analysis::time_said(seconds(exporter->throttles_after)) +
                                   ", the write rate limit rejects more and more of the load.");
  if (!full.causes().empty()) sheets.push_back(stops_sheet(full));
  sheets.push_back(sizes_sheet(BrokerDisks(scenario, world, cluster), full, study));
  return sheets;
}

}  // namespace nines::scenarios
