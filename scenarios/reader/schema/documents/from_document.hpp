// The keys with which a scenario names the files of a deployment and adds what these files do not say.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"
#include "scenarios/reader/text/schema_text.hpp"

namespace nines::scenarios {

struct FromDocument {
  std::vector<Written<std::string>> files;
  std::vector<Written<std::string>> regions;
  Written<std::string> machine, chart_version;
  Written<int> zones, nodes;
  Written<std::string> load;
};

bool is_from_key(std::string_view key);
bool is_import_key(std::string_view key);  // Those of them that the import needs: all but `load`.

// Reads these keys from a scenario and from the settings that name them. It is empty if there is no `from`, or if the text is not valid YAML.
Result<std::optional<FromDocument>> read_from_document(const SourceFile& scenario, const std::vector<Setting>& settings);

// Defines "from", the map of these keys.
std::string from_schema(Definitions& definitions);

}  // namespace nines::scenarios
