#include "scenarios/reader/import/kubernetes/selector.hpp"

#include <algorithm>

#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {
namespace {

// https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#set-based-requirement
bool meets_requirement(const Node& requirement, const Labels& labels) {
  const auto label = labels.find(text_below(requirement, {"key"}));
  const std::string how = text_below(requirement, {"operator"});
  if (label == labels.end()) return how == "NotIn" || how == "DoesNotExist";
  if (how != "In" && how != "NotIn") return how == "Exists";
  if (label->second == unknown_label_value) return true;
  const Node* values = requirement.find("values");
  const auto is_value = [&](const Node& value) { return value.text == label->second; };
  return (values != nullptr && std::any_of(values->items.begin(), values->items.end(), is_value)) == (how == "In");
}

// Whether "spot" or "preemptible" is one of the words of a name, as in "gke-spot" or "spot_workers", but not in "non-spot".
bool names_spot(std::string_view name) {
  const std::string text = lowered(name);
  std::string_view rest = text, before;
  while (!rest.empty()) {
    const std::string_view word = rest.substr(0, rest.find_first_of("-_./"));
    if (word == "spot" || word == "ec2spot" || word == "preemptible") return before != "no" && before != "non" && before != "not";
    before = word;
    rest.remove_prefix(std::min(rest.size(), word.size() + 1));
  }
  return false;
}

}  // namespace

Labels labels_of(const Node* map) {
  Labels labels;
  if (map != nullptr)
    for (const auto& entry : map->entries)
      if (entry.value.kind == Node::Kind::scalar) labels[entry.key] = entry.value.text;
  return labels;
}

bool selects(const Node* selector, const Labels& labels) {
  if (selector == nullptr || selector->kind != Node::Kind::map) return false;
  for (const auto& [key, value] : labels_of(selector->find("matchLabels"))) {
    const auto label = labels.find(key);
    if (label == labels.end() || (label->second != value && label->second != unknown_label_value)) return false;
  }
  const Node* requirements = selector->find("matchExpressions");
  return requirements == nullptr ||
         std::all_of(requirements->items.begin(), requirements->items.end(), [&](const Node& one) { return meets_requirement(one, labels); });
}

// Karpenter, EKS and AKS have a label with the value "spot". GKE has cloud.google.com/gke-spot and /gke-preemptible with the value "true". People name
// their own pools in the same ways.
bool is_spot_label(std::string_view key, std::string_view value) {
  if (key == "kubernetes.io/hostname") return false;
  const std::string word = lowered(value);
  return names_spot(value) || (names_spot(key.substr(key.find('/') + 1)) && (word == "true" || word == "yes" || word.empty()));
}

}  // namespace nines::scenarios
