#include "sim/commands/incident/incident_report.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/provenance.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_events.hpp"
#include "sim/commands/incident/incident_facts.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "sim/commands/incident/incident_people.hpp"
#include "sim/commands/incident/incident_picture.hpp"
#include "sim/commands/incident/incident_starts.hpp"

namespace nines::scenarios {
namespace {

using analysis::counted;
using analysis::fixed;
using analysis::grouped;
using analysis::human_time;
using analysis::significant;
using workload::Counts;
using workload::Interval;
using workload::Rejected;

constexpr std::size_t most_told = 4;  // The number of faults that the headline describes; the others are counted.

analysis::Cell count_cell(std::uint64_t n) { return {grouped(n), static_cast<double>(n)}; }
analysis::Cell rate_cell(double per_s) { return {significant(per_s, 3), per_s}; }
analysis::Cell percent_cell(double share) { return {fixed(100 * share, 1) + " %", share}; }
analysis::Cell time_cell(Duration time) { return {human_time(seconds(time), 3), seconds(time)}; }
analysis::Cell latency_cell(std::uint64_t count, Duration time) { return count > 0 ? time_cell(time) : analysis::Cell{"-", {}}; }

std::string method_of(const Played& played) { return "one simulation run, seed " + std::to_string(played.seed); }

std::string share_text(std::uint64_t part, std::uint64_t whole) {
  if (whole == 0) return "";
  const double percent = 100 * static_cast<double>(part) / static_cast<double>(whole);
  return " (" + (percent > 0 && percent < 0.1 ? "< 0.1" : part < whole && percent > 99.9 ? "> 99.9" : fixed(percent, 1)) + " %)";
}

std::string commands_line(const Played& played, const std::string& commands) {
  const Counts& all = played.timeline.total;
  const double per_s = static_cast<double>(all.offered) / seconds(played.incident.length);
  std::string out = counted(all.offered, commands) + " offered (" + significant(per_s, 3) + "/s), " + grouped(all.completed) + " completed" +
                    share_text(all.completed, all.offered) + ", ";
  std::string reasons;
  for (std::size_t r = 0; r < workload::rejections; ++r)
    if (all.rejected[r] > 0) reasons += (reasons.empty() ? "" : ", ") + grouped(all.rejected[r]) + ' ' + name(static_cast<Rejected>(r));
  out += grouped(all.rejected_in_all()) + " rejected" + (reasons.empty() ? "" : " (" + reasons + ")") + ", " + grouped(all.failed) + " failed, " +
         grouped(all.timed_out) + " timed out, " + grouped(static_cast<std::uint64_t>(played.timeline.in_flight)) + " still in flight at the end.";
  return out;
}

std::string gap_line(const Played& played) {
  if (played.timeline.total.completed == 0) return "No command completed.";
  const Gap gap = longest_gap(played.timeline);
  if (gap.length() < 1s && gap.length() + gap.blur <= 2s) return "The cluster never stopped as a whole.";
  return "The longest period in which no command completed was " + human_time(seconds(gap.length()), 3) + ", starting at " + clock_text(gap.from) +
         (gap.blur > 0ns ? ", accurate to " + human_time(seconds(gap.blur), 2) : "") + '.';
}

std::vector<std::string> normality_lines(const Played& played) {
  const auto usual = usual_latency(played);
  if (!usual) return {"The latency recovery time is unknown, because too few commands were sent before the first fault."};
  std::vector<std::string> lines;
  for (const Normality& one : normal_again(played)) {
    const IncidentFault& fault = played.faults[one.fault];
    const Instant since = one.at_its_end ? fault.to : fault.from;
    const std::string when = one.at_its_end ? "After the end of '" + fault.label + "'" : "After '" + fault.label + "'";
    if (!one.from)
      lines.push_back(when + ", latency and errors do not return to normal before the next event or the end of the incident.");
    else if (*one.from > since + 100ms)
      lines.push_back(when + ", latency and errors are back to normal in " + human_time(seconds(*one.from - since), 3) + '.');
    else
      lines.push_back(when + ", latency and errors stay normal.");
    if (lines.size() == 2 * most_told) break;
  }
  if (!lines.empty())
    lines.back() += " Latency counts as normal when 90 % of commands complete within " + human_time(seconds(*usual), 3) +
                    ", which was the p99 before the first fault.";
  return lines;
}

const char* limiter_of(const workload::FlowControl& flow) {
  switch (flow.requests.kind) {
    case workload::RequestLimitOptions::Kind::off: return flow.writes == workload::WriteLimitOptions{} ? "off" : "write limit";
    case workload::RequestLimitOptions::Kind::fixed: return "fixed limit";
    case workload::RequestLimitOptions::Kind::aimd: return "AIMD";
    case workload::RequestLimitOptions::Kind::vegas: return "Vegas";
  }
  return "?";
}

std::string limiter_line(const Played& played, const std::string& commands) {
  if (!played.unlimited && played.unlimited_ends.empty()) return "Flow control is off, so no request is rejected because of overload.";
  const Counts& with = played.timeline.total;
  const auto limit = static_cast<std::size_t>(Rejected::request_limit), writes = static_cast<std::size_t>(Rejected::write_limit);
  const double length = seconds(played.incident.length);
  const auto per_s = [&](std::uint64_t n) { return significant(static_cast<double>(n) / length, 4) + "/s"; };
  const auto p99 = [](const workload::Timeline& of) {
    return of.latency.count() > 0 ? ", p99 " + human_time(seconds(of.latency.quantile(0.99)), 3) : std::string();
  };
  const std::string line = std::string("Flow control (") + limiter_of(played.options.flow) + ") rejected " +
                           counted(with.rejected[limit] + with.rejected[writes], commands) + " and completed " + per_s(with.completed) + p99(played.timeline);
  if (!played.unlimited) return line + ". Without it, the same load is too large to simulate: " + played.unlimited_ends + '.';
  const Counts& without = played.unlimited->total;
  return line + ". Without it, the same load results in " + per_s(without.completed) + " completed" + p99(*played.unlimited) + ", " +
         grouped(without.timed_out) + " timed out.";
}

std::string exported_again_line(const Played& played) {
  return "A new leader re-exports up to " + grouped(static_cast<std::uint64_t>(played.timeline.exported_again)) + " records, which is " +
         fixed(exported_again_s(played), 1) + " s of its partition's log.";
}

std::string busiest_line(const Played& played) {
  const workload::Station* busiest = played.timeline.busiest();
  if (busiest == nullptr) return "";
  return "The busiest resource overall is " + name(*busiest, played.deployment) + ", at " + fixed(100 * busiest->utilisation, 1) + " % utilisation.";
}

analysis::Table outcome_sheet(const Played& played) {
  analysis::Table sheet{.key = "outcome",
                        .title = "Outcome of the commands",
                        .method = method_of(played) + "; latency of completed commands, from request to response",
                        .columns = {{"flow_control", "flow control", ""},
                                    {"offered", "offered", "1"},
                                    {"completed", "completed", "1"},
                                    {"rejected_request_limit", "request limit", "1"},
                                    {"rejected_write_limit", "write limit", "1"},
                                    {"rejected_disk_full", "disk full", "1"},
                                    {"rejected_no_leader", "no leader", "1"},
                                    {"failed", "failed", "1"},
                                    {"timed_out", "timed out", "1"},
                                    {"in_flight", "in flight", "1"},
                                    {"accepted", "", "1"},
                                    {"retried", "", "1"},
                                    {"lost_entries", "", "1"},
                                    {"latency_p50", "p50", "s"},
                                    {"latency_p99", "p99", "s"},
                                    {"latency_max", "longest", "s"},
                                    {"seed", "", ""},
                                    {"fingerprint", "", ""},
                                    {"without_quorum", "", "1"},
                                    {"client_retries", played.incident.load.retries.are_made() ? "retries" : "", "1"},
                                    {"completed_by_retry", "", "1"},
                                    {"load_amplification", "", "1"},
                                    {"lost_acknowledged", "", "1"}},
                        .rows = {},
                        .notes = {}};
  const auto add = [&](const std::string& what, const workload::Timeline& timeline) {
    const Counts& n = timeline.total;
    const std::uint64_t count = timeline.latency.count();
    sheet.rows.push_back({{what, {}},
                          count_cell(n.offered),
                          count_cell(n.completed),
                          count_cell(n.rejected[0]),
                          count_cell(n.rejected[1]),
                          count_cell(n.rejected[2]),
                          count_cell(n.rejected[3]),
                          count_cell(n.failed),
                          count_cell(n.timed_out),
                          count_cell(static_cast<std::uint64_t>(timeline.in_flight)),
                          count_cell(n.accepted),
                          count_cell(n.retried),
                          count_cell(timeline.lost),
                          latency_cell(count, timeline.latency.quantile(0.5)),
                          latency_cell(count, timeline.latency.quantile(0.99)),
                          latency_cell(count, timeline.latency.max()),
                          {std::to_string(played.seed), {}},
                          {analysis::hexadecimal(timeline.fingerprint), {}},
                          count_cell(n.without_quorum),
                          count_cell(n.client_retries),
                          count_cell(n.completed_by_retry),
                          rate_cell(amplification_of(timeline).overall),
                          count_cell(lost_acknowledged(played))});
  };
  add(limiter_of(played.options.flow), played.timeline);
  if (played.unlimited) add("off, same load", *played.unlimited);
  return sheet;
}

analysis::Table phase_sheet(const Played& played) {
  const bool exports = played.deployment.service.exported > 0;
  analysis::Table sheet{
      .key = "phases",
      .title = "Phases",
      .method = method_of(played) + "; 'failed' and 'timed out' count commands; latencies are for commands that completed in the phase",
      .columns = {{"phase", "phase", ""},
                  {"from", "from", "s"},
                  {"length", "length", "s"},
                  {"offered", "offered /s", "1/s"},
                  {"completed", "completed /s", "1/s"},
                  {"rejected", "rejected /s", "1/s"},
                  {"failed", "failed", "1"},
                  {"timed_out", "timed out", "1"},
                  {"latency_p50", "p50", "s"},
                  {"latency_p90", "", "s"},
                  {"latency_p99", "p99", "s"},
                  {"latency_max", "longest", "s"},
                  {"in_flight", "in flight", "1"},
                  {"export_backlog", exports ? "not exported" : "", "1"},
                  {"client_retries", played.incident.load.retries.are_made() ? "retries /s" : "", "1/s"}},
      .rows = {},
      .shown = 20,
      .notes = {exports ? "Commands in flight and unexported records are counted at the end of each phase." : "Commands in flight are counted at the end of each phase."}};
  for (const IncidentPhase& phase : played.phases) {
    const Interval& of = phase.of;
    sheet.rows.push_back({{phase.name, {}},
                          {clock_text(phase.from), seconds(phase.from - Instant{})},
                          time_cell(phase.to - phase.from),
                          rate_cell(of.per_s(of.counts.offered)),
                          rate_cell(of.per_s(of.counts.completed)),
                          rate_cell(of.per_s(of.counts.rejected_in_all())),
                          count_cell(of.counts.failed),
                          count_cell(of.counts.timed_out),
                          latency_cell(of.latency.count, of.latency.p50),
                          latency_cell(of.latency.count, of.latency.p90),
                          latency_cell(of.latency.count, of.latency.p99),
                          latency_cell(of.latency.count, of.latency.max),
                          count_cell(static_cast<std::uint64_t>(of.in_flight)),
                          count_cell(static_cast<std::uint64_t>(of.export_backlog)),
                          rate_cell(of.per_s(of.counts.client_retries))});
  }
  return sheet;
}

analysis::Table station_sheet(const Played& played) {
  analysis::Table sheet{.key = "stations",
                        .title = "Where commands wait, the busiest first",
                        .method = method_of(played) + "; averaged over the whole incident, including the time when brokers were down",
                        .columns = {{"station", "station", ""},
                                    {"resource", "resource", ""},
                                    {"utilisation", "used", "1"},
                                    {"arrivals", "arrivals /s", "1/s"},
                                    {"mean_number", "there on average", "1"},
                                    {"mean_sojourn", "time there", "s"},
                                    {"decides", "on the way", ""}},
                        .rows = {},
                        .shown = 6,
                        .notes = {}};
  std::vector<const workload::Station*> order;
  for (const workload::Station& station : played.timeline.stations) order.push_back(&station);
  std::stable_sort(order.begin(), order.end(), [](const auto* a, const auto* b) { return a->utilisation > b->utilisation; });
  for (const workload::Station* station : order) {
    sheet.rows.push_back({{name(*station, played.deployment), {}},
                          {name(station->resource), {}},
                          percent_cell(station->utilisation),
                          rate_cell(static_cast<double>(station->arrivals) / seconds(played.incident.length)),
                          {significant(station->mean_number, 3), station->mean_number},
                          {station->completions > 0 ? human_time(station->mean_sojourn_s, 3) : "-", station->mean_sojourn_s},
                          {station->decides ? "yes" : "no", {}}});
  }
  return sheet;
}

struct TimelineColumn {
  std::string key, unit;
  std::function<double(const Interval&)> value;
};
std::vector<TimelineColumn> timeline_columns(std::size_t partitions) {
  const auto count = [](auto of) { return [of](const Interval& i) { return static_cast<double>(of(i)); }; };
  const auto time = [](Duration workload::Latency::*member) { return [member](const Interval& i) { return seconds(i.latency.*member); }; };
  std::vector<TimelineColumn> columns{
      {"from", "s", [](const Interval& i) { return seconds(i.from - Instant{}); }},
      {"to", "s", [](const Interval& i) { return seconds(i.to - Instant{}); }},
      {"offered", "1", count([](const Interval& i) { return i.counts.offered; })},
      {"accepted", "1", count([](const Interval& i) { return i.counts.accepted; })},
      {"completed", "1", count([](const Interval& i) { return i.counts.completed; })},
      {"rejected_request_limit", "1", count([](const Interval& i) { return i.counts.rejected[0]; })},
      {"rejected_write_limit", "1", count([](const Interval& i) { return i.counts.rejected[1]; })},
      {"rejected_disk_full", "1", count([](const Interval& i) { return i.counts.rejected[2]; })},
      {"rejected_no_leader", "1", count([](const Interval& i) { return i.counts.rejected[3]; })},
      {"failed", "1", count([](const Interval& i) { return i.counts.failed; })},
      {"timed_out", "1", count([](const Interval& i) { return i.counts.timed_out; })},
      {"latency_p50", "s", time(&workload::Latency::p50)},
      {"latency_p90", "s", time(&workload::Latency::p90)},
      {"latency_p99", "s", time(&workload::Latency::p99)},
      {"latency_max", "s", time(&workload::Latency::max)},
      {"in_flight", "1", count([](const Interval& i) { return i.in_flight; })},
      {"export_backlog", "1", count([](const Interval& i) { return i.export_backlog; })},
      {"log_bytes", "B", count([](const Interval& i) { return i.log_bytes; })},
  };
  for (std::size_t p = 0; p < partitions; ++p)
    columns.push_back({"leader_" + std::to_string(p + 1), "1", count([p](const Interval& i) { return i.partitions[p].leader; })});
  columns.push_back({"without_quorum", "1", count([](const Interval& i) { return i.counts.without_quorum; })});
  columns.push_back({"client_retries", "1", count([](const Interval& i) { return i.counts.client_retries; })});
  return columns;
}
bool is_absent(const TimelineColumn& column, const Interval& interval) { return column.key.starts_with("latency") && interval.latency.count == 0; }

analysis::Table timeline_sheet(const Played& played) {
  analysis::Table sheet{
      .key = "timeline",
      .title = "Timeline",
      .method = method_of(played) + "; commands in flight, unexported records and leaders at the end of each interval; -1 means no leader",
      .columns = {},
      .rows = {},
      .shown = 0,
      .notes = {}};
  const auto columns = timeline_columns(played.deployment.partitions.size());
  for (const TimelineColumn& column : columns) sheet.columns.push_back({column.key, column.key, column.unit});
  for (const Interval& interval : played.timeline.intervals) {
    std::vector<analysis::Cell>& row = sheet.rows.emplace_back();
    for (const TimelineColumn& column : columns)
      row.push_back(is_absent(column, interval) ? analysis::Cell{"", {}} : analysis::Cell{"", column.value(interval)});
  }
  return sheet;
}

std::string place_of(const workload::Limit& limit, const workload::Deployment& deployment) {
  std::string out = name(limit.resource);
  if (limit.where < 0) return out;
  using enum workload::Resource;
  const auto where = static_cast<std::size_t>(limit.where);
  const bool of_machine = limit.resource == cpu || limit.resource == disk_bytes || limit.resource == flush_rate || limit.resource == network_bytes;
  return out + (of_machine ? " of " + deployment.machines[where].name : " of partition " + std::to_string(limit.where + 1));
}

struct LawRow {
  std::string state;
  workload::Capacity capacity;
};
std::vector<LawRow> law_of(const Played& played) {
  const workload::Routing routing = played.incident.load.routing;
  std::vector<LawRow> rows{{"primaries lead", workload::capacity(played.deployment, workload::healthy(played.deployment), routing)}};
  for (const IncidentPhase& phase : played.phases)
    rows.push_back({phase.name, workload::capacity(deployment_before(played, phase.to), phase.state, routing)});
  return rows;
}

analysis::Table law_sheet(const Played& played) {
  const bool even = played.incident.load.routing == workload::Routing::even;
  analysis::Table sheet{.key = "law",
                        .title = "Sustainable throughput, from bottleneck analysis",
                        .method = std::string("computed for the state at the end of each phase; ") +
                                  (even ? "all partitions get the same load, so the busiest one sets the limit" : "load that one partition cannot handle goes to another"),
                        .columns = {{"state", "state", ""},
                                    {"capacity", "sustains /s", "1/s"},
                                    {"binding", "binding", ""},
                                    {"next_per_s", "next at /s", "1/s"},
                                    {"next", "next", ""}},
                        .rows = {},
                        .shown = 8,
                        .notes = {}};
  for (const LawRow& row : law_of(played)) {
    const workload::Capacity& c = row.capacity;
    const bool bound = std::isfinite(c.per_s), followed = bound && std::isfinite(c.next.per_s) && c.next.per_s > 0;
    sheet.rows.push_back({{row.state, {}},
                          bound ? rate_cell(c.per_s) : analysis::Cell{"no limit", {}},
                          {bound ? place_of(c.binding, played.deployment) : "", {}},
                          followed ? rate_cell(c.next.per_s) : analysis::Cell{"-", {}},
                          {followed ? place_of(c.next, played.deployment) : "", {}}});
  }
  return sheet;
}

std::string law_line(const Played& played) {
  const std::vector<LawRow> rows = law_of(played);
  const auto say = [&](const LawRow& row) {
    return significant(row.capacity.per_s, 3) + "/s (" + place_of(row.capacity.binding, played.deployment) + ")";
  };
  const LawRow& before = rows[1];
  const LawRow& least =
      *std::min_element(rows.begin() + 1, rows.end(), [](const LawRow& a, const LawRow& b) { return a.capacity.per_s < b.capacity.per_s; });
  if (!std::isfinite(before.capacity.per_s)) return "";
  const IncidentPhase& first = played.phases.front();
  const std::string when = !first.is_quiet ? " at first, '" + first.name + "'" : played.faults.empty() ? "" : " before the fault";
  std::string out = "According to bottleneck analysis, the cluster sustains " + say(before) + when;
  if (least.capacity.per_s < before.capacity.per_s) out += ", and " + say(least) + " in the worst phase, '" + least.state + "'";
  return out + '.';
}

}  // namespace

analysis::Book book_of(const Played& played, const Scenario& scenario, Readers readers) {
  const Cluster& cluster = scenario.clusters[played.incident.cluster];
  const std::string commands = command_words(cluster);
  analysis::Book book;
  book.title = (played.incident.name == "default" ? "An incident in " : "Incident '" + played.incident.name + "' in ") +
               (scenario.clusters.size() > 1 ? "the cluster " + cluster.name + " of " : "") + scenario.metadata.name + ", simulated for " +
               analysis::exact_time_said(seconds(played.incident.length)) + analysis::scope_said({&product_of(cluster).words, 1});
  for (std::size_t f = 0; f < std::min(most_told, played.faults.size()); ++f) book.headline.push_back(fault_line(played.faults[f]));
  if (played.faults.size() > most_told) book.headline.push_back("The script has " + counted(played.faults.size() - most_told, "more faults") + ".");
  if (played.too_late > 0) book.headline.push_back(counted(played.too_late, "faults") + " in the script would begin after the incident ends.");
  for (std::string& line : start_lines(played)) book.headline.push_back(std::move(line));
  for (std::string& line : member_step_lines(played)) book.headline.push_back(std::move(line));
  for (std::string& line : people_lines(played)) book.headline.push_back(std::move(line));
  book.headline.push_back(commands_line(played, commands));
  book.headline.push_back(gap_line(played));
  for (const OutageStatement& outage : outage_statements(played, cluster))
    if (outage.about != OutageStatement::About::cluster) book.headline.push_back(analysis::capitalized(outage.words) + '.');
  for (std::string& line : normality_lines(played)) book.headline.push_back(std::move(line));
  if (played.timeline.exported_again > 0) book.headline.push_back(exported_again_line(played));
  book.headline.push_back(limiter_line(played, commands));
  if (std::string line = busiest_line(played); !line.empty()) book.headline.push_back(std::move(line));
  if (std::string line = law_line(played); !line.empty()) book.headline.push_back(std::move(line));

  book.answer = answer_of(played, scenario);
  book.picture = picture_of(played);
  book.sheets = {phase_sheet(played), outcome_sheet(played), station_sheet(played), law_sheet(played), change_sheet(played, method_of(played))};
  for (const analysis::Table& sheet : {outage_sheet(played, method_of(played)), failure_sheet(played, method_of(played)),
                                       requests_sheet(played, scenario.clusters[played.incident.cluster], method_of(played))})
    if (!sheet.rows.empty() || readers == Readers::programs) book.sheets.push_back(sheet);
  if (!played.lost_capabilities.empty()) book.sheets.push_back(capability_sheet(played, method_of(played)));
  const bool has_changes = !played.record.voter_changes.empty() || !played.record.learner_changes.empty();
  if (has_changes || readers == Readers::programs) book.sheets.push_back(members_sheet(played, method_of(played)));
  if (!played.record.step_outcomes.empty() || readers == Readers::programs) book.sheets.push_back(member_steps_sheet(played, method_of(played)));
  if (auto steps = steps_sheet(played)) book.sheets.push_back(std::move(*steps));
  if (readers == Readers::programs) book.sheets.push_back(timeline_sheet(played));

  book.notes.push_back("all figures come from " + method_of(played) +
                       ". Another seed gives a different run. Use nines run to see how often such faults happen.");
  book.notes.push_back("elections are simulated at this scenario's load. Queued commands do not slow them down.");
  const workload::WriteLimitOptions& writes = played.options.flow.writes;
  if (!writes.throttling && writes.per_s <= 0 && played.timeline.total.rejected[static_cast<std::size_t>(Rejected::write_limit)] > 0)
    book.notes.push_back(
        "the model assumes that a slow secondary storage throttles commands. Without flowControl.writes.throttling, a real cluster may keep "
        "accepting them until its disks are full.");
  if (played.options.load.standalone_gateways > 0)
    book.notes.push_back("standalone gateways hold the client connections, but their work is counted as CPU load on the brokers.");
  return readers == Readers::programs ? book : reworded(std::move(book), table_words_of(scenario));
}

std::string csv_of(const Played& played) {
  const auto columns = timeline_columns(played.deployment.partitions.size());
  std::string out;
  for (const TimelineColumn& column : columns) {
    out += (out.empty() ? "" : ",") + column.key;
    if (column.unit == "s") out += "_s";
  }
  out += '\n';
  for (const Interval& interval : played.timeline.intervals) {
    bool first = true;
    for (const TimelineColumn& column : columns) {
      if (!first) out += ',';
      first = false;
      if (!is_absent(column, interval)) out += analysis::shortest(column.value(interval));
    }
    out += '\n';
  }
  return out;
}

}  // namespace nines::scenarios
