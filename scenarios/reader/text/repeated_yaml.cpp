#include "scenarios/reader/text/repeated_yaml.hpp"

#include <cstddef>
#include <map>
#include <utility>

namespace nines::scenarios {

Result<Node> parse_repeated_yaml(const std::string& text, const std::string& file) {
  constexpr std::size_t most_bytes = std::size_t{128} << 10;
  thread_local std::map<std::pair<std::string, std::string>, Node> trees;
  thread_local std::size_t bytes = 0;
  // An alias can make the tree of a short text large.
  if (text.size() > most_bytes || text.find('&') != std::string::npos) return parse_yaml(text, file);
  std::pair key(text, file);
  if (const auto known = trees.find(key); known != trees.end()) return known->second;
  Result<Node> tree = parse_yaml(text, file);
  if (!tree) return tree;
  if (bytes > most_bytes) {
    trees.clear();
    bytes = 0;
  }
  bytes += text.size() + file.size();
  trees.emplace(std::move(key), *tree);
  return tree;
}

}  // namespace nines::scenarios
