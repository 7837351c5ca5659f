// How a deployment tool composes the values of one release: its layers in the tool's order, and the steps that nines does not apply.
//
//   resource --read_recipes()--> Recipe --release_of()--> Release
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/reader/import/gitops/configurations.hpp"
#include "scenarios/reader/import/gitops/repository.hpp"
#include "scenarios/reader/import/helm/resources.hpp"

namespace nines::scenarios {

enum class NullMeans : std::uint8_t { no_default, no_value };  // A null removes the chart's default, or only the value of an earlier layer.

struct ValuesLayer {
  std::variant<Node, Reference, ConfigurationKey> source;
  std::string field{};    // The tool's name for it: "valueFiles".
  std::string written{};  // The reference as the user wrote it.
  std::string target{};   // If not empty, the source is one value for this path, as with `helm --set`.
  NullMeans null = NullMeans::no_default;
};

// A patch, a template or another step of a tool.
struct Unapplied {
  std::string name;  // "the patch cpu.yaml"
  Node step;
  Bearing bearing = Bearing::large;
};

struct Recipe {
  Release release;                          // Without values.
  std::vector<ValuesLayer> layers{};        // Later ones override earlier ones.
  std::optional<Reference> chart_folder{};  // Of a chart that is not in a registry.
  std::vector<Unapplied> unapplied{};
  std::vector<Unapplied> inputs_of_templates{};  // They count only if a layer is a template.
  bool is_of_helmfile = false;
  bool renders_templates = false;  // The tool renders "{{ ... }}" in its own file.
  std::string command{};           // It prints the manifests.
};

// Appends the recipes of one document. Returns false if it is not a resource or a file of a deployment tool.
Result<bool> read_recipes(const Node& document, Repository& repository, Configurations& configurations, std::vector<Recipe>& recipes);

bool is_helmfile(const Node& document);
void add_helmfile_state(std::span<const Node> documents, Recipe& recipe);  // The environments, which may be in other documents than the release.
void set_version(const Node* version, Release& release);

// Merges the layers. It fails if a file of Camunda's chart has a mistake; for other charts, such a file counts as missing.
Result<Release> release_of(Recipe recipe, Repository& repository, Configurations& configurations);

// The setting by which a comparison notices a change of the step, or of a file that the step names.
UnreadSetting as_unread(const Unapplied& unapplied, const std::string& command, Repository& repository);
std::string rendering_advice(const std::string& command);  // "import the rendered manifests: COMMAND | nines import -"
std::string as_shell_word(const std::string& text);

// False for the path of a value such as a password, which does not bear on the figures.
bool path_may_matter(std::string_view path);

// The items of a field that must be a list. A text or a map there gives a warning and no items: the tool would refuse it.
const std::vector<Node>& list_in(const Node& holder, const char* field, Errors& warnings);

const Node* value_below(const Node& node, std::initializer_list<const char*> path);  // As below(), but null for a null too.

}  // namespace nines::scenarios
