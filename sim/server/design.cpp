#include "sim/server/design.hpp"

#include <algorithm>
#include <utility>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/text/node.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/run/source/from.hpp"
#include "sim/server/controls/keys.hpp"
#include "sim/server/review/json.hpp"

namespace nines::scenarios::serve {
namespace {

constexpr const char* file_refused = "the page cannot open files. On the command line, start 'nines serve FILE' with a scenario that names this file";

// The reader takes the place of the disk. Catalogues that the start has are found by their paths before it is asked.
Source::Loaded source_of(const SourceFile& file, const Source& start, SharedBasis basis) {
  const auto reader = [start](const std::string& path, std::size_t) -> Result<std::string> {
    if (const auto& trace = start.scenario().trace; trace && trace->file == path) return start.inputs().trace.value().text;
    return fail(Place{}, file_refused);
  };
  return Source::of({.scenario = file, .catalogs = start.inputs().catalogs, .basis = std::move(basis), .reader = reader});
}

// The keys that decide what `from:` imports, in one line.
std::string import_keys_of(const SourceFile& scenario) {
  const Node root = parse_yaml(scenario.text, scenario.name).value_or(Node{});
  std::string keys;
  for (const Node::Entry& entry : root.entries)
    if (is_import_key(entry.key)) keys += entry.key + ": " + entry.value.flow() + ", ";
  return keys;
}

// The load is not among them: the scorecard marks it.
std::vector<AssumedValue> assumed_values_of(const Deployment& deployment) {
  std::vector<AssumedValue> all;
  if (deployment.profile.how.is_assumed()) all.push_back({"product", deployment.profile.value});
  if (deployment.regions_how.is_assumed() && deployment.regions_place.line == 0)
    for (const ImportedRegion& region : deployment.regions) all.push_back({"region", "the region " + region.name});
  for (const auto& [field, count] : {std::pair{"brokers", &deployment.brokers}, {"partitions", &deployment.partitions}, {"replicas", &deployment.replication}})
    if (count->how.is_assumed()) all.push_back({field, analysis::counted(static_cast<std::uint64_t>(count->value), field)});
  for (const ImportedPool& pool : deployment.pools) {
    if (pool.use != PoolUse::brokers) continue;
    const std::string keys = std::string(key_prefix) + "topology.nodePools." + pool.name;
    if (pool.nodes_how.is_assumed()) all.push_back({keys + ".nodes", analysis::counted(static_cast<std::uint64_t>(pool.nodes), "nodes")});
    if (pool.type.how.is_assumed() && !pool.type.value.empty()) all.push_back({"machine", "the machine " + pool.type.value});
    if (deployment.disk_type.how.is_assumed() && !deployment.disk_type.value.empty())
      all.push_back({keys + ".disk.type", "disks of type " + deployment.disk_type.value});
    if (deployment.disk_bytes.how.is_assumed()) all.push_back({keys + ".disk.size", "the size of the disks"});
  }
  return all;
}

Result<OpenDesign> design_with_basis(const SourceFile& file, const Node& from, const Source& start) {
  const Inputs& first = start.inputs();
  if (!first.basis || import_keys_of(file) != import_keys_of(first.scenario))
    return fail(from.place, "the page cannot open files. Paste the Helm values themselves, or start 'nines serve FILE' with this scenario");
  if (const auto source = source_of(file, start, first.basis); !source) return fail(source.error().errors);  // At the lines that the user wrote.
  const auto whole = rewritten(file.text, file.name, {}, "", first.basis.get(), &start.catalogs());
  auto design = whole ? open_design(*whole, start) : fail(whole.error());
  if (!design) return design;
  for (const Error& warning : first.basis->warnings) design->notes.push_back(warning.what.fact);
  if (const std::string assumed = assumptions_said(start).fact; !assumed.empty()) design->notes.push_back("Some inputs are " + assumed + '.');
  const auto deployment = read_with_data(first.basis->files, {}, start.catalogs());
  design->own_files =
      review::json_of(deployment ? review::own_files_of(first.basis->files, *deployment, design->source) : review::OwnFiles{.scenario = design->text()});
  return design;
}

}  // namespace

// Without ImportSettings::access and a reader of neighbours, the import follows no reference.
Result<OpenDesign> imported_design(const std::vector<SourceFile>& files, const Source& start) {
  auto deployment = read_with_data(files, {}, start.catalogs());
  const auto imported = deployment ? imported_scenario(*deployment) : fail(deployment.error());
  if (!imported) return fail(imported.error());
  auto design = open_design(imported->text, start);
  if (!design) return design;
  for (const Error& warning : deployment->warnings) design->notes.push_back(warning.what.fact);
  design->notes.emplace_back("The comments in the scenario's text say which values were imported and which are assumed.");
  design->assumed = assumed_values_of(*deployment);
  design->own_files = review::json_of(review::own_files_of(files, *deployment, design->source));
  return design;
}

Result<OpenDesign> open_design(const std::string& text, const Source& start) {
  const SourceFile file{design_file, text};
  // Under a usual name, such as values.yaml, the text could be taken for a file to which it refers.
  if (is_deployment_file(file, start.catalogs())) return imported_design({{"pasted-text", text}}, start);
  const auto root = parse_yaml(text, design_file);
  if (!root) return fail(root.error());
  if (const Node* from = root->find("from")) return design_with_basis(file, *from, start);
  if (root->find("apiVersion") == nullptr && root->find("kind") == nullptr && root->find("topology") == nullptr)
    return fail(root->place,
                "this is neither a scenario, which begins with 'apiVersion: nines/v1', nor Helm values, manifests or a Compose file of a product "
                "that nines knows");

  auto source = source_of(file, start, nullptr);
  if (!source) {
    const Node* faults = root->find("faults");
    const Node* trace = faults == nullptr ? nullptr : faults->find("trace");
    for (Error& error : source.error().errors)  // The reader does not know where a trace is named.
      if (error.place.file.empty() && trace != nullptr) error.place = trace->place;
    return fail(source.error().errors);
  }
  const std::vector<std::string> allowed = files_named_by(start);
  for (const Incident& incident : source->scenario().incidents)
    if (!incident.arrivals.empty() && std::find(allowed.begin(), allowed.end(), incident.arrivals) == allowed.end())
      return fail(incident.arrivals_place, file_refused);
  return OpenDesign{std::move(*source)};
}

std::vector<std::string> files_named_by(const Source& source) {
  std::vector<std::string> paths;
  for (const SourceFile& file : source.inputs().catalogs) paths.push_back(file.name);
  if (const auto& trace = source.scenario().trace) paths.push_back(trace->file);
  for (const Incident& incident : source.scenario().incidents)
    if (!incident.arrivals.empty()) paths.push_back(incident.arrivals);
  return paths;
}

std::string identity_of(const Source& source) {
  return scenario_hash(parse_yaml(source.inputs().scenario.text, design_file).value_or(Node{}).flow(), {});
}

}  // namespace nines::scenarios::serve
