#include "sim/run/source/from.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

#include "scenarios/reader/import/cities.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/file_settings.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/file_digest.hpp"
#include "sim/run/source/catalog_files.hpp"

namespace nines::scenarios {
namespace {

using FromFiles = tl::expected<std::vector<SourceFile>, LoadFailure>;

// The import names the options of `nines import`. A scenario has keys for them.
std::string in_keys_of_a_scenario(std::string text) {
  static constexpr std::pair<const char*, const char*> keys[] = {{"--chart-version", "'chartVersion'"},
                                                                 {"--zones", "'zones'"},
                                                                 {"--nodes", "'nodes'"},
                                                                 {"--region", "'region'"},
                                                                 {"--machine", "'machine'"},
                                                                 {"--profile kafka-4", "'cluster: {profile: kafka-4}'"}};
  for (const auto& [option, key] : keys) boost::algorithm::replace_all(text, option, key);
  return text;
}

Errors for_a_scenario(Errors errors, const std::string& file) {
  for (Error& error : errors) {
    error.what = error.what.changed(in_keys_of_a_scenario);
    if (error.place.file.empty()) error.place = {file, 0, 0};
  }
  return errors;
}

Result<ImportSettings> import_settings_of(const FromDocument& from, const Catalogs& catalogs) {
  ImportSettings settings{.machine = *from.machine};
  Errors errors;
  if (from.zones.given) settings.zones = *from.zones;
  if (from.nodes.given) settings.nodes = *from.nodes;
  if (from.machine.given && !is_place_name(*from.machine)) errors.push_back({from.machine.place, "expected a machine type such as m6i.xlarge"});
  for (const Written<std::string>& region : from.regions) {
    if (!is_place_name(*region)) errors.push_back({region.place, "expected the name of a region, such as us-east-1"});
    if (std::count(settings.regions.begin(), settings.regions.end(), *region) > 0) errors.push_back({region.place, "this region is named twice"});
    settings.regions.push_back(*region);
  }
  if (from.chart_version.given) {
    const auto release = known_release(*from.chart_version, catalogs);
    if (!release) errors.push_back({from.chart_version.place, release.error().front().what});
    settings.chart_version = release.value_or("");
    settings.exact_chart = *from.chart_version;
  }
  if (!errors.empty()) return fail(std::move(errors));
  return settings;
}

// The values of these keys in the scenario and in the settings.
std::vector<Setting> options_of(const FromDocument& from, const std::vector<Setting>& settings) {
  std::vector<Setting> options;
  if (!from.regions.empty()) options.push_back({"region", *from.regions.front()});
  if (from.zones.given) options.push_back({"zones", std::to_string(*from.zones)});
  for (const Setting& setting : settings)
    if (is_import_key(setting.path)) options.push_back({setting.path, setting.value});
  return options;
}

FromFiles read_from_files(const FromDocument& from, const Inputs& inputs) {
  std::vector<SourceFile> files;
  Errors errors;
  ImportSize size;
  for (const Written<std::string>& named : from.files) {
    std::string path = catalog_location({"from", *named, named.place}, inputs);
    if (path == "-") path = "./-";
    auto text = inputs.read_file(path, most_import_bytes);
    if (!text) {
      errors.push_back({named.place, text.error().front().what});
      continue;
    }
    files.push_back({std::filesystem::path(path).lexically_normal().string(), as_utf8(std::move(*text))});
    if (const auto added = size.add(files.back()); !added)
      return tl::unexpected(LoadFailure{LoadFailure::Kind::invalid, {{named.place, added.error().front().what}}, {inputs.scenario}});
  }
  if (!errors.empty()) return tl::unexpected(LoadFailure{LoadFailure::Kind::unreadable, std::move(errors), {inputs.scenario}});
  if (!std::all_of(files.begin(), files.end(), has_no_values)) std::erase_if(files, has_no_values);
  return files;
}

std::vector<BasisLine> basis_lines_of(const ImportedScenario& imported) {
  std::vector<BasisLine> lines;
  lines.reserve(imported.hows.size());
  for (std::size_t i = 0; i < imported.hows.size(); ++i)
    lines.push_back({imported.sources[i], in_keys_of_a_scenario(imported.hows[i]), imported.hows[i].is_assumed()});
  return lines;
}

std::optional<SourceFile> neighbour_in(const Inputs& inputs, const std::string& file, const std::string& path) {
  if (!inputs.reader) return neighbour_on_disk(file, path);
  const auto name = path_of_neighbour(file, path);
  if (!name) return std::nullopt;
  auto text = inputs.reader(*name, Limits{}.bytes);
  return text && text->size() <= Limits{}.bytes ? std::optional(SourceFile{*name, as_utf8(std::move(*text))}) : std::nullopt;
}

bool gives_load(const SourceFile& scenario, const std::vector<Setting>& settings) {
  const auto is_load = [](const Setting& setting) { return setting.path == "load" || setting.path.starts_with("cluster.load"); };
  const auto root = parse_yaml(scenario.text, scenario.name);
  const Node* cluster = root ? root->find("cluster") : nullptr;
  return std::any_of(settings.begin(), settings.end(), is_load) || (root && root->find("load") != nullptr) ||
         (cluster != nullptr && cluster->find("load") != nullptr);
}

// The profile decides which programs are the brokers, so the import must know it.
std::string profile_asked_for(const SourceFile& scenario, const std::vector<Setting>& settings) {
  const auto root = parse_yaml(scenario.text, scenario.name);
  std::string profile = root ? text_below(*root, {"cluster", "profile"}) : "";
  for (const Setting& setting : settings)
    if (setting.path == "cluster.profile") profile = setting.value;
  return profile;
}

// The parts of a basis that an outline has too. `files` also receives those that the deployment refers to.
void take_files(Deployment& deployment, std::vector<SourceFile>& files, Basis& basis) {
  basis.missing = for_a_scenario(std::move(deployment.missing), files.front().name);
  files.insert(files.end(), deployment.followed_files.begin(), deployment.followed_files.end());
  basis.release = deployment.version.value;
  basis.release_place = deployment.version.place;
  basis.values = std::move(deployment.values);
  basis.servers = deployment.servers;
  basis.files = files;
  for (const SourceFile& file : files) basis.digests.push_back(file_digest(file.text));
}

Basis basis_of_outline(Deployment outline, Errors limits, std::vector<SourceFile>& files, const Catalogs& catalogs) {
  Basis basis;
  basis.limits = for_a_scenario(std::move(limits), files.front().name);
  basis.settings = file_settings(outline, {}, catalogs);
  take_files(outline, files, basis);
  return basis;
}

// `files` also receives the files that they name. At a limit of the model, the result is an outline.
Result<Basis> import_basis(std::vector<SourceFile>& files, const FromDocument& from, const Inputs& inputs, const std::vector<Setting>& changes,
                           const Catalogs& catalogs, const ListFolder& list_folder) {
  auto settings = import_settings_of(from, catalogs);
  if (!settings) return fail(settings.error());
  FileAccess access = inputs.reader ? FileAccess{inputs.reader, list_folder} : access_to_disk();
  access.scenario_folder = inputs.folder;
  settings->access = &access;
  if (profile_asked_for(inputs.scenario, changes) == kafka_partitions_profile) settings->profile = kafka_partitions_profile;
  const std::vector<SourceFile> named = files;
  const auto read_neighbour = [&](const std::string& file, const std::string& path) {
    auto neighbour = neighbour_in(inputs, file, path);
    if (neighbour && std::ranges::count(files, neighbour->name, &SourceFile::name) == 0) files.push_back(*neighbour);
    return neighbour;
  };
  auto deployment = read_with_cities(*settings, catalogs, [&](const ImportSettings& with_names) {
    files = named;
    return inputs.means_data ? read_with_data(named, with_names, catalogs, read_neighbour) : read_deployment(named, with_names, catalogs, read_neighbour);
  });
  if (!deployment && deployment.error().front().is_limit) {
    files = named;
    auto outline = read_outline(named, *settings, catalogs, read_neighbour);
    if (outline) return basis_of_outline(std::move(*outline), std::move(deployment.error()), files, catalogs);
    deployment.error().insert(deployment.error().end(), outline.error().begin(), outline.error().end());
  }
  if (deployment) deployment->is_load_given = gives_load(inputs.scenario, changes);
  auto imported = deployment ? imported_scenario(*deployment) : fail(deployment.error());
  if (!imported) return fail(for_a_scenario(std::move(imported.error()), files.front().name));
  Basis basis;
  basis.lines = basis_lines_of(*imported);
  basis.settings = file_settings(*deployment, imported->sources, catalogs);
  basis.text = std::move(imported->text);
  basis.warnings = for_a_scenario(std::move(deployment->warnings), files.front().name);
  basis.chart_version = deployment->chart_version;
  basis.stores = deployment->stores;
  basis.stores_of_any_release = deployment->stores_of_any_release;
  basis.has_budget = deployment->max_unavailable.is_given;
  basis.cannot_shrink = deployment->cannot_shrink;
  basis.cannot_grow = deployment->cannot_grow;
  basis.is_replication_assumed = deployment->replication.how.is_assumed();
  basis.has_own_nodes = deployment->has_own_nodes;
  basis.topics = std::move(deployment->topics);
  take_files(*deployment, files, basis);
  return basis;
}

SourceFile scenario_naming(const std::string& file) {
  const Node name{.kind = Node::Kind::scalar, .quoted = true, .place = {}, .text = basename_of(file), .entries = {}};
  return {file, "apiVersion: nines/v1\nkind: Scenario\nfrom: " + name.written() + '\n'};
}

// Without the files, the import cannot be repeated with other options.
Errors options_not_in(const Basis& stored, const std::vector<Setting>& settings) {
  Errors errors;
  for (const Setting& setting : settings) {
    const auto is_it = [&](const Setting& option) { return option.path == setting.path && option.value == setting.value; };
    const bool needs_files = is_import_key(setting.path) && !is_short_name(setting.path);
    if (needs_files && std::none_of(stored.options.begin(), stored.options.end(), is_it))
      errors.push_back({{fmt::format("--set {}={:.200}", setting.path, setting.value), 0, 0},
                        "a stored result contains the imported scenario, but not the files. Set this on the original scenario instead"});
  }
  return errors;
}

// Up to 0.4.0, `from:` meant only Kafka's controllers. A scenario whose own keys fit only them stays valid.
Inputs or_only_controllers(Inputs whole, Inputs given, const std::vector<Setting>& settings, const Catalogs& catalogs, const ListFolder& list_folder) {
  if (Source::of(whole, settings, catalogs)) return whole;
  given.means_data = false;
  auto controllers = with_basis(std::move(given), settings, catalogs, list_folder);
  return controllers && Source::of(*controllers, settings, catalogs) ? std::move(*controllers) : std::move(whole);
}

}  // namespace

Wording assumptions_said(const Source& source) {
  const Basis* basis = source.inputs().basis.get();
  if (basis == nullptr) return {};
  Context ignored;
  return assumptions_said(scenario_tree(source.inputs().scenario, basis, source.settings(), &source.catalogs(), ignored).value_or(Node{}), *basis);
}

bool is_deployment_file(const SourceFile& file, const Catalogs& catalogs) {
  if (!describes_deployment(form_of(file, catalogs))) return false;
  const auto root = parse_yaml(file.text, file.name);
  const Node* kind = root ? root->find("kind") : nullptr;
  return !root || (root->find("from") == nullptr && (kind == nullptr || kind->text != "Scenario"));
}

tl::expected<Inputs, LoadFailure> with_basis(Inputs inputs, const std::vector<Setting>& settings, const Catalogs& catalogs,
                                             const ListFolder& list_folder, std::span<const std::string> others) {
  std::vector<SourceFile> files;
  if (is_deployment_file(inputs.scenario, catalogs)) {
    files.push_back({inputs.scenario.name, as_utf8(std::move(inputs.scenario.text))});
    inputs.scenario = scenario_naming(inputs.scenario.name);
  }
  inputs.means_data = inputs.means_data && profile_asked_for(inputs.scenario, settings).empty();
  const bool is_written_by_user = files.empty();
  const auto invalid = [&](Errors errors) {
    for (SourceFile& file : files) file.text.clear();  // See with_files_of().
    files.push_back(inputs.scenario);
    return tl::unexpected(LoadFailure{LoadFailure::Kind::invalid, std::move(errors), std::move(files)});
  };
  const auto from = read_from_document(inputs.scenario, settings);
  if (!from) return invalid(from.error());
  if (!*from) {
    inputs.basis.reset();
    return inputs;
  }
  if (inputs.basis) {
    if (Errors errors = options_not_in(*inputs.basis, settings); !errors.empty()) return invalid(std::move(errors));
    return inputs;
  }
  if (files.empty() || !others.empty() || std::any_of(settings.begin(), settings.end(), [](const Setting& setting) { return setting.path == "from"; })) {
    FromDocument all = **from;
    for (const std::string& path : others) all.files.push_back({std::filesystem::path(path).filename().string(), {inputs.scenario.name, 1, 1}});
    auto read = read_from_files(all, inputs);
    if (!read) return tl::unexpected(std::move(read.error()));
    files = std::move(*read);
  }
  auto own_catalogs = read_catalog_files(catalog_paths(inputs.scenario, settings), inputs, catalogs);  // They may define the machine.
  if (!own_catalogs) return tl::unexpected(std::move(own_catalogs.error()));
  inputs.catalogs = std::move(*own_catalogs);
  const Inputs given = inputs;
  auto basis = import_basis(files, **from, inputs, settings, *catalogs_with(catalogs, inputs.catalogs), list_folder);
  if (!basis) return invalid(std::move(basis.error()));
  if (!basis->limits.empty()) {
    auto failure = invalid(basis->limits);
    failure.value().outline = std::make_shared<const Basis>(std::move(*basis));
    return failure;
  }
  basis->options = options_of(**from, settings);
  inputs.basis = std::make_shared<const Basis>(std::move(*basis));
  const bool may_mean_controllers = is_written_by_user && inputs.means_data && !inputs.basis->topics.empty();
  return may_mean_controllers ? or_only_controllers(std::move(inputs), given, settings, catalogs, list_folder) : inputs;
}

}  // namespace nines::scenarios
