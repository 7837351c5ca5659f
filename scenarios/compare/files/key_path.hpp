// The way from the root of a RawTree to one of its keys, in the forms that the rules match.
#pragma once

#include <string>
#include <vector>

#include "scenarios/compare/files/raw_tree.hpp"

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

}  // namespace nines::scenarios
