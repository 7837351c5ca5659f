#include "scenarios/compare/files/same_effect.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "scenarios/compare/files/change_rules.hpp"
#include "scenarios/compare/files/value_rules.hpp"
#include "scenarios/import/helm/chart_version.hpp"
#include "scenarios/text/release.hpp"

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

// "3.6.4@sha256:..." is the same release with or without a digest, and with another one.
bool is_other_digest(const RawDifference& one) {
  if (!one.key.ends_with("/image/tag/") || one.was.size() != 1 || one.is.size() != 1) return false;
  const auto tag_of = [](const RawValue& value) { return value.text.substr(0, value.text.find('@')); };
  const std::string tag = tag_of(one.is.front());
  return tag == tag_of(one.was.front()) && numbers_of_release(tag).size() > 2;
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

SameEffect::SameEffect(const std::vector<RawDifference>& differences, const Basis& head,
                       const std::string& release, const Catalogs& catalogs) {
  for (const ChangeRule& rule : change_rules().renamed)
    if (rule.holds_for(release)) renamed_.merge(renamed_among(differences, rule));
  const std::vector<int> numbers = numbers_of_release(release);
  const ChartDefaults* own =
      numbers.size() < 2
          ? nullptr
          : find_chart(catalogs, std::to_string(numbers[0]) + '.' + std::to_string(numbers[1]));
  if (own == nullptr) return;
  const bool is_assumed = head.release.empty() && head.chart_version.empty();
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
  if (is_other_digest(one)) return "it is another build of the same release";
  if (renamed_.contains(&one)) return "the setting keeps its value under another name";
  if (is_default_of_chart(one)) return "the value is the chart's default";
  return std::nullopt;
}

}  // namespace nines::scenarios
