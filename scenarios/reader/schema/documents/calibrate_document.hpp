// Measurements of a real cluster as a scenario gives them: `calibrate: {cpu: [...]}` or `calibrate: {closedLoop: {...}}`. resolve_calibration.cpp
// derives the costs of an append from them.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

struct CpuRowDocument {
  Written<double> rate, cores;
};
struct LoopRowDocument {
  Written<int> clients;
  Written<double> throughput;
  Written<Duration> latency;
};
struct LoopDocument {
  Written<std::vector<LoopRowDocument>> rows;
  Written<int> replicas;
  Written<Duration> rtt, flush;
  Written<std::int64_t> value;
};
struct CalibrationDocument {
  Written<std::vector<CpuRowDocument>> cpu;
  Written<LoopDocument> closed_loop;
  Written<int> brokers, replication;
  Written<bool> exporting;
  Written<std::string> type;
};

// Reads either `cpu` or `closedLoop` and refuses keys that belong to the other.
struct CalibrationText {
  using Value = CalibrationDocument;
  static bool read(const Node& node, CalibrationDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace nines::scenarios
