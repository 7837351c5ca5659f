// What is known about single changes without a model: the catalogue changes/gate.yaml, which explains each list.
#pragma once

#include <string>
#include <vector>

namespace nines::scenarios {

struct ChangeRule {
  std::vector<std::string> keys, except;  // Patterns for RawDifference::key.
  std::string why;
  std::vector<std::string> safe;  // In lower case.
  std::string usual;              // The value if the key is absent. Empty if that is not known.

  bool covers(const std::string& key) const;
};
using ChangeRuleList = std::vector<ChangeRule>;

struct ChangeRules {
  ChangeRuleList protections, copies, hold_data, inert, read_in_part, selectable, unique, may_rise,
      may_be_added, minor, configure_no_program;
  std::vector<std::string> supporting_images;
};

const ChangeRules& change_rules();
const ChangeRule* rule_for(const ChangeRuleList& rules, const std::string& key);  // The first one, or null.

}  // namespace nines::scenarios
