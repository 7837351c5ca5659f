// Puts the pods into the zones that the design gives them, and lists the Helm releases that this takes.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/advise/helm/helm_file.hpp"

namespace nines::scenarios {

// The brokers' rules of scheduling, their disks, their disruption budget and their way to each other.
void add_helm_placement(const HelmDesign& design, HelmFile& file);

// The commands that add the chart's repository and install each release. Call it after all programs were added to `file`.
std::vector<std::string> helm_commands(const HelmDesign& design, const std::string& chart_version, const HelmFile& file);

// The names of the pods of brokers in these zones. Empty if the releases have no pod for one of them.
std::vector<std::string> broker_pods(const HelmDesign& design, const std::vector<std::string>& zones);

// Pins the pods of a StatefulSet by volume claims that exist before it does. Each claim has a storage class that allows one zone, and the scheduler
// must follow the claim. `set_name` may be a template. Returns a class for the set's own template; it does not exist, so that no pod starts unpinned.
std::string add_zonal_claims(const HelmDesign& design, const std::string& set_name, const PodZones& zones, const Disk& disk, HelmFile& file);

PodZones zones_in_turn(const NodePool& pool, int pods);                     // Each region has so many pods, which take the pool's zones in turn.
bool shares_zones(const PodZones& zones);                                   // Whether a region has several zones, and several pods in one of them.
std::string zone_label(const HelmDesign& design, const std::string& zone);  // The value of topology.kubernetes.io/zone, or a FILL-IN.

}  // namespace nines::scenarios
