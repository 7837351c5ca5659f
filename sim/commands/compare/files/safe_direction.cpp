#include "sim/commands/compare/files/safe_direction.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/value_rules.hpp"

namespace nines::scenarios {
namespace {

// Kubernetes refuses a request above its limit.
bool stays_within_limit(const RawDifference& one, const RawTree& after) {
  if (one.key.find("/requests/") == std::string::npos) return true;
  const RawTree* limit = tree_below(one.find_in(after, 2), {"limits", word_of_key(one.steps.back()).c_str()});
  // Helm merges the values with the chart's own limits, which these files do not show.
  if (limit == nullptr || limit->values.empty()) return one.part() != "values";
  return amount_in(one.is.back().text, one.key) <= amount_in(limit->values.back().text, one.key);
}

// Without the checks of its cluster, a topic of Kafka must show by itself that it is not weak.
bool is_plainly_safe_topic(const RawTree* spec) {
  const auto replicas = read_kubernetes_quantity(only_value(tree_below(spec, {"replicas"})).value_or(""));
  const auto minimum = only_value(tree_below(spec, {"config", "mininsyncreplicas"}));
  return replicas >= 3 && minimum.value_or("2") == "2" && tree_below(spec, {"topicname"}) == nullptr &&
         tree_below(spec, {"config", "uncleanleaderelectionenable"}) == nullptr;
}

bool is_new_replicated_topic(const RawDifference& one, const ComparedFiles& files) {
  const RawTree& after = files.after;
  if (!one.is_of_whole_part() || !one.was.empty() || rule_for(change_rules().hold_data, one.key) == nullptr)
    return false;
  // Only the checks of its cluster can tell whether a topic of Kafka is weak, or redefines an existing one.
  const auto is_kafka = [](const auto& part) { return part.first.starts_with("Kafka "); };
  if (one.key.starts_with("/kafkatopic/") && std::ranges::none_of(after.children, is_kafka)) return false;
  const RawTree* spec = tree_below(one.find_in(after, one.steps.size() - 1), {"spec"});
  if (one.key.starts_with("/kafkatopic/") && !files.have_model()) return is_plainly_safe_topic(spec);
  return std::ranges::any_of(std::array{"replicas", "replicationfactor"}, [&](const char* word) {
    const RawTree* copies = tree_below(spec, {word});
    return copies != nullptr && !copies->values.empty() &&
           read_kubernetes_quantity(copies->values.front().text) > 1;
  });
}

bool rises_from_default(const RawDifference& one, const ComparedFiles& files) {
  const auto was = value_or_default(one, files.before), is = value_or_default(one, files.after);
  const auto old_amount = amount_in(was.value_or(""), one.key);
  return one.was.empty() && old_amount && amount_in(is.value_or(""), one.key) >= old_amount;
}

std::optional<std::string> why_more_is_safe(const RawDifference& one, const ComparedFiles& files) {
  const bool is_unlimited = one.is.empty() && one.key.ends_with("/resources/limits/cpu/") &&
                            tree_below(one.find_in(files.after, 2), {"requests", "cpu"}) != nullptr;
  if (is_unlimited) return "it only removes the CPU limit";
  const ChangeRule* rule = rule_for(change_rules().safe_to_raise, one.key);
  if (rule == nullptr) return std::nullopt;
  // Without a request, Kubernetes reserves as much as the limit, and nothing if there is no limit either.
  const bool is_first_request = one.was.empty() && one.key.find("/requests/") != std::string::npos &&
                                one.part() != "values" &&
                                tree_below(one.find_in(files.before, 2), {"limits"}) == nullptr;
  const bool rises = is_first_request || does_not_fall(one) || rises_from_default(one, files);
  return rises && stays_within_limit(one, files.after) ? std::optional(rule->why) : std::nullopt;
}

std::optional<std::string> why_value_is_safe(const RawDifference& one, const ComparedFiles& files) {
  const ChangeRule* rule = rule_for(change_rules().safe_values, one.key);
  if (rule == nullptr) return std::nullopt;
  const auto is_safe = [&](const RawTree& root) {
    const RawTree* tree = one.find_in(root);
    const std::string value = tree == nullptr ? rule->usual : lowered(only_value(tree).value_or(""));
    return std::ranges::count(rule->safe, value) > 0;
  };
  // A service that is meant to run once, for example to format a volume, must not be started again.
  // Such a service publishes no port.
  const bool may_run_once =
      one.key.ends_with("/restart/") && !is_safe(files.before) &&
      tree_below(one.find_in(files.after, 1), {"ports"}) == nullptr &&
      std::ranges::count(files.head.servers, one.part().substr(one.part().find(' ') + 1)) == 0;
  return is_safe(files.after) && !may_run_once ? std::optional(rule->why) : std::nullopt;
}

std::optional<std::string> why_addition_is_safe(const RawDifference& one, const ComparedFiles& files) {
  const ChangeRule* rule = rule_for(change_rules().safe_to_add, one.key);
  if (rule == nullptr || !one.was.empty()) return std::nullopt;
  if (rule->safe.empty()) return rule->why;
  const auto is_listed = [&](const RawValue& value) {
    return std::ranges::count(rule->safe, value.text) > 0;
  };
  const bool is_first = !one.is_of_whole_part() && one.find_in(files.before) == nullptr &&
                        !may_be_set_elsewhere(one, files.before);
  return is_first && std::ranges::all_of(one.is, is_listed) ? std::optional(rule->why) : std::nullopt;
}

// Kafka's brokers are often super users themselves, so none may be removed.
bool only_adds_super_users(const RawDifference& one, const ComparedFiles& files) {
  if (!one.key.ends_with("superusers/") || one.was.size() > 1 || one.is.size() != 1) return false;
  // A value in a later file replaces the earlier one.
  if (one.was.empty())
    return one.find_in(files.before) == nullptr && !may_be_set_elsewhere(one, files.before) &&
           one.key.starts_with("/compose/services/#/environment/");
  const auto users_in = [](const RawValue& list) {
    std::set<std::string> users;
    std::istringstream stream(list.text);
    for (std::string user; std::getline(stream, user, ';');) users.insert(user);
    return users;
  };
  return std::ranges::includes(users_in(one.is.front()), users_in(one.was.front()));
}

// Whether a selector only has values that name the resource or its pods.
bool selects_only(const RawTree& selector, const std::set<std::string>& own_names) {
  const auto is_own = [&](const RawValue& value) {
    if (selector.word == "operator") return value.text == "In";
    return selector.word == "key" || own_names.contains(value.text);
  };
  const auto is_own_child = [&](const auto& child) { return selects_only(child.second, own_names); };
  return std::ranges::all_of(selector.values, is_own) && std::ranges::all_of(selector.children, is_own_child);
}

// A preference leaves no pod without a node. One that avoids other pods could drive the brokers together.
bool is_first_preference_to_spread(const RawDifference& one, const ComparedFiles& files) {
  const auto list = std::ranges::find(one.steps, "preferredDuringSchedulingIgnoredDuringExecution");
  if (list == one.steps.end() || rule_for(change_rules().preferences, one.key) == nullptr) return false;
  const auto up = static_cast<std::size_t>(one.steps.end() - list) - 1;
  if (one.find_in(files.before, up) != nullptr) return false;
  const RawTree* part = one.find_in(files.after, one.steps.size() - 1);
  const std::string name = one.part().substr(one.part().find(' ') + 1);
  std::set<std::string> own_names{name};
  for (const RawTree* labels : {tree_below(part, {"metadata", "labels"}),
                                tree_below(part, {"spec", "template", "metadata", "labels"})})
    if (labels != nullptr)
      for (const auto& [key, label] : labels->children) own_names.insert(only_value(&label).value_or(name));
  return std::ranges::all_of(one.find_in(files.after, up)->children, [&](const auto& term) {
    const RawTree* selector = tree_below(&term.second, {"podaffinityterm", "labelselector"});
    return selector != nullptr && selects_only(*selector, own_names);
  });
}

// The last step of an upgrade of Kafka. Without the key, Strimzi uses the version of the release. It also
// holds the protocol back until all brokers run their new release. Without it, they must already run that.
bool finishes_upgrade(const RawDifference& one, const ComparedFiles& files) {
  const bool is_of_strimzi = one.key == "/kafka/spec/kafka/metadataversion/" ||
                             one.key == "/kafka/spec/kafka/config/interbrokerprotocolversion/" ||
                             one.key == "/kafka/spec/kafka/config/logmessageformatversion/";
  const bool follows_release =
      one.key.ends_with("interbrokerprotocolversion/") && files.base.release == files.head.release;
  if (!is_of_strimzi && !follows_release) return false;
  const auto major_and_minor = [](const std::string& text) {
    std::vector<int> numbers = numbers_of_release(text);
    numbers.resize(2);
    return numbers;
  };
  const std::string was = one.was.empty() ? files.base.release : one.was.front().text;
  const std::string is = one.is.empty() ? files.head.release : one.is.front().text;
  const std::vector<int> from = major_and_minor(was), to = major_and_minor(is);
  // "3.9-IV0" comes before "3.9-IV1".
  const bool falls_within_release = from == to && !one.was.empty() && !one.is.empty() && is < was;
  return from[0] > 0 && from <= to && to <= major_and_minor(files.head.release) && !falls_within_release;
}

}  // namespace

std::optional<std::string> why_safe_direction(const RawDifference& one, const ComparedFiles& files) {
  if (auto reason = why_more_is_safe(one, files)) return reason;
  if (auto reason = why_value_is_safe(one, files)) return reason;
  if (auto reason = why_addition_is_safe(one, files)) return reason;
  if (only_adds_super_users(one, files)) return "it only adds super users";
  if (is_new_replicated_topic(one, files)) return "it is new, and has several replicas";
  if (is_first_preference_to_spread(one, files)) return "it is only a preference that spreads the pods";
  if (finishes_upgrade(one, files)) return "it finishes an upgrade, which then cannot be undone";
  return std::nullopt;
}

}  // namespace nines::scenarios
