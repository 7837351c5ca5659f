// Turns the text that a page sends into a source. It opens no file: a text may name only the files of the scenario on the command line, and gets the
// copies that were read at the start.
#pragma once

#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/text/node.hpp"
#include "sim/commands/explain/repair/scenario_keys.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::serve {

inline constexpr const char* design_file = "design.yaml";  // The name in messages and commands, and of the saved file.

// A value that an import has made up.
struct AssumedValue {
  std::string field, words;  // The field that replaces it, and "3 zones".
};

struct OpenDesign {
  Source source;
  std::vector<std::string> notes{};  // What was assumed or left out to get it.
  std::vector<AssumedValue> assumed{};
  std::string own_files{};  // The JSON of review/own_files.hpp. It is empty unless the design has just been imported.

  const std::string& text() const { return source.inputs().scenario.text; }
};

// The text is a scenario, or a file that `nines import` reads. The text of the result has no `from:`, so it works without those files.
Result<OpenDesign> open_design(const std::string& text, const Source& start);
Result<OpenDesign> imported_design(const std::vector<SourceFile>& files, const Source& start);  // Later files override earlier ones.

using repair::tree_of;

// The files that must lie next to the saved scenario.
std::vector<std::string> files_named_by(const Source& source);

// Equal for texts that differ only in layout and comments.
std::string identity_of(const Source& source);

}  // namespace nines::scenarios::serve
