#include "sim/commands/compare/files/key_path.hpp"

#include <algorithm>
#include <cctype>

#include "scenarios/reader/import/values.hpp"
#include "sim/commands/compare/files/change_rules.hpp"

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

std::optional<std::string> only_value(const RawTree* tree) {
  if (tree == nullptr || tree->values.empty() || !tree->children.empty()) return std::nullopt;
  const std::string& first = tree->values.front().text;
  const bool are_equal =
      std::ranges::all_of(tree->values, [&](const RawValue& value) { return value.text == first; });
  return are_equal ? std::optional(first) : std::nullopt;
}

std::optional<std::string> value_or_default(const KeyPath& path, const RawTree& root) {
  if (const RawTree* tree = path.find_in(root)) return only_value(tree);
  const ChangeRule* rule = rule_for(change_rules().defaults, path.key);
  if (rule == nullptr || may_be_patch(path, root) || may_be_set_elsewhere(path, root)) return std::nullopt;
  return rule->usual;
}

bool contains_text(const RawTree* tree, const std::string& text) {
  if (tree == nullptr) return false;
  const auto has_it = [&](const std::string& whole) {
    return lowered(whole).find(text) != std::string::npos;
  };
  const auto is_below = [&](const auto& child) {
    return has_it(child.first) || contains_text(&child.second, text);
  };
  return std::ranges::any_of(tree->values, has_it, &RawValue::text) ||
         std::ranges::any_of(tree->children, is_below);
}

bool may_be_patch(const KeyPath& path, const RawTree& root) {
  const RawTree* part = path.find_in(root, path.steps.size() - 1);
  if (part == nullptr) return true;
  // A patch repeats the kind of a resource that is also in the files, and it seldom has a selector.
  if (const RawTree* kind = tree_below(part, {"kind"}); kind != nullptr && kind->values.size() > 1)
    return true;
  const bool is_workload = part->word == "statefulset" || part->word == "deployment";
  return is_workload && tree_below(part, {"spec", "selector"}) == nullptr;
}

bool may_be_set_elsewhere(const KeyPath& path, const RawTree& root) {
  if (!path.key.starts_with("/compose/services/")) return false;
  const RawTree* service = path.find_in(root, path.steps.size() - 1);
  if (tree_below(service, {"extends"}) != nullptr) return true;
  return path.key.starts_with("/compose/services/#/environment/") &&
         (tree_below(service, {"envfile"}) != nullptr ||
          contains_text(tree_below(service, {"volumes"}), ".properties"));
}

}  // namespace nines::scenarios
