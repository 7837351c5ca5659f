// What `nines fit` answers: the failure modes for a log, how well they give its downtime back, and the catalogue's rates updated by it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/fit/fit.hpp"
#include "scenarios/reader/logs/incident_log.hpp"

namespace nines::scenarios {

struct FitRequest {
  enum class Rates : std::uint8_t { own, updated };  // A log without faults always gets updated rates.
  std::string name;                                  // Of the log, for comments and sources.
  LogCoverage coverage{};
  std::optional<failure::Scope> scope{};  // Empty: cluster for a log of whole systems, else node.
  failure::Effect effect = failure::Effect::stop;
  Rates rates = Rates::own;
  std::string catalog_name{};
  std::vector<failure::Mode> catalog{};
};

// Seconds in the window of the log.
struct FitDowntime {
  double elements_s = 0;  // Summed over the elements.
  double majority_s = 0;  // The time in which more than half of them are down. 0 for a single element and for whole clusters.
};

struct LogFit {
  std::string yaml;
  FitDowntime of_log, of_modes;
  Errors warnings;
};

// A warning says by how much the modes miss the log's downtime if they miss it by more than this share.
inline constexpr double fit_tolerance = 0.15;

// The elements and the window, from the log or else from the user. A log of a single system has one element.
LogCoverage coverage_of(const IncidentLog& log, const LogCoverage& stated);

// coverage_of() must know both the elements and the window.
Result<LogFit> fit_log(const IncidentLog& log, const FitRequest& request);

}  // namespace nines::scenarios
