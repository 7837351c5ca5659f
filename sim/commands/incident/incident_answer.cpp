#include "sim/commands/incident/incident_answer.hpp"

#include <algorithm>
#include <optional>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/services/writer.hpp"
#include "models/world/clients/history.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/schema/client_remedies.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/script_terms.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_causes.hpp"
#include "sim/commands/incident/incident_facts.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "sim/commands/incident/incident_people.hpp"
#include "sim/commands/incident/incident_picture.hpp"
#include "sim/commands/incident/incident_result.hpp"
#include "sim/commands/incident/incident_sickness.hpp"
#include "sim/commands/incident/incident_starts.hpp"
#include "sim/run/figures/layout_answer.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_named = 2;  // The number of faults that are described; the others are counted.

void add_latency(const Played& played, const IncidentResult& result, analysis::ShortAnswer& answer) {
  const workload::Timeline& timeline = played.timeline;
  if (timeline.latency.count() == 0) return;
  const std::optional<Duration> usual = usual_latency(played);
  answer.lines.push_back({"Latency", "the p99 latency is " + analysis::time_said(seconds(timeline.latency.quantile(0.99))) + " over the whole simulation" +
                                         (usual ? ", compared with " + analysis::time_said(seconds(*usual)) + " before the fault" : std::string())});
  if (!result.recovery_words.empty()) answer.lines.push_back({"Recovery", result.recovery_words});
}

std::string outage_words(const std::vector<OutageStatement>& outages) {
  std::string words;
  for (const OutageStatement& outage : outages) {
    if (!words.empty() && outage.about == OutageStatement::About::cluster)
      words += ". The longest complete outage lasts " + analysis::time_said(seconds(outage.length())) + ", starting at " + clock_text(outage.from);
    else
      words += (words.empty() ? "" : ". Also, ") + outage.words + (outage.why.empty() ? "" : ". This happens because " + outage.why);
  }
  return words.empty() ? "none that lasts a second or more" : words;
}

// The longest outage of a partition, unless the line about the outage names it.
void add_stop(const IncidentResult& result, const std::vector<OutageStatement>& outages, analysis::ShortAnswer& answer) {
  if (result.stopped.value.value_or(0) <= 0 || std::ranges::count(outages, OutageStatement::About::partitions, &OutageStatement::about) > 0) return;
  const IncidentResult::Figure& stopped = result.stopped;
  answer.lines.push_back({"Stopped", (result.has_leader ? "writes stop for " : "there is no leader for ") + stopped.text +
                                         (stopped.note.empty() ? "" : " (" + stopped.note + ')')});
}

// Adds a line about acknowledged data that is lost.
void add_lost_data(const Played& played, analysis::ShortAnswer& answer) {
  bool restores = false;
  for (const world::Step& step : played.record.steps) {
    restores = restores || step.procedure == world::Step::Of::restore;
    if (step.cluster == played.incident.cluster && step.what == world::Step::What::restored)
      answer.lines.push_back({"Data loss", "the last " + analysis::time_said(seconds(step.backup_age)) + " of data, because operators restore a backup"});
  }
  if (restores) return;
  const std::uint64_t entries = lost_acknowledged(played);
  const std::string lost = analysis::number_of(entries, replica_words(played).record, replica_words(played).records);
  const std::optional<std::string> emptied = emptied_partitions_words(played);
  if (entries > 0)
    answer.lines.push_back({"Data loss", empty_start_words(played).value_or(emptied ? lost + ": " + *emptied : lost)});
  else if (emptied)
    answer.lines.push_back({"Data loss", *emptied});
}

// "457 by back pressure", and how many of them were rejected while the cluster answered nothing.
std::string rejected_words(const Played& played, const Gap& gap) {
  using workload::Rejected;
  const auto count = [&](Rejected reason) { return played.timeline.total.rejected[static_cast<std::size_t>(reason)]; };
  std::vector<std::string> parts;
  const auto add = [&](std::uint64_t number, const char* why) {
    if (number > 0)
      parts.push_back((parts.empty() ? analysis::number_of(number, "request is rejected", "requests are rejected") : analysis::grouped(number)) + ' ' + why);
  };
  const std::uint64_t without_quorum = played.timeline.total.without_quorum;
  add(count(Rejected::request_limit), "by back pressure (overload)");
  add(count(Rejected::write_limit), played.options.flow.writes.per_s > 0 ? "by back pressure (write limit)" : "by back pressure (slow exports)");
  add(without_quorum, "because there is no quorum");
  const bool has_lockouts = std::ranges::count(played.record.outages, world::Phase::access, &world::Outage::phase) > 0 || !played.record.lockouts.empty();
  add(count(Rejected::no_leader) - without_quorum, has_lockouts ? "because there is no leader or clients are locked out" : "because there is no leader");
  add(count(Rejected::disk_full), "because a disk is full");
  std::uint64_t in_gap = 0;
  for (const workload::Interval& interval : played.timeline.intervals)
    if (interval.from >= gap.from && interval.to <= gap.to) in_gap += interval.counts.rejected_in_all();
  if (in_gap == 0 || gap.length() < 1s) return analysis::listed(parts);
  const bool is_all = in_gap == played.timeline.total.rejected_in_all();
  return analysis::listed(parts) + ". " + (is_all ? "All" : analysis::grouped(in_gap)) + " of these rejections occur during the outage";
}

void add_retries(const Played& played, analysis::ShortAnswer& answer) {
  if (!played.incident.load.retries.are_made()) return;
  const workload::Counts& all = played.timeline.total;
  if (all.client_retries == 0) return answer.lines.push_back({"Retries", "none"});
  const Amplification times = amplification_of(played.timeline);
  const std::string successes = all.completed_by_retry == all.client_retries
                                    ? "all retried requests succeed in the end"
                                    : analysis::number_of(all.completed_by_retry, "retry succeeds", "retries succeed");
  answer.lines.push_back({"Retries", "clients retry " + analysis::number_of(all.client_retries, "time", "times") + ", and " + successes +
                                         ". With the retries, the load averages " + analysis::fixed(times.overall, 2) +
                                         " times its normal level and peaks at " + analysis::fixed(times.peak, 1) + " times that level"});
}

void add_exports(const Played& played, analysis::ShortAnswer& answer) {
  const std::optional<ExportLag> lag = export_lag(played);
  if (!lag) return;
  const std::string what = lag->stopped > 0ns ? "the exporters stop for " + analysis::time_said(seconds(lag->stopped)) : "the exporters fall behind";
  const std::string drains =
      lag->caught_up
          ? " and drains in " + analysis::time_said(seconds(*lag->caught_up - lag->most_at))
          : " and is still " + analysis::grouped(static_cast<std::uint64_t>(played.timeline.intervals.back().export_backlog)) + " at the end";
  answer.lines.push_back({"Exports", lag->most_records == 0 ? what
                                                            : what + ". The backlog peaks at " +
                                                                  analysis::grouped(static_cast<std::uint64_t>(lag->most_records)) + " records" + drains});
}

// "Operate and login are unavailable for 2 min. Completing jobs is unavailable for 4 s"
void add_capabilities(const Played& played, analysis::ShortAnswer& answer) {
  const std::vector<LostCapability>& all = played.lost_capabilities;
  std::string words;
  for (std::size_t i = 0; i < all.size();) {
    const std::string length = analysis::time_said(seconds(all[i].length));
    std::vector<std::string> names;
    for (; i < all.size() && analysis::time_said(seconds(all[i].length)) == length; ++i)
      names.push_back(all[i].name == "consume" ? "message consumption" : analysis::function_called(all[i].name));
    const std::string sentence = analysis::listed(names) + (names.size() == 1 ? " is" : " are") + " unavailable for " + length;
    words += words.empty() ? sentence : ". " + analysis::capitalized(sentence);
  }
  const bool all_complete = played.timeline.total.completed + static_cast<std::uint64_t>(played.timeline.in_flight) == played.timeline.total.offered;
  if (!words.empty() || (!played.incident.component_stops.empty() && all_complete))
    answer.lines.push_back({"Features", words.empty() ? "all modelled features stay available" : words});
}

void add_lost_writer(const Played& played, analysis::ShortAnswer& answer) {
  if (!services::has_writers(played.world.services)) return;
  const failure::Site site = world::site_of(played.world);
  services::WriterLoss longest;
  for (const failure::ScriptedFault& fault : played.incident.script) {
    const failure::Element place = failure::find_element(site, fault.on).element;
    const failure::Effect effect = failure::effect_of(fault, played.world.modes);
    const auto loss = services::writer_loss(played.world.services, played.incident.cluster, {&place, 1}, effect, fault.duration);
    if (loss && fault.at < played.incident.length && loss->time > longest.time) longest = *loss;
  }
  if (longest.time > 0ns)
    answer.lines.push_back({"Database", "down for " + analysis::time_said(seconds(longest.time)) + ", " + std::string(longest.how())});
}

void add_closed_clients(const Played& played, const Cluster& cluster, analysis::ShortAnswer& answer) {
  const auto has = [&](clients::Cause cause) {
    return played.clients && std::ranges::count(played.clients->obstacles(), cause, &world::Obstacle::cause) > 0;
  };
  if (has(clients::Cause::back_off))
    answer.lines.push_back({"Clients", "some recover later than the servers, because they back off during the outage"});
  if (!has(clients::Cause::gave_up)) return;
  const ClientChoice& choice = product_of(cluster).client;
  const std::string restart = analysis::exact_time_said(seconds(played.options.load.library.redial.restart));
  answer.lines.push_back({"Clients", "give up, and are restarted " + restart + " after the servers return" + (choice.restart_after ? "" : " (assumed)") +
                                         ". To prevent this, " + analysis::plain(remedy_for_giving_up(choice))});
}

}  // namespace

std::string fault_line(const IncidentFault& fault) {
  const std::string length = fault.to >= Instant{end_of_all_runs} ? "is permanent" : "lasts " + analysis::exact_time_said(seconds(fault.to - fault.from));
  return "At " + clock_text(fault.from) + " into the run, " + fault.what + ". The fault " + length + '.';
}

analysis::ShortAnswer answer_of(const Played& played, const Scenario& scenario) {
  const auto& all = played.timeline.total;
  analysis::ShortAnswer answer;
  for (std::size_t f = 0; f < std::min(most_named, played.faults.size()); ++f)
    answer.sentences.push_back(analysis::plain(fault_line(played.faults[f])));
  if (played.faults.size() > most_named)
    answer.sentences.push_back("The script has " + analysis::counted(played.faults.size() - most_named, "more faults") + ".");
  for (const analysis::Alarm& alarm : obstacles_of(scenario, played.world, played.incident.cluster)) answer.alarms.push_back(alarm.text);
  if (const auto alarm = unpinned_alarm(scenario, played.world, played.incident.cluster)) answer.alarms.push_back(alarm->text);
  if (played.delayed > 0)
    answer.sentences.push_back("The disruption budget (operations.maxUnavailable) delays " + analysis::counted(played.delayed, "planned stops") + '.');
  for (const std::string& line : member_step_lines(played)) answer.sentences.push_back(line);
  for (const std::string& line : procedure_lines(played)) answer.sentences.push_back(line);
  if (all.offered == 0) {
    answer.sentences.emplace_back("No client sends a command.");
    return answer;
  }
  answer.lines.push_back({"Completed", completed_words(played, scenario.clusters[played.incident.cluster])});
  const Gap gap = longest_gap(played.timeline);
  if (all.rejected_in_all() > 0) answer.lines.push_back({"Rejected", rejected_words(played, gap)});
  std::vector<std::string> errors;
  if (all.timed_out > 0) errors.push_back(analysis::number_of(all.timed_out, "timeout", "timeouts"));
  if (all.failed > 0)
    errors.push_back(errors.empty() ? analysis::number_of(all.failed, "error", "errors")
                                    : analysis::number_of(all.failed, "other error", "other errors"));
  if (!errors.empty()) answer.lines.push_back({"Errors", analysis::listed(errors)});
  add_retries(played, answer);
  const std::vector<OutageStatement> outages = outage_statements(played, scenario.clusters[played.incident.cluster]);
  if (all.completed == 0)
    answer.alarms.emplace_back("No command completes.");
  else
    answer.lines.push_back({"Outage", outage_words(outages)});
  const IncidentResult result = incident_result(played, scenario.clusters[played.incident.cluster]);
  add_stop(result, outages, answer);
  if (std::string causes = other_causes(played, outages); !causes.empty() && !accepts_no_writes(scenario, played.world, played.incident.cluster)) {
    const bool has_one = std::ranges::any_of(outages, [](const OutageStatement& outage) { return !outage.why.empty(); });
    answer.lines.push_back({has_one ? "Other causes" : "Cause", std::move(causes)});
  }
  if (std::ranges::any_of(played.deployment.partitions, [](const workload::Partition& one) { return std::abs(one.weight - 1) > 0.01; }))
    answer.lines.push_back({"Topics", "this simulation gives all partitions the same load, regardless of their topic's throughput"});
  for (analysis::AnswerLine& line : sickness_lines(played, scenario.clusters[played.incident.cluster])) answer.lines.push_back(std::move(line));
  if (auto members = member_words(played)) answer.lines.push_back({replica_words(played).members, std::move(*members)});
  if (const auto start = longest_start_words(played))
    answer.lines.push_back({"Startup", product_of(scenario.clusters[played.incident.cluster]).words.say("the slowest {broker} restart takes ") + *start});
  add_lost_data(played, answer);
  add_latency(played, result, answer);
  add_lost_writer(played, answer);
  add_exports(played, answer);
  add_capabilities(played, answer);
  add_closed_clients(played, scenario.clusters[played.incident.cluster], answer);
  for (std::string& effect : unmodelled_effects(played, scenario.clusters[played.incident.cluster]))
    answer.lines.push_back({"Not modelled", std::move(effect)});
  return answer;
}

}  // namespace nines::scenarios
