#include "sim/run/source/catalog_files.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/provenance.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/catalog/client_document.hpp"
#include "scenarios/reader/catalog/profile_bases.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {
namespace {

bool is_present(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

const char* kinds_for_key(std::string_view key) {
  return key == "prices" ? "Prices" : key == "distances" ? "Distances" : key == "faults" ? "Faults" : "Machines, Disks, Client, Profile or Services";
}

// Decodes one file, which must have a kind that its key takes.
Result<Catalogs> checked_catalog(const CatalogPath& named, const SourceFile& file, const ProfileBases& bases) {
  const auto root = parse_yaml(file.text, file.name);
  if (!root) return fail(root.error());
  const Node* kind = root->find("kind");
  const std::string_view key = kind == nullptr ? "" : catalog_key_for(kind->text);
  if (key == named.key) return read_catalog_file(file, bases);
  return fail(kind == nullptr ? root->place : kind->place, fmt::format("catalogs.{} requires a file with 'kind: {}'{}", named.key, kinds_for_key(named.key),
                                                                       key.empty() ? "" : fmt::format("; name this file under catalogs.{}", key)));
}

// What a file below `catalogs.files` defines, such as "the disk 'san'".
std::vector<std::string> definitions_in(const Catalogs& own) {
  std::vector<std::string> all;
  const auto add = [&](const char* what, const std::string& name) { all.push_back(fmt::format("the {} '{}'", what, name)); };
  for (const MachineType& machine : own.machines) add("machine", machine.name);
  for (const DiskType& disk : own.disks) add("disk", disk.name);
  for (const auto& library : own.clients) add("client library", library->name);
  for (const ProfileEntry& entry : own.profiles) {
    add("profile", entry.profile.name);
    for (const std::string& alias : entry.aliases) add("profile", alias);
  }
  for (const ServiceCatalog& services : own.services)
    for (const std::string& profile : services.profiles) add("services of", profile);
  return all;
}

// Lookups take the first match, so the user's entries go to the front.
template <class Entry, class NameOf>
void replace_entries(std::vector<Entry>& all, const std::vector<Entry>& own, NameOf name_of) {
  for (const Entry& entry : own) std::erase_if(all, [&](const Entry& other) { return name_of(other) == name_of(entry); });
  all.insert(all.begin(), own.begin(), own.end());
}

void add_own_catalog(const SourceFile& file, const ProfileBases& bases, Catalogs& all) {
  auto own = read_catalog_file(file, bases);
  SIM_CHECK(own.has_value(), "a catalogue file was checked when it was read");
  for (const auto& book : own->prices) {
    auto renamed = std::make_shared<cost::PriceBook>(*book);
    renamed->name = file.name;
    all.prices.push_back(std::move(renamed));
  }
  for (const Distances& distances : own->distances) all.distances.emplace_back(distances).name = file.name;
  for (const FaultCatalog& faults : own->faults) all.faults.emplace_back(faults).name = file.name;
  replace_entries(all.machines, own->machines, [](const MachineType& machine) { return machine.name; });
  replace_entries(all.disks, own->disks, [](const DiskType& disk) { return disk.name; });
  replace_entries(all.profiles, own->profiles, [](const ProfileEntry& entry) { return entry.profile.name; });
  replace_entries(all.clients, own->clients, [](const auto& library) { return library->name; });
  for (ServiceCatalog& services : own->services) services.is_own = true;
  replace_entries(all.services, own->services, [](const ServiceCatalog& services) { return services.profiles; });
}

}  // namespace

std::string_view catalog_key_for(std::string_view kind) {
  if (kind == "Prices") return "prices";
  if (kind == "Distances") return "distances";
  if (kind == "Faults") return "faults";
  return kind == "Machines" || kind == "Disks" || kind == "Client" || kind == "Profile" || kind == "Services" ? "files" : "";
}

std::string catalog_location(const CatalogPath& named, const Inputs& inputs) {
  const bool is_typed = named.place.line == 0, is_elsewhere = !is_typed && named.place.file != inputs.scenario.name;
  const std::filesystem::path folder = is_elsewhere ? std::filesystem::path(named.place.file).parent_path() : std::filesystem::path(inputs.folder);
  const std::string beside = (folder / named.path).string();
  return is_typed && (is_present(named.path) || !is_present(beside)) ? named.path : beside;
}

tl::expected<std::vector<SourceFile>, LoadFailure> read_catalog_files(const std::vector<CatalogPath>& paths, const Inputs& inputs, const Catalogs& base) {
  std::vector<SourceFile> files;
  LoadFailure failure{.kind = LoadFailure::Kind::invalid, .errors = {}, .texts = {inputs.scenario}};
  std::set<std::pair<std::string, std::string>> seen;              // Keys and paths.
  std::vector<std::pair<const CatalogPath*, SourceFile>> located;  // These are named by their locations, for errors.
  for (const CatalogPath& named : paths) {
    const auto stored = std::find_if(inputs.catalogs.begin(), inputs.catalogs.end(), [&](const SourceFile& one) { return one.name == named.path; });
    const std::string location = catalog_location(named, inputs);
    const auto text = stored != inputs.catalogs.end() ? Result<std::string>(stored->text) : inputs.read_file(location, Limits{}.bytes);
    if (!text) return tl::unexpected(LoadFailure{LoadFailure::Kind::unreadable, {{named.place, text.error().front().what}}, {inputs.scenario}});
    const auto earlier = std::find_if(files.begin(), files.end(), [&](const SourceFile& one) { return one.name == named.path; });
    if (earlier == files.end())
      files.push_back({named.path, *text});
    else if (earlier->text != *text)
      failure.errors.push_back({named.place, fmt::format("'{}' names two files in different folders: rename one of them", named.path)});
    if (seen.emplace(named.key, named.path).second) located.emplace_back(&named, SourceFile{location, *text});
  }
  std::map<std::string, std::string> defined_in;
  for (const auto& [path, file] : located) {
    const CatalogPath& named = *path;
    const auto own = checked_catalog(named, failure.texts.emplace_back(file), {files, &base});
    if (!own) {
      for (Error error : own.error()) {
        if (error.place.file.empty()) error.place.file = file.name;
        failure.errors.push_back(std::move(error));
      }
      continue;
    }
    for (const std::string& name : definitions_in(*own))
      if (const auto [first, is_new] = defined_in.emplace(name, named.path); !is_new)
        failure.errors.push_back({named.place, fmt::format("{} and {} both define {}: remove one definition", first->second, named.path, name)});
  }
  if (!failure.errors.empty()) return tl::unexpected(std::move(failure));
  return files;
}

SharedCatalogs catalogs_with(const Catalogs& base, const std::vector<SourceFile>& files) {
  if (files.empty()) return {SharedCatalogs(), &base};
  auto all = std::make_shared<Catalogs>(base);
  for (const SourceFile& file : files) add_own_catalog(file, {files, &base}, *all);
  link_client_libraries(*all);
  return all;
}

bool is_named_anew(const std::string& path, const std::vector<Setting>& typed) {
  const std::vector<CatalogPath> named = catalog_paths({"", "{}"}, typed);
  return std::any_of(named.begin(), named.end(), [&](const CatalogPath& one) { return one.path == path; }) && is_present(path);
}

std::string scenario_hash(const std::string& text, const std::vector<SourceFile>& catalog_files, const Basis* basis) {
  std::string all = without_comments(text) + (basis == nullptr ? "" : '\n' + basis->text);
  for (const SourceFile& file : catalog_files) all += '\n' + file.name + '\n' + without_comments(file.text);
  return analysis::hexadecimal(hash_of(all));
}

}  // namespace nines::scenarios
