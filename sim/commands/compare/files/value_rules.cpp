#include "sim/commands/compare/files/value_rules.hpp"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/files/image_changes.hpp"

namespace nines::scenarios {
namespace {

std::string value_or_usual(const std::vector<RawValue>& values, std::size_t index, const ChangeRule& rule) {
  return index < values.size() && values[index].text != "null" ? lowered(values[index].text) : rule.usual;
}

bool gives_up(const ChangeRule& rule, const std::string& was, const std::string& is) {
  const bool is_known = !is.empty() && is.find_first_of("${") == std::string::npos;
  return is_known && std::ranges::count(rule.safe, was) > 0 && std::ranges::count(rule.safe, is) == 0;
}

// What is left of a tag without its numbers and its digest, such as "-management".
std::string variant_of_tag(const std::string& tag) {
  std::string variant = tag.substr(0, tag.find('@'));
  std::erase_if(variant, [](unsigned char c) { return std::isdigit(c) != 0 || c == '.'; });
  return variant;
}

bool names_release(const std::vector<RawValue>& values, const std::string& release) {
  const std::vector<int> numbers = numbers_of_release(release);
  if (values.empty() || !is_one_value(values) || numbers.size() < 2) return false;
  const std::string& text = values.front().text;
  return text.find(fmt::format("{}", fmt::join(numbers, "."))) == text.find_first_of("0123456789") &&
         variant_of_tag(text) != text;
}

// Of "8080:80", only the port of the host must be unique.
std::string unique_part(const RawValue& value) { return value.text.substr(0, value.text.rfind(':')); }

}  // namespace

std::optional<double> amount_in(std::string text, const std::string& key) {
  if (key.find("cpu") == std::string::npos) {
    if (text.ends_with('B') || text.ends_with('b')) text.pop_back();
    if (text.ends_with('m') || text.ends_with('g')) text.back() = text.back() == 'm' ? 'M' : 'G';
  }
  return read_kubernetes_quantity(text);
}

bool does_not_fall(const RawDifference& one) {
  const auto holds = [&](const RawValue& old, const RawValue& now) {
    const double was = amount_in(old.text, one.key).value_or(0);
    return was > 0 && amount_in(now.text, one.key).value_or(0) >= was;  // 0 and -1 often mean "no limit".
  };
  return std::equal(one.was.begin(), one.was.end(), one.is.begin(), one.is.end(), holds);
}

bool is_one_value(const std::vector<RawValue>& values) {
  return std::ranges::all_of(values,
                             [&](const RawValue& value) { return value.text == values.front().text; });
}

std::optional<std::string> harm_of(const RawDifference& one, const std::string& release) {
  const ChangeRule* protection = rule_for(change_rules().protections, one.key);
  if (protection != nullptr && !protection->holds_for(release)) return std::nullopt;
  const ChangeRule* copies = rule_for(change_rules().copies, one.key);
  if (one.is_of_whole_part() && one.is.empty()) {
    const ChangeRule* data = rule_for(change_rules().hold_data, one.key);
    return data == nullptr ? std::nullopt : std::optional(data->why);
  }
  for (std::size_t i = 0; i < std::max(one.was.size(), one.is.size()); ++i) {
    if (protection != nullptr && gives_up(*protection, value_or_usual(one.was, i, *protection),
                                          value_or_usual(one.is, i, *protection)))
      return protection->why;
    if (copies == nullptr || one.is_of_whole_part()) continue;
    const double was = read_kubernetes_quantity(value_or_usual(one.was, i, *copies)).value_or(0);
    const double is = read_kubernetes_quantity(value_or_usual(one.is, i, *copies)).value_or(0);
    if (is > 0 && is < was) return fmt::format("{} from {} to {}", copies->why, was, is);
  }
  return std::nullopt;
}

bool has_only_moved(const RawDifference& one, const std::vector<RawDifference>& all) {
  if (one.is_of_whole_part() || (!one.was.empty() && !one.is.empty())) return false;
  const ChangeRule* rule = rule_for(change_rules().protections, one.key);
  if (rule == nullptr) rule = rule_for(change_rules().copies, one.key);
  const auto are_equal = [](const std::vector<RawValue>& a, const std::vector<RawValue>& b) {
    return std::ranges::equal(a, b, {}, &RawValue::text, &RawValue::text);
  };
  return rule != nullptr && std::ranges::any_of(all, [&](const RawDifference& other) {
           return are_equal(one.was, other.is) && are_equal(one.is, other.was) &&
                  other.part() == one.part() && rule->covers(other.key);
         });
}

const ChangeRule* lenient_rule_for(const RawDifference& one) {
  const ChangeRules& rules = change_rules();
  if (const ChangeRule* rule = rule_for(rules.may_rise, one.key); rule != nullptr && does_not_fall(one))
    return rule;
  for (const ChangeRule& rule : rules.may_be_added)
    if (one.was.empty() && rule.covers(one.key) && !rule.covers(one.common_key)) return &rule;
  return rule_for(rules.minor, one.key);
}

bool is_obsolete(const RawDifference& one, const std::string& release) {
  const ChangeRule* protection = rule_for(change_rules().protections, one.key);
  return protection != nullptr && !protection->holds_for(release);
}

UniqueValues::UniqueValues(const RawTree& root, const std::set<std::string>& bystanders) {
  for (const auto& [name, part] : root.children) add(part, "/", name, !bystanders.contains(name));
}

void UniqueValues::add(const RawTree& tree, const std::string& above, const std::string& owner,
                       bool is_of_cluster) {
  const std::string key = above + tree.word + '/';
  if (const ChangeRule* rule = rule_for(change_rules().unique, key))
    for (const RawValue& value : tree.values) {
      Owners& owners = owners_[{rule, unique_part(value)}];
      owners.names.insert(owner);
      owners.include_cluster = owners.include_cluster || is_of_cluster;
    }
  for (const auto& [name, child] : tree.children)
    add(child, key, child.word == "#" ? owner + name : owner, is_of_cluster);
}

bool UniqueValues::is_taken(const RawDifference& one) const {
  const ChangeRule* rule = rule_for(change_rules().unique, one.key);
  return rule != nullptr && std::ranges::any_of(one.is, [&](const RawValue& value) {
           const Owners& owners = owners_.at({rule, unique_part(value)});
           return owners.names.size() > 1 && owners.include_cluster;
         });
}

bool is_single_copy(const RawDifference& one) {
  return !one.is.empty() && one.is.front().text == "1" && rule_for(change_rules().copies, one.key) != nullptr;
}

bool is_of_release(const RawDifference& one, const Basis& base, const Basis& head) {
  const auto is_step = [&](const std::string& from, const std::string& to) {
    return from != to && names_release(one.was, from) && names_release(one.is, to) &&
           variant_of_tag(one.was.front().text) ==
               variant_of_tag(tag_without_new_console(one.was.front().text, one.is.front().text));
  };
  if (base.limits.empty() != head.limits.empty()) return false;  // No step compares these releases.
  // A vendor may number its tags differently, as Confluent does. The import has read the release from them.
  const auto gave_release = [](const std::vector<RawValue>& tag, const Basis& basis) {
    const Place &read = basis.release_place, &own = tag.front().place;
    return !basis.release.empty() && own.file == read.file && own.line == read.line &&
           own.column == read.column;
  };
  if (one.key.ends_with("/image/tag/") && one.was.size() == 1 && one.is.size() == 1 &&
      base.release != head.release && gave_release(one.was, base) && gave_release(one.is, head) &&
      variant_of_tag(one.was.front().text) == variant_of_tag(one.is.front().text))
    return true;
  const bool is_version =
      one.key.ends_with("tag/") || one.key.ends_with("version/") || one.key.ends_with("revision/");
  return is_version &&
         (is_step(base.release, head.release) || is_step(base.chart_version, head.chart_version));
}

}  // namespace nines::scenarios
