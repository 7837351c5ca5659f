// Resolves the faults of an incident's script that hit programs next to the brokers: gateways, the secondary storage, identity providers.
#pragma once

#include <vector>

#include "scenarios/reader/schema/documents/incident_document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Adds these faults to the incident's export_stops and component_stops, because the simulation of brokers does not know them. Returns all others.
std::vector<ScriptDocument> take_component_faults(const std::vector<ScriptDocument>& script, const Catalogs& catalogs, const Scenario& scenario,
                                                  Incident& incident, Context& context);

}  // namespace nines::scenarios
