// The keys that a scenario can have, each with its type and its help from the schema, and its present value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/text/node.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::repair {

struct ScenarioKey {
  std::string path, label, help;
  std::string written{};             // Empty if the scenario does not write the key.
  std::string usual{};               // The value that applies while the key is not written.
  std::vector<std::string> words{};  // Empty unless the key takes only words, or else a map.
};

// Leaves out paths that are no keys, such as the short name `brokers`.
std::vector<ScenarioKey> keys_at(const Source& source, const std::vector<std::string>& paths);
// The keys whose path, label or help has all words of the query. The best ones come first.
std::vector<ScenarioKey> searched_keys(const Source& source, const std::string& query);

std::string key_label(const std::string& path);  // "Disk size (brokers)"
bool is_key_below(std::string_view path, std::string_view section);

Node tree_of(const Source& source);  // With its short keys expanded and its settings applied.

}  // namespace nines::scenarios::repair
