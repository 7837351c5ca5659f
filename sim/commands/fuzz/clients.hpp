// Clients that read and write registers through the replicated log, and the replicas' state machines that answer them. The calls and their answers
// form a history that must be linearizable. A command is identified by its term and index in the log of the leader that accepted it. It is answered
// when that leader applies it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "models/raft/log.hpp"
#include "sim/commands/fuzz/coverage.hpp"
#include "sim/commands/fuzz/linearizable.hpp"
#include "sim/commands/fuzz/safety.hpp"

namespace nines::fuzz {

class Clients {
 public:
  Clients(std::uint32_t clients, std::uint32_t registers, raft::Member members, Duration timeout);

  static constexpr std::uint32_t no_call = ~0u;
  // Starts a call, which the caller then sends to a replica. Returns no_call if the client still waits for an answer.
  std::uint32_t call(Instant now, std::uint32_t client, std::uint32_t which_register, Operation::Kind kind, Coverage& coverage);
  void refused(std::uint32_t call, Coverage& coverage);
  void taken(std::uint32_t call, raft::Member by, raft::Index index, raft::Term term);

  // Advances the state machine of a replica to its commit index, and answers the calls that wait for that. Entries before the log's base are taken
  // from the group's committed log, because the replica has them only in a snapshot.
  void applied(Instant now, raft::Member member, const View& view, Safety& safety, Coverage& coverage);
  // Answers a read from the current state machine of the replica.
  void served(Instant now, std::uint32_t call, raft::Member by, Coverage& coverage);
  void stopped(raft::Member member);    // Its open calls get no answer any more.
  void restarted(raft::Member member);  // The state machine starts again without data.

  // Checks at the end that every answered command is still in the committed log. Returns an empty text, or describes the missing command.
  std::string lost(Safety& safety) const;
  Verdict history(std::string& what) const;

 private:
  struct Call {
    Operation operation;
    std::uint32_t client = 0;
    raft::Member server = raft::nobody;  // The replica that must answer; nobody if it cannot answer any more.
    raft::Index index = 0;               // 0: the call is in no log.
    raft::Term term = 0;
    std::uint32_t next = no_call;  // The next call at the same index, in another leader's log.
    enum class State : std::uint8_t { open, answered, refused, unknown } state = State::open;
  };
  struct Machine {
    raft::Index applied = 0;
    std::vector<std::uint64_t> registers;
  };

  void apply(Instant now, raft::Member member, raft::Index index, raft::Term term, Coverage& coverage);
  void answer(Instant now, Call& call, Coverage& coverage);

  Duration timeout_;
  std::uint32_t registers_;
  std::vector<Call> calls_;
  std::vector<std::uint32_t> waiting_;   // The open call of each client.
  std::vector<std::uint32_t> at_index_;  // The first call at each log index.
  std::vector<Machine> machines_;
};

}  // namespace nines::fuzz
