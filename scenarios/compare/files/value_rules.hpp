// The rules that depend on the old and the new value of one difference.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/compare/files/change_rules.hpp"
#include "scenarios/compare/files/raw_differences.hpp"

namespace nines::scenarios {

bool is_one_value(const std::vector<RawValue>& values);  // Also true if it is repeated, or if there is none.

// How the change gives up a protection or copies of the data. Nothing if no rule says that it does.
std::optional<std::string> harm_of(const RawDifference& one);

// Whether an added or removed setting only got another name or place in its resource, and kept its value.
bool has_only_moved(const RawDifference& one, const std::vector<RawDifference>& all);

// The rule by which the change is only listed, or null.
const ChangeRule* lenient_rule_for(const RawDifference& one);

// Whether it is the change of the brokers' release or chart, which the steps judge, and nothing else.
bool is_of_release(const RawDifference& one, const Basis& base, const Basis& head);

}  // namespace nines::scenarios
