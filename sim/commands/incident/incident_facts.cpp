#include "sim/commands/incident/incident_facts.hpp"

#include <algorithm>

#include "models/workload/admission.hpp"
#include "sim/commands/incident/incident_outages.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration calm = 10s;
constexpr Duration least_calm = 5s;    // Enough if the next event comes before `calm` has passed.
constexpr std::uint64_t enough = 100;  // The smallest number of commands from which a 99th percentile is taken.
constexpr double notable_lag_s = 30;   // Twice what a failover makes a new leader export again.

// The share of ended commands that were completed. Nothing if no command ended and none was in progress.
std::optional<double> answered(const workload::Interval& interval) {
  const workload::Counts& n = interval.counts;
  const std::uint64_t ended = n.completed + n.rejected_in_all() + n.failed + n.timed_out;
  if (ended > 0) return static_cast<double>(n.completed) / static_cast<double>(ended);
  return interval.in_flight > 0 || n.offered > 0 ? std::optional(0.0) : std::nullopt;
}

// Under a light load, an interval has no answer by chance if its few commands arrive just before its end.
bool is_only_idle(const std::vector<workload::Interval>& all, std::size_t i) {
  constexpr std::int64_t few = 3;
  const workload::Counts& n = all[i].counts;
  return n.rejected_in_all() + n.failed + n.timed_out == 0 && all[i].in_flight <= few && (i == 0 || all[i - 1].in_flight == 0);
}

struct Usual {
  Duration latency;
  double answered = 1;
  std::vector<FailingPeriod> unusual{};  // In order of time.
  Duration unseen{0};                    // Commands can wait for so long without a sign in any interval.
};

std::optional<Usual> usual_of(const Played& played) {
  const auto latency = usual_latency(played);
  if (!latency) return std::nullopt;
  Usual usual{*latency, answered(played.phases.front().of).value_or(1)};
  if (played.options.load.retries.deadline > 0ns) usual.unseen = played.options.load.keep_alive.most;
  if (usual.answered >= 0.99) usual.unusual = failing_periods(played.timeline, played.options.load.timeout);
  std::erase_if(usual.unusual, [](const FailingPeriod& period) { return !period.is_notable(); });
  return usual;
}

// The beginnings and ends of faults, and the end of the incident, in order of time.
std::vector<Instant> events_of(const Played& played) {
  const Instant end = Instant{} + played.incident.length;
  std::vector<Instant> events{end};
  for (const IncidentFault& fault : played.faults) {
    events.push_back(fault.from);
    if (fault.to < end) events.push_back(fault.to);
  }
  std::sort(events.begin(), events.end());
  return events;
}

bool is_normal(const workload::Interval& interval, const Usual& usual) {
  const auto failing = std::partition_point(usual.unusual.begin(), usual.unusual.end(), [&](const Period& one) { return one.to <= interval.from; });
  if (failing != usual.unusual.end() && failing->from < interval.to) return false;
  const auto share = answered(interval);
  // The 90th percentile of a few commands is their maximum, which exceeds the usual 99th percentile by chance.
  const Duration latency = interval.latency.count < enough / 2 ? interval.latency.p50 : interval.latency.p90;
  return !share || (*share > 0 && *share >= 0.9 * usual.answered && latency <= usual.latency);
}

// Returns the first instant from `from` on after which all intervals are normal for the duration `calm`. If `until` comes earlier, all intervals up
// to `until` must be normal, for at least `least_calm`.
std::optional<Instant> normal_from(const std::vector<workload::Interval>& intervals, Instant from, Instant until, const Usual& usual) {
  std::optional<Instant> since;
  for (const workload::Interval& interval : intervals) {
    if (interval.from < from || interval.from >= until) continue;
    if (!is_normal(interval, usual)) {
      since.reset();
      continue;
    }
    if (!since) since = interval.from;
    if (interval.to - *since >= calm + usual.unseen) return since;
  }
  if (since && until - *since < least_calm) return std::nullopt;
  return since;
}

// In all partitions together, and at least those of one command.
double records_written_per_s(const Played& played) {
  const workload::Service& service = played.deployment.service;
  const double commands_per_s = static_cast<double>(played.timeline.total.accepted) / seconds(played.incident.length);
  return service.rounds * workload::records_per_round(service) * std::max(1.0, commands_per_s);
}

}  // namespace

Gap longest_gap(const workload::Timeline& timeline) {
  Gap longest;
  const auto& all = timeline.intervals;
  const auto asked = [&](std::size_t i) { return all[i].in_flight > 0 || all[i].counts.offered > 0; };
  for (std::size_t i = 0; i < all.size();) {
    // An interval without commands belongs to the gap if it lies between two intervals with unanswered commands.
    std::size_t j = i;
    for (std::size_t k = i; asked(i) && k < all.size() && all[k].counts.completed == 0; ++k)
      if (asked(k)) j = k + 1;
    if (j > i && !(j == i + 1 && is_only_idle(all, i)) && all[j - 1].to - all[i].from > longest.length()) {
      longest = {all[i].from, all[j - 1].to, 0ns};
      if (i > 0) longest.blur += all[i - 1].to - all[i - 1].from;
      if (j < all.size()) longest.blur += all[j].to - all[j].from;
    }
    i = std::max(j, i + 1);
  }
  return longest;
}

Amplification amplification_of(const workload::Timeline& timeline) {
  const auto factor = [](const workload::Counts& n) {
    return n.offered > 0 ? 1 + static_cast<double>(n.client_retries) / static_cast<double>(n.offered) : 1;
  };
  Amplification found{.overall = factor(timeline.total)};
  workload::Counts second;
  std::uint64_t most = 0;
  for (const workload::Interval& interval : timeline.intervals) {
    second.add(interval.counts);
    if ((interval.to - Instant{}) % 1s != 0ns && &interval != &timeline.intervals.back()) continue;
    if (second.offered > 0 && second.client_retries > most) {
      most = second.client_retries;
      found.peak = factor(second);
    }
    second = {};
  }
  return found;
}

std::optional<ExportLag> export_lag(const Played& played) {
  using Kind = workload::Change::Kind;
  const workload::Service& service = played.deployment.service;
  if (service.exported <= 0 && service.exporter_s <= 0) return std::nullopt;
  const Instant end = Instant{} + played.incident.length;
  ExportLag lag;
  for (const workload::Change& change : played.options.changes) {
    if (change.kind == Kind::export_stops) lag.stopped += end - change.at;
    if (change.kind == Kind::export_resumes) lag.stopped -= end - change.at;
  }
  const double in_a_second = records_written_per_s(played);
  for (const workload::Interval& interval : played.timeline.intervals) {
    if (interval.export_backlog > 0 && interval.export_backlog >= lag.most_records)
      lag = {lag.stopped, interval.export_backlog, interval.to, std::nullopt};
    else if (!lag.caught_up && static_cast<double>(interval.export_backlog) <= in_a_second && interval.export_backlog < lag.most_records)
      lag.caught_up = interval.to;
  }
  if (lag.stopped == 0ns && static_cast<double>(lag.most_records) <= notable_lag_s * in_a_second) return std::nullopt;
  return lag;
}

double exported_again_s(const Played& played) {
  const auto partitions = static_cast<double>(played.deployment.partitions.size());
  return static_cast<double>(played.timeline.exported_again) * partitions / records_written_per_s(played);
}

std::optional<Duration> usual_latency(const Played& played) {
  if (played.faults.empty() || played.phases.empty()) return std::nullopt;
  const IncidentPhase& before = played.phases.front();
  if (before.to > played.faults.front().from || before.of.latency.count < enough) return std::nullopt;
  return before.of.latency.p99;
}

std::vector<Normality> normal_again(const Played& played) {
  std::vector<Normality> all;
  const std::optional<Usual> usual = usual_of(played);
  if (!usual) return all;
  const Instant end = Instant{} + played.incident.length;
  const std::vector<Instant> events = events_of(played);
  for (std::size_t f = 0; f < played.faults.size(); ++f) {
    for (const bool at_its_end : {false, true}) {
      const Instant from = at_its_end ? played.faults[f].to : played.faults[f].from;
      if (from >= end) continue;
      const Instant until = *std::upper_bound(events.begin(), events.end(), from);
      all.push_back({f, at_its_end, normal_from(played.timeline.intervals, from, until, *usual)});
    }
  }
  return all;
}

std::optional<Instant> normal_after(const Played& played, Instant from) {
  const std::optional<Usual> usual = usual_of(played);
  if (!usual) return std::nullopt;
  for (const Instant until : events_of(played)) {
    if (until <= from) continue;
    if (const auto normal = normal_from(played.timeline.intervals, from, until, *usual)) return normal;
    from = until;
  }
  return std::nullopt;
}

}  // namespace nines::scenarios
