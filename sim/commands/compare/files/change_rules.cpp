#include "sim/commands/compare/files/change_rules.hpp"

#include <algorithm>

#include <fnmatch.h>

#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/release.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> texts_below(const Node& node, const char* key, const char* suffix = "") {
  std::vector<std::string> texts;
  for (const Node& item : items_below(node, {key})) texts.push_back(item.text + suffix);
  return texts;
}

std::vector<std::pair<std::string, std::string>> names_below(const Node& rule) {
  std::vector<std::pair<std::string, std::string>> names;
  if (const Node* map = rule.find("names"))
    for (const Node::Entry& entry : map->entries) names.emplace_back(entry.key, entry.value.text);
  return names;
}

ChangeRuleList rules_below(const Node& root, const char* key) {
  ChangeRuleList rules;
  for (const Node& rule : items_below(root, {key}))
    rules.push_back({.keys = texts_below(rule, "keys", "/*"),
                     .except = texts_below(rule, "except", "/*"),
                     .why = text_below(rule, {"why"}),
                     .safe = texts_below(rule, "safe"),
                     .usual = text_below(rule, {"default"}),
                     .words = texts_below(rule, "words"),
                     .since = text_below(rule, {"since"}),
                     .before = text_below(rule, {"before"}),
                     .names = names_below(rule)});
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
          .renamed = rules_below(root, "renamed"),
          .quantities = rules_below(root, "quantities"),
          .safe_to_raise = rules_below(root, "safeToRaise"),
          .safe_to_add = rules_below(root, "safeToAdd"),
          .unrelated = rules_below(root, "unrelated"),
          .have_areas = rules_below(root, "haveAreas"),
          .other_areas = rules_below(root, "otherAreas"),
          .defaults = rules_below(root, "defaults"),
          .empty_means_absent = rules_below(root, "emptyMeansAbsent"),
          .ignored = rules_below(root, "ignored"),
          .moved_images = rules_below(root, "movedImages"),
          .safe_values = rules_below(root, "safeValues"),
          .preferences = rules_below(root, "preferences"),
          .details_of_clients = rules_below(root, "detailsOfClients"),
          .client_ports = texts_below(root, "clientPorts"),
          .client_commands = texts_below(root, "clientCommands"),
          .supporting_images = texts_below(root, "supportingImages"),
          .subject_words = texts_below(root, "subjectWords"),
          .subject_resources = texts_below(root, "subjectResources")};
}

}  // namespace

bool ChangeRule::covers(const std::string& key) const {
  const auto matches = [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), key.c_str(), FNM_NOESCAPE) == 0;
  };
  return std::ranges::any_of(keys, matches) && std::ranges::none_of(except, matches);
}

bool ChangeRule::holds_for(const std::string& release) const {
  const std::vector<int> numbers = numbers_of_release(release);
  return (since.empty() || numbers >= numbers_of_release(since)) &&
         (before.empty() || numbers < numbers_of_release(before));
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
