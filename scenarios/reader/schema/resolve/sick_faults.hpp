// The scripted faults of a sick broker: how slow it is, and what its product does with a full disk.
#pragma once

#include <optional>
#include <string_view>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/documents/incident_document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

inline constexpr std::string_view full_disk_fault = "full-disk";

// Copies `extraDelay` and `loss` of a script's entry into the fault, if its effect has them.
void resolve_slowness(const ScriptDocument& written, failure::Effect effect, failure::ScriptedFault& fault, Context& context);

struct FullDiskRule {
  FullDiskReaction reaction = FullDiskReaction::stops;
  bool is_assumed = true;
};
// A broker can only reject commands in time if it keeps some space free for them.
FullDiskRule full_disk_rule(const Cluster& cluster);

// Gives each full disk of the incident's script the effect that it has on the broker's product.
void react_to_full_disks(const Scenario& scenario, Incident& incident);

}  // namespace nines::scenarios
