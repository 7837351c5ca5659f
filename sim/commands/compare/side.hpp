// One of the designs that are compared: its metrics, and the data that a comparison by replication needs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/design_figures.hpp"
#include "analysis/stats/paired.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/compare/detail/design_signature.hpp"

namespace nines::scenarios {

class Source;

// Its name is the scenario's, or what the user typed if several scenarios have the same name. decide() gives the verdict.
struct Side : analysis::DesignFigures {
  std::string operand{};                            // What the user typed. Messages name it as the file if there is no scenario.
  std::vector<analysis::Series::Cluster> series{};  // Downtime by replication; empty if it is not known.
  double horizon_s = 0;                             // The simulated time of one replication.
  std::uint64_t seed = 0;
  std::optional<DesignSignature> signature{};            // Absent if only the metrics are known.
  const Scenario* scenario = nullptr;                    // Null if only the metrics are known.
  bool knows_alarms = true;                              // False for a result of a version that stored none.
  const Source* source = nullptr;                        // The source of `scenario`. With it, the gate finds out what each changed setting affects.
  std::vector<analysis::Expectation> stored_verdicts{};  // Those of `expect:`, for a result without a scenario.
  std::vector<double> stored_loads{};                    // The same for the load of each cluster, in commands a second.
  bool is_evaluated = true;                              // False: it has no metrics. See gate_of_same_model().
};

}  // namespace nines::scenarios
