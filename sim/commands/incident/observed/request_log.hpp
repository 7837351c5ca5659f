// Reads a log of single requests. Logs can hold secrets, so the result has none of its text, and errors
// quote only times and numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

struct LoggedRequest {
  double sent_s = 0;  // Since the first request.
  double latency_s = 0;
  std::uint32_t client = 0;
  bool has_failed = false;
};

struct RequestLog {
  std::vector<LoggedRequest> requests{};  // By the time of sending. Never empty.
  std::uint32_t clients = 0;              // 0: the log names none.
};

inline constexpr std::size_t request_log_most_bytes = std::size_t{250} << 20;
inline constexpr std::size_t request_log_most_rows = 2'000'000;

// In `columns`, the start is the time of sending, the duration the latency, the end the time of the answer,
// the element the client, and the cause the result.
Result<RequestLog> read_requests_log(std::string saved, const std::string& file,
                                     const IncidentColumns& columns);

}  // namespace nines::scenarios
