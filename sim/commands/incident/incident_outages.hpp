// The partial outages of an incident: the partitions that stop, and the periods in which a share of the commands fails.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

struct Period {
  Instant from{}, to{};
  Duration length() const { return to - from; }
};

// The longest outage of a partition, and all partitions that are down for at least half of it.
struct StoppedPartitions : Period {
  std::vector<std::size_t> partitions;  // Ascending, counted from 0 within the cluster.
  bool are_alike = true;                // Each is down for at least nine tenths of the period.
};
std::optional<StoppedPartitions> stopped_partitions(const Played& played);

// A period in which commands fail: they are rejected, get an error or time out. A command that times out counts when its last attempt was sent.
// Failures belong to one period unless 10 s and 30 commands lie between them.
struct FailingPeriod : Period {
  std::uint64_t failed = 0;
  double share = 0;  // Of the commands that were sent in the period.
  // It lasts a second or more, and at least 1 % of the commands fail, and more than one.
  bool is_notable() const { return length() >= 1s && share >= 0.01 && failed > 1; }
};
std::vector<FailingPeriod> failing_periods(const workload::Timeline& timeline, Duration timeout);

// One of the statements about an incident's outage.
struct OutageStatement : Period {
  enum class About : std::uint8_t { cluster, partitions, commands } about = About::cluster;
  std::string words;  // "2 of 6 partitions stop for 3 min, from 1:00 on (numbers 1 and 4)"
  std::string why{};  // Only of commands: "clients stay with a silent server until their keep-alive ends".
};
// The longest time without any answer, the longest outage of partitions, and the period with the most failed commands. The last two are left out
// unless they last clearly longer than those before them. The longest statement comes first; none is about less than a second.
std::vector<OutageStatement> outage_statements(const Played& played, const Cluster& cluster);
// A statement about each notable period in which commands fail, in the order of time.
std::vector<OutageStatement> failure_statements(const Played& played, const Cluster& cluster);
// "election at 0:20 and 3:10; overload at 5:00", of the notable periods whose cause no statement of `said` has. May be empty.
std::string other_causes(const Played& played, const std::vector<OutageStatement>& said);

// `method` says how the history was simulated.
analysis::Table outage_sheet(const Played& played, const std::string& method);
analysis::Table requests_sheet(const Played& played, const Cluster& cluster, const std::string& method);  // As requests.succeeded.
analysis::Table failure_sheet(const Played& played, const std::string& method);

}  // namespace nines::scenarios
