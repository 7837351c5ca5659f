// The faults behind the records of a log: those of single elements, and those that stopped most elements at once.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/reader/import/fit/fit.hpp"

namespace nines::scenarios {

// Faults of different elements that overlap and begin within this time may have one cause.
inline constexpr Duration together_within = std::chrono::minutes{5};

// The faults of a log, sorted by start. Faults of one element do not overlap: a record keeps only the time after the end of earlier ones. Records of
// one cause that overlap or touch are one fault. Records of no length are left out.
std::vector<IncidentRecord> element_faults(std::vector<IncidentRecord> records);

double total_seconds(const std::vector<IncidentRecord>& faults);

// The seconds for which one element was observed, on average.
double observed_seconds(const Exposure& exposure);

// The smallest number that is more than half of the elements.
inline std::uint64_t majority_of(std::uint64_t elements) { return elements / 2 + 1; }

// Whether it matters that the elements fail together. Several clusters are separate systems.
bool has_majority(const Exposure& exposure);

// The share of time in which most elements are down, if each is down for the share `down` independently.
double independent_majority(std::uint64_t elements, double down);

// The scope of a failure mode that hits all elements at once. Empty if the effect has none.
std::optional<failure::Scope> shared_scope(const Exposure& exposure);

struct SortedFaults {
  std::vector<IncidentRecord> single{};  // What remains of the elements' faults outside the shared ones.
  std::vector<IncidentRecord> shared{};  // Times in which most elements were down, as far as chance does not explain them. They name no element.
  double majority_s = 0;                 // All time in which most elements were down.
};

// `faults` come from element_faults().
SortedFaults sort_faults(const std::vector<IncidentRecord>& faults, const Exposure& exposure);

struct FaultGroups {
  std::uint64_t count = 0;
  std::uint64_t largest = 0;  // The most elements in one group.
  double down_s = 0;          // Summed over the elements.
  int line = 0;               // Of the largest group.
};

// The groups of faults that began together. Empty if chance explains their number. `faults` are sorted by start.
std::optional<FaultGroups> groups_beyond_chance(const std::vector<IncidentRecord>& faults, const Exposure& exposure);

}  // namespace nines::scenarios
