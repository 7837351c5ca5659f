// The basis of a scenario with `from:`: the scenario that was imported from the user's files, with the place of each value in these files.
//
//   user's files --import/from.hpp--> Basis --scenario_tree(): own keys, then settings--> tree --read_root()--> Scenario
//
// Only the first step needs the import. A basis is a plain value, so results and journals store it instead of the files, which may hold secrets.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/schema/detail/stores.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

// Where one line of the imported scenario comes from.
struct BasisLine {
  Place place;              // In the user's files. The line number is 0 for a default or an assumption.
  std::string source;       // For people: "chart 8.9: orchestration.clusterSize".
  bool is_assumed = false;  // Neither the files nor the defaults of the product say it.
};

// A setting in the user's files that may bear on the answer.
struct FileSetting {
  std::string name;                  // The user's own key: "orchestration.javaOpts".
  std::optional<Undisclosed> value;  // Absent if the basis comes from a result.
  Place place;
  bool is_read = false;
  bool may_matter = false;  // It is not read, and it can change the answer much. Patches and templates that are not applied are such settings.
  std::string rendering{};  // For those two, the command that prints the manifests. Results do not store it.
};

struct Basis {
  std::string text;              // The imported scenario.
  std::vector<BasisLine> lines;  // One for each line of `text`.
  std::vector<FileSetting> settings;
  Errors warnings;
  std::vector<Setting> options;      // The keys and settings that the import has already applied, such as `nodes`.
  std::vector<SourceFile> files;     // Their texts are empty if the basis comes from a result.
  std::vector<std::string> digests;  // The file_digest() of each. Empty if version 0.1.0 imported them.
  bool has_values = true;            // Whether the settings have their values.
  // One for each file, ConfigMap or Secret with values that the files refer to and that cannot be read. Each is also among the warnings.
  Errors missing{};
  // The rest serves the checks of a step. Results do not store it.
  std::string release{};  // That of the brokers, if the files name it: "8.9.6".
  Place release_place{};
  std::string chart_version{};  // See Deployment for these three.
  Stores stores{};
  std::optional<Stores> stores_of_any_release{};
  std::optional<bool> has_budget{};            // Whether a disruption budget protects the brokers.
  std::string cannot_shrink{}, cannot_grow{};  // See Deployment.
  bool is_replication_assumed = false;
  std::optional<bool> has_own_nodes{};  // See Deployment.
  Node values{};                        // The merged Helm values. They may hold secrets.
  std::vector<std::string> servers{};   // See Deployment.
  std::vector<Topic> topics{};          // See Deployment.
  // Only for an outline, which describes files that the model cannot express. An outline has no `text` and no `stores`.
  Errors limits{};  // Why the model cannot express the files.
};
using SharedBasis = std::shared_ptr<const Basis>;

inline constexpr const char* basis_attachment = "imported deployment";  // Its name among the attached files of a result.
std::string stored_text(const Basis& basis);
Result<SharedBasis> read_stored_basis(std::string_view text);

// The imported scenario as a tree with the places of the user's files.
Result<Node> basis_tree(const Basis& basis);

// Parses a scenario, lays it over its basis if it has `from:`, and applies the settings. `basis` may be null; for `catalogs`, see apply_settings().
Result<Node> scenario_tree(const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings, const Catalogs* catalogs, Context& context);

// The settings without those that the import has applied.
std::vector<Setting> left_by_import(const Basis* basis, const std::vector<Setting>& settings);

// Reads such a tree. It adds the warnings of the import, and the sources of the values that the user's files do not contain.
Result<Scenario> read_root(const Node& root, const std::string& file, const Basis* basis, const Catalogs& catalogs, Context& context);

// The part of it that the scope of a verdict needs.
void put_unread_and_assumed(const Node& root, const Basis& basis, Scenario& scenario);

// scenario_tree() and read_root() in one.
Result<Scenario> read_scenario(const SourceFile& scenario, const Basis* basis, const Catalogs& catalogs, const std::vector<Setting>& settings);

// The sentence that names the assumed values that are left in such a tree. Empty if there are none.
Wording assumptions_said(const Node& root, const Basis& basis);
bool has_assumed_load(const Node& root, const Basis& basis);

// The names of the user's files and then `texts`, for render(). Messages never quote a line of these files, because it may also hold a secret.
std::vector<SourceFile> with_files_of(const Basis* basis, const std::vector<SourceFile>& texts);

}  // namespace nines::scenarios
