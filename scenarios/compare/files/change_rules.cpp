#include "scenarios/compare/files/change_rules.hpp"

#include <algorithm>

#include <fnmatch.h>

#include "scenarios/import/kubernetes/programs.hpp"
#include "scenarios/run/source/resources.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> texts_below(const Node& node, const char* key, const char* suffix = "") {
  std::vector<std::string> texts;
  for (const Node& item : items_below(node, {key})) texts.push_back(item.text + suffix);
  return texts;
}

ChangeRuleList rules_below(const Node& root, const char* key) {
  ChangeRuleList rules;
  for (const Node& rule : items_below(root, {key}))
    rules.push_back({.keys = texts_below(rule, "keys", "/*"),
                     .except = texts_below(rule, "except", "/*"),
                     .why = text_below(rule, {"why"}),
                     .safe = texts_below(rule, "safe"),
                     .usual = text_below(rule, {"default"})});
  return rules;
}

ChangeRules read_change_rules() {
  const SourceFile file = embedded_files("catalog/changes").at(0);
  const Node root = parse_yaml(file.text, file.name).value();  // The build has already parsed it.
  return {.protections = rules_below(root, "protections"),
          .copies = rules_below(root, "copies"),
          .hold_data = rules_below(root, "holdData"),
          .inert = rules_below(root, "inert"),
          .read_in_part = rules_below(root, "readInPart"),
          .selectable = rules_below(root, "selectable"),
          .unique = rules_below(root, "unique"),
          .may_rise = rules_below(root, "mayRise"),
          .may_be_added = rules_below(root, "mayBeAdded"),
          .minor = rules_below(root, "minor"),
          .configure_no_program = rules_below(root, "configureNoProgram"),
          .supporting_images = texts_below(root, "supportingImages")};
}

}  // namespace

bool ChangeRule::covers(const std::string& key) const {
  const auto matches = [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), key.c_str(), FNM_NOESCAPE) == 0;
  };
  return std::ranges::any_of(keys, matches) && std::ranges::none_of(except, matches);
}

const ChangeRules& change_rules() {
  static const ChangeRules rules = read_change_rules();
  return rules;
}

const ChangeRule* rule_for(const ChangeRuleList& rules, const std::string& key) {
  const auto found = std::ranges::find_if(rules, [&](const ChangeRule& rule) { return rule.covers(key); });
  return found == rules.end() ? nullptr : &*found;
}

}  // namespace nines::scenarios
