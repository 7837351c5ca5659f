// Makes a field for any key of a scenario. Its type and its help come from the schema.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/serve/fields.hpp"
#include "scenarios/text/node.hpp"

namespace nines::scenarios::serve {

inline constexpr std::string_view key_prefix = "key:";  // Of the field's name. The key's path follows.

struct KeyControl {
  std::string path;
  FormField field;
  FieldValue value;  // Empty if the scenario does not write the key.
};

// Leaves out paths that are no keys, such as the names of the design's own fields.
std::vector<KeyControl> key_controls(const Source& source, const std::vector<std::string>& paths);
// The keys whose path, label or help has all words of the query. The best ones come first.
std::vector<KeyControl> searched_keys(const Source& source, const std::string& query);

std::string key_label(const std::string& path);  // "Disk size (brokers)"
void erase_key(Node& node, std::string_view path);

}  // namespace nines::scenarios::serve
