// The results of points in a binary format. Texts that occur repeatedly, such as names of metrics, units and methods, are written once.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/report.hpp"
#include "models/base/bytes.hpp"

namespace nines::scenarios {

struct Row {
  std::uint64_t point = 0;
  std::uint64_t replications = 0;  // 0 if the point was solved.
  double years = 0;                // The simulated years.
  std::string fingerprint;         // The fingerprint of the simulated histories.
  analysis::Metrics metrics;
  std::vector<analysis::Expectation> expectations;
  std::vector<std::string> warnings;
  std::vector<analysis::Alarm> alarms{};
  bool operator==(const Row&) const = default;
};

// The downtime of the cluster with the most downtime. If there is no value, the upper limit is compared. Null if no cluster has a downtime.
const analysis::Metric* most_down(const analysis::Metrics& metrics);

// Writes rows in sequence.
class RowWriter {
 public:
  void add(const Row& row);
  std::string take() { return bytes_.take(); }

 private:
  void add(const std::string& text);
  void add(const analysis::Metric& metric);
  ByteWriter bytes_;
  std::map<std::string, std::uint64_t, std::less<>> texts_;
};

// Returns false if the bytes have another format. Rows before the first invalid byte are passed to `to` anyway.
bool read_rows(std::string_view bytes, const std::function<void(Row&&)>& to);

}  // namespace nines::scenarios
