// Flow control at a leader: which commands it admits, when their further requests may begin, and the cause of each rejection.
#include "models/workload/admission.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

void Pipeline::Flow::on_leader(std::uint32_t index, Pending event) {
  Command& command = commands_[index];
  Group& group = groups_[command.partition];
  const Broker& broker = brokers_[command.holder];
  if (!broker.running) return lost_at(index, broker.reset);
  if (parks(command.holder, event)) return;
  if (receives_later(command.holder, deployment_.service.request_bytes, command, event)) return;
  if (!group.serving || group.leader != command.holder) return send_back(index, Rejected::no_leader);
  if (are_writes_blocked_ || rejects(broker)) return send_back(index, Rejected::disk_full);
  if (!group.limit.accepts(group.requests)) return send_back(index, cause_of_backpressure(group));
  if ((group.writes.on() && !group.writes.accepts(now())) || outruns_storage(group)) return send_back(index, Rejected::write_limit);
  ++group.in_work;
  ++counts_.accepted;
  command.in_work = true;
  begin_round(index);
}

// Only the start of a process instance can be rejected. A later request waits for a slot, as a worker repeats an activation until it succeeds.
void Pipeline::Flow::begin_round(std::uint32_t index) {
  Command& command = commands_[index];
  Group& group = groups_[command.partition];
  command.holder = static_cast<std::uint16_t>(group.leader);
  command.term = group.term;
  command.has_slot = false;
  if (!is_request(command.round)) return next_round(index);
  if (!group.limit.accepts(group.requests)) return group.postponed.push(index);
  take_slot(index);
}

void Pipeline::Flow::take_slot(std::uint32_t index) {
  Command& command = commands_[index];
  ++groups_[command.partition].requests;
  command.has_slot = true;
  command.admitted = now();
  next_round(index);
}

// A new leader has a limit of its own, which knows nothing of the requests that an earlier leader admitted.
void Pipeline::Flow::request_is_processed(std::uint32_t index) {
  const Command& command = commands_[index];
  Group& group = groups_[command.partition];
  if (!command.has_slot || command.term != group.term) return;
  group.limit.answered(now(), now() - command.admitted, group.requests);
  --group.requests;
  while (!group.postponed.empty() && group.limit.accepts(group.requests)) take_slot(group.postponed.pop());
}

// Whether enough of the voters run, are connected to the broker `from`, and pass the test.
template <class Test>
bool Pipeline::Flow::reaches_quorum(const Group& group, std::uint16_t from, Test is_able) const {
  int voters = 0, able = 0;
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
    if (!replicas_[r].votes) continue;
    const Broker& broker = brokers_[replicas_[r].broker];
    ++voters;
    able += broker.running && !broker.paused && !broker.hung && !cut(from, replicas_[r].broker) && is_able(broker) ? 1 : 0;
  }
  return able > 0 && able >= needed_by(group, voters);
}

bool Pipeline::Flow::has_quorum(const Group& group) const {
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
    const std::uint16_t broker = replicas_[r].broker;
    if (brokers_[broker].running && reaches_quorum(group, broker, [](const Broker&) { return true; })) return true;
  }
  return false;
}

// Why the leader has reached its request limit.
Rejected Pipeline::Flow::cause_of_backpressure(const Group& group) const {
  const std::uint16_t leader = replicas_[group.lead].broker;
  if (reaches_quorum(group, leader, [&](const Broker& broker) { return !refuses(broker); })) return Rejected::request_limit;
  return reaches_quorum(group, leader, [](const Broker&) { return true; }) ? Rejected::disk_full : Rejected::no_leader;
}

}  // namespace nines::workload
