// The rules that depend on the old and the new value of one difference.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/compare/files/change_rules.hpp"
#include "scenarios/compare/files/raw_differences.hpp"

namespace nines::scenarios {

bool is_one_value(const std::vector<RawValue>& values);  // Also true if it is repeated, or if there is none.

// How the change gives up a protection or copies of the data. Nothing if no rule says that it does.
std::optional<std::string> harm_of(const RawDifference& one, const std::string& release);
bool is_obsolete(const RawDifference& one,
                 const std::string& release);  // It was a protection in earlier releases.

// Whether an added or removed setting only got another name or place in its resource, and kept its value.
bool has_only_moved(const RawDifference& one, const std::vector<RawDifference>& all);

// The rule by which the change is only listed, or null.
const ChangeRule* lenient_rule_for(const RawDifference& one);

// Why a change within the gate's subject takes nothing from the brokers. Nothing if it may.
std::optional<std::string> why_safe_direction(const RawDifference& one, const RawTree& before,
                                              const RawTree& after);

// The ports of a deployment that must be unique.
class UniqueValues {
 public:
  explicit UniqueValues(const RawTree& root);
  bool is_taken(const RawDifference& one) const;  // Whether something else has its new value too.

 private:
  void add(const RawTree& tree, const std::string& above, const std::string& owner);

  std::map<std::pair<const ChangeRule*, std::string>, std::set<std::string>> owners_;
};

bool is_single_copy(const RawDifference& one);  // Whether a topic or the like gets only one replica.

// Whether it is the change of the brokers' release or chart, which the steps judge, and nothing else.
bool is_of_release(const RawDifference& one, const Basis& base, const Basis& head);

}  // namespace nines::scenarios
