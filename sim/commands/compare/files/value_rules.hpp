// The rules that depend on the old and the new value of one difference.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

bool is_one_value(const std::vector<RawValue>& values);  // Also true if it is repeated, or if there is none.

// Sizes are written as "512Mi", "512m" or "512MB". Only for the keys of CPUs, "m" means a thousandth.
std::optional<double> amount_in(std::string text, const std::string& key);
bool does_not_fall(const RawDifference& one);  // False if a side has no such amount.

// How the change gives up a protection or copies of the data. Nothing if no rule says that it does.
std::optional<std::string> harm_of(const RawDifference& one, const std::string& release);
bool is_obsolete(const RawDifference& one,
                 const std::string& release);  // It was a protection in earlier releases.

// Whether an added or removed setting only got another name or place in its resource, and kept its value.
bool has_only_moved(const RawDifference& one, const std::vector<RawDifference>& all);

// The rule by which the change is only listed, or null.
const ChangeRule* lenient_rule_for(const RawDifference& one);

// The ports of a deployment that must be unique.
class UniqueValues {
 public:
  // A conflict between two of the `bystanders` does not count.
  UniqueValues(const RawTree& root, const std::set<std::string>& bystanders);
  bool is_taken(const RawDifference& one) const;  // Whether something else has its new value too.

 private:
  struct Owners {
    std::set<std::string> names;
    bool include_cluster = false;
  };

  void add(const RawTree& tree, const std::string& above, const std::string& owner, bool is_of_cluster);

  std::map<std::pair<const ChangeRule*, std::string>, Owners> owners_;
};

bool is_single_copy(const RawDifference& one);  // Whether a topic or the like gets only one replica.

// Whether it is the change of the brokers' release or chart, which the steps judge, and nothing else.
bool is_of_release(const RawDifference& one, const Basis& base, const Basis& head);

}  // namespace nines::scenarios
