// The three figures and the verdict of an incident. The terminal and the film both show these values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

struct IncidentResult {
  struct Figure {
    std::optional<double> value{};  // A count, or seconds. It is absent if the incident does not tell.
    std::string text{};             // The value for people: "209", "5 s".
    std::string label{};            // It follows the text: "failed requests".
    std::string note{};
  };
  // The first three are the marks of the board.
  enum class Outcome : std::uint8_t { recovers, slowly, stays_down, unknown };

  Figure failed{};               // Commands that were rejected, got an error or timed out.
  Figure stopped{};              // The longest outage of a partition.
  Figure recovery{};             // From the start of the fault until latency and errors are normal again.
  std::string recovery_words{};  // The same as a line of the answer. It is empty if there is no fault or no command.
  Outcome outcome = Outcome::unknown;
  std::string verdict{};    // "Recovers in 20 s"
  bool has_leader = false;  // The stopped partitions may have had a leader, which accepted no writes.
};

// The film of a replay ends too soon after its outage to judge latency and errors.
enum class RecoveryEnd : std::uint8_t { normal_latency, writable };

// The texts have the nouns "broker" and "partition"; see analysis/report/rewording.hpp.
IncidentResult incident_result(const Played& played, const Cluster& cluster, RecoveryEnd end = RecoveryEnd::normal_latency);

std::string completed_words(const Played& played, const Cluster& cluster);  // "99.6 % of 60,269 process instances"

}  // namespace nines::scenarios
