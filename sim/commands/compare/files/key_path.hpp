// The way from the root of a RawTree to one of its keys, in the forms that the rules match.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/commands/compare/files/raw_tree.hpp"

namespace nines::scenarios {

struct KeyPath {
  std::vector<std::string> steps{};  // The keys as they are written. They may be secrets: never print them.
  std::string key = "/";             // For patterns: "/statefulset/spec/replicas/".
  // The single words of the keys below the part, in lower case and with a blank on either side. Of the names
  // of things, only those of volumes count.
  std::string words = " ";

  KeyPath below(const std::string& step, const RawTree& child) const;
  // The tree at the end of the path, or so many steps above it. Null if `root` lacks it.
  const RawTree* find_in(const RawTree& root, std::size_t steps_up = 0) const;
};

// The tree that these words lead to, or null.
const RawTree* tree_below(const RawTree* tree, std::initializer_list<const char*> words);

// Nothing if the tree is null, has children, or has values that differ, as after a patch.
std::optional<std::string> only_value(const RawTree* tree);

// The same for the key at `path`. If `root` lacks that key, it is the default that the catalogue knows.
std::optional<std::string> value_or_default(const KeyPath& path, const RawTree& root);

// Whether a key or a value in the tree contains the text, which is in lower case. The tree may be null.
bool contains_text(const RawTree* tree, const std::string& text);

// Whether the resource at `path` may be a patch. A missing key then has the value of another file.
bool may_be_patch(const KeyPath& path, const RawTree& root);

// Whether the key at `path` belongs to a Compose service that may also get this setting from another file.
bool may_be_set_elsewhere(const KeyPath& path, const RawTree& root);

}  // namespace nines::scenarios
