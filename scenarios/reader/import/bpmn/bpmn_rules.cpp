// Finds the process, the flows and the activities that the user's rules name.
#include "scenarios/reader/import/bpmn/bpmn_graph.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "scenarios/reader/import/bpmn/bpmn_text.hpp"
#include "scenarios/reader/text/shortened.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios::bpmn {
namespace {

// Something that a rule can name, and the place for the rule's number.
struct Target {
  const Scope* scope = nullptr;
  const Label* label = nullptr;
  std::optional<double>* value = nullptr;  // Null for a flow that does not depend on any decision.
};

// The end of the message about an unknown name.
std::string hint_for(const std::string& word, const std::vector<const Label*>& labels) {
  constexpr std::size_t most_listed = 8;
  std::vector<std::string> known, listed;
  for (const Label* label : labels) {
    for (const std::string* text : {&label->name, &label->id})
      if (!text->empty() && text->size() <= longest_name) known.push_back(*text);
    if (listed.size() > most_listed) continue;
    if (std::string name = quoted_name(*label); std::find(listed.begin(), listed.end(), name) == listed.end()) listed.push_back(std::move(name));
  }
  if (const std::string near = nearest(word, known); !near.empty()) return "; did you mean '" + displayed(near) + "'?";
  if (listed.size() > most_listed) listed.back() = "...";
  return did_you_mean("", listed);
}

// For each flow, the flow at which the decision for it falls. Users may name any flow of a branch, such as the last flow of a loop.
std::vector<std::size_t> deciding_flows(const Scope& scope) {
  std::vector<int> exits(scope.elements.size());
  for (const Flow& flow : scope.flows) exits[flow.from] += flow.type == Flow::Type::boundary ? 0 : 1;
  const auto decides = [&](const Flow& flow) {
    if (flow.type == Flow::Type::boundary) return true;
    const Kind kind = scope.elements[flow.from].kind;
    if (exits[flow.from] > 1) return kind != Kind::parallel_gateway;
    return flow.type == Flow::Type::conditional && kind != Kind::exclusive_gateway;
  };
  std::vector<std::size_t> deciding(scope.flows.size(), no_index);
  for (std::size_t first = 0; first < scope.flows.size(); ++first) {
    if (!decides(scope.flows[first])) continue;
    for (std::size_t at = first;;) {
      deciding[at] = first;
      const Element& next = scope.elements[scope.flows[at].to];
      if (next.in.size() != 1 || exits[scope.flows[at].to] != 1) break;
      at = *std::find_if(next.out.begin(), next.out.end(), [&](std::size_t f) { return scope.flows[f].type != Flow::Type::boundary; });
      if (decides(scope.flows[at])) break;
    }
  }
  return deciding;
}

// The targets of one kind of rule.
class Targets {
 public:
  Targets(const Model& model, const Scope& process, const char* noun) : model_(model), process_(process), noun_(noun) {}

  void add(const Target& target) {
    if (!target.label->id.empty()) by_id_[target.label->id].push_back(target);
    if (!target.label->name.empty()) by_name_[target.label->name].push_back(target);
    if (target.value == nullptr) return;
    if (!target.label->name.empty()) {
      named_.push_back(target.label);
    } else if (!target.label->id.empty()) {
      unnamed_.push_back(target.label);
    }
  }

  std::optional<Error> set(const std::string& written, double value) {
    const std::string word = single_spaced(written);
    const auto& index = by_id_.contains(word) ? by_id_ : by_name_;
    const auto found = index.find(word);
    if (found == index.end()) return unknown(word);
    const auto usable = std::find_if(found->second.begin(), found->second.end(), [](const Target& one) { return one.value != nullptr; });
    const Target& target = usable == found->second.end() ? found->second.front() : *usable;
    const auto error = [&](const std::string& what) {
      return Error{model_.place(*target.scope, *target.label), "'" + displayed(word) + "' " + what};
    };
    for (const Target& other : found->second) {
      if (other.value == target.value || other.value == nullptr) continue;
      if (other.label->id == target.label->id) return error("is the id of several elements; give them different ids, or write a name");
      return error(fmt::format("is the name of {} elements; write an id instead, such as '{}' or '{}'", found->second.size(),
                               displayed(target.label->id), displayed(other.label->id)));
    }
    if (target.value == nullptr)
      return error("is not a branch of a decision; give the share to a flow that leaves a gateway, or to a boundary event");
    if (!given_.insert(target.value).second && *target.value != value) return error("already has another number from an earlier rule; give only one");
    *target.value = value;
    return std::nullopt;
  }

 private:
  Error unknown(const std::string& word) const {
    std::vector<const Label*> labels = named_;
    labels.insert(labels.end(), unnamed_.begin(), unnamed_.end());
    const Label& process = model_.processes[process_.process].label;
    return {model_.place(process_, process),
            fmt::format("the process {} has no {} '{}'{}", quoted_name(process), noun_, displayed(word), hint_for(word, labels))};
  }

  const Model& model_;
  const Scope& process_;
  const char* noun_;
  std::map<std::string, std::vector<Target>> by_id_, by_name_;
  std::vector<const Label*> named_, unnamed_;
  std::set<const std::optional<double>*> given_;
};

void collect_targets(Model& model, Scope& scope, Targets& shares, Targets& repeats) {
  const std::vector<std::size_t> deciding = deciding_flows(scope);
  for (std::size_t i = 0; i < scope.flows.size(); ++i)
    shares.add({&scope, &scope.flows[i].label, deciding[i] == no_index ? nullptr : &scope.flows[deciding[i]].share});
  for (Element& element : scope.elements) {
    if (element.kind == Kind::event_sub_process) {
      shares.add({&scope, &element.label, &element.runs});
      // Modelers usually name the start event and not the sub-process.
      for (Element& inner : model.scopes[element.body].elements)
        if (inner.kind == Kind::start_event) shares.add({&scope, &inner.label, &element.runs});
    } else if (element.repetition != Repetition::none) {
      repeats.add({&scope, &element.label, &element.runs});
    }
  }
}

}  // namespace

std::string quoted_name(const Label& label) { return "'" + displayed(label.name.empty() ? label.id : label.name) + "'"; }

Result<std::size_t> choose_process(const Model& model, const std::string& wanted) {
  const std::string word = single_spaced(wanted);
  std::vector<const Label*> labels;
  std::size_t best = no_index;
  const auto rank = [&](const Process& process) {
    return std::tuple(!word.empty() && process.label.id == word, !process.is_called, process.is_executable);
  };
  for (std::size_t i = 0; i < model.processes.size(); ++i) {
    const Process& process = model.processes[i];
    if (model.scopes[process.scope].is_empty()) continue;
    labels.push_back(&process.label);
    if (!word.empty() && process.label.id != word && process.label.name != word) continue;
    if (best == no_index || rank(process) > rank(model.processes[best])) best = i;
  }
  if (best != no_index) return best;
  return fail(Place{model.files.front()}, "there is no process '" + displayed(word) + "'" + hint_for(word, labels));
}

Errors apply_rules(const ProcessRules& rules, const std::vector<std::size_t>& scopes, Model& model) {
  if (rules.shares.empty() && rules.repeats.empty()) return {};
  const Scope& process = model.scopes[scopes.back()];
  Targets shares(model, process, "sequence flow or boundary event"), repeats(model, process, "multi-instance or loop activity");
  for (auto scope = scopes.rbegin(); scope != scopes.rend(); ++scope) collect_targets(model, model.scopes[*scope], shares, repeats);

  Errors errors;
  const Place file = model.place(process, {});
  for (const auto& [word, share] : rules.shares) {
    if (std::isnan(share) || share < 0 || share > 1) {
      errors.push_back({file, fmt::format("the share of '{}' is {:g}; expected a number from 0 to 1", displayed(word), share)});
    } else if (auto error = shares.set(word, share)) {
      errors.push_back(std::move(*error));
    }
  }
  for (const auto& [word, runs] : rules.repeats) {
    if (!std::isfinite(runs) || runs < 0) {
      errors.push_back({file, fmt::format("'{}' cannot run {:g} times; expected a number from 0", displayed(word), runs)});
    } else if (auto error = repeats.set(word, runs)) {
      errors.push_back(std::move(*error));
    }
  }
  return errors;
}

}  // namespace nines::scenarios::bpmn
