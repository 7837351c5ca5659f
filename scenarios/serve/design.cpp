#include "scenarios/serve/design.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/import/forms.hpp"
#include "scenarios/import/from.hpp"
#include "scenarios/run/source/catalog_files.hpp"
#include "scenarios/schema/basis.hpp"
#include "scenarios/schema/documents/from_document.hpp"
#include "scenarios/schema/rewrite.hpp"
#include "scenarios/text/node.hpp"

namespace nines::scenarios::serve {
namespace {

Error file_refused(const Place& place) {
  return {place, "the page cannot open files. Start 'nines serve FILE' with a scenario that names this file"};
}

// The keys that decide what `from:` imports, in one line.
std::string import_keys_of(const SourceFile& scenario) {
  const Node root = parse_yaml(scenario.text, scenario.name).value_or(Node{});
  std::string keys;
  for (const Node::Entry& entry : root.entries)
    if (is_import_key(entry.key)) keys += entry.key + ": " + entry.value.flow() + ", ";
  return keys;
}

// Without ImportSettings::access and a reader of neighbours, the import follows no reference.
Result<OpenDesign> imported_design(const SourceFile& file, const Source& start) {
  auto deployment = read_deployment({file}, {}, start.catalogs());
  const auto imported = deployment ? imported_scenario(*deployment) : fail(deployment.error());
  if (!imported) return fail(imported.error());
  auto design = open_design(imported->text, start);
  if (!design) return design;
  for (const Error& warning : deployment->warnings) design->notes.push_back(warning.what);
  design->notes.emplace_back("The comments in the scenario's text say which values were imported and which are assumed.");
  return design;
}

Result<OpenDesign> design_with_basis(const SourceFile& file, const Node& from, const Source& start) {
  const Inputs& first = start.inputs();
  if (!first.basis || import_keys_of(file) != import_keys_of(first.scenario))
    return fail(from.place, "the page cannot open files. Paste the Helm values themselves, or start 'nines serve FILE' with this scenario");
  // This reports mistakes at the lines that the user wrote.
  const auto scenario = read_scenario(file, first.basis.get(), start.catalogs(), {});
  const auto whole = scenario ? rewritten(file.text, file.name, {}, "", first.basis.get(), &start.catalogs()) : fail(scenario.error());
  auto design = whole ? open_design(*whole, start) : fail(whole.error());
  if (!design) return design;
  for (const Error& warning : first.basis->warnings) design->notes.push_back(warning.what);
  if (const std::string assumed = assumptions_said(start); !assumed.empty()) design->notes.push_back("Some inputs are " + assumed + '.');
  return design;
}

}  // namespace

Result<OpenDesign> open_design(const std::string& text, const Source& start) {
  const SourceFile file{design_file, text};
  if (is_deployment_file(file, start.catalogs())) return imported_design({"values.yaml", text}, start);
  const auto root = parse_yaml(text, design_file);
  if (!root) return fail(root.error());
  if (const Node* from = root->find("from")) return design_with_basis(file, *from, start);

  const std::vector<std::string> allowed = files_named_by(start);
  Errors errors;
  const auto check = [&](const std::string& path, const Place& place) {
    if (std::find(allowed.begin(), allowed.end(), path) == allowed.end()) errors.push_back(file_refused(place));
  };
  for (const CatalogPath& named : catalog_paths(file, {})) check(named.path, named.place);
  if (!errors.empty()) return fail(std::move(errors));
  Inputs inputs{.scenario = file, .trace = start.inputs().trace, .catalogs = start.inputs().catalogs};
  inputs.reader = [](const std::string&, std::size_t) -> Result<std::string> { return fail(Errors{file_refused({})}); };
  auto catalogs = read_catalog_files(catalog_paths(file, {}), inputs);
  if (!catalogs) return fail(catalogs.error().errors);
  inputs.catalogs = std::move(*catalogs);

  auto scenario = read_scenario(file, nullptr, *catalogs_with(embedded_catalogs(), inputs.catalogs), {});
  if (!scenario) return fail(scenario.error());
  if (const auto& trace = scenario->trace; trace && (!start.scenario().trace || start.scenario().trace->file != trace->file))
    errors.push_back(file_refused(trace->place));
  for (const Incident& incident : scenario->incidents)
    if (!incident.arrivals.empty()) check(incident.arrivals, incident.arrivals_place);
  if (!errors.empty()) return fail(std::move(errors));
  auto source = Source::of(std::move(*scenario), std::move(inputs), {}, embedded_catalogs());
  if (!source) return fail(source.error().errors);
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
