// Resolves who belongs to a cluster's partitions besides their voters, and the steps of scripts that change it.
#pragma once

#include <vector>

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/documents/incident_document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The cluster must have its profile and its numbers.
void resolve_members(const ClusterDocument& written, Cluster& cluster, Context& context);

// The entries of a script that have `do`, in the order of time. Brokers that go without their partitions are added to `faults` instead.
std::vector<world::MemberStep> resolve_member_steps(const std::vector<ScriptDocument>& script, const Scenario& scenario,
                                                    std::vector<failure::ScriptedFault>& faults, Context& context);

}  // namespace nines::scenarios
