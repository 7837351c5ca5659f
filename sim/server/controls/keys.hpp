// Makes a field for any key of a scenario. Its type and its help come from the schema.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/text/node.hpp"
#include "sim/commands/explain/repair/scenario_keys.hpp"
#include "sim/server/fields.hpp"

namespace nines::scenarios::serve {

inline constexpr std::string_view key_prefix = "key:";  // Of the field's name. The key's path follows.

struct KeyControl {
  std::string path;
  FormField field;
  FieldValue value;  // Empty if the scenario does not write the key.
};

std::vector<KeyControl> controls_for(const std::vector<repair::ScenarioKey>& keys);

void erase_key(Node& node, std::string_view path);

}  // namespace nines::scenarios::serve
