// Describes one run of the arena as data: the group, its network and disks, and all actions with their times. The same plan always gives the same
// run. A finding is shrunk by removing actions from its plan.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "models/base/time.hpp"
#include "models/raft/profile.hpp"
#include "models/raft/types.hpp"
#include "sim/commands/fuzz/coverage.hpp"

namespace nines::fuzz {

using quorum::MemberSet;
using raft::Members;

// A fault or a client's call. The members that it affects are selected when it starts, from `word` and the state of the group.
struct Action {
  Instant at;
  Turn awaits = Turn::count_;  // If it is not count_, the action waits for the next such event of the protocol and affects the member that caused it.
  std::uint8_t kind = 0;       // The row of faults().
  std::uint64_t word = 0;      // Random bits for everything that the row does not determine.
  Duration lasts{0};
  double strength = 0;  // The unit depends on the row, see Hold.
};

// What a cut does to messages. It loses those that are sent during the cut, or also those in transit, or it delays them all until its end (as TCP
// does by sending them again).
enum class Cut : std::uint8_t { loses, loses_in_flight, holds };

// The network between the members. A message takes `least` plus up to `spread`. With the probability `tail_share`, it takes up to `tail` longer.
struct Wire {
  Duration least{100us};
  Duration spread{0};
  double tail_share = 0;
  Duration tail{0};
  double loss = 0;
  double duplicates = 0;
  bool connections = false;  // True: as with TCP, messages keep their order, and are lost if the receiving process stops. False: datagrams.
  Cut cut = Cut::loses;
  // Whether a leader that sends an append over a cut link learns at once that the follower is unreachable.
  bool reports_cuts = false;
};

// The time of a disk write, with the same parameters as Wire. A slow write also delays the writes after it.
struct Disk {
  Duration least{0};
  Duration spread{0};
  double tail_share = 0;
  Duration tail{0};
};

// The calls of clients and the membership changes of operators.
struct Demand {
  std::uint32_t clients = 3;
  std::uint32_t registers = 1;
  double informed = 0.6;    // The share of calls to the newest leader. Most other calls go to any leader, the rest to any member.
  double loyal = 0;         // The share of calls that go to the same member as the client's previous call, unless that member refused it.
  Duration patience{0};     // After this time, a client gives up on a call and can make others.
  std::uint8_t wishes = 0;  // The kinds of changes that operators request, as one bit for each kind: see arena_calls.cpp. 0: all kinds.
  double joint = 0.75;      // The share of changes that use a joint configuration, if the profile has one.
  double insistent = 0;     // The share of new leaders that get requests for membership changes at once, up to three.
};

struct Plan {
  std::uint64_t seed = 0;
  raft::Profile profile;
  raft::Member members = 3;           // The number of processes, including those that are not in the first configuration.
  raft::Configuration configuration;  // The first configuration.
  std::array<std::uint8_t, raft::max_members> zone{};
  std::array<int, raft::max_members> priority{};
  std::array<int, raft::max_members> drift_ppm{};  // How much faster than true time each member's clock runs.
  Wire wire;
  Disk disk;
  std::vector<Action> actions;  // Sorted by time.
  Demand demand;
  Duration hostile{0};        // The duration of the safety phase, in which all actions happen.
  MemberSet core;             // The members that run and are connected in the liveness phase. The others are stopped for good.
  Duration patience{0};       // The largest duration of the liveness phase.
  std::string text;           // A summary of the generated plan in one line.
  bool witnesses_stand_in{};  // See raft::Identity::stands_in.
};

}  // namespace nines::fuzz
