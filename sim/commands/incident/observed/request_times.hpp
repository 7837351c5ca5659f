// Reads the times and latencies of a log of requests. All cells of a column together decide its format.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

struct RequestColumn {
  std::size_t index = 0;  // Errors name a column by its number, because they quote no text of the log.
  std::string name{};
  std::vector<std::string> cells{};  // One for each request.
};

struct RequestCells {
  std::string file{};
  char separator = ',';
  std::vector<int> lines{};  // One for each request.
  RequestColumn sent{};
  RequestColumn answer{};         // The latency, or the time of the answer.
  bool is_answer_a_time = false;  // The log has a start and an end for each request.
  std::string latency_unit{};     // The unit of latencies that are bare numbers. Empty if it is unknown.
};

struct RequestTimes {
  std::vector<double> sent_s{};     // Since the first request, in the order of the file.
  std::vector<double> latency_s{};  // 0 for an empty cell.
};

// Uses `dates` and `decimal` of `columns`. Fails at the first wrong cell, and if a format remains open.
Result<RequestTimes> request_times(const RequestCells& cells, const IncidentColumns& columns);

}  // namespace nines::scenarios
