// Adds up what Zeebe writes for the elements of a process.
#include "scenarios/reader/import/bpmn/bpmn.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "scenarios/reader/import/bpmn/bpmn_graph.hpp"
#include "scenarios/reader/import/bpmn/bpmn_text.hpp"

namespace nines::scenarios::bpmn {
namespace {

struct Work {
  double tasks = 0, records = 0, rounds = 0;

  constexpr Work operator+(const Work& other) const { return {tasks + other.tasks, records + other.records, rounds + other.rounds}; }
  constexpr Work operator*(double times) const { return {tasks * times, records * times, rounds * times}; }
};

// Zeebe writes four events for an element and one for a sequence flow (Camunda's documentation, "Process lifecycles"). The records of an instance and
// of a job follow from the logs in the pull requests 28910, 10144 and 6560 of camunda/camunda, and those of a message from MessageCatchElementTest.
// These sums are good to about two records.
constexpr Work sequence_flow{.records = 1};
constexpr Work job{.records = 12, .rounds = 1.5};  // A worker needs two rounds, or about one with job push or large activations.
constexpr Work message_wait{.records = 19, .rounds = 1};
// An instance writes 19 records with its start and end event, and 16 are added for its variables. With these rounds and those of a job, a straight
// process has the records and appends of `tasksPerInstance` in scenarios/reader/schema/writes.cpp.
constexpr Work root_instance{.records = 9 + 16, .rounds = 1.5};

// The rest is assumed from the way in which the engine works. It has not been compared with a log.
constexpr Work plain_event{.records = 5};
constexpr Work engine_step{.records = 6};  // A gateway, a FEEL script or a manual task.
constexpr Work decision{.records = 9};
constexpr Work user_work{.records = 15, .rounds = 2};   // The task is assigned and completed.
constexpr Work timer_wait{.records = 11, .rounds = 1};  // Signals and conditions too.
constexpr Work unused_subscription{.records = 2};       // An event is awaited and does not occur.
constexpr Work sub_process_frame{.records = 7};         // 17 with a start and an end event.
constexpr Work call_frame{.records = 13};               // 23 with a start and an end event.
constexpr Work multi_instance_frame{.records = 7};
constexpr Work multi_instance_item{.records = 2};

constexpr Work one_task{.tasks = 1};
// This stands for content that the files do not have: a start event, one task and an end event.
constexpr Work unknown_body = plain_event * 2 + sequence_flow * 2 + job + one_task;

constexpr double most_records = 1e12;
constexpr std::size_t most_codes = 32;  // Of the errors and escalations that leave one scope. It keeps the time linear.

bool is_awaited(Trigger trigger) { return trigger == Trigger::message || trigger == Trigger::timer || trigger == Trigger::signal; }
bool is_exception(Trigger trigger) { return trigger == Trigger::error || trigger == Trigger::escalation || trigger == Trigger::cancel; }

Work waiting_for(Trigger trigger) { return trigger == Trigger::message ? message_wait : is_awaited(trigger) ? timer_wait : plain_event; }

// The work for one run of the element, without its body.
Work own_work(const Element& element) {
  const Trigger trigger = element.event.trigger;
  switch (element.kind) {
    case Kind::entry: return {};
    case Kind::job_task:
    case Kind::untyped_task: return one_task + job;
    case Kind::user_task: return one_task + user_work;
    case Kind::receive_task: return one_task + message_wait;
    case Kind::decision_task: return one_task + decision;
    case Kind::inline_task: return one_task + engine_step;
    case Kind::sub_process: return sub_process_frame;
    case Kind::event_sub_process: return sub_process_frame + waiting_for(trigger) + plain_event * -1;  // Its body counts the start event.
    case Kind::call: return call_frame;
    case Kind::start_event: return plain_event;
    case Kind::boundary_event:
    case Kind::catch_event: return waiting_for(trigger);
    case Kind::throw_event: return trigger == Trigger::message ? job : plain_event;  // A worker sends the message.
    case Kind::event_gateway: return engine_step + unused_subscription * std::max(0.0, static_cast<double>(element.out.size()) - 1);
    case Kind::exclusive_gateway:
    case Kind::inclusive_gateway:
    case Kind::parallel_gateway: return engine_step;
  }
  return {};
}

// How often each error and escalation leaves a scope in one run.
using Thrown = std::map<Event, double>;

void add_thrown(Thrown& thrown, const Event& event, double times) {
  if (times > 0 && (thrown.size() < most_codes || thrown.contains(event))) thrown[event] += times;
}

// Removes what the event catches, and returns how often that occurs. A missing code matches every code.
double take_caught(Thrown& thrown, const Event& catcher) {
  double times = 0;
  std::erase_if(thrown, [&](const auto& entry) {
    const Event& event = entry.first;
    const bool matches = event.trigger == catcher.trigger && (event.code == catcher.code || event.code == 0 || catcher.code == 0);
    if (matches) times += entry.second;
    return matches;
  });
  return times;
}

// The scopes that a process needs, each after those that it contains or calls. The process itself is the last one.
std::vector<std::size_t> scopes_in_order(const Model& model, std::size_t root) {
  std::vector<std::size_t> order;
  std::vector<bool> seen(model.scopes.size());
  std::vector<std::pair<std::size_t, std::size_t>> stack{{root, 0}};
  seen[root] = true;
  while (!stack.empty()) {
    const auto [scope, done] = stack.back();
    if (done == model.scopes[scope].elements.size()) {
      order.push_back(scope);
      stack.pop_back();
      continue;
    }
    ++stack.back().second;
    const std::size_t body = model.scopes[scope].elements[done].body;
    if (body == no_index || seen[body]) continue;
    seen[body] = true;
    stack.emplace_back(body, 0);
  }
  return order;
}

// One run of a scope.
struct ScopeRun {
  std::size_t rank = no_index;  // Its position in scopes_in_order().
  Visits visits{};
  Work work{};
  Thrown thrown{};
};

// The defaults that the counts depend on.
struct Defaults {
  int gateways = 0, combinations = 0, starts = 0, loops = 0, multi_instances = 0, boundary_events = 0, event_sub_processes = 0;
  int untyped_tasks = 0, empty_sub_processes = 0, ad_hoc = 0, unnamed_calls = 0, unconnected = 0, loose_flows = 0;
  int listeners = 0, rare_listeners = 0;
  std::set<std::string> missing{}, recursive{};
};

class Counter {
 public:
  Counter(Model& model, const std::vector<std::size_t>& order) : model_(model), order_(order), runs_(model.scopes.size()) {
    for (std::size_t i = 0; i < order.size(); ++i) runs_[order[i]].rank = i;
  }

  Result<Work> count() {
    Errors errors;
    for (const std::size_t scope : order_) {
      Errors more = count_scope(scope);
      errors.insert(errors.end(), more.begin(), more.end());
    }
    if (!errors.empty()) return fail(std::move(errors));
    return runs_[order_.back()].work + root_instance;
  }

  // Only elements that run contribute.
  Defaults defaults() const {
    Defaults defaults;
    std::vector<bool> is_used(runs_.size());
    is_used[order_.back()] = true;
    for (auto index = order_.rbegin(); index != order_.rend(); ++index) {
      if (!is_used[*index]) continue;
      const Scope& scope = model_.scopes[*index];
      const Visits& visits = runs_[*index].visits;
      defaults.gateways += visits.even_gateways;
      defaults.combinations += visits.even_combinations;
      defaults.starts += visits.even_starts;
      defaults.loops += visits.single_loops;
      defaults.unconnected += visits.unconnected;
      if (scope.is_ad_hoc) ++defaults.ad_hoc;
      if (const Process& process = model_.processes[scope.process]; process.scope == *index) defaults.loose_flows += process.loose_flows;
      for (const Flow& flow : scope.flows)
        if (flow.type == Flow::Type::boundary && !flow.share && flow.thrown == 0 && visits.elements[flow.from] > 0) ++defaults.boundary_events;
      for (std::size_t i = 0; i < scope.elements.size(); ++i) {
        const Element& element = scope.elements[i];
        if (element.kind == Kind::event_sub_process && !element.runs && visits.elements[i] == 0) ++defaults.event_sub_processes;
        if (visits.elements[i] == 0 || element.runs == 0.0) continue;
        if (body_of(element, *index) != nullptr) is_used[element.body] = true;
        note(element, *index, defaults);
      }
    }
    return defaults;
  }

 private:
  // Null if the body is missing or empty, or if the call is recursive.
  const ScopeRun* body_of(const Element& element, std::size_t scope) const {
    if (element.body == no_index || model_.scopes[element.body].is_empty()) return nullptr;
    return runs_[element.body].rank < runs_[scope].rank ? &runs_[element.body] : nullptr;
  }

  void note(const Element& element, std::size_t scope, Defaults& defaults) const {
    if (element.repetition == Repetition::loop && !element.runs) ++defaults.loops;
    if (element.repetition == Repetition::multi_instance && !element.runs) ++defaults.multi_instances;
    defaults.listeners += element.listeners.usual + element.listeners.once;
    defaults.rare_listeners += element.listeners.rare;
    if (element.kind == Kind::untyped_task) ++defaults.untyped_tasks;
    if (body_of(element, scope) != nullptr) return;
    if (element.kind != Kind::call) {
      if (element.body != no_index) ++defaults.empty_sub_processes;
    } else if (element.called.empty()) {
      ++defaults.unnamed_calls;
    } else {
      (element.body == no_index ? defaults.missing : defaults.recursive).insert(displayed(element.called));
    }
  }

  Work work_of(const Element& element, std::size_t scope) const {
    Work work = own_work(element) + job * element.listeners.usual;
    if (const ScopeRun* body = body_of(element, scope)) {
      work = work + body->work;
    } else if (element.kind == Kind::call || element.body != no_index) {
      work = work + unknown_body;
    }
    if (element.kind == Kind::event_sub_process || element.repetition == Repetition::none) return work;
    const double runs = element.runs.value_or(1);
    return element.repetition == Repetition::loop ? work * runs : multi_instance_frame + job * element.listeners.once + (work + multi_instance_item) * runs;
  }

  // Passes what the body of an activity throws to its boundary events. Returns what they do not catch.
  Thrown catch_at_boundary(Element& element, std::size_t index) {
    const ScopeRun* body = body_of(element, index);
    if (body == nullptr || body->thrown.empty()) return {};
    Scope& scope = model_.scopes[index];
    Thrown thrown = body->thrown;
    const double runs = element.kind == Kind::event_sub_process ? 1 : element.runs.value_or(1);
    double all = 0;
    for (const auto& [event, times] : thrown) all += times;
    // Only the first event of several runs can interrupt.
    const double first_only = (1 - std::pow(1 - std::min(all, 1.0), runs)) / std::min(all, 1.0);
    for (const bool catches_all : {false, true}) {
      for (const std::size_t out : element.out) {
        Flow& flow = scope.flows[out];
        const Element& catcher = scope.elements[flow.to];
        if (flow.type != Flow::Type::boundary || (catcher.event.code == 0) != catches_all) continue;
        const double times = take_caught(thrown, catcher.event);
        flow.thrown = catcher.interrupts ? std::min(1.0, times * first_only) : times * runs;
      }
    }
    for (auto& [event, times] : thrown) {
      times *= event.trigger == Trigger::escalation ? runs : first_only;
      if (event.trigger != Trigger::escalation) element.aborts += times;
    }
    return thrown;
  }

  Errors count_scope(std::size_t index) {
    Scope& scope = model_.scopes[index];
    ScopeRun& run = runs_[index];
    std::vector<Thrown> uncaught;
    uncaught.reserve(scope.elements.size());
    for (Element& element : scope.elements) uncaught.push_back(catch_at_boundary(element, index));
    auto visits = visits_of(model_, scope);
    if (!visits) return visits.error();
    run.visits = std::move(*visits);
    std::vector<double>& times = run.visits.elements;

    const auto pass_on = [&](std::size_t i) {
      const Element& element = scope.elements[i];
      if (element.kind == Kind::throw_event && is_exception(element.event.trigger)) add_thrown(run.thrown, element.event, times[i]);
      for (const auto& [event, each] : uncaught[i]) add_thrown(run.thrown, event, each * times[i]);
    };
    std::vector<std::size_t> handlers;
    for (std::size_t i = 0; i < times.size(); ++i) {
      if (scope.elements[i].kind == Kind::event_sub_process) handlers.push_back(i);
      pass_on(i);
    }
    std::stable_partition(handlers.begin(), handlers.end(), [&](std::size_t i) { return scope.elements[i].event.code != 0; });
    for (const std::size_t i : handlers) times[i] = scope.elements[i].runs.value_or(take_caught(run.thrown, scope.elements[i].event));
    for (const std::size_t i : handlers) pass_on(i);

    run.work = total_of(index);
    if (run.work.records <= most_records) return {};
    run.work = {};  // The scopes around this one do not repeat the error.
    run.thrown.clear();
    const Label& label = scope.elements[0].label;
    return {{model_.place(scope, label),
             "one instance of " + quoted_name(label) + " would write more than a trillion records; check its loops and how often its activities run"}};
  }

  Work total_of(std::size_t index) const {
    const Scope& scope = model_.scopes[index];
    const Visits& visits = runs_[index].visits;
    const auto unused = [&](const Element& event, double times) {
      return unused_subscription * (is_awaited(event.event.trigger) ? std::max(0.0, times) : 0);
    };
    Work total = scope.has_start_event || scope.is_ad_hoc ? Work{} : plain_event + sequence_flow;  // Zeebe needs a start event.
    for (std::size_t i = 0; i < scope.elements.size(); ++i) {
      const Element& element = scope.elements[i];
      if (visits.elements[i] != 0) total = total + work_of(element, index) * visits.elements[i];
      if (element.kind == Kind::event_sub_process) total = total + unused(element, 1 - visits.elements[i]);
    }
    for (std::size_t i = 0; i < scope.flows.size(); ++i) {
      const Flow& flow = scope.flows[i];
      if (flow.type == Flow::Type::boundary) {
        total = total + unused(scope.elements[flow.to], visits.elements[flow.from] - visits.flows[i]);
      } else if (flow.type != Flow::Type::implied) {
        total = total + sequence_flow * visits.flows[i];
      }
    }
    return total;
  }

  Model& model_;
  const std::vector<std::size_t>& order_;
  std::vector<ScopeRun> runs_;
};

std::vector<std::string> phrases_of(const Defaults& defaults, const Model& model, const Process& process) {
  std::vector<std::string> phrases;
  const auto add = [&](auto count, const char* one, const char* several) {
    if (count > 0) phrases.push_back(count == 1 ? one : fmt::format(fmt::runtime(several), count));
  };
  const auto add_names = [&](const std::set<std::string>& names, const char* one, const char* several) {
    if (names.size() > 3) return phrases.push_back(fmt::format(fmt::runtime(several), *names.begin(), names.size() - 1));
    for (const std::string& name : names) phrases.push_back(fmt::format(fmt::runtime(one), name));
  };
  add(std::count_if(model.processes.begin(), model.processes.end(),
                    [&](const Process& other) { return &other != &process && !other.is_called && !model.scopes[other.scope].is_empty(); }),
      "1 other process is not counted", "{} other processes are not counted");
  add(defaults.starts, "the start events are equally likely", "the start events of {} processes are equally likely");
  add(defaults.gateways, "the branches of 1 gateway are equally likely", "the branches of {} gateways are equally likely");
  add(defaults.combinations, "all combinations of the branches of 1 inclusive split are equally likely",
      "all combinations of the branches of {} inclusive splits are equally likely");
  add(defaults.loops, "1 loop runs once", "{} loops run once");
  add(defaults.multi_instances, "1 multi-instance activity runs once", "{} multi-instance activities run once");
  add(defaults.ad_hoc, "each activity of 1 ad-hoc sub-process runs once", "each activity of {} ad-hoc sub-processes runs once");
  add(defaults.boundary_events, "1 boundary event never occurs", "{} boundary events never occur");
  add(defaults.event_sub_processes, "1 event sub-process never runs", "{} event sub-processes never run");
  add(defaults.listeners, "1 listener counts as a job", "{} listeners count as one job each");
  add(defaults.rare_listeners, "1 listener for cancellations or updates never runs", "{} listeners for cancellations or updates never run");
  add(defaults.untyped_tasks, "1 task without a type counts as a service task", "{} tasks without a type count as service tasks");
  add(defaults.empty_sub_processes, "1 empty sub-process counts as one task", "{} empty sub-processes count as one task each");
  add(defaults.unnamed_calls, "1 call activity names no process and counts as one task",
      "{} call activities name no process and count as one task each");
  add_names(defaults.missing, "the called process '{}' is not given and counts as one task",
            "the called process '{}' and {} others are not given and count as one task each");
  add_names(defaults.recursive, "the recursive call of '{}' counts as one task", "the recursive calls of '{}' and {} others count as one task each");
  add(defaults.loose_flows, "1 sequence flow lacks a source or a target and is ignored",
      "{} sequence flows lack a source or a target and are ignored");
  add(defaults.unconnected, "1 element is not connected to a start and is not counted",
      "{} elements are not connected to a start and are not counted");
  return phrases;
}

}  // namespace
}  // namespace nines::scenarios::bpmn

namespace nines::scenarios {

Result<ProcessCounts> count_process(const std::vector<ProcessFile>& files, const ProcessRules& rules) {
  auto model = bpmn::read_model(files);
  if (!model) return fail(model.error());
  const auto chosen = bpmn::choose_process(*model, rules.process);
  if (!chosen) return fail(chosen.error());
  const bpmn::Process& process = model->processes[*chosen];
  const std::vector<std::size_t> scopes = bpmn::scopes_in_order(*model, process.scope);
  if (Errors errors = bpmn::apply_rules(rules, scopes, *model); !errors.empty()) return fail(std::move(errors));
  bpmn::Counter counter(*model, scopes);
  const auto work = counter.count();
  if (!work) return fail(work.error());
  return ProcessCounts{.name = bpmn::displayed(process.label.name.empty() ? process.label.id : process.label.name),
                       .tasks = work->tasks,
                       .records = work->records,
                       .rounds = work->rounds,
                       .appends = 2 * work->rounds,
                       .assumptions = bpmn::phrases_of(counter.defaults(), *model, process)};
}

}  // namespace nines::scenarios
