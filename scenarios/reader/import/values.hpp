// Reads files of other programs as trees of values: Helm values, merged with each other and with a chart's defaults, and lists from kubectl. `Asked`
// reads single values by their paths. It accepts what Helm and Kubernetes accept, for example a number in quotes, and reports other errors with their
// place in the file.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/catalog/chart.hpp"
#include "scenarios/reader/import/detail/how.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// A value with its place in the file and a short description of its source: "values.yaml:12 orchestration.clusterSize", "chart 8.9: ...", "assumed:
// ...".
template <class T>
struct Said {
  T value{};
  How how{};
  Place place{};
  bool is_given = false;  // The value comes from the user's files, not from defaults or assumptions.
};

using Labels = std::map<std::string, std::string>;  // Of an object of Kubernetes.

inline constexpr std::size_t most_import_bytes = std::size_t{16} << 20;

// Both functions parse a user's file: YAML, with anchors, or JSON.
Result<Node> read_values(const SourceFile& file, AliasBudget* aliases = nullptr);  // The top level must be a map, and no key may occur twice.
bool has_too_many_values(std::string_view text);                                   // For read_values(). It does not parse the text.
Result<Node> read_list(const SourceFile& file, AliasBudget* aliases = nullptr);    // Reads the output of kubectl.

// Merges two values files as Helm does: maps are merged, everything else is replaced. A null in `over` is kept as a null.
void lay_over(Node& under, const Node& over);
// Merges values into a chart's defaults as Helm does: a null removes the default.
void lay_over_defaults(Node& defaults, const Node& over);

Node tree_of(const ChartDefaults& chart);

// Reads the format of Kubernetes' resource.Quantity: "2000m", "3", "1.5", "2e3", "32Gi", "128974848".
std::optional<double> read_kubernetes_quantity(std::string_view text);

std::string mebibytes(double bytes);  // "3000Mi"

// Makes foreign text safe for a comment or a message: one line of printable ASCII, with at most `longest` characters.
std::string harmless(std::string_view text, std::size_t longest = 60);
// The same for a key, or for a value that is wrong. A typing mistake can join it with the next setting, as in "password:x", so only its first word
// is shown.
std::string first_word(std::string_view text, std::size_t longest = 60);
// The same for the name of an image, a file or a resource. It ends where the value of a joined setting or the credentials of a URL would begin.
std::string shown_name(std::string_view text, std::size_t longest = 60);
std::string basename_of(std::string_view path);
std::string origin_of(const Node& node, const std::string& name);  // "values.yaml:12 NAME"

// Reads values from a tree by their paths, and collects the errors.
class Asked {
 public:
  // `defaults` describes the source of values that the user's files do not contain, for example "chart 8.9".
  Asked(const Node& root, std::string defaults) : root_(root), defaults_(std::move(defaults)) {}

  // Null if the value is missing or null. It is an error if a level of the path is not a map.
  const Node* find(const std::string& path);

  // These functions leave `out` unchanged if the value is missing.
  void whole(const std::string& path, int low, int high, Said<int>& out);
  void yes_or_no(const std::string& path, Said<bool>& out);
  void word(const std::string& path, Said<std::string>& out);
  void quantity(const std::string& path, double low, double high, const char* example, Said<std::optional<double>>& out);

  std::string how(const Node& node, const std::string& path) const;
  void error(const Node& node, const std::string& path, const std::string& expected);
  void error(Place place, std::string what) { errors_.push_back({std::move(place), std::move(what)}); }
  Errors& errors() { return errors_; }

 private:
  const Node* scalar(const std::string& path, const std::string& expected);

  const Node& root_;
  std::string defaults_;
  Errors errors_;
};

}  // namespace nines::scenarios
