#include "scenarios/compare/files/key_path.hpp"

#include <algorithm>
#include <cctype>

namespace nines::scenarios {
namespace {

// "redirectUrl", "redirect-url" and "REDIRECT_URL" all give "redirect url ".
std::string words_in_key(const std::string& key) {
  std::string words;
  unsigned char last = ' ';
  for (const char letter : key + ' ') {
    const auto c = static_cast<unsigned char>(letter);
    const bool begins_word = std::isupper(c) != 0 && std::islower(last) != 0;
    if (std::isalnum(last) != 0 && (std::isalnum(c) == 0 || begins_word)) words += ' ';
    if (std::isalnum(c) != 0) words += static_cast<char>(std::tolower(c));
    last = c;
  }
  return words;
}

}  // namespace

KeyPath KeyPath::below(const std::string& step, const RawTree& child) const {
  KeyPath path = *this;
  const bool is_volume = key.ends_with("volumes/") || key.ends_with("volumemounts/");
  if (!steps.empty() && (child.word != "#" || is_volume)) path.words += words_in_key(step);
  path.steps.push_back(step);
  path.key += child.word + '/';
  return path;
}

const RawTree* KeyPath::find_in(const RawTree& root, std::size_t steps_up) const {
  const RawTree* tree = &root;
  for (std::size_t i = 0; tree != nullptr && i + steps_up < steps.size(); ++i) {
    const auto child = tree->children.find(steps[i]);
    tree = child == tree->children.end() ? nullptr : &child->second;
  }
  return tree;
}

const RawTree* tree_below(const RawTree* tree, std::initializer_list<const char*> words) {
  for (const char* word : words) {
    if (tree == nullptr) break;
    const auto has_word = [&](const auto& entry) { return entry.second.word == word; };
    const auto child = std::ranges::find_if(tree->children, has_word);
    tree = child == tree->children.end() ? nullptr : &child->second;
  }
  return tree;
}

}  // namespace nines::scenarios
