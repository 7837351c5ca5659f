// A YAML file as a tree of plain values with their places. parse_yaml() builds it and limits its size and depth; the decoder reads it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

struct Node {
  enum class Kind : std::uint8_t { missing, scalar, list, map };
  struct Entry;
  Kind kind = Kind::missing;  // `missing` means `key:` without a value, or null.
  bool quoted = false;        // The scalar is written in quotes or as a block.
  bool is_default = false;    // The node is a default and not part of the file.
  Place place;
  std::string text{};          // Only for scalars.
  std::vector<Node> items{};   // Only for lists.
  std::vector<Entry> entries;  // Only for maps, in the order of the file. Duplicate keys are kept.

  const Node* find(std::string_view key) const;  // The value of the first entry with this key, or null.
  std::string flow() const;                      // One line for messages and explanations, without quotation marks.
  std::string written() const;                   // One line of YAML that parses to the same node.
};

struct Node::Entry {
  std::string key;
  Place place;  // The place of the key.
  Node value;
};

// Whether a text may name a value (&name) and repeat it (*name, also after the merge key <<), as the values files of Helm charts do. `followed` also
// ignores tags.
enum class Anchors : std::uint8_t { refused, followed };

// The bytes that the copies for anchors and aliases may take. All documents and files of an import share one budget.
struct AliasBudget {
  static constexpr std::size_t bytes = std::size_t{64} << 20;
  std::size_t used = 0;
  bool is_exceeded() const { return used > bytes; }
};

struct Limits {
  std::size_t bytes = std::size_t{1} << 20;
  std::size_t line_bytes = 10'000;
  std::size_t depth = 32;
  std::size_t nodes = 200'000;  // Number of values after every alias is replaced by a copy.
  Anchors anchors = Anchors::refused;
  const char* noun = "scenario";  // What messages call the file.
  const char* when_empty = "a scenario begins with 'apiVersion: nines/v1'";
  AliasBudget* aliases = nullptr;  // Null: the text has a budget of its own.
};

// Parses one YAML document. It reports syntax errors only; the decoder checks what the values mean.
Result<Node> parse_yaml(std::string_view text, const std::string& file, const Limits& limits = {});

}  // namespace nines::scenarios
