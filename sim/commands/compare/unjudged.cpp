#include "sim/commands/compare/unjudged.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/text/file_digest.hpp"
#include "sim/commands/compare/steps.hpp"

namespace nines::scenarios {
namespace {

// The letters and digits of a name that a label can hold, with a dash for each gap.
std::string ascii_word(const std::string& name) {
  std::string word;
  for (const char c : name) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0)
      word += static_cast<char>(std::tolower(c));
    else if (!word.empty() && word.back() != '-')
      word += '-';
  }
  if (word.ends_with('-')) word.pop_back();
  return word;
}

constexpr std::size_t longest_word = 37;

// The end of a name says most. A few digits of its hash keep it apart from names with the same end.
std::string word_with_digest(const std::string& name, std::size_t digits) {
  std::string word = ascii_word(name);
  if (word.size() + digits >= longest_word) {
    word.erase(0, word.size() - (longest_word - digits));
    word.erase(0, word.find('-') == std::string::npos ? 1 : word.find('-') + 1);
  }
  const std::string digest = file_digest(name);
  return change_prefix + word + '-' + digest.substr(digest.size() - digits);
}

// Gives each change its word, and returns those of their sections.
Confirmations put_words(std::vector<Unjudged>& changes) {
  std::vector<std::string> names;
  for (const Unjudged& change : changes) names.insert(names.end(), {change.name, change.section});
  Confirmations words(names);
  for (Unjudged& change : changes)
    if (change.word.empty() || change.word == confirmation_of(change.name)) change.word = words.of(change.name);
  return words;
}

// A few changes are confirmed one by one, and many by their sections.
std::vector<std::string> words_to_confirm(const std::vector<Unjudged>& changes, const Confirmations& all) {
  constexpr std::size_t most_single = 4;
  std::set<std::string> names, sections;
  for (const Unjudged& change : changes) {
    if (change.weight != Unjudged::Weight::may_matter) continue;
    names.insert(change.word);
    sections.insert(change.section.empty() ? change.word : all.of(change.section));
  }
  const std::set<std::string>& words = names.size() > most_single ? sections : names;
  return {words.begin(), words.end()};
}

void take_confirmed(std::vector<Unjudged>& changes, const Confirmations& all, const GateRules& rules, Gated& gated) {
  const auto is_meant = [&](const Unjudged& change) {
    return (!change.name.empty() && is_confirmed(rules, change.word)) || (!change.section.empty() && is_confirmed(rules, all.of(change.section)));
  };
  for (const Unjudged& change : changes)
    if (is_meant(change)) gated.changed.push_back(change.gate.because + "; confirmed");
  gated.confirmed += std::erase_if(changes, is_meant);
}

}  // namespace

std::string confirmation_of(const std::string& name) {
  const std::string word = ascii_word(name);
  const bool is_ascii = std::ranges::all_of(name, [](unsigned char c) { return c < 0x80; });
  return is_ascii && !word.empty() && word.size() <= longest_word ? change_prefix + word : word_with_digest(name, 4);
}

Confirmations::Confirmations(const std::vector<std::string>& names) {
  for (const std::string& name : names) names_[confirmation_of(name)].insert(name);
}

std::string Confirmations::of(const std::string& name) const {
  const std::string word = confirmation_of(name);
  const auto sharing = names_.find(word);
  return sharing != names_.end() && sharing->second.size() > 1 ? word_with_digest(name, 10) : word;
}

void put_unjudged(std::vector<Unjudged> changes, const GateRules& rules, Gated& gated) {
  constexpr std::size_t least_of_a_group = 3;
  const Confirmations words = put_words(changes);
  take_confirmed(changes, words, rules, gated);
  gated.to_confirm = words_to_confirm(changes, words);
  std::stable_sort(changes.begin(), changes.end(), [](const Unjudged& a, const Unjudged& b) { return a.weight < b.weight; });
  std::map<std::string, std::size_t> sizes;
  for (const Unjudged& change : changes)
    if (change.weight == Unjudged::Weight::minor) ++sizes[change.section];
  for (Unjudged& change : changes) {
    const auto section = change.weight == Unjudged::Weight::minor ? sizes.find(change.section) : sizes.end();
    if (change.weight == Unjudged::Weight::may_matter) {
      ++gated.may_matter;
    } else if (section == sizes.end() || (section->second > 0 && section->second < least_of_a_group)) {
      gated.unjudged_groups.push_back(change.gate.because);
    } else if (const std::size_t size = std::exchange(section->second, 0); size > 0) {
      gated.unjudged_groups.push_back(fmt::format("{} minor changes to {} ({})", size, section->first, change.gate.place.file));
    }
    gated.unjudged.push_back(std::move(change.gate));
  }
}

Checks unjudged_checks(const Gated& gated, const GateRules& rules) {
  const std::size_t count = rules.fails_unjudged ? gated.unjudged.size() : gated.may_matter;
  const analysis::Gate::Row row{"Not judged", "-", count == 0 ? "none" : std::to_string(count)};
  const char* text = "every change is judged";
  if (count == 0 && rules.fails_unjudged) return {passed_check(text, "no change is left unjudged", row)};
  if (count == 0 || (!rules.fails_unjudged && !rules.enforces)) return {};
  const analysis::Gate& first = gated.unjudged.front();
  Check check = failed_check(text, analysis::number_of(count, "change", "changes") + " could not be judged", first.because, row);
  if (!rules.fails_unjudged)
    check = {.gate = {.text = count == 1 ? first.text : fmt::format("{} changes are harmless", count),
                      .verdict = analysis::Verdict::undecided,
                      .because = fmt::format("review the changes that may matter, then add --confirm {}", fmt::join(gated.to_confirm, ",")),
                      .row = row}};
  check.gate.place = first.place;
  return {check};
}

}  // namespace nines::scenarios
