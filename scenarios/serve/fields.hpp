// The fields of the page's forms. Those of a design stand for keys of the scenario, or for the short names of `--set`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "scenarios/serve/design.hpp"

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
};

struct FieldValue {
  std::string name, value;
  std::vector<Choice> choices{};
  std::string said{};  // In the name of a design: "5 brokers".
};

std::vector<FormField> design_fields();  // With the descriptions and limits of the scenario's schema.

// Of the fields that apply to this design. Most need a scenario with one cluster.
std::vector<FieldValue> field_values(const Source& source, const analysis::Subject& subject);

std::vector<Choice> product_choices(const Catalogs& catalogs);

// Keys that belong together move together, as with `--set`. The comments of the text are lost.
Result<OpenDesign> with_change(const OpenDesign& design, const std::string& field, const std::string& value, const Source& start);

}  // namespace nines::scenarios::serve
