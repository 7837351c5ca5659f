// Describes runs as text: the state of a replica, its changes, and the content of messages.
#pragma once

#include <string>

#include "models/base/time.hpp"
#include "models/raft/core.hpp"
#include "models/raft/types.hpp"

namespace nines::fuzz {

// The visible state of a replica.
struct Glance {
  raft::Role role = raft::Role::follower;
  raft::Term term = 0;
  raft::Member vote = raft::nobody, leader = raft::nobody;
  raft::Index last = 0;
  raft::Term last_term = 0;
  raft::Index durable = 0, commit = 0;
  bool committed_in_term = false;
  bool quiescent = false;
  raft::Index base = 0;
  raft::Configuration configuration;
  Instant deadline{};
};

Glance glance(const raft::Core& core);
// Returns a text such as "candidate in term 2, votes for b1". Empty if the states are equal.
std::string difference(const Glance& before, const Glance& after);

std::string text_of(const Glance& glance);  // Describes the complete state.

std::string name_of(raft::Member member);  // "b0"
std::string text_of(const raft::Message& message);
std::string text_of(const raft::Configuration& configuration);  // "{b0 b1 b2}"
std::string time_of(Instant t);                                 // "   14.963420 s  "

}  // namespace nines::fuzz
