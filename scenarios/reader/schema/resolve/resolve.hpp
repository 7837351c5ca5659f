// Turns a document into a scenario: looks up names, fills in defaults from the catalogues, and reports values that contradict each other. Errors and
// warnings go to the context.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/condition.hpp"
#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// The zones in which a pool has nodes. If a pool has more zones than nodes, some of its zones are empty.
std::vector<std::string> occupied_zones(const NodePool& pool, const topology::Topology& places);
// All pairs of a pool and a zone that has nodes of it, named as in the simulated world: "spot/us-east-1/a".
std::vector<std::string> pool_zones_of(const Scenario& scenario);

const FaultCatalog* find_catalog(const Catalogs& catalogs, std::string_view name);  // The failure catalogue with this name, or null.
std::string mode_text(const failure::Mode& mode);                                   // A description: "stop of a zone, up exponential(...), down ...".

void resolve_topology(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
void resolve_clusters(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
// Fits costs to the user's measurements. They replace the profile's costs, but not those that the scenario sets. The cluster's load must be resolved
// before.
void resolve_calibration(const ClusterDocument& written, const Catalogs& catalogs, const Scenario& scenario, Cluster& cluster, Context& context);
// Sets the cluster's flow control from the scenario, or else from the profile, and explains the source of each value.
void resolve_flow(const std::optional<FlowDocument>& written, const ProfileEntry& entry, Cluster& cluster, Context& context);
void resolve_faults(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
// Adds the faults that the scenario defines for single node pools. They replace the scenario's faults for these pools.
void resolve_pool_faults(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
void resolve_trace(const Written<TraceDocument>& document, Scenario& scenario, Context& context);
void resolve_script(const std::vector<ScriptDocument>& document, const Catalogs& catalogs, std::vector<failure::ScriptedFault>& script,
                    const Scenario& scenario, Context& context);
void resolve_incidents(const std::vector<IncidentDocument>& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
void resolve_expectations(const std::vector<Written<std::string>>& expect, Scenario& scenario, Context& context);
void resolve_costs(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
// Converts an amount to the currency that `costs.convertTo` names. Returns it unchanged if nothing is converted or no rate is known.
cost::Money converted(const Costs& costs, const cost::Money& money);
// Clusters and management must be resolved before.
void resolve_services(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);
void resolve_operations(const Document& document, Scenario& scenario, Context& context);
void resolve_rest(const Document& document, Scenario& scenario, Context& context);

// Calls all functions above in the right order.
void resolve(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);

// Decodes and resolves a tree to which the settings have been applied. Errors, warnings and explanations stay in the context; without errors, the
// scenario is complete except for its explanations and warnings.
Scenario read_tree(const Node& root, const std::string& file, const Catalogs& catalogs, Context& context);

// Adds the warnings that follow from the resolved scenario. read_tree() leaves them out.
void warn_of_design(const Scenario& scenario, Context& context);

// As read_tree(), but also checks the sweep, adds all warnings, and moves warnings and explanations into the scenario. read_scenario() returns this
// result.
Result<Scenario> read_root(const Node& root, const std::string& file, const Catalogs& catalogs, Context& context);

// Applies settings of the command line to the tree. Cities, and short names such as `members`, need the catalogues.
void apply_settings(Node& root, const std::vector<Setting>& settings, Context& context, const Catalogs* catalogs = nullptr);
// Sets one value that is already parsed. Keys that are missing on the path are created, with `place` as their place.
void lay_over(Node& root, std::string_view path, const Node& value, const Place& place, Context& context);
// Applies a setting with the short name 'region', 'machine', 'load' or 'tasks' to all paths that it stands for. Returns false for any other name.
bool lay_shorthand(Node& root, std::string_view path, const Node& value, const Place& place, Context& context);
// Parses a value on one line of YAML. All nodes get the place of the text. Empty if the text is not valid YAML.
std::optional<Node> value_of(const WrittenText& written);

Sweep sweep_of(const SweepDocument& document);
void resolve_sweep(const SweepDocument& document, Scenario& scenario, Context& context);
// Sets every value of every axis in the tree, one at a time, and decodes the result. Reports values that are wrong whatever the other axes say.
void check_axes(const Node& root, const std::vector<Axis>& axes, Context& context, const Catalogs* catalogs = nullptr);
// Parses the sweep's `where` with the types of the values that the context explains. Empty if there is no condition, or if it is wrong.
std::optional<Condition> check_condition(const Sweep& sweep, Context& context);

}  // namespace nines::scenarios
