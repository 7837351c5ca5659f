// Collects the findings of a page from one evaluation.
#pragma once

#include <optional>

#include "sim/commands/report/findings.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

// An incident with the scenario in which it is played. Options of `nines incident` may have changed that scenario.
struct StagedIncident {
  Scenario scenario;
  Incident incident;
};

// Only the scenario, its world and its bill. The evaluation must outlive the findings.
Findings with_bill(const Evaluation& evaluation);

// `evaluation` is that of `source`, which must outlive the findings. Without `incident`, shown_incident() chooses one.
Findings findings_of(const Source& source, const Evaluation& evaluation, const Request& request, const std::optional<StagedIncident>& incident, Outcome& outcome);

// Replaces the answer by the one that this version stored for the same design. `stored` needs its provenance, metrics, self-checks and alarms.
void show_stored(analysis::Report stored, const Evaluation& evaluation, Findings& findings);

}  // namespace nines::scenarios
