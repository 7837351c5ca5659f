#include "scenarios/reader/import/kubernetes/scheduling.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/selector.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* required_nodes = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";

bool is_host(std::string_view key) { return key == "kubernetes.io/hostname"; }
bool is_zone(std::string_view key) { return key == "topology.kubernetes.io/zone" || key == "failure-domain.beta.kubernetes.io/zone"; }

std::string text_of(const Node* node) { return node != nullptr && node->kind == Node::Kind::scalar ? node->text : std::string(); }

const Node* list_at(Asked& asked, const std::string& path) {
  const Node* node = asked.find(path);
  if (node == nullptr || (node->kind == Node::Kind::scalar && node->text.empty())) return nullptr;
  if (node->kind == Node::Kind::list) return node;
  asked.error(node->place, path + ": expected a list, not " + (node->kind == Node::Kind::map ? "a map" : "a single value"));
  return nullptr;
}

void keep_stronger(Scheduling::Apart& known, Wish wish, std::string how, const Node& node) {
  if (wish > known.wish) known = {wish, std::move(how), node.place, !node.is_default};
}

std::string path_below(const std::string& base, const std::string& key) { return base.empty() ? key : base + '.' + key; }

// The label by which a rule can select these pods, for advice.
std::string telling_label(const Labels& labels) {
  for (const char* key : {"app.kubernetes.io/component", "app.kubernetes.io/name", "app"})
    if (const auto found = labels.find(key); found != labels.end()) return "; they have the label " + found->first + ": " + shown_name(found->second);
  return labels.empty() ? "" : "; they have a label " + first_word(labels.begin()->first);
}

// The catalogue leaves out the selectors of the chart's own rules.
bool misses_brokers(const Node& rule, const std::string& path, const Labels& labels, Errors& warnings) {
  const Node* selector = rule.find("labelSelector");
  if (rule.is_default || selects(selector, labels)) return false;
  if (selector == nullptr || selector->kind == Node::Kind::missing)
    warnings.push_back({rule.place, path + ": a rule without labelSelector selects no pods, so Kubernetes ignores it" + telling_label(labels)});
  else
    warnings.push_back({selector->place, path + ": this labelSelector selects no broker, so the rule does not keep brokers apart" + telling_label(labels)});
  return true;
}

void read_anti_affinity(Asked& asked, const std::string& base, const Labels& labels, Scheduling& scheduling, Errors& warnings) {
  const std::string path = path_below(base, "affinity.podAntiAffinity");
  Errors on_hosts, on_zones;
  const auto misses = [&](const Node& term) {
    return misses_brokers(term, path, labels, is_zone(text_of(term.find("topologyKey"))) ? on_zones : on_hosts);
  };
  const std::string required = path + ".requiredDuringSchedulingIgnoredDuringExecution";
  if (const Node* terms = list_at(asked, required))
    for (const Node& term : terms->items) {
      if (misses(term)) continue;
      const std::string key = text_of(term.find("topologyKey"));
      const std::string how = asked.how(term, path) + ", required for " + shown_name(key);
      if (is_host(key)) keep_stronger(scheduling.host, Wish::hard, how, term);
      if (!is_zone(key)) continue;
      keep_stronger(scheduling.zone, Wish::hard, how, term);
      keep_stronger(scheduling.host, Wish::hard, how, term);
      scheduling.one_a_zone = true;
    }
  const std::string preferred = path + ".preferredDuringSchedulingIgnoredDuringExecution";
  if (const Node* terms = list_at(asked, preferred))
    for (const Node& term : terms->items) {
      const Node* inner = term.find("podAffinityTerm");
      if (inner != nullptr && misses(*inner)) continue;
      const std::string key = inner == nullptr ? std::string() : text_of(inner->find("topologyKey"));
      const std::string how = asked.how(term, path) + ", preferred for " + shown_name(key);
      if (is_host(key)) keep_stronger(scheduling.host, Wish::soft, how, term);
      if (is_zone(key)) keep_stronger(scheduling.zone, Wish::soft, how, term);
    }
  // Next to a rule that separates the brokers, one for other pods is intended: it keeps the brokers away from those.
  if (scheduling.host.wish == Wish::none) warnings.insert(warnings.end(), on_hosts.begin(), on_hosts.end());
  if (scheduling.zone.wish == Wish::none) warnings.insert(warnings.end(), on_zones.begin(), on_zones.end());
}

void read_constraints(Asked& asked, const std::string& path, const Labels& labels, Scheduling& scheduling, Errors& warnings) {
  const Node* constraints = list_at(asked, path);
  if (constraints == nullptr) return;
  for (const Node& constraint : constraints->items) {
    if (misses_brokers(constraint, path, labels, warnings)) continue;
    const std::string key = text_of(constraint.find("topologyKey")), unsatisfiable = text_of(constraint.find("whenUnsatisfiable"));
    const Wish wish = unsatisfiable == "ScheduleAnyway" ? Wish::soft : Wish::hard;  // Kubernetes' default is DoNotSchedule.
    const std::string how = asked.how(constraint, path) + (wish == Wish::soft ? ", ScheduleAnyway for " : ", DoNotSchedule for ") + shown_name(key);
    const Node* skew = constraint.find("maxSkew");
    const auto most = skew == nullptr ? std::optional<std::int64_t>(1) : read_whole(text_of(skew));
    if (!most || *most < 1 || *most > 1000) {
      asked.error(*skew, path + ".maxSkew", "a whole number from 1");
      continue;
    }
    if (is_host(key) && *most == 1) keep_stronger(scheduling.host, Wish::soft, how, constraint);
    if (!is_zone(key)) continue;
    keep_stronger(scheduling.zone, wish, how, constraint);
    scheduling.is_by_constraint = true;
    scheduling.skew = static_cast<int>(*most);
  }
}

// Stores the zones that the nodes' zone label is restricted to.
void restrict_zones(Asked& asked, const std::string& path, const std::vector<const Node*>& names, Scheduling& scheduling) {
  std::vector<std::string> zones;
  for (const Node* name : names) {
    if (name->kind != Node::Kind::scalar || !is_place_name(name->text)) return asked.error(*name, path, "the name of a zone");
    if (std::find(zones.begin(), zones.end(), name->text) == zones.end()) zones.push_back(name->text);
  }
  if (zones.empty()) return;
  if (zones.size() > most_zones_of_a_region) return asked.error(*names.front(), path, "at most 26 zones");
  scheduling.zones = std::move(zones);
  scheduling.zones_place = names.front()->place;
  scheduling.zones_how = asked.how(*names.front(), path);
}

void read_zones(Asked& asked, const std::string& base, Scheduling& scheduling) {
  const std::string required = path_below(base, required_nodes);
  std::vector<const Node*> names;
  const Node* terms = list_at(asked, required + ".nodeSelectorTerms");
  // A node needs to match only one of several terms, so several terms do not restrict the zones for certain.
  if (terms != nullptr && terms->items.size() == 1)
    if (const Node* rules = terms->items.front().find("matchExpressions"))
      for (const Node& rule : rules->items)
        if (is_zone(text_of(rule.find("key"))) && text_of(rule.find("operator")) == "In")
          if (const Node* values = rule.find("values"))
            for (const Node& value : values->items) names.push_back(&value);
  std::string region_of_nodes;
  if (const Node* selector = scheduling.nodes.selector; selector != nullptr)
    for (const auto& entry : selector->entries) {
      if (is_zone(entry.key)) names = {&entry.value};
      if (entry.key == "topology.kubernetes.io/region" && is_place_name(entry.value.text)) region_of_nodes = entry.value.text;
    }
  restrict_zones(asked, base.empty() ? "zones of its nodes" : base + ": zones of its nodes", names, scheduling);
  if (scheduling.zones.empty()) scheduling.region = region_of_nodes;
  // AWS names a zone by its region and a letter: "us-east-1a". Azure ("eastus-1") and Google ("europe-west1-b") put a '-' between them.
  std::set<std::string> regions;
  for (const auto& zone : scheduling.zones) {
    if (zone.size() < 3) return;
    std::string region = zone.substr(0, zone.size() - 1);
    if (region.back() == '-') region.pop_back();
    regions.insert(region);
  }
  if (regions.size() == 1 && is_place_name(*regions.begin()) && regions.begin()->find_first_of("0123456789") != std::string::npos)
    scheduling.region = *regions.begin();
}

bool is_machine_type(std::string_view key) { return key == "node.kubernetes.io/instance-type" || key == "beta.kubernetes.io/instance-type"; }

void require_label(const std::string& key, const Node& value, const std::string& how, NodeChoice& choice) {
  choice.labels[key] = value.text;
  if (choice.how.empty()) choice.how = how;
  if (is_machine_type(key) && is_place_name(value.text)) choice.machine = {value.text, how, value.place, true};
  if (is_spot_label(key, value.text)) choice.spot = {true, how + ' ' + shown_name(key) + ": " + shown_name(value.text), value.place, true};
}

// A term that allows spot machines among others counts as spot: Karpenter then takes those first.
void find_spot_term(Asked& asked, const Node* term, const std::string& path, NodeChoice& choice) {
  const Node* rules = term == nullptr ? nullptr : term->find("matchExpressions");
  if (rules == nullptr) return;
  for (const Node& rule : rules->items) {
    const std::string key = text_of(rule.find("key")), how = text_of(rule.find("operator"));
    const Node* values = rule.find("values");
    const auto is_spot = [&](const Node& value) { return is_spot_label(key, value.text); };
    if (how == "Exists" ? is_spot_label(key, "") : how == "In" && values != nullptr && std::any_of(values->items.begin(), values->items.end(), is_spot))
      choice.spot = {true, asked.how(rule, path) + ' ' + shown_name(key), rule.place, true};
  }
}

void read_node_affinity(Asked& asked, const std::string& base, NodeChoice& choice) {
  const std::string path = path_below(base, "affinity.nodeAffinity");
  if (const Node* wishes = list_at(asked, path + ".preferredDuringSchedulingIgnoredDuringExecution"))
    for (const Node& wish : wishes->items) find_spot_term(asked, wish.find("preference"), path, choice);
  const Node* terms = list_at(asked, path_below(base, required_nodes) + ".nodeSelectorTerms");
  if (terms == nullptr) return;
  for (const Node& term : terms->items) find_spot_term(asked, &term, path, choice);
  const Node* rules = terms->items.size() == 1 ? terms->items.front().find("matchExpressions") : nullptr;
  if (terms->items.size() > 1) choice.unread.push_back({path, terms->flow(), terms->place, "it has several terms", Bearing::small});
  if (rules == nullptr) return;
  for (const Node& rule : rules->items) {
    const std::string key = text_of(rule.find("key"));
    const Node* values = text_of(rule.find("operator")) == "In" ? rule.find("values") : nullptr;
    if (values != nullptr && values->items.size() == 1)
      require_label(key, values->items.front(), asked.how(rule, path), choice);
    else if (values == nullptr || !is_zone(key))
      choice.unread.push_back({fmt::format("{} {}", path, key), rule.flow(), rule.place, {}, is_zone(key) || is_machine_type(key) ? Bearing::large : Bearing::small});
  }
}

void name_spot_tolerations(const std::string& path, NodeChoice& choice) {
  if (choice.tolerations == nullptr || choice.spot.value) return;
  for (const Node& toleration : choice.tolerations->items)
    if (is_spot_label(text_of(toleration.find("key")), text_of(toleration.find("value"))) ||
        text_of(toleration.find("key")) == "kubernetes.azure.com/scalesetpriority")
      choice.unread.push_back(
          {path, text_of(toleration.find("key")), toleration.place,
           "the pods may run on spot machines, but the results assume that they do not. If they do, give 'costs.purchase: spot'"});
}

// The labels of the brokers' pods: _helpers.tpl and statefulset.yaml in the templates of the charts of 8.5 to 8.10.
Labels labels_in_chart(Asked& asked, const std::string& base) {
  const std::string name = text_of(asked.find("nameOverride"));
  Labels labels = labels_of(asked.find("global.labels"));
  labels.insert({{"app.kubernetes.io/name", name.empty() ? "camunda-platform" : name},
                 {"app.kubernetes.io/component", "zeebe-broker"},
                 {"app.kubernetes.io/part-of", "camunda-platform"},
                 {"app.kubernetes.io/managed-by", "Helm"},
                 {"app.kubernetes.io/instance", unknown_label_value},
                 {"app.kubernetes.io/version", unknown_label_value},
                 {"helm.sh/chart", unknown_label_value}});
  for (const std::string& path : {std::string("global.commonLabels"), base + ".podLabels"})
    for (const auto& [key, value] : labels_of(asked.find(path))) labels[key] = value.find("{{") == std::string::npos ? value : unknown_label_value;
  return labels;
}

// `constraints` is the path of topologySpreadConstraints; it is empty if they have no effect.
Scheduling read_rules(Asked& asked, const std::string& base, const Node* selector, const std::string& constraints, Labels labels, Errors& warnings) {
  for (const char* key : {"statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "controller-revision-hash"})
    labels.emplace(key, unknown_label_value);  // Kubernetes adds them to the pods of a StatefulSet.
  Scheduling scheduling;
  scheduling.has_constraints = !constraints.empty();
  scheduling.nodes = read_node_choice(asked, base, selector);
  if (scheduling.has_constraints) read_constraints(asked, constraints, labels, scheduling, warnings);
  read_anti_affinity(asked, base, labels, scheduling, warnings);
  read_zones(asked, base, scheduling);
  const Node* affinity = asked.find(path_below(base, "affinity"));
  if (scheduling.host.wish == Wish::none && affinity != nullptr) scheduling.host.place = affinity->place;
  if (scheduling.zone.wish != Wish::none) return scheduling;
  const Node* written = scheduling.has_constraints ? asked.find(constraints) : nullptr;
  if (written != nullptr && !written->is_default)
    scheduling.zone = {Wish::none, asked.how(*written, constraints) + " does not spread the brokers over zones", written->place};
  else
    scheduling.zone = {Wish::none, "no rule spreads the brokers over zones", affinity != nullptr ? affinity->place : Place{}};
  return scheduling;
}

}  // namespace

NodeChoice read_node_choice(Asked& asked, const std::string& base, const Node* selector) {
  NodeChoice choice{
      .selector = selector, .affinity = asked.find(path_below(base, "affinity")), .tolerations = asked.find(path_below(base, "tolerations"))};
  read_node_affinity(asked, base, choice);
  if (selector != nullptr)
    for (const auto& entry : selector->entries) {
      require_label(entry.key, entry.value, asked.how(entry.value, path_below(base, "nodeSelector")), choice);
      if (!entry.key.starts_with("topology.kubernetes.io/") && !is_machine_type(entry.key) && !is_spot_label(entry.key, entry.value.text))
        choice.unread.push_back({path_below(base, "nodeSelector." + first_word(entry.key, 200)), entry.value.text, entry.value.place, {}, Bearing::small});
    }
  name_spot_tolerations(path_below(base, "tolerations"), choice);
  return choice;
}

Scheduling read_pod_scheduling(Asked& spec, const Labels& labels, Errors& warnings) {
  return read_rules(spec, {}, spec.find("nodeSelector"), "topologySpreadConstraints", labels, warnings);
}

const Node* node_selector(Asked& asked, const std::string& base) {
  const Node* own = asked.find(base + ".nodeSelector");
  const bool has_global = base == "orchestration";  // Charts since 8.8.
  return (own != nullptr && !own->entries.empty()) || !has_global ? own : asked.find("global.nodeSelector");
}

Scheduling read_scheduling(Asked& asked, const std::string& base, const ChartDefaults& chart, const std::string& version, Errors& warnings) {
  const std::string constraints = base + ".topologySpreadConstraints";
  const bool is_read = std::any_of(chart.values.begin(), chart.values.end(), [&](const auto& value) { return value.key == constraints; });
  if (const Node* written = asked.find(constraints); written != nullptr && !is_read)
    warnings.push_back({written->place, constraints + " is not read by the chart of " + version + ". Use an anti-affinity on topology.kubernetes.io/zone instead"});
  return read_rules(asked, base, node_selector(asked, base), is_read ? constraints : "", labels_in_chart(asked, base), warnings);
}

}  // namespace nines::scenarios
