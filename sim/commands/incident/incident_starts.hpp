// The starts of brokers in an incident: how long each took after its stop had ended, and why.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/failure/detail/start.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

struct PlayedStart {
  std::string where;  // The name of what was stopped.
  Instant from;       // The end of the scripted stop.
  failure::Start start;
  bool scans = false;  // The broker has no state to open, and checks its log instead.
  // Why the broker never finishes the snapshot that it needs. Empty if the start ends.
  std::string obstacle{};
};
// Those that begin before the end and take at least `least`, in order of time. Empty for the replay of a run: its faults contain their starts.
std::vector<PlayedStart> played_starts(const Played& played, Duration least);

// Makes the starts that cannot succeed last beyond the incident, so that an update stops at such a broker. A probe may kill every broker
// that starts, or only one that needs a snapshot. The leader may also delete its log faster than a follower receives a snapshot.
void block_hopeless_starts(const Cluster& cluster, Played& played);

// "70 s from 4:50 on: 32 s to load the state, 38 s to replay the log", or "forever from 4:50 on, because ..."
std::string start_words(const PlayedStart& one);

// One sentence for each start of a second or more, in order of time. Only the first few are described.
std::vector<std::string> start_lines(const Played& played);

// The words for the longest start. Absent if none takes a second.
std::optional<std::string> longest_start_words(const Played& played);

}  // namespace nines::scenarios
