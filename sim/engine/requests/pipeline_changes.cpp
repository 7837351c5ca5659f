// What happens to the cluster from outside, and what is looked at from time to time.
#include <algorithm>
#include <utility>

#include "models/workload/backlog.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {
namespace {

constexpr double least_cpu_share = 1e-4;  // With less, the end of a long queue would lie beyond the range of time.

}  // namespace

void Pipeline::Flow::on_change(std::uint32_t index) {
  const Change& change = options_.changes[index];
  apply(change);
  note_entrance(index);
  if (change.kind == Change::Kind::leader_serves) resend(groups_[change.partition]);
  if (change.kind == Change::Kind::broker_resumes || change.kind == Change::Kind::broker_seen)
    for (const std::uint32_t replica : brokers_[change.broker].replicas) resend(groups_[replicas_[replica].partition]);
}

void Pipeline::Flow::apply(const Change& change) {
  const auto broker = [&]() -> Broker& { return brokers_[change.broker]; };
  switch (change.kind) {
    case Change::Kind::broker_stops: return stop(change.broker, true);
    case Change::Kind::broker_vanishes: return stop(change.broker, false);
    case Change::Kind::broker_returns: return come_back(change);
    case Change::Kind::leader_serves: return lead(change.partition, change.broker);
    case Change::Kind::leader_lost:
      lose_leader(change.partition);
      groups_[change.partition].leader = -1;
      return;
    case Change::Kind::replica_removed:
    case Change::Kind::replica_joins:
    case Change::Kind::replica_learns:
    case Change::Kind::replica_leaves: return change_member(change);
    case Change::Kind::link_cut:
    case Change::Kind::link_heals: {
      std::uint8_t& there = cut_[change.broker * brokers_.size() + change.to];
      const std::uint8_t now_cut = change.kind == Change::Kind::link_cut ? 1 : 0;
      if (there == now_cut || change.broker == change.to) return;
      cuts_ += now_cut != 0 ? 1 : -1;
      there = cut_[change.to * brokers_.size() + change.broker] = now_cut;
      if (now_cut == 0) heal(change.broker, change.to);
      return;
    }
    case Change::Kind::broker_pauses: broker().paused = broker().running; return;
    case Change::Kind::broker_resumes: broker().paused = false; return unpark(broker().parked);
    case Change::Kind::disk_hangs: broker().hung = broker().running; return;
    case Change::Kind::disk_recovers: broker().hung = false; return unpark(broker().unflushed);
    case Change::Kind::export_stops: storage_stopped_ = true; return;
    case Change::Kind::export_resumes: return resume_exports();
    case Change::Kind::link_quality:
      degradations_.resize(brokers_.size() * brokers_.size());
      degradations_[change.broker * brokers_.size() + change.to] = {change.extra_delay, change.loss};
      degradations_[change.to * brokers_.size() + change.broker] = {change.extra_delay, change.loss};
      return;
    case Change::Kind::disk_speed: return set_disk_speed(change);
    case Change::Kind::broker_hidden: ++broker().hidden; return;
    case Change::Kind::broker_seen: --broker().hidden; return;
    case Change::Kind::gateway_stops: return stop_gateway(change.broker, true);
    case Change::Kind::gateway_vanishes: return stop_gateway(change.broker, false);
    case Change::Kind::gateway_pauses:
    case Change::Kind::gateway_returns: return;
    case Change::Kind::gateway_link_cut: ++gateway_cuts_[change.broker * brokers_.size() + change.to]; return;
    case Change::Kind::gateway_link_heals: --gateway_cuts_[change.broker * brokers_.size() + change.to]; return;
    case Change::Kind::access_lost: barrier_ = change; return;
    case Change::Kind::access_returns: return barrier_.reset();
    case Change::Kind::storage_speed: storage_share_ = 1 - change.loss; return;
    case Change::Kind::cpu_speed: return;  // See plan_cpu_speeds().
    case Change::Kind::disk_fills: broker().is_disk_full = true; return;
    case Change::Kind::disk_is_freed: broker().is_disk_full = false; return check_disks();
    case Change::Kind::writes_blocked: are_writes_blocked_ = true; return;
    case Change::Kind::writes_allowed: are_writes_blocked_ = false; return;
  }
}

// A new member begins at the end of the log. The time for its snapshot is part of the history of members, and takes no capacity.
void Pipeline::Flow::change_member(const Change& change) {
  Group& group = groups_[change.partition];
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
    Replica& replica = replicas_[r];
    if (replica.broker != change.broker) continue;
    replica.votes = change.kind == Change::Kind::replica_joins;
    if (change.kind == Change::Kind::replica_removed) continue;
    if (std::exchange(replica.is_member, change.kind != Change::Kind::replica_leaves) || !replica.is_member || leads(r)) continue;
    replica.durable = group.commit;
    forget_flight(r);
    if (group.serving) send_entries(group, r);
  }
  advance(group);
}

void Pipeline::Flow::stop(std::uint16_t index, bool told) {
  Broker& broker = brokers_[index];
  if (!broker.running) return;
  broker.running = false;
  broker.reset = told;
  ++broker.epoch;
  for (const std::uint32_t r : broker.replicas) {
    Replica& replica = replicas_[r];
    if (leads(r)) lose_leader(replica.partition);
    forget_flight(r);
    replica.export_position = 0;
  }
  broker.paused = broker.hung = false;
  unpark(broker.parked);
  unpark(broker.unflushed);
  set_rate(broker.machine);
  if (told) reset_connections(&Command::gateway, index);
}

void Pipeline::Flow::come_back(const Change& change) {
  Broker& broker = brokers_[change.broker];
  if (broker.running) return;
  broker.running = true;
  set_rate(broker.machine);
  for (const std::uint32_t r : broker.replicas) {
    Group& group = groups_[replicas_[r].partition];
    if (!group.serving || r == group.lead) continue;
    if (change.has_caught_up && replicas_[r].is_member) {
      replicas_[r].durable = std::max(replicas_[r].durable, group.commit);
      forget_flight(r);
    }
    send_entries(group, r);
  }
}

// What had to wait happens now. Its kinds that name a replica are told apart from those of earlier lives by their instants.
void Pipeline::Flow::unpark(std::vector<Pending>& parked) {
  for (const Pending event : parked) {
    const Kind kind = event.kind();
    if (kind == Kind::thread_done || kind == Kind::write_done || kind == Kind::flush) {
      Replica& replica = replicas_[event.index()];
      Instant& due = kind == Kind::thread_done ? replica.thread_ends : kind == Kind::write_done ? replica.write_ends : replica.flush_ends;
      if (due == event.at()) due = now();
    }
    loop_.add(event.moved_to(now()));
  }
  parked.clear();
}

// Nothing that is on its way to or from this replica counts any more; what is on its disk stays.
void Pipeline::Flow::forget_flight(std::uint32_t index) {
  Replica& replica = replicas_[index];
  const Group& group = groups_[replica.partition];
  ++replica.epoch;
  replica.window.vanish(now(), replica.in_flight);
  replica.in_flight = 0;
  while (!replica.unflushed.empty()) batches_.give(replica.unflushed.pop());
  replica.flush.vanish(now(), static_cast<std::int64_t>(replica.joined.size()));
  replica.joined.clear();
  replica.flush_joins = 0;
  if (replica.flushing == Flushing::waiting) node_of(replica.broker).flushes.vanish(now(), 1);
  replica.flushing = Flushing::idle;
  replica.flush_ends = never;
  replica.durable = std::min(replica.durable, group.last);
  replica.written = replica.flush_to = replica.wanted = replica.match = replica.sent = replica.durable;
}

// What is not committed is lost: its clients see an error where the old leader can still say so, and wait where it cannot.
void Pipeline::Flow::lose_leader(std::uint32_t partition) {
  Group& group = groups_[partition];
  if (!group.serving) return;
  Replica& old = replicas_[group.lead];
  const Broker& broker = brokers_[old.broker];
  group.serving = false;
  ++group.term;
  group.busy = false;
  old.thread_ends = old.write_ends = never;
  group.writing = group.lingering = 0;
  group.append.vanish(now(), group.last - group.commit);
  const auto end = [&](std::uint32_t index) {
    Command& command = commands_[index];
    if (command.round > 0) return group.carried.push_back(index);
    lost_at(index, broker.running ? !broker.paused && reaches(command, old.broker) : broker.reset);
  };
  for (auto i = static_cast<std::size_t>(group.commit - group.processed); i < group.log.size(); ++i) end(group.log[i]);
  lost_ += static_cast<std::uint64_t>(group.last - group.commit);
  for (; group.last > group.commit; --group.last) group.log.pop_back();
  while (!group.unwritten.empty()) end(group.unwritten.pop());
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) forget_flight(r);
  while (!group.postponed.empty()) group.carried.push_back(group.postponed.pop());
  group.requests = 0;
  old.export_position = group.export_sent = group.exported;
  group.lumps = 0;
}

// A new leader has all that is committed: an election gives it to no other.
void Pipeline::Flow::lead(std::uint32_t partition, std::uint16_t broker) {
  Group& group = groups_[partition];
  if (group.serving && group.leader == broker) return;
  lose_leader(partition);
  group.leader = static_cast<std::int16_t>(broker);
  if (group.last_leader != broker) {
    group.earlier_leader = std::exchange(group.last_leader, group.leader);
    group.led_until = now();
  }
  if (!brokers_[broker].running) return;
  group.lead = nobody;
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
    if (replicas_[r].broker == broker) group.lead = r;
  }
  SIM_CHECK(group.lead != nobody, "a partition is led by a broker that has no replica of it");
  ++group.term;
  group.serving = true;
  forget_flight(group.lead);
  Replica& leader = replicas_[group.lead];
  leader.written = leader.durable = leader.flush_to = leader.wanted = leader.match = leader.sent = group.last;
  group.limit = RequestLimit(options_.flow.requests);
  group.writes = WriteLimit(options_.flow.writes);
  for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
    if (r != group.lead) send_entries(group, r);
  }
  for (const std::uint32_t index : std::exchange(group.carried, {})) begin_round(index);
  process(group);
  take_over_exports(group);
}

void Pipeline::Flow::heal(std::uint16_t a, std::uint16_t b) {
  for (const std::uint16_t from : {a, b}) {
    const std::uint16_t to = from == a ? b : a;
    for (const std::uint32_t r : brokers_[to].replicas) {
      Group& group = groups_[replicas_[r].partition];
      if (!group.serving || group.leader != from) continue;
      forget_flight(r);
      send_entries(group, r);
    }
  }
}

// What brokers take without load slows the cores of their machines.
void Pipeline::Flow::set_rate(std::size_t m) {
  const Machine& machine = deployment_.machines[m];
  const std::vector<std::uint16_t>& own = nodes_[m].brokers;
  const auto running = std::count_if(own.begin(), own.end(), [&](std::uint16_t b) { return brokers_[b].running; });
  const double left = machine.cpu() - deployment_.service.idle_cores * static_cast<double>(running);
  nodes_[m].cores.set_rate(std::max(left, 1e-3 * machine.cpu()) / machine.usable_cores());  // Hardly anything, rather than nothing.
}

void Pipeline::Flow::set_disk_speed(const Change& change) {
  const auto is_next = [&](const Change& other) { return other.kind == change.kind && other.broker == change.broker && other.at > change.at; };
  const auto next = std::ranges::find_if(options_.changes, is_next);
  brokers_[change.broker].slower_disk = change.extra_delay;
  brokers_[change.broker].slower_until = next != options_.changes.end() ? next->at : never;
}

// Brokers that share a machine share its cores, so the slowest of them decides.
void Pipeline::Flow::plan_cpu_speeds() {
  std::vector<double> losses(brokers_.size());
  for (const Change& change : options_.changes) {
    if (change.kind != Change::Kind::cpu_speed) continue;
    losses[change.broker] = change.loss;
    Node& node = node_of(change.broker);
    double share = 1;
    for (const std::uint16_t broker : node.brokers) share = std::min(share, 1 - losses[broker]);
    node.cores.clock.set_speed(change.at, std::max(share, least_cpu_share));
  }
}

void Pipeline::Flow::on_tick(std::uint32_t which) {
  const auto again = [&](Duration period) { push(now() + period, Kind::tick, sim::make_rank(sim::Class::alarm, which), which); };
  if (which == tick_timeouts) return on_timeouts();
  if (which == tick_disk) {
    check_disks();
    return again(options_.log.disk_checked_every);
  }
  if (which == tick_throttle) {
    throttle();
    return again(options_.flow.writes.resolution);
  }
  if (which == tick_positions) {
    send_export_positions();
    return again(positions_every);
  }
  if (which - tick_snapshot >= groups_.size()) return on_linger_ends(which - tick_snapshot - static_cast<std::uint32_t>(groups_.size()));
  Group& group = groups_[which - tick_snapshot];
  if (group.serving) {
    group.snapshot = exports_ ? std::min(group.processed, group.exported) : group.processed;
    const std::int64_t bytes = group.last * entry_bytes_;
    group.compacted_bytes = std::max(group.compacted_bytes, bytes - kept_bytes(bytes, group.snapshot * entry_bytes_, options_.log.segment_bytes));
  }
  again(options_.log.snapshot_every);
}

std::int64_t Pipeline::Flow::log_bytes(std::size_t machine) const {
  std::int64_t bytes = 0;
  for (const std::uint16_t b : nodes_[machine].brokers) {
    const Broker& broker = brokers_[b];
    bytes += options_.log.state_bytes;
    for (const std::uint32_t r : broker.replicas) {
      if (!replicas_[r].is_member) continue;
      bytes += options_.log.replica_state_bytes + std::max<std::int64_t>(0, replicas_[r].written * entry_bytes_ - groups_[replicas_[r].partition].compacted_bytes);
    }
  }
  return bytes;
}

void Pipeline::Flow::check_disks() {
  for (std::size_t m = 0; m < nodes_.size(); ++m) {
    if (deployment_.machines[m].disk_bytes <= 0) continue;
    const std::int64_t free = deployment_.machines[m].disk_bytes - log_bytes(m);
    nodes_[m].rejects = free < options_.log.free_for_commands;
    nodes_[m].refuses = free < options_.log.free_for_replication;
  }
  // Whoever had to stop goes on where there is room again.
  for (Group& group : groups_) {
    if (!group.serving) continue;
    process(group);
    for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
      if (r != group.lead) send_entries(group, r);
    }
  }
}

}  // namespace nines::workload
