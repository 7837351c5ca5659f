// Reads BPMN 2.0 XML into graphs. No other file uses pugixml. It skips a DOCTYPE, expands no entity that a file defines, and opens no other file.
#include "scenarios/reader/import/bpmn/bpmn_graph.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include <pugixml.hpp>

#include "models/base/decimal.hpp"
#include "scenarios/reader/import/bpmn/bpmn_text.hpp"

namespace nines::scenarios::bpmn {
namespace {

using Xml = pugi::xml_node;

// Modelers choose their own namespace prefixes, for tags and for references.
std::string_view without_prefix(std::string_view name) { return name.substr(name.rfind(':') + 1); }
std::string_view tag_of(Xml node) { return without_prefix(node.name()); }
std::string reference_in(Xml node, const char* attribute) { return single_spaced(without_prefix(node.attribute(attribute).value())); }

Xml child_of(Xml node, std::string_view tag) {
  return node.find_child([&](Xml child) { return tag_of(child) == tag; });
}
Xml extension_of(Xml node, std::string_view tag) { return child_of(child_of(node, "extensionElements"), tag); }

std::size_t code_of(const std::string& text) { return text.empty() ? 0 : std::hash<std::string>{}(text); }

template <class Key, class Value>
std::optional<Value> value_in(const std::map<Key, Value>& map, const Key& key) {
  const auto found = map.find(key);
  return found == map.end() ? std::nullopt : std::optional(found->second);
}

std::optional<Kind> kind_of(Xml node) {
  static const std::map<std::string_view, Kind> kinds = {
      {"serviceTask", Kind::job_task},
      {"sendTask", Kind::job_task},
      {"task", Kind::untyped_task},
      {"userTask", Kind::user_task},
      {"receiveTask", Kind::receive_task},
      {"manualTask", Kind::inline_task},
      {"subProcess", Kind::sub_process},
      {"adHocSubProcess", Kind::sub_process},
      {"transaction", Kind::sub_process},
      {"callActivity", Kind::call},
      {"startEvent", Kind::start_event},
      {"boundaryEvent", Kind::boundary_event},
      {"intermediateCatchEvent", Kind::catch_event},
      {"intermediateThrowEvent", Kind::throw_event},
      {"endEvent", Kind::throw_event},
      {"exclusiveGateway", Kind::exclusive_gateway},
      {"eventBasedGateway", Kind::event_gateway},
      {"inclusiveGateway", Kind::inclusive_gateway},
      {"complexGateway", Kind::inclusive_gateway},
      {"parallelGateway", Kind::parallel_gateway},
  };
  const std::string_view tag = tag_of(node);
  if (tag == "scriptTask") return extension_of(node, "script") ? Kind::inline_task : Kind::job_task;
  if (tag == "businessRuleTask") return extension_of(node, "taskDefinition") ? Kind::job_task : Kind::decision_task;
  if (tag == "subProcess" && node.attribute("triggeredByEvent").as_bool()) return Kind::event_sub_process;
  return value_in(kinds, tag);
}

// A call activity may call one of these instead of a process.
std::optional<Kind> global_task_of(Xml node) {
  static const std::map<std::string_view, Kind> kinds = {{"globalTask", Kind::untyped_task},
                                                         {"globalUserTask", Kind::user_task},
                                                         {"globalManualTask", Kind::inline_task},
                                                         {"globalScriptTask", Kind::job_task},
                                                         {"globalBusinessRuleTask", Kind::decision_task}};
  return value_in(kinds, tag_of(node));
}

std::optional<Trigger> trigger_of(Xml definition) {
  static const std::map<std::string_view, Trigger> triggers = {
      {"messageEventDefinition", Trigger::message}, {"timerEventDefinition", Trigger::timer},
      {"signalEventDefinition", Trigger::signal},   {"conditionalEventDefinition", Trigger::signal},
      {"errorEventDefinition", Trigger::error},     {"escalationEventDefinition", Trigger::escalation},
      {"cancelEventDefinition", Trigger::cancel},   {"compensateEventDefinition", Trigger::compensation},
      {"linkEventDefinition", Trigger::link},       {"terminateEventDefinition", Trigger::terminate}};
  return value_in(triggers, tag_of(definition));
}

// Accepts "3", "=3" (FEEL) and "${3}" (JUEL). Some modelers write 0 if the user entered nothing.
std::optional<double> cardinality_of(Xml characteristics) {
  std::string_view text = child_of(characteristics, "loopCardinality").text().get();
  text.remove_prefix(std::min(text.find_first_not_of(" \t\n=$#{"), text.size()));
  text = text.substr(0, text.find_last_not_of(" \t\n}") + 1);
  if (text.empty() || text.find_first_not_of("0123456789") != std::string_view::npos) return std::nullopt;
  const double number = parse_double(text).value_or(std::numeric_limits<double>::max());  // Digits fail only if they are too many.
  return number > 0 ? std::optional(number) : std::nullopt;
}

// Camunda's documentation, "Execution listeners" and "User task listeners". Those of Camunda 7 have no list around them, and are no jobs.
Listeners listeners_of(Xml node) {
  Listeners listeners;
  for (const char* list : {"executionListeners", "taskListeners"})
    for (const Xml listener : extension_of(node, list).children()) {
      if (!tag_of(listener).ends_with("Listener")) continue;
      const std::string_view event = listener.attribute("eventType").value();
      ++(event.starts_with("cancel") || event.starts_with("updat") ? listeners.rare : event == "beforeAll" ? listeners.once : listeners.usual);
    }
  return listeners;
}

void connect(Scope& scope, Flow flow) {
  scope.elements[flow.from].out.push_back(scope.flows.size());
  scope.elements[flow.to].in.push_back(scope.flows.size());
  scope.flows.push_back(std::move(flow));
}

void connect_links(Scope& scope) {
  std::map<std::size_t, std::size_t> targets;
  const auto is_link = [&](std::size_t i, Kind kind) { return scope.elements[i].kind == kind && scope.elements[i].event.trigger == Trigger::link; };
  for (std::size_t i = 0; i < scope.elements.size(); ++i)
    if (is_link(i, Kind::catch_event)) targets.emplace(scope.elements[i].event.code, i);
  for (std::size_t i = 0; i < scope.elements.size(); ++i) {
    const auto target = is_link(i, Kind::throw_event) ? value_in(targets, scope.elements[i].event.code) : std::nullopt;
    if (target) connect(scope, {.type = Flow::Type::implied, .from = i, .to = *target});
  }
}

// Without a start event, every element that has no incoming flow starts with the scope.
void connect_entry(Scope& scope) {
  std::size_t first = no_index;
  for (std::size_t i = 1; i < scope.elements.size(); ++i) {
    const Element& element = scope.elements[i];
    if (element.kind == Kind::event_sub_process || element.kind == Kind::boundary_event) continue;
    if (element.event.trigger == Trigger::link || element.event.trigger == Trigger::compensation) {
      if (element.kind != Kind::start_event) continue;
    }
    first = std::min(first, i);
    if (scope.has_start_event ? element.kind == Kind::start_event : element.in.empty())
      connect(scope, {.label = scope.has_start_event ? element.label : Label{}, .type = Flow::Type::implied, .from = 0, .to = i});
  }
  if (scope.elements[0].out.empty() && first != no_index) connect(scope, {.type = Flow::Type::implied, .from = 0, .to = first});
}

// Adds the processes of one file to the model.
class DefinitionsReader {
 public:
  DefinitionsReader(Xml root, const Lines& lines, Model& model) : lines_(lines), model_(model) {
    for (const Xml node : root.children()) {
      const std::string_view tag = tag_of(node);
      const std::string id = reference_in(node, "id");
      if (tag == "error") codes_[id] = code_of(node.attribute("errorCode").value());
      if (tag == "escalation") codes_[id] = code_of(node.attribute("escalationCode").value());
      if (const auto kind = global_task_of(node)) global_tasks_[id] = *kind;
      if (tag != "collaboration") continue;
      for (const Xml pool : node.children())
        if (tag_of(pool) == "participant") pools_[reference_in(pool, "processRef")] = single_spaced(pool.attribute("name").value());
    }
    for (const Xml node : root.children())
      if (const auto event = defined_event(node)) events_[reference_in(node, "id")] = *event;
  }

  void read_process(Xml node) {
    Process process{.label = label_of(node), .file = model_.files.size() - 1, .scope = model_.scopes.size()};
    process.is_executable = node.attribute("isExecutable").as_bool();
    if (const auto pool = pools_.extract(process.label.id); pool && process.label.name.empty()) process.label.name = pool.mapped();
    model_.processes.push_back(process);
    positions_.clear();
    connections_.clear();
    pending_.clear();
    add_scope(node);
    model_.scopes.back().elements[0].listeners = listeners_of(node);
    // A list replaces recursion, because a file can nest sub-processes to any depth.
    for (std::size_t i = 0; i < pending_.size(); ++i) read_elements(pending_[i], process.scope + i);
    for (const Xml connection : connections_) read_connection(connection);
    for (std::size_t i = process.scope; i < model_.scopes.size(); ++i) finish(model_.scopes[i]);
  }

 private:
  struct Position {
    std::size_t scope = 0, element = 0;
    std::size_t fallback = 0;  // The hash of the id of the default flow.
  };

  Label label_of(Xml node) const {
    const auto [line, column] = lines_.at(node.offset_debug() - 1);
    return {reference_in(node, "id"), single_spaced(node.attribute("name").value()), line, column};
  }

  std::size_t add_scope(Xml node) {
    pending_.push_back(node);
    model_.scopes.push_back({.process = model_.processes.size() - 1, .is_ad_hoc = tag_of(node) == "adHocSubProcess"});
    model_.scopes.back().elements[0].label = label_of(node);
    return model_.scopes.size() - 1;
  }

  std::optional<Event> defined_event(Xml definition) const {
    const auto trigger = trigger_of(definition);
    if (!trigger) return std::nullopt;
    if (*trigger == Trigger::link) return Event{*trigger, code_of(single_spaced(definition.attribute("name").value()))};
    const std::string id = reference_in(definition, *trigger == Trigger::error ? "errorRef" : "escalationRef");
    return Event{*trigger, value_in(codes_, id).value_or(code_of(id))};
  }

  Event event_of(Xml node) const {
    for (const Xml child : node.children()) {
      const bool is_reference = tag_of(child) == "eventDefinitionRef";
      const auto event = is_reference ? value_in(events_, single_spaced(without_prefix(child.text().get()))) : defined_event(child);
      if (event) return *event;
    }
    return {};
  }

  Element element_of(Xml node, Kind kind) const {
    const Xml start = kind == Kind::event_sub_process ? child_of(node, "startEvent") : node;
    Element element{.label = label_of(node), .kind = kind, .event = event_of(start), .listeners = listeners_of(node)};
    if (element.event.trigger == Trigger::link && element.event.code == 0) element.event.code = code_of(element.label.name);
    if (node.attribute("isForCompensation").as_bool()) element.event.trigger = Trigger::compensation;
    if (kind == Kind::boundary_event) element.interrupts = node.attribute("cancelActivity").as_bool(true);
    if (kind == Kind::event_sub_process) element.interrupts = start.attribute("isInterrupting").as_bool(true);
    if (element.event.trigger == Trigger::compensation) element.interrupts = false;
    if (child_of(node, "standardLoopCharacteristics")) element.repetition = Repetition::loop;
    if (const Xml multi = child_of(node, "multiInstanceLoopCharacteristics")) {
      element.repetition = Repetition::multi_instance;
      element.runs = cardinality_of(multi);
    }
    if (kind == Kind::call) {
      element.called = single_spaced(extension_of(node, "calledElement").attribute("processId").value());
      if (element.called.empty()) element.called = reference_in(node, "calledElement");
      element.kind = value_in(global_tasks_, element.called).value_or(kind);
    }
    return element;
  }

  void read_elements(Xml parent, std::size_t index) {
    for (const Xml node : parent.children()) {
      const std::string_view tag = tag_of(node);
      if (tag == "sequenceFlow" || tag == "boundaryEvent" || tag == "association") connections_.push_back(node);
      const auto kind = kind_of(node);
      if (!kind) continue;
      Element element = element_of(node, *kind);
      if (*kind == Kind::sub_process || *kind == Kind::event_sub_process) element.body = add_scope(node);
      Scope& scope = model_.scopes[index];
      if (!element.label.id.empty())
        positions_.emplace(element.label.id, Position{index, scope.elements.size(), code_of(reference_in(node, "default"))});
      scope.has_start_event |= *kind == Kind::start_event;
      scope.can_be_interrupted |= element.interrupts || element.event.trigger == Trigger::terminate;
      scope.elements.push_back(std::move(element));
    }
  }

  // Some modelers list the flows of a sub-process in the process around it, so a flow belongs to the scope of its ends.
  void read_connection(Xml node) {
    const std::string_view tag = tag_of(node);
    const bool is_boundary = tag == "boundaryEvent";
    const auto from = value_in(positions_, reference_in(node, is_boundary ? "attachedToRef" : "sourceRef"));
    const auto to = value_in(positions_, reference_in(node, is_boundary ? "id" : "targetRef"));
    if (!from || !to || from->scope != to->scope) {
      if (tag == "sequenceFlow") ++model_.processes.back().loose_flows;
      return;
    }
    Scope& scope = model_.scopes[from->scope];
    Flow flow{.label = label_of(node), .from = from->element, .to = to->element};
    if (is_boundary) {
      flow.type = Flow::Type::boundary;
    } else if (tag == "association") {
      const Element& source = scope.elements[flow.from];
      if (source.kind != Kind::boundary_event || source.event.trigger != Trigger::compensation) return;
      flow.type = Flow::Type::implied;  // It leads to the handler of a compensation.
    } else if (from->fallback != 0 && from->fallback == code_of(flow.label.id)) {
      flow.type = Flow::Type::fallback;
    } else if (child_of(node, "conditionExpression")) {
      flow.type = Flow::Type::conditional;
    }
    connect(scope, std::move(flow));
  }

  // A scope is finished before the scopes inside it.
  void finish(Scope& scope) {
    connect_links(scope);
    connect_entry(scope);
    for (const Element& element : scope.elements)
      if (element.body != no_index) model_.scopes[element.body].can_be_interrupted |= scope.can_be_interrupted;
  }

  const Lines& lines_;
  Model& model_;
  // What the file defines outside its processes, by id.
  std::map<std::string, std::size_t> codes_;
  std::map<std::string, Event> events_;
  std::map<std::string, Kind> global_tasks_;
  std::map<std::string, std::string> pools_;
  // The state for the current process.
  std::map<std::string, Position> positions_;
  std::vector<Xml> pending_, connections_;
};

// Says what the document is, unless it is BPMN.
std::optional<std::string> other_format(Xml root) {
  const std::string_view name = root.name(), tag = tag_of(root);
  const std::string declaration = tag == name ? "xmlns" : "xmlns:" + std::string(name.substr(0, name.size() - tag.size() - 1));
  const std::string_view space = root.attribute(declaration.c_str()).value();
  if (tag == "svg") return "this is an SVG picture";
  if (tag == "html") return "this is a web page";
  if (tag != "definitions") return "the root element is '" + displayed(name) + "' instead of 'definitions'";
  if (space.empty() || space.find("omg.org/spec/BPMN/") != std::string_view::npos) return std::nullopt;
  if (space.find("/DMN/") != std::string_view::npos) return "this is a DMN decision";
  return "the namespace is '" + displayed(space) + "'";
}

std::optional<Error> read_definitions(const ProcessFile& file, Model& model) {
  const std::string text = decoded(file.text);
  const Lines lines(text);
  const auto error = [&](std::ptrdiff_t offset, const std::string& what) {
    const auto [line, column] = lines.at(offset);
    return Error{{file.name, line, column}, what};
  };
  const std::string expected = "; expected a process in BPMN 2.0 XML, as a modeler saves or exports it";
  if (const auto reason = why_no_xml(text)) return Error{{file.name}, *reason + expected};

  pugi::xml_document document;
  const pugi::xml_parse_result parsed = document.load_buffer(text.data(), text.size(), pugi::parse_default, pugi::encoding_utf8);
  const Xml root = document.document_element();
  const auto format = root ? other_format(root) : std::nullopt;
  if (format && (parsed || tag_of(root) == "html")) return error(root.offset_debug() - 1, *format + expected);
  if (!parsed) {
    const bool is_cut = root && !text.empty() && static_cast<std::size_t>(parsed.offset) + 1 >= text.size();
    const std::string reason = is_cut ? "the file ends too early" : parsed.description();
    return error(parsed.offset, "not valid XML (" + reason + "); save the diagram again in the modeler");
  }

  model.files.push_back(file.name);
  DefinitionsReader reader(root, lines, model);
  bool has_content = false;
  for (const Xml node : root.children()) {
    if (tag_of(node) != "process") continue;
    reader.read_process(node);
    has_content |= !model.scopes[model.processes.back().scope].is_empty();
  }
  if (has_content) return std::nullopt;
  return error(root.offset_debug() - 1, "the file has no process with tasks or events; expected a process diagram, or a pool with its content");
}

// If several files have a process with the same id, a call takes the one in its own file, or else the first one.
void resolve_calls(Model& model) {
  std::map<std::pair<std::size_t, std::string>, std::size_t> processes;
  for (std::size_t i = 0; i < model.processes.size(); ++i) {
    const Process& process = model.processes[i];
    if (process.label.id.empty() || model.scopes[process.scope].is_empty()) continue;
    for (const std::size_t file : {process.file, no_index}) processes.emplace(std::pair(file, process.label.id), i);
  }
  for (Scope& scope : model.scopes) {
    for (Element& element : scope.elements) {
      if (element.kind != Kind::call) continue;
      auto called = value_in(processes, std::pair(model.processes[scope.process].file, element.called));
      if (!called) called = value_in(processes, std::pair(no_index, element.called));
      if (!called) continue;
      element.body = model.processes[*called].scope;
      model.processes[*called].is_called |= *called != scope.process;
    }
  }
}

}  // namespace

Result<Model> read_model(const std::vector<ProcessFile>& files) {
  if (files.empty()) return fail(Place{}, "no file is given; expected a process in BPMN 2.0 XML");
  Model model;
  Errors errors;
  for (const ProcessFile& file : files)
    if (auto error = read_definitions(file, model)) errors.push_back(std::move(*error));
  if (!errors.empty()) return fail(std::move(errors));
  resolve_calls(model);
  return model;
}

}  // namespace nines::scenarios::bpmn
