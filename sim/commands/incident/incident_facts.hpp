// The main results of an incident's timeline: the longest gap without an answer, when latency and errors were normal again, retries, and the backlog of exports.
#pragma once

#include <optional>
#include <vector>

#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// The longest time in which commands were in progress and none was completed, in whole intervals of the timeline.
struct Gap {
  Instant from{}, to{};
  Duration blur{0};  // The gap may be longer by up to this much: the total length of the two intervals next to it.
  Duration length() const { return to - from; }
};
Gap longest_gap(const workload::Timeline& timeline);

// When latency and errors were normal again after a fault began or ended. Normal means that two conditions hold for ten seconds in each interval:
// 90 % of the completed commands are as fast as 99 % were before the first fault, and the share of completed commands is at least nine tenths of the
// share before. In an interval with fewer than 50 commands, half of them are enough. An interval without any completed command is not normal. Nor is
// one in a notable FailingPeriod, unless more than 1 % of the commands failed before the first fault.
struct Normality {
  std::size_t fault = 0;        // An index into Played::faults.
  bool at_its_end = false;      // True: measured from the end of the fault. False: from its beginning.
  std::optional<Instant> from;  // Absent if they were not normal again before the next event or the end of the incident.
};
std::optional<Duration> usual_latency(const Played& played);  // The 99th percentile before the first fault; absent if there were too few commands.
std::vector<Normality> normal_again(const Played& played);    // Has an element for each beginning and each end of a fault within the incident.
// The first time from `from` on at which they are normal, also if further faults begin or end before it.
std::optional<Instant> normal_after(const Played& played, Instant from);

// How retries multiply the load: all attempts of clients, divided by their first attempts.
struct Amplification {
  double overall = 1;
  double peak = 1;  // In the second with the most retries.
};
Amplification amplification_of(const workload::Timeline& timeline);

// How far the exports fall behind.
struct ExportLag {
  Duration stopped{0};               // The total time in which the secondary storage accepted nothing.
  std::int64_t most_records = 0;     // The largest backlog.
  Instant most_at{};                 // When the backlog was largest.
  std::optional<Instant> caught_up;  // When, after that, no more than a second of the load's records waited. Absent: not before the end.
};
// Absent if exports never stop and the backlog never exceeds the records that are written in 30 seconds.
std::optional<ExportLag> export_lag(const Played& played);

// The time in which a partition writes as many records as a new leader exported again, at the mean load of the incident.
double exported_again_s(const Played& played);

}  // namespace nines::scenarios
