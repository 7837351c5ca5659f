// What is known about single changes without a model: the catalogue changes/gate.yaml, which explains each list.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace nines::scenarios {

struct ChangeRule {
  std::vector<std::string> keys, except;  // Patterns for RawDifference::key.
  std::string why;
  std::vector<std::string> safe;   // In lower case.
  std::string usual;               // The value if the key is absent. Empty if that is not known.
  std::vector<std::string> words;  // Any of these among KeyPath::words names the rule's area.
  std::string since, before;       // The rule holds only for such releases of the brokers. They may be empty.
  std::vector<std::pair<std::string, std::string>> names;  // How old names begin, and what replaces that.

  bool covers(const std::string& key) const;
  bool holds_for(const std::string& release) const;  // An unknown release is taken to be an old one.
};
using ChangeRuleList = std::vector<ChangeRule>;

struct ChangeRules {
  ChangeRuleList protections, copies, hold_data, inert, read_in_part, selectable, unique, may_rise,
      may_be_added, minor, configure_no_program;
  ChangeRuleList renamed, quantities, safe_to_raise, safe_to_add, unrelated, have_areas, other_areas;
  ChangeRuleList defaults, empty_means_absent, ignored, moved_images, safe_values, preferences;
  ChangeRuleList details_of_clients;
  std::vector<std::string> client_ports, client_commands, supporting_images, subject_words, subject_resources;
};

const ChangeRules& change_rules();
const ChangeRule* rule_for(const ChangeRuleList& rules, const std::string& key);  // The first one, or null.

}  // namespace nines::scenarios
