// Everything that the page shows of one scenario: its answer, the causes of its downtime, its bill, and an incident under load.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/report/book.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/explain/explain.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

class Source;

struct Findings {
  analysis::Report report;
  const Scenario* scenario = nullptr;  // Null if only the metrics are known. Then all members below are empty.
  world::Options world;
  analysis::Book causes;
  std::vector<analysis::Table> bill;       // Empty if the scenario has no prices.
  std::vector<std::string> not_billed;     // "people", "licences"
  std::optional<Played> incident;          // Absent if there is no load, or too much of it for a short simulation.
  std::vector<std::string> commands;       // They repeat the answer.
  std::string version_note{};              // For a result of another version: says whose figures the page shows.
  std::shared_ptr<const Source> source{};  // Of the scenario, if it is known.
};

// The incident that the page shows: the scenario's first, or the loss of a zone. Absent if it has more commands than can be simulated in a second.
std::optional<Incident> shown_incident(const Scenario& scenario);

}  // namespace nines::scenarios
