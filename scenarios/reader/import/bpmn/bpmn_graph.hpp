// BPMN processes as graphs, and the steps of count_process(): read the files, apply the user's rules, follow the paths.
#pragma once

#include <compare>
#include <cstddef>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/bpmn/bpmn.hpp"

namespace nines::scenarios::bpmn {

inline constexpr std::size_t no_index = std::numeric_limits<std::size_t>::max();

struct Label {
  std::string id{}, name{};
  int line = 0, column = 0;
};

enum class Kind {
  entry,  // The first element of every scope. It is not in the diagram, and leads to the start events.
  job_task,
  untyped_task,
  user_task,
  receive_task,
  decision_task,
  inline_task,  // The engine runs it without a worker: a FEEL script or a manual task.
  sub_process,
  event_sub_process,
  call,
  start_event,
  boundary_event,
  catch_event,
  throw_event,  // End events too.
  exclusive_gateway,
  event_gateway,
  inclusive_gateway,  // Complex gateways too.
  parallel_gateway,
};

enum class Trigger { none, message, timer, signal, error, escalation, cancel, compensation, link, terminate };

struct Event {
  Trigger trigger = Trigger::none;
  std::size_t code = 0;  // The hash of the code of an error or escalation, or of the name of a link. 0 if there is none.
  auto operator<=>(const Event&) const = default;
};

enum class Repetition { none, loop, multi_instance };

// Workers run listeners as jobs.
struct Listeners {
  int usual = 0;  // They run whenever their element does.
  int once = 0;   // They run before all instances of a multi-instance activity.
  int rare = 0;   // They run only after a cancellation or an update.
};

struct Element {
  Label label{};
  Kind kind = Kind::entry;
  Event event{};            // An event sub-process has the event of its start.
  bool interrupts = false;  // For boundary events and event sub-processes.
  Repetition repetition = Repetition::none;
  std::optional<double> runs{};  // How often a repeated activity or an event sub-process runs, if the file or a rule says so.
  std::string called{};          // The id of the process that a call activity starts.
  std::size_t body = no_index;   // The scope of a sub-process, or of the called process if a file has it.
  double aborts = 0;             // The probability that the body throws an error that no boundary event of this element catches.
  std::vector<std::size_t> in{}, out{};
  Listeners listeners{};  // The entry of a process has those of the process.
};

// A sequence flow, or another way from one element to the next: to a start event, to a boundary event, or along a link.
struct Flow {
  enum class Type { plain, conditional, fallback, boundary, implied };
  Label label{};  // A flow to a start event or a boundary event has the label of that event.
  Type type = Type::plain;
  std::size_t from = 0, to = 0;
  std::optional<double> share{};  // From the user's rules.
  double thrown = 0;              // For a boundary event: how often the body of its activity throws the event.
};

// The content of a process or of a sub-process.
struct Scope {
  std::size_t process = 0;
  bool has_start_event = false;
  bool is_ad_hoc = false;
  bool can_be_interrupted = false;  // An event can end a loop that has no exit.
  std::vector<Element> elements{Element{}};
  std::vector<Flow> flows{};

  bool is_empty() const { return elements.size() == 1; }
};

struct Process {
  Label label{};
  std::size_t file = 0, scope = 0;
  bool is_executable = false;
  bool is_called = false;  // By another process.
  int loose_flows = 0;     // Sequence flows that do not connect two elements of one scope.
};

struct Model {
  std::vector<std::string> files{};
  std::vector<Process> processes{};
  std::vector<Scope> scopes{};

  Place place(const Scope& scope, const Label& label) const { return {files[processes[scope.process].file], label.line, label.column}; }
};

// The name, or else the id, in quotation marks for a message.
std::string quoted_name(const Label& label);

// Reports the errors of all files at once.
Result<Model> read_model(const std::vector<ProcessFile>& files);

// The index of the process that has this id or name, or of the default process.
Result<std::size_t> choose_process(const Model& model, const std::string& wanted);
// Stores the shares and repeats in the elements and flows of `scopes`. The last of them is the process itself.
Errors apply_rules(const ProcessRules& rules, const std::vector<std::size_t>& scopes, Model& model);

// How often each element and each flow is passed in one run of a scope, on average.
struct Visits {
  std::vector<double> elements{}, flows{};
  // How often a default applied to elements that are reached.
  int even_gateways = 0, even_combinations = 0, even_starts = 0, single_loops = 0;
  int unconnected = 0;  // Elements to which no path leads.
};
Result<Visits> visits_of(const Model& model, const Scope& scope);

}  // namespace nines::scenarios::bpmn
