#include "sim/commands/incident/incident_events.hpp"

#include "analysis/stats/text.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_picture.hpp"

namespace nines::scenarios {
namespace {

// "link quality: 100 ms slower"
std::string change_words(const workload::Change& change) {
  using enum workload::Change::Kind;
  std::string words = name(change.kind);
  if (change.kind == gateway_stops || change.kind == gateway_vanishes || change.kind == gateway_returns)
    return words + ": number " + std::to_string(change.broker);
  if (change.kind == storage_speed || change.kind == cpu_speed) return words + ": " + analysis::significant(100 * (1 - change.loss), 3) + " %";
  if (change.kind != link_quality && change.kind != disk_speed) return words;
  if (change.extra_delay == 0ns && change.loss <= 0) return words + ": normal";
  if (change.extra_delay > 0ns) words += ": " + analysis::human_time(seconds(change.extra_delay), 3) + " slower";
  if (change.loss > 0) words += (change.extra_delay > 0ns ? ", " : ": ") + analysis::significant(100 * change.loss, 3) + " % lost";
  return words;
}

}  // namespace

analysis::Table change_sheet(const Played& played, const std::string& method) {
  analysis::Table sheet{.key = "changes",
                        .title = "What happened to the cluster",
                        .method = method + replica_words(played).of_elections,
                        .columns = {{"at", "at", "s"}, {"what", "what", ""}, {"broker", "broker", ""}, {"to", "", ""}, {"partition", "partition", ""}},
                        .rows = {},
                        .shown = 12,
                        .notes = {}};
  using enum workload::Change::Kind;
  for (const workload::Change& change : played.options.changes) {
    const auto is = [&](auto... kinds) { return ((change.kind == kinds) || ...); };
    const bool of_partition = is(leader_serves, leader_lost, replica_removed, replica_joins, replica_learns, replica_leaves),
               of_link = is(link_cut, link_heals, link_quality);
    const bool of_broker = !is(leader_lost, export_stops, export_resumes, gateway_stops, gateway_vanishes, gateway_returns, access_lost,
                               access_returns, storage_speed, writes_blocked, writes_allowed);
    const std::string to = !of_link ? "" : change.to == change.broker ? "its clients" : std::to_string(change.to);
    sheet.rows.push_back({{clock_text(change.at), seconds(change.at - Instant{})},
                          {change_words(change), {}},
                          {of_broker ? std::to_string(change.broker) + (of_link ? " and " + to : "") : "", {}},
                          {to, {}},
                          {of_partition ? std::to_string(change.partition + 1) : "", {}}});
  }
  return sheet;
}

analysis::Table capability_sheet(const Played& played, const std::string& method) {
  analysis::Table sheet{.key = "capabilities",
                        .title = "What users could not do",
                        .method = method + "; a capability counts as lost if it is unavailable on any partition",
                        .columns = {{"capability", "capability", ""}, {"from", "first lost at", "s"}, {"length", "in total", "s"}},
                        .rows = {},
                        .notes = {}};
  for (const LostCapability& lost : played.lost_capabilities)
    sheet.rows.push_back(
        {{lost.name, {}}, {clock_text(lost.from), seconds(lost.from - Instant{})}, {analysis::human_time(seconds(lost.length), 3), seconds(lost.length)}});
  return sheet;
}

}  // namespace nines::scenarios
