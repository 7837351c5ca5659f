// The table of all faults and calls that a plan can contain. Each row has a name, the range of its duration and strength, and the members or links
// that it affects. The arena implements the effects.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "sim/commands/fuzz/plan.hpp"

namespace nines::fuzz {

// What a row of the table does: a call of a client or operator, or a fault of members or links.
enum class Hold : std::uint8_t {
  call_write,     // A client writes a register.
  call_read,      // A client reads a register through the log.
  call_all,       // Clients read a register from every leader, with the method of call_index.
  call_change,    // An operator requests a membership change.
  call_index,     // A client reads a register with the profile's method for reads without a log entry; through the log if it has none.
  stop,           // The process crashes. Its unfinished disk writes are lost.
  stop_torn,      // The process crashes. A part of its unfinished disk writes is kept.
  stop_at_write,  // The process crashes when its next write is on disk, before it sends the messages that wait for it.
  write_fails,    // The next disk write fails, and the process crashes.
  stop_for_good,  // The process crashes and loses its disk. It never starts again.
  stop_in_order,  // The process hands over its leadership and stops a little later.
  hand_over,      // The process hands over its leadership and continues to run.
  pause,          // The process is paused.
  drift,          // The clock runs faster or slower by `strength` parts per million.
  jump,           // The clock jumps ahead by `strength` election timeouts.
  cut,            // Links are cut, see Cut.
  cut_in_turns,   // Links are cut. The selection of links changes several times.
  fell_leaders,   // Each new leader is soon cut off or stopped. If too few members remain, another one returns.
  clog,           // Links hold back all messages and deliver them at the end.
  clog_in_turns,  // Links are clogged one after the other, and released in another order (swizzle).
  slow,           // Messages take up to `strength` election timeouts longer. Datagrams can then overtake each other.
  lossy,          // Links lose messages with the probability `strength`.
  doubling,       // Links deliver messages twice with the probability `strength`.
  replay,         // `strength` earlier messages are delivered again.
  slow_disk,      // Disk writes take up to `strength` election timeouts longer.
  hang_disk,      // Disk writes do not finish until the fault ends. The process continues to run.
  snapshot,       // The member takes a snapshot and removes the log before it.
  change,         // The member is asked for a membership change.
  step_down,      // The leader gives up its leadership.
  campaign,       // The member learns that its leader has failed.
  unreachable,    // The leader learns that it cannot reach a certain member.
  // Procedures. The next step is tried every `strength` election timeouts, and they are given up at the end of their duration.
  replace_as_learner,  // A voter is removed and its disk is emptied. It is added as a learner, and promoted when it has caught up.
  replace_as_voter,    // The same, but it is added as a voter at once.
  remove_dead,         // A voter stops and is removed. It returns with its old data, as a learner first.
  promote_for_dead,    // A voter stops. A learner is promoted, and the voter is removed.
  move,                // Another member takes the place of a voter, through joint configurations.
};

// The members or links that a fault affects.
enum class Whom : std::uint8_t {
  nobody,
  one,
  leader,  // The leader of the newest term. Without a leader: any member.
  zone,
  majority,  // A random majority.
  everybody,
  link,      // One link in one direction.
  pair,      // One link in both directions.
  outbound,  // All links from one member.
  inbound,   // All links to one member.
  around,    // All links from and to one member.
  around_leader,
  to_leader,
  from_leader,
  halves,  // The links between a random half of the members and the others.
  zones,   // The links between one zone and the others.
  bridge,  // The links between two halves, except those of one member that connects both.
  ring,    // All links except those between neighbours in a ring.
  some,    // A random third of all links.
  all_links,
};

struct Fault {
  const char* name = "";
  Hold hold = {};
  Whom whom = {};
  double shortest = 0, longest = 0;  // In election timeouts. The logarithm of the duration is uniformly distributed.
  double weakest = 0, strongest = 0;
};

std::span<const Fault> faults();
inline constexpr std::uint8_t client_kinds = 5;      // The first rows are calls of clients and operators.
inline constexpr std::uint8_t first_procedure = 66;  // The rows from here on are procedures that change the members.

// The members and links that an active fault affects.
struct Grip {
  MemberSet members;
  std::array<MemberSet, raft::max_members> links{};  // Indexed by sender.
};

// The state of the group from which `take` selects members and links.
struct Situation {
  raft::Member members = 0;
  raft::Member leader = raft::nobody;
  std::span<const std::uint8_t> zone;
};

// Returns a text such as "isolate of b2 for 3.2 s".
std::string describe(const Action& action, const Grip& grip, raft::Member members);

Grip take(Whom whom, std::uint64_t word, const Situation& situation);

}  // namespace nines::fuzz
