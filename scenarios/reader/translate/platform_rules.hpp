// The checks of containers, disruption budgets and volumes. They need only the scenario. cannot_work.cpp lists them with their sources.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// One place where a design breaks a rule.
struct Breach {
  Wording words;                     // Whole sentences.
  std::vector<std::string> paths{};  // The scenario's keys that conflict.
  std::string component{};           // Empty for the brokers.
};
using Breaches = std::vector<Breach>;

// A limit of 0 is no limit. A JVM needs memory next to its heap, so a heap must be smaller than the limit.
constexpr bool is_request_too_large(double request, double limit) { return limit > 0 && request > limit; }
constexpr bool is_heap_too_large(double heap, double limit) { return limit > 0 && heap >= limit; }

// The programs of the management cluster count for the first cluster.
Breaches cpu_above_limit(const Scenario& scenario, std::size_t cluster);
Breaches memory_above_limit(const Scenario& scenario, std::size_t cluster);
Breaches heap_above_limit(const Scenario& scenario, std::size_t cluster);

Breaches budget_beyond_quorum(const Scenario& scenario, std::size_t cluster);
Breaches log_on_hard_disks(const Scenario& scenario, std::size_t cluster);
Breaches log_on_network_file_system(const Scenario& scenario, std::size_t cluster);
Breaches storage_without_volumes(const Scenario& scenario, std::size_t cluster);
Breaches history_beyond_disks(const Scenario& scenario, std::size_t cluster);

}  // namespace nines::scenarios
