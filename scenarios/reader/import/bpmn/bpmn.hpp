// Counts what one instance of a BPMN process asks of Zeebe: tasks, records of the log, and entries of the Raft log.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

struct ProcessFile {
  std::string name, text;
};

// What the user says about the paths: the id or name of an element, and a number.
struct ProcessRules {
  // How likely a sequence flow, a boundary event, one of several start events or an event sub-process is taken, from 0 to 1.
  std::vector<std::pair<std::string, double>> shares{};
  // How often a multi-instance or loop activity runs.
  std::vector<std::pair<std::string, double>> repeats{};
  // An id or a name. If it is empty, the first executable process that no other one calls is counted.
  std::string process{};
};

// Means for one instance of the process, with the processes that it calls.
struct ProcessCounts {
  std::string name;
  // Tasks of every type count. A round is a command from a client or a timer and the batch of records that follows it: two appends.
  double tasks = 0, records = 0, rounds = 0, appends = 0;
  std::vector<std::string> assumptions{};  // Short phrases without a full stop, such as "1 loop runs once".
};

// Unless the rules say otherwise:
// * The branches of a gateway are equally likely. For an inclusive gateway, every combination of branches is.
// * A loop runs once: its elements count once, and the flow back is not taken. With a share p, the mean number of passes is 1 / (1 - p).
// * A multi-instance activity runs once, or as often as a literal loopCardinality says.
// * Boundary events and event sub-processes run only if the diagram itself throws their error or escalation.
// No DTD and no external entity is read. The counts are finite.
Result<ProcessCounts> count_process(const std::vector<ProcessFile>& files, const ProcessRules& rules = {});

}  // namespace nines::scenarios
