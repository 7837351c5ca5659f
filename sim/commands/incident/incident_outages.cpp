#include "sim/commands/incident/incident_outages.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_causes.hpp"
#include "sim/commands/incident/incident_facts.hpp"
#include "sim/commands/incident/incident_picture.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration least_pause = 10s;  // Between two periods of failures.
constexpr double least_between = 30;   // Commands. If a third of them fails, so many in a row succeed with a chance of 1 in 200,000.
constexpr std::size_t most_numbers = 8;

Duration overlap(const Period& a, const Period& b) { return std::max(Duration{0}, std::min(a.to, b.to) - std::max(a.from, b.from)); }

struct PartitionOutage : Period {
  std::size_t partition = 0;
  world::Phase phase{};
};

// Whether clients from outside were locked out of the whole cluster. Those inside could still write.
bool is_lockout(const world::Outage& outage, const Played& played) {
  const auto covers = [&](const world::Lockout& one) {
    return one.cluster == played.incident.cluster && one.start <= outage.start && outage.end <= one.end;
  };
  return outage.phase == world::Phase::access && std::ranges::any_of(played.record.lockouts, covers);
}

// In order of time. A partition does not stop in a lockout, but it does while its leader refuses calls.
std::vector<PartitionOutage> partition_outages(const Played& played) {
  std::size_t first = 0;
  for (std::size_t c = 0; c < played.incident.cluster; ++c) first += played.world.clusters[c].partitions.size();
  std::vector<PartitionOutage> all;
  for (const world::Outage& outage : played.record.outages) {
    const std::size_t index = outage.partition.index();
    if (index >= first && index < first + played.deployment.partitions.size() && !is_lockout(outage, played))
      all.push_back({{std::max(outage.start, Instant{}), outage.end}, index - first, outage.phase});
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return std::pair(a.from, a.partition) < std::pair(b.from, b.partition); });
  return all;
}

const char* cause_of(world::Phase phase, const Played& played) {
  switch (phase) {
    case world::Phase::election: return "election";
    case world::Phase::quorum:
    case world::Phase::recovery: return "no quorum";
    case world::Phase::pause: return played.world.clusters[played.incident.cluster].writes.waits_for_all ? "replica stalls" : "leader stalls";
    case world::Phase::access: return "leader refuses calls";
    case world::Phase::full_disk: return "disk full";
  }
  return "";
}

// The number of commands that are sent in a period. Those of an interval are taken to be spread evenly over it.
double offered_in(const std::vector<workload::Interval>& intervals, const Period& period) {
  double offered = 0;
  auto one = std::partition_point(intervals.begin(), intervals.end(), [&](const workload::Interval& interval) { return interval.to <= period.from; });
  for (; one != intervals.end() && one->from < period.to; ++one)
    offered += one->per_s(one->counts.offered) * seconds(overlap(period, {one->from, one->to}));
  return offered;
}

// When the commands were sent that timed out in this interval.
Period sent_before_timeout(const workload::Interval& interval, Duration timeout) {
  return {std::max(Instant{}, interval.from - timeout), std::max(Instant{1ns}, interval.to - timeout)};
}

// The failures of each interval with the time in which their commands were sent, in order of that time. These times may overlap.
std::vector<FailingPeriod> failures_by_sending(const std::vector<workload::Interval>& intervals, Duration timeout) {
  std::vector<FailingPeriod> parts;
  for (const workload::Interval& interval : intervals) {
    const workload::Counts& n = interval.counts;
    if (const std::uint64_t refused = n.rejected_in_all() + n.failed; refused > 0)
      parts.push_back({{std::max(Instant{}, std::min(interval.from, interval.to - interval.longest_error)), interval.to}, refused});
    if (n.timed_out > 0) parts.push_back({sent_before_timeout(interval, timeout), n.timed_out});
  }
  std::stable_sort(parts.begin(), parts.end(), [](const Period& a, const Period& b) { return a.from < b.from; });
  return parts;
}

// The commands that were sent during this time and did not fail.
double passing_in(const Period& period, const std::vector<workload::Interval>& intervals, const std::vector<FailingPeriod>& failures) {
  double passing = offered_in(intervals, period);
  for (const FailingPeriod& part : failures)
    if (const Duration shared = overlap(part, period); shared > 0ns)
      passing -= static_cast<double>(part.failed) * seconds(shared) / seconds(part.length());
  return std::max(0.0, passing);
}

bool separates(const std::vector<workload::Interval>& intervals, const Period& pause) {
  return pause.length() >= least_pause && offered_in(intervals, pause) >= least_between;
}

// " for 3 min, from 1:00 on"
// A request that is in flight when a fault begins was sent a moment earlier. The text names the time of that fault.
std::string start_text(const Period& period, const Played& played) {
  const auto follows = [&](const IncidentFault& fault) { return period.from < fault.from && fault.from - period.from < 1s && fault.from < period.to; };
  const auto fault = std::ranges::find_if(played.faults, follows);
  return clock_text(fault != played.faults.end() ? fault->from : period.from);
}

std::string when_words(const Period& period, const Played& played, const char* bound = "") {
  const bool is_open = period.to >= Instant{} + played.incident.length;
  return std::string(" for ") + bound + analysis::time_said(seconds(period.length())) + ", starting at " + start_text(period, played) +
         (is_open ? " and lasting to the end" : "");
}

std::string topics_words(const std::vector<std::size_t>& partitions, const std::vector<std::string>& topics) {
  constexpr std::size_t most_names = 3;
  std::vector<std::string> names;
  for (const std::size_t partition : partitions)
    if (names.empty() || names.back() != topics[partition]) names.push_back(topics[partition]);
  if (names.size() > most_names) names = {names.front(), std::to_string(names.size() - 1) + " more"};
  return " (of " + analysis::listed(names) + ')';
}

// "partitions 1 and 4 (of 6)", "2 of 6 partitions (of orders)" or "all 6 partitions".
std::string partitions_words(const std::vector<std::size_t>& partitions, const Played& played, const analysis::ProductWords& words) {
  const std::size_t all = played.deployment.partitions.size();
  if (partitions.size() == all) return all == 1 ? "the " + words.partition : "all " + words.partitions(all);
  std::string share = analysis::grouped(partitions.size()) + " of " + words.partitions(all);
  if (!played.topics.empty()) return share + topics_words(partitions, played.topics);
  if (partitions.size() > most_numbers) return share;
  std::vector<std::string> numbers;
  numbers.reserve(partitions.size());
  for (const std::size_t partition : partitions) numbers.push_back(std::to_string(partition + 1));
  return words.partition + (numbers.size() == 1 ? " " : "s ") + analysis::listed(numbers) + " (of " + analysis::grouped(all) + ')';
}

// `when` follows the verb: " for 3 min".
std::string stop_words(const std::vector<std::size_t>& partitions, const std::string& when, const Played& played, const analysis::ProductWords& words) {
  const bool moves_on = partitions.size() < played.deployment.partitions.size() && played.incident.load.routing == workload::Routing::free;
  return partitions_words(partitions, played, words) + (partitions.size() == 1 ? " stops" : " stop") + when +
         (moves_on ? ". New instances go to the other " + words.partition + 's' : "");
}

// ", and partition 2 (of 3) is unresponsive". A leader may keep its role and still answer nothing, such as one whose disk hangs.
std::string stalled_words(const Played& played, const Period& period, const analysis::ProductWords& words) {
  constexpr std::uint64_t enough_to_tell = 30;  // Commands that a partition completes on average.
  std::vector<std::uint64_t> completed(played.deployment.partitions.size());
  for (const workload::Interval& interval : played.timeline.intervals)
    if (interval.from >= period.from + 1s && interval.to <= period.to - 1s)
      for (std::size_t p = 0; p < completed.size(); ++p) completed[p] += interval.partitions[p].completed;
  std::vector<std::size_t> stalled;
  for (std::size_t p = 0; p < completed.size(); ++p)
    if (completed[p] == 0) stalled.push_back(p);
  if (stalled.empty() || std::accumulate(completed.begin(), completed.end(), std::uint64_t{0}) < enough_to_tell * completed.size()) return {};
  return ", and " + partitions_words(stalled, played, words) + (stalled.size() == 1 ? " is" : " are") + " unresponsive";
}

// The client library retries until a deadline, so its caller sees only the last attempt.
bool retries_by_itself(const Played& played) { return played.options.load.retries.deadline > 0ns; }

// From the first fault to the end of the last period that has a notable part of the failures. Failures that only the rules of requests.succeeded count
// lie in the outages of partitions. While tokens or keep-alives expire, failures may be so sparse that each is a period of its own; all of these count.
std::optional<Period> time_of_impact(const Played& played) {
  constexpr double notable = 0.1;
  if (played.faults.empty()) return std::nullopt;
  const std::vector<FailingPeriod> periods = failing_periods(played.timeline, played.options.load.timeout);
  double all = 0;
  for (const FailingPeriod& period : periods) all += static_cast<double>(period.failed);
  Period impact{played.faults.front().from, played.faults.front().from};
  const auto is_due_to_timers = [&](const Period& period) {
    const analysis::FailureCause cause = cause_in(played, period);
    return cause == analysis::FailureCause::tokens || cause == analysis::FailureCause::keep_alive;
  };
  for (const FailingPeriod& period : periods)
    if (static_cast<double>(period.failed) >= notable * all || is_due_to_timers(period)) impact.to = std::max(impact.to, period.to);
  for (const PartitionOutage& outage : partition_outages(played))
    if (outage.from <= impact.to + least_pause) impact.to = std::max(impact.to, outage.to);
  // Kafka's producers fail nothing while they wait for a silent leader. They are served when they retry, or wait again if it still leads.
  const Duration patience = played.options.load.keep_alive.most + least_pause;
  const auto all_have_left = [&] { return std::max(impact.from + patience, std::min(impact.to + patience, played.faults.front().to)); };
  for (const workload::Interval& interval : played.timeline.intervals)
    if (retries_by_itself(played) && interval.counts.client_retries > 0 && interval.from < all_have_left())
      impact.to = std::max(impact.to, interval.to);
  return impact;
}

analysis::Cell clock_cell(Instant at) { return {clock_text(at), seconds(at - Instant{})}; }
analysis::Cell length_cell(const Period& period) { return {analysis::human_time(seconds(period.length()), 3), seconds(period.length())}; }

std::vector<FailingPeriod> notable_periods(const Played& played) {
  std::vector<FailingPeriod> periods = failing_periods(played.timeline, played.options.load.timeout);
  std::erase_if(periods, [](const FailingPeriod& period) { return !period.is_notable(); });
  return periods;
}

OutageStatement statement_on(const FailingPeriod& period, const Played& played, const Cluster& cluster) {
  const std::string words = analysis::fixed(100 * period.share, 0) + " % of the " + command_words(cluster) + " fail" + when_words(period, played) +
                            stalled_words(played, period, product_of(cluster).words);
  const analysis::FailureCause cause = cause_in(played, period);
  const bool is_scripted = cause == analysis::FailureCause::full_disks && std::ranges::any_of(played.incident.script, &failure::ScriptedFault::is_of_full_disk);
  return {{period.from, period.to}, OutageStatement::About::commands, words, std::string(is_scripted ? "a disk is full" : words_of(cause).meaning)};
}

}  // namespace

std::optional<StoppedPartitions> stopped_partitions(const Played& played) {
  const std::vector<PartitionOutage> outages = partition_outages(played);
  const auto longest = std::max_element(outages.begin(), outages.end(), [](const Period& a, const Period& b) { return a.length() < b.length(); });
  if (longest == outages.end()) return std::nullopt;
  StoppedPartitions stopped{{longest->from, longest->to}, {}};
  std::map<std::size_t, Duration> down;
  for (const PartitionOutage& outage : outages) down[outage.partition] += overlap(outage, stopped);
  for (const auto& [partition, time] : down) {
    if (2 * time < stopped.length()) continue;
    stopped.partitions.push_back(partition);
    stopped.are_alike = stopped.are_alike && 10 * time >= 9 * stopped.length();
  }
  return stopped;
}

std::vector<FailingPeriod> failing_periods(const workload::Timeline& timeline, Duration timeout) {
  const std::vector<workload::Interval>& intervals = timeline.intervals;
  std::vector<FailingPeriod> periods;
  for (const FailingPeriod& part : failures_by_sending(intervals, timeout)) {
    if (periods.empty() || separates(intervals, {periods.back().to, part.from})) periods.push_back({{part.from, part.to}});
    periods.back().to = std::max(periods.back().to, part.to);
    periods.back().failed += part.failed;
  }
  for (FailingPeriod& period : periods) {
    const auto failed = static_cast<double>(period.failed);
    period.share = failed / std::max(failed, offered_in(intervals, period));
  }
  if (periods.empty()) return periods;
  // The last period is still going on if its failures do not thin out before the end. Commands of the last `timeout` cannot have timed out yet.
  FailingPeriod& last = periods.back();
  const Instant end = intervals.back().to;
  const auto timed_out = std::find_if(intervals.rbegin(), intervals.rend(), [](const auto& one) { return one.counts.timed_out > 0; });
  const bool times_out = timed_out != intervals.rend() && sent_before_timeout(*timed_out, timeout).to > last.from && timeline.in_flight > 0;
  const double expected = last.share * offered_in(intervals, {last.to, times_out ? end - timeout : end});
  constexpr double missing_by_chance = 5;
  if (last.is_notable() && expected < missing_by_chance && intervals.back().to - last.to <= (times_out ? timeout : 0s) + least_pause) last.to = end;
  return periods;
}

std::vector<OutageStatement> outage_statements(const Played& played, const Cluster& cluster) {
  using About = OutageStatement::About;
  std::vector<OutageStatement> all;
  // Clients notice the end of an outage a little later than the partitions do.
  const auto adds_news = [&](const Period& period) {
    return period.length() >= 1s && (all.empty() || period.length() > all.front().length() + std::max<Duration>(2s, all.front().length() / 10));
  };
  if (const Gap gap = longest_gap(played.timeline); gap.length() >= 1s)
    all.push_back(
        {{gap.from, gap.to}, About::cluster, "no request succeeds for " + analysis::time_said(seconds(gap.length())) + ", starting at " + clock_text(gap.from)});
  if (const auto stopped = stopped_partitions(played); stopped && adds_news(*stopped)) {
    const std::string when = when_words(*stopped, played, stopped->are_alike ? "" : "up to ");
    const std::string words = stop_words(stopped->partitions, when, played, product_of(cluster).words);
    all.insert(all.begin(), {{stopped->from, stopped->to}, About::partitions, words});
  }
  const std::vector<FailingPeriod> periods = notable_periods(played);
  const auto worst = std::max_element(periods.begin(), periods.end(), [](const auto& a, const auto& b) { return a.failed < b.failed; });
  // Stopped partitions do not explain failures of commands that can go to the others.
  const bool are_avoided = !all.empty() && all.front().about == About::partitions && played.incident.load.routing == workload::Routing::free;
  if (worst != periods.end() && (adds_news(*worst) || (are_avoided && worst->length() >= least_pause)))
    all.insert(all.begin(), statement_on(*worst, played, cluster));
  return all;
}

std::vector<OutageStatement> failure_statements(const Played& played, const Cluster& cluster) {
  std::vector<OutageStatement> all;
  for (const FailingPeriod& period : notable_periods(played)) all.push_back(statement_on(period, played, cluster));
  return all;
}

std::string other_causes(const Played& played, const std::vector<OutageStatement>& said) {
  constexpr std::size_t most_times = 3;
  std::vector<std::pair<std::string_view, std::vector<std::string>>> causes;
  for (const FailingPeriod& period : notable_periods(played)) {
    if (std::ranges::any_of(said, [&](const OutageStatement& one) { return !one.why.empty() && one.from == period.from; })) continue;
    const std::string_view name = words_of(cause_in(played, period)).name;
    const auto known = std::ranges::find_if(causes, [&](const auto& cause) { return cause.first == name; });
    (known != causes.end() ? *known : causes.emplace_back(name, std::vector<std::string>())).second.push_back(start_text(period, played));
  }
  std::string words;
  for (auto& [name, times] : causes) {
    if (const std::size_t count = times.size(); count > most_times + 1) {
      times.resize(most_times);
      times.push_back(analysis::counted(count - most_times, "later times"));
    }
    words += (words.empty() ? "" : "; ") + std::string(name) + " at " + analysis::listed(times);
  }
  return words;
}

analysis::Table outage_sheet(const Played& played, const std::string& method) {
  analysis::Table sheet{.key = "outages",
                        .title = "When a partition accepted no writes",
                        .method = method + "; longest first",
                        .columns = {{"partition", "partition", "1"}, {"from", "from", "s"}, {"length", "length", "s"}, {"cause", "cause", ""}},
                        .rows = {},
                        .notes = {}};
  std::vector<PartitionOutage> outages = partition_outages(played);
  std::stable_sort(outages.begin(), outages.end(), [](const Period& a, const Period& b) { return a.length() > b.length(); });
  for (const PartitionOutage& outage : outages) {
    const std::size_t number = outage.partition + 1;
    sheet.rows.push_back(
        {{std::to_string(number), static_cast<double>(number)}, clock_cell(outage.from), length_cell(outage), {cause_of(outage.phase, played), {}}});
  }
  return sheet;
}

analysis::Table requests_sheet(const Played& played, const Cluster& cluster, const std::string& method) {
  const workload::Counts& total = played.timeline.total;
  const std::vector<workload::Interval>& intervals = played.timeline.intervals;
  const auto ended = static_cast<double>(total.offered) - static_cast<double>(played.timeline.in_flight);
  double failed = ended - static_cast<double>(total.completed - (retries_by_itself(played) ? 0 : total.completed_by_retry));
  if (played.incident.load.routing == workload::Routing::free) {
    const std::vector<FailingPeriod> failures = failures_by_sending(intervals, played.options.load.timeout);
    const double of_one_partition = (1 - client_rules_of(cluster).free_share) / static_cast<double>(played.deployment.partitions.size());
    for (const PartitionOutage& outage : partition_outages(played))
      if (outage.phase != world::Phase::pause) failed += of_one_partition * passing_in(outage, intervals, failures);
  }
  analysis::Table sheet{
      .key = "requests",
      .title = "Requests, as 'nines run' counts them",
      .method = method + "; first attempts only; job completions missed by stopped partitions are calculated",
      .columns = {{"succeeded", "succeed", "1"}, {"seconds", "time to recover", "s"}, {"share", "fail meanwhile", "1"}, {"cause", "cause", ""}},
      .rows = {},
      .notes = {}};
  if (ended <= 0) return sheet;
  const auto percent = [](double share, int digits) { return analysis::Cell{analysis::fixed(100 * share, digits) + " %", share}; };
  const Period impact = time_of_impact(played).value_or(Period{});
  const double offered = offered_in(intervals, impact);
  sheet.rows.push_back({percent(std::max(0.0, 1 - failed / ended), 2),
                        length_cell(impact),
                        percent(offered > 0 ? std::min(1.0, failed / offered) : 0, 0),
                        {offered > 0 ? std::string(words_of(cause_in(played, impact)).name) : "-"}});
  return sheet;
}

analysis::Table failure_sheet(const Played& played, const std::string& method) {
  analysis::Table sheet{.key = "failures",
                        .title = "When commands failed",
                        .method = method + "; rejections, errors and timeouts, counted at the time the command was sent",
                        .columns = {{"from", "from", "s"},
                                    {"length", "length", "s"},
                                    {"failed", "commands", "1"},
                                    {"share", "of those sent", "1"},
                                    {"cause", "cause", ""}},
                        .rows = {},
                        .notes = {}};
  for (const FailingPeriod& period : failing_periods(played.timeline, played.options.load.timeout))
    sheet.rows.push_back({clock_cell(period.from),
                          length_cell(period),
                          {analysis::grouped(period.failed), static_cast<double>(period.failed)},
                          {analysis::fixed(100 * period.share, 1) + " %", period.share},
                          {std::string(words_of(cause_in(played, period)).name)}});
  return sheet;
}

}  // namespace nines::scenarios
