// What a fault did to the requests of a log. A request is disturbed if it failed or waited long. That does
// not depend on the timeout of its client.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/commands/incident/observed/request_log.hpp"

namespace nines::scenarios {

inline constexpr std::uint32_t usual_drill_clients = 12;

// How closely a log watches the cluster.
struct Sampling {
  std::uint32_t clients = usual_drill_clients;
  double period_s = 0.5;      // Between two requests of a client.
  std::uint32_t servers = 1;  // Each client sends its requests to so many servers in turn.

  double round_s() const;  // A client that still uses the victim meets it again within this time.
  double quiet_s() const;  // So long without a disturbed request ends a disturbance.
};

struct DisturbedRequest {
  double sent_s = 0;
  double until_s = 0;  // Its answer, or its client's next request if that is earlier.
  double lost_s = 0;   // The time until that next request, divided by the number of clients.
  bool has_failed = false;
};

struct Disturbance {
  double recovery_s = 0;  // From the fault to the end of the last notable burst that begins during it.
  double lost_s = 0;      // The disturbed share of the requests, multiplied by its duration.
};

// The requests are in order, and their times count from the fault. Only those before `window_s` add to the lost time.
Disturbance disturbance_of(std::span<const DisturbedRequest> requests, const Sampling& sampling,
                           double window_s);

struct Observation {
  std::string doubt{};  // Why the log decides nothing: a sentence. Empty if it is sound.
  Sampling sampling{};
  std::size_t requests = 0, failed = 0, late = 0;  // Of the whole log.
  double late_s = 0;                               // A longer wait is long.
  std::optional<double> fault_at_s{};              // Since the first request.
  double end_s = 0;                                // Of the log, since the fault.
  std::vector<DisturbedRequest> disturbed{};       // Their times count from the fault.
  Disturbance figures{};
  std::optional<double> relapse_s{};  // When a long disturbance began after the recovery.
  double blur_s = 0;        // The recovery may have been so much earlier: a client waited for a timeout.
  bool has_shares = false;  // Clients went on sending while they waited.
  // The only doubt is that the log ends too early, so its figures are lower limits.
  bool is_cut_short = false;
};

// `known` gives the servers of a client, and the number of clients if the log names none.
Observation observation_of(const RequestLog& log, double window_s, std::optional<double> fault_at_s,
                           const Sampling& known);

}  // namespace nines::scenarios
