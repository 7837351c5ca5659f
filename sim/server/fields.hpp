// The fields of the page's forms. Those of a design stand for keys of the scenario, or for the short names of `--set`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "sim/server/design.hpp"

namespace nines::scenarios::serve {

struct Choice {
  std::string value, text;
};

struct FormField {
  enum class Kind : std::uint8_t { text, count, choice };
  std::string name, label, help;
  Kind kind = Kind::text;
  int most = 0;           // Of a count. The least is 1.
  std::string example{};  // For an empty text.
  std::string usual{};    // The value that applies while a key is not written.
  // Of the advice. Words that say when it is shown: for a `cloud`, for `own` sites, for a load of `instances`, for a `third` site, and under `more`.
  std::string group{};
};

struct FieldValue {
  std::string name, value;
  std::vector<Choice> choices{};
  std::string said{};  // In the name of a design: "5 brokers".
  // A field may have several values, such as one round trip for each pair. They are named FIELD:WHICH, and this replaces the field's label.
  std::string label{};
};
inline constexpr const char* no_target_said = "no target";
inline constexpr const char* no_choice = "none";

std::vector<FormField> design_fields();  // With the limits of the scenario's schema.

// Of the fields that apply to this design. Most need a scenario with one cluster.
std::vector<FieldValue> field_values(const Source& source, const analysis::Subject& subject);

std::vector<Choice> product_choices(const Catalogs& catalogs);

// Which of the cluster's regions a field names, counted from 0. Absent for all other fields.
std::optional<std::size_t> region_index_of(const std::string& field);

bool is_design_field(const std::string& name);

// The parts of a scenario that the fields stand for.
std::string usual_name(const ProfileEntry& entry);
bool is_target(const Expectation& line);
std::string rate_in(Node* load);
bool joins_regions(const Node& distance);

}  // namespace nines::scenarios::serve
