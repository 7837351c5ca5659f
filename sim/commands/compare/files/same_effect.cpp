#include "sim/commands/compare/files/same_effect.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/value_rules.hpp"
#include "sim/commands/compare/files/variable_changes.hpp"

namespace nines::scenarios {
namespace {

// The program that a setting belongs to, the newest name of the setting, and its values. It is the same for a
// variable and for a key of a file. Empty if no rule knows the setting.
std::string identity_of(const RawDifference& one, const ChangeRule& rule) {
  std::string name = one.key;
  std::erase(name, '/');
  for (const auto& [old_name, new_name] : rule.names) {
    const std::size_t old_at = name.find(old_name), new_at = name.find(new_name);
    if (old_at == std::string::npos && new_at == std::string::npos) continue;
    const std::string program = one.part() + (one.part() == "values" ? one.steps.at(1) : "");
    std::string identity = program + '\n';
    identity +=
        old_at == std::string::npos ? name.substr(new_at) : new_name + name.substr(old_at + old_name.size());
    for (const RawValue& value : one.was.empty() ? one.is : one.was) identity += '\n' + value.text;
    return identity;
  }
  return {};
}

std::set<const RawDifference*> renamed_among(const std::vector<RawDifference>& differences,
                                             const ChangeRule& rule) {
  std::map<std::string, std::vector<const RawDifference*>> by_identity;
  for (const RawDifference& one : differences)
    if (one.was.empty() || one.is.empty()) by_identity[identity_of(one, rule)].push_back(&one);
  by_identity.erase("");
  std::set<const RawDifference*> renamed;
  for (const auto& [identity, group] : by_identity) {
    const auto added =
        std::ranges::count_if(group, [](const RawDifference* one) { return one->was.empty(); });
    if (added > 0 && added < std::ssize(group)) renamed.insert(group.begin(), group.end());
  }
  return renamed;
}

bool is_other_notation(const RawDifference& one) {
  const auto are_equal = [&](const RawValue& was, const RawValue& is) {
    const std::optional<double> amount = read_kubernetes_quantity(was.text);
    return amount && amount == read_kubernetes_quantity(is.text);
  };
  return rule_for(change_rules().quantities, one.key) != nullptr &&
         std::ranges::equal(one.was, one.is, are_equal);
}

bool is_default(const RawDifference& one, const ComparedFiles& files) {
  const auto was = value_or_default(one, files.before);
  return was && was == value_or_default(one, files.after);
}

// Helm merges `{}` into the chart's own values, but `null` and `[]` replace them.
bool is_empty_section(const RawDifference& one, const ComparedFiles& files) {
  const auto is_empty = [&](const RawTree& root) {
    const RawTree* tree = one.find_in(root);
    const std::string text = tree == nullptr ? "{}" : only_value(tree).value_or("");
    const bool is_merged = one.part() == "values";
    return !may_be_patch(one, root) && (text == "{}" || (!is_merged && (text == "[]" || text == "null")));
  };
  // A pattern also covers the keys below it, but `emptyDir: {}` inside of `volumes` has a meaning.
  const std::string parent = one.key.substr(0, one.key.rfind('/', one.key.size() - 2) + 1);
  const ChangeRuleList& rules = change_rules().empty_means_absent;
  return rule_for(rules, one.key) != nullptr && rule_for(rules, parent) == nullptr &&
         is_empty(files.before) && is_empty(files.after);
}

// The API server converts a custom resource between its versions. "v1alpha2" comes before "v1beta1" and "v1".
bool is_later_api_version(const RawDifference& one) {
  if (one.steps.size() != 2 || one.steps[1] != "apiVersion" || one.was.size() != 1 || one.is.size() != 1)
    return false;
  const std::string &was = one.was.front().text, &is = one.is.front().text;
  const std::string group = was.substr(0, was.find('/') + 1);
  if (group.find('.') == std::string::npos || !is.starts_with(group + 'v')) return false;
  const auto rank = [](const std::string& version) {
    return version.find_first_of("ab", version.find('/')) == std::string::npos ? version + '~' : version;
  };
  return rank(was) < rank(is);
}

// The charts of 8.5 to 8.7 read the gateway's values under both names.
bool follows_renamed_gateway(const RawDifference& one, const ComparedFiles& files,
                             const std::string& release) {
  if (!one.key.starts_with("/values/zeebegateway/")) return false;
  const KeyPath& changed = one;
  const auto under = [&](const char* name, const RawTree& root) {
    KeyPath path = changed;
    path.steps[1] = name;
    return path.find_in(root);
  };
  const RawTree *was = under("zeebe-gateway", files.before), *is = under("zeebeGateway", files.after);
  const std::vector<int> numbers = numbers_of_release(release);
  return numbers >= std::vector{8, 5} && numbers < std::vector{8, 8} && was != nullptr && is != nullptr &&
         under("zeebeGateway", files.before) == nullptr && under("zeebe-gateway", files.after) == nullptr &&
         std::ranges::equal(was->values, is->values, {}, &RawValue::text, &RawValue::text);
}

// The tree of a command has a blank value for each argument such as "--smp 1". If that whole argument is added
// or removed, its flag is the change.
bool only_marks_own_flags(const RawDifference& one, const ComparedFiles& files) {
  const auto is_blank = [](const RawValue& value) { return value.text == " "; };
  const std::vector<RawValue>& blanks = one.was.empty() ? one.is : one.was;
  const RawTree* longer = one.find_in(one.was.empty() ? files.after : files.before);
  const RawTree* shorter = one.find_in(one.was.empty() ? files.before : files.after);
  if ((!one.was.empty() && !one.is.empty()) || longer == nullptr || shorter == nullptr ||
      !std::ranges::all_of(blanks, is_blank))
    return false;
  const auto has_own_flag = [&](const RawValue& blank) {
    const auto is_in_argument = [&](const RawValue& value) {
      return value.holder.file == blank.place.file && value.holder.line == blank.place.line &&
             value.holder.column == blank.place.column;
    };
    return is_blank(blank) && std::ranges::any_of(longer->children, [&](const auto& flag) {
             return !shorter->children.contains(flag.first) &&
                    std::ranges::any_of(flag.second.values, is_in_argument);
           });
  };
  return std::ranges::count_if(longer->values, has_own_flag) == std::ssize(blanks);
}

// An assumed release is not enough for this.
bool is_ignored(const RawDifference& one, const Basis& head) {
  const ChangeRule* rule = rule_for(change_rules().ignored, one.key);
  if (rule == nullptr || !rule->holds_for(head.release)) return false;
  const auto is_listed = [&](const RawValue& value) {
    return std::ranges::count(rule->safe, value.text) > 0;
  };
  return rule->safe.empty() ||
         (std::ranges::all_of(one.was, is_listed) && std::ranges::all_of(one.is, is_listed));
}

// Null if the catalogue does not know the default of this key.
const Node* default_in(const ChartDefaults& chart, std::span<const std::string> steps) {
  std::string path;
  for (std::size_t depth = 0; depth < steps.size(); ++depth) {
    path += (depth == 0 ? "" : ".") + steps[depth];
    const auto value = std::ranges::find(chart.values, path, &ChartDefaults::Value::key);
    if (value == chart.values.end()) continue;
    const Node* node = &value->value;
    for (const std::string& step : steps.subspan(depth + 1))
      node = node == nullptr ? nullptr : node->find(step);
    return node;
  }
  return nullptr;
}

}  // namespace

SameEffect::SameEffect(const std::vector<RawDifference>& differences, const ComparedFiles& files,
                       const std::string& release, const Catalogs& catalogs)
    : files_(files), release_(release) {
  for (const ChangeRule& rule : change_rules().renamed)
    if (rule.holds_for(release)) renamed_.merge(renamed_among(differences, rule));
  const std::vector<int> numbers = numbers_of_release(release);
  const ChartDefaults* own =
      numbers.size() < 2
          ? nullptr
          : find_chart(catalogs, std::to_string(numbers[0]) + '.' + std::to_string(numbers[1]));
  if (own == nullptr) return;
  const bool is_assumed = files.head.release.empty() && files.head.chart_version.empty();
  for (const ChartDefaults& chart : catalogs.charts)
    if (&chart == own || (is_assumed && chart.brokers == own->brokers)) charts_.push_back(&chart);
}

bool SameEffect::is_default_of_chart(const RawDifference& one) const {
  const std::vector<RawValue>& values = one.was.empty() ? one.is : one.was;
  if (one.part() != "values" || one.was.size() + one.is.size() != 1 || charts_.empty()) return false;
  return std::ranges::all_of(charts_, [&](const ChartDefaults* chart) {
    const Node* usual = default_in(*chart, std::span(one.steps).subspan(1));
    return usual != nullptr && usual->kind == Node::Kind::scalar && usual->text == values.front().text;
  });
}

std::optional<std::string> SameEffect::reason_for(const RawDifference& one) const {
  if (is_other_notation(one)) return "it is the same amount";
  if (is_default(one, files_)) return "the value is the default";
  if (keeps_value_with_variables(one, files_)) return "the variables give the same value";
  if (is_empty_section(one, files_)) return "the section is empty";
  if (only_marks_own_flags(one, files_)) return "its flags are compared separately";
  if (is_later_api_version(one)) return "it is the same resource in a later version of its API";
  if (is_ignored(one, files_.head)) return "this release ignores it";
  if (renamed_.contains(&one) || follows_renamed_gateway(one, files_, release_))
    return "the setting keeps its value under another name";
  if (is_default_of_chart(one)) return "the value is the chart's default";
  return std::nullopt;
}

}  // namespace nines::scenarios
