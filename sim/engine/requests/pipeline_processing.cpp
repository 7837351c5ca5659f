// What a leader does with what is committed: process it in one thread, and answer.
#include <algorithm>
#include <cmath>

#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

// One more round through the log: first the leader's work beside its thread.
void Pipeline::Flow::next_round(std::uint32_t index) {
  Command& command = commands_[index];
  if (deployment_.service.leader_s <= 0) return to_write(index);
  const Instant done = node_of(command.holder).cores.serve(now(), deployment_.service.leader_s * round_share_);
  push(done, Kind::leader_done, rank_of(command, Kind::leader_done), index, 3);
}

void Pipeline::Flow::process(Group& group) {
  if (group.busy || !group.serving || group.commit == group.processed) return;
  Replica& leader = replicas_[group.lead];
  Node& node = node_of(leader.broker);
  if (rejects(brokers_[leader.broker])) return;
  const Command& command = commands_[group.log.front()];
  const Service& service = deployment_.service;
  double work = service.processing_s * round_share_;
  if (service.variability == Service::Variability::exponential) {
    work *= -std::log(of_command(command).uniform(Slot{.term = command.round}));
  }
  group.busy = true;
  const double exporting = service.exporter_s * round_share_;  // Done by the exporter's own job on the cores; the thread waits as long.
  leader.thread_ends = node.cores.after(node.cores.serve_first(now(), work), node.cores.wait_for(exporting));
  group.thread.busy_ns += node.cores.time(work + exporting);
  push(leader.thread_ends, Kind::thread_done, rank_of_replica(group.lead, Kind::thread_done), group.lead);
}

void Pipeline::Flow::on_thread(std::uint32_t index, Pending event) {
  Replica& replica = replicas_[index];
  const bool here = replica.thread_ends == now();
  if (here && parks(replica.broker, event)) return;
  node_of(replica.broker).cores.done(now());
  if (!here) return;
  Group& group = groups_[replica.partition];
  SIM_CHECK(group.processed < group.commit, "an entry is processed that is not committed");
  replica.thread_ends = never;
  group.busy = false;
  const std::uint32_t c = group.log.pop();
  Command& command = commands_[c];
  ++group.processed;
  group.thread.stayed(now() - command.since);
  group.thread.leave(now());
  process(group);
  if (exports_) export_more(group);
  request_is_processed(c);
  if (++command.round == deployment_.service.rounds) return answer(c);
  begin_round(c);
}

// A member with a slow disk writes the entry that was just processed, and then waits for the commit of its state that is under way.
// A follower first waits for a whole one, in which it learns of no commit. That is fitted to a real etcd.
Instant Pipeline::Flow::applied_by_gateway(const Command& command) const {
  const Group& group = groups_[command.partition];
  const Broker& member = brokers_[command.gateway];
  const Duration fsync = member.usual_fsync + member.slower_disk;
  Instant written = now();
  for (const std::uint32_t r : member.replicas) {
    const Replica& own = replicas_[r];
    if (own.partition != command.partition || own.durable >= group.processed) continue;
    const bool is_flushing = own.flushing == Flushing::running;
    if (is_flushing) written = std::max(written, own.flush_ends);
    if (!is_flushing || own.flush_to < group.processed) written += fsync;
  }
  const double commits = (group.leader == command.gateway ? 0 : 1) + of_command(command).uniform(Slot{.term = apply_draw});
  const double fsyncs = options_.load.state_fsyncs.value_or(0) * commits;
  const Instant applied = written + from_seconds(fsyncs * seconds(fsync));
  const bool recovers = applied > member.slower_until && awaited_fsync(member.usual_fsync) == 0ns;
  return recovers ? std::min(applied, member.slower_until + fsync) : applied;
}

void Pipeline::Flow::answer(std::uint32_t index) {
  Command& command = commands_[index];
  Group& group = groups_[command.partition];
  const auto leader = static_cast<std::uint16_t>(group.leader);
  if (command.in_work) {
    --group.in_work;
    command.in_work = false;
  }
  const Broker& gateway = brokers_[command.gateway];
  if (gateway.epoch != command.gateway_epoch) return is_over(index);
  if (!reaches(command, leader)) return is_over(index);
  command.status = Status::completed;
  const std::int64_t bytes = deployment_.service.request_bytes;
  const Slot slot{.term = answer_draw};
  command.received = brokers_[leader].machine == gateway.machine;
  Instant at = send(leader, command.gateway, bytes, of_command(command), slot, nullptr);
  if (waits_for_disk(gateway)) at = std::max(at, applied_by_gateway(command));
  // Where no network is a limit, the gateway adds nothing to the way.
  if (network_limited_) return push(at, Kind::answer_in, rank_of(command, Kind::answer_in), index, 6);
  push(travel_to_or_from_client(command, at, to_client), Kind::client_in, rank_of(command, Kind::client_in), index, 6);
}

}  // namespace nines::workload
