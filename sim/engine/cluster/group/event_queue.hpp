// The clock of a group, and everything that is going to happen in it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "models/base/hash.hpp"
#include "models/world/mail.hpp"
#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/kernel/loop.hpp"

namespace nines::world::parts {

// The kinds of events. The comments say what Pending::index() is.
enum class Event : std::uint8_t {
  arrival,   // A message arrives. The index is its number in the mail.
  durable,   // A write reaches the disk. The index is its number in the mail.
  alarm,     // A core's deadline may have come. The index is the member.
  proposal,  // Clients propose entries to the leader.
  serve,     // Time alone may have changed who can write: a leader's services have started, or TCP has resent.
  gossip,    // A member may hear that its leader is gone. The index is the member.
};
using Pending = sim::Pending<Event>;

// EventQueue holds the pending events with their messages and writes. The other parts add events to it, and Group
// takes them out and executes them.
//
// Events of one instant leave in an order that depends only on their kind and their members, never on when they were
// added. A group that skips time adds its events at other times, and must still execute them in the same order.
//
// An event that is due is *held* while its process is paused or its disk hangs. It keeps its message or write.
class EventQueue {
 public:
  EventQueue(PartitionId partition, std::size_t members);

  Instant now() const { return loop_.now(); }
  void set_now(Instant now) { loop_.set_now(now); }
  // The events that are not held. Use it to read them.
  const sim::Loop<Event>& loop() const { return loop_; }
  const Mail& mail() const { return mail_; }
  // Removes the next event and sets the clock to it. There must be one.
  Pending take() { return loop_.take(); }
  // Calls handle(event) for each event before `end`, until it returns false. Returns whether all were handled.
  template <class Handle>
  bool run_before(Instant end, const Handle& handle) {
    return loop_.run_before(end, handle);
  }

  // --- Adding events ---

  void add_message(Instant at, const raft::Message& message);
  // `messages` are sent when the write is durable.
  template <class Messages>
  void add_write(Instant at, raft::Member member, const raft::Durable& write, const Messages& messages) {
    const std::uint32_t number = mail_.write(write, member, processes_[member].incarnation, messages);
    push(at, sim::Class::durable, member, 0, Event::durable, number);
  }
  // Adds a write that has no messages and is held at once, because the member's disk hangs.
  void add_blocked_write(raft::Member member, const raft::Durable& write);
  // Makes sure that an alarm comes no later than `deadline`. A deadline in the past means now.
  void set_alarm(raft::Member member, Instant deadline);
  void add_proposal(Instant at);
  void add_serve(Instant at, raft::Member member);
  void add_gossip(Instant at, raft::Member member);

  // --- Executing events ---

  // Whether the process to which this message was sent has ended.
  bool is_lost(std::uint32_t message, const Environment& environment) const {
    const raft::Member receiver = mail_.brief(message).to;
    return !has(environment.alive, receiver) || mail_.epoch(message) != processes_[receiver].incarnation;
  }
  void discard_message(std::uint32_t message) { mail_.discard(message); }
  // Removes a write, and calls send(message) for each message that waited for it. Returns what is durable now. If its
  // process has ended, nothing is sent or returned.
  template <class Send>
  std::optional<raft::Durable> finish_write(std::uint32_t number, const Environment& environment, const Send& send) {
    const Mail::Write write = mail_.write(number);
    const bool is_valid = has(environment.alive, write.writer) && write.epoch == incarnation(write.writer);
    mail_.forget_write(number);
    for (std::uint32_t waiting = write.waiting; waiting != Mail::none;) {
      const raft::Message message = mail_.message(waiting);
      mail_.discard(std::exchange(waiting, mail_.after(waiting)));
      if (is_valid) send(message);
    }
    return is_valid ? std::optional(write.durable) : std::nullopt;
  }
  // Returns false for an alarm that was replaced by an earlier one, or cancelled.
  bool accept_alarm(raft::Member member, Instant at) { return processes_[member].alarm.comes(at); }
  void cancel_alarm(raft::Member member) { processes_[member].alarm.forget(); }

  // --- Paused processes and hung disks ---

  // Holds an event of a paused process. A heartbeat or a pre-vote replaces an equal one, so the list stays short.
  void hold_for_process(raft::Member member, Pending event);
  // Holds a write of a hung disk. It replaces the write before it, if its own acknowledgements cover that one's.
  void hold_for_disk(Pending write);
  // These return the held events in their order. The caller must execute them.
  std::vector<Pending> release_process(raft::Member member);
  std::vector<Pending> release_disk(raft::Member member);

  // --- Processes that end ---

  // How often the member's process has ended. A message or a write belongs to one incarnation, and is lost with it.
  std::uint32_t incarnation(raft::Member member) const { return processes_[member].incarnation; }
  // Begins the next incarnation, and drops what was held for this one.
  void end_process(raft::Member member);
  // No message from `sender` that is under way will be delivered.
  void lose_messages_from(raft::Member sender) { mail_.lose_all_from(sender); }

  // --- Fast-forward ---

  // Removes all events and alarms, except those that concern a member of `kept`, and the chunks of snapshots that
  // are on their way to `receivers`. Held events stay.
  void clear_except(MemberSet kept, MemberSet receivers);

  // Adds all that can change what happens next. That excludes the numbers in the mail, which depend on history.
  void add_to(Hash& hash, const raft::Profile& profile) const;
  std::size_t bytes() const;

 private:
  struct Process {
    sim::Deadline alarm;
    std::uint32_t incarnation = 0;
    std::vector<Pending> held;     // Empty unless the process is paused.
    std::vector<Pending> blocked;  // Writes. Empty unless its disk hangs.
  };

  // Events of one instant and class are ordered by `receiver`, then by `sender`.
  void push(Instant at, sim::Class order, raft::Member receiver, raft::Member sender, Event event, std::uint32_t index) {
    loop_.add(Pending(at, sim::make_rank(order, partition_.value, receiver, sender), event, index));
  }
  // Frees the message or the write of an event that will not be executed.
  void discard(Pending event);

  sim::Loop<Event> loop_;
  Mail mail_;                       // Holds exactly the messages and writes of the events that are pending or held.
  std::vector<Process> processes_;  // By member.
  PartitionId partition_;
};

}  // namespace nines::world::parts
