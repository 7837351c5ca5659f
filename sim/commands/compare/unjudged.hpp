// The changes that a gate cannot judge, in the order in which people should look at them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/commands/compare/check.hpp"

namespace nines::scenarios {

struct Unjudged {
  enum class Weight : std::uint8_t { may_matter, minor, idle };  // `idle`: it is read, and moves no judged figure.

  analysis::Gate gate;
  Weight weight = Weight::may_matter;
  std::string name{};     // The user's key, or what else has changed.
  std::string section{};  // What it is a part of, such as a resource. It may be empty.
  std::string word{};     // For --confirm. Empty: confirmation_of(name).
};

// The word by which --confirm names a change or a section: "change:networkpolicy-closed". With "nines:" in
// front, it fits into a label of GitHub.
std::string confirmation_of(const std::string& name);

// The words for several names. Names that would share a word, such as "a/b" and "a-b", each get a longer one.
class Confirmations {
 public:
  explicit Confirmations(const std::vector<std::string>& names);
  std::string of(const std::string& name) const;

 private:
  std::map<std::string, std::set<std::string>> names_;  // By their usual word.
};

// Sets `unjudged`, `may_matter`, `unjudged_groups` and `to_confirm`. Confirmed changes go to `changed`.
void put_unjudged(std::vector<Unjudged> changes, const GateRules& rules, Gated& gated);

Checks unjudged_checks(const Gated& gated, const GateRules& rules);  // See GateRules::enforces and GateRules::fails_unjudged.

}  // namespace nines::scenarios
