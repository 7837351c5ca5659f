// The timers and rules of a Raft implementation as a file writes them. A catalogue gives all of them, each with its source. A scenario
// overrides some.
#pragma once

#include <string>
#include <vector>

#include "models/raft/profile.hpp"
#include "scenarios/reader/catalog/cited.hpp"

namespace nines::scenarios {

struct RaftDocument {
  Cited<Duration> heartbeat, election_timeout, election_timeout_max, tick, pre_vote_timeout, check_quorum_window, check_quorum_interval,
      vote_timeout_min, vote_timeout_max, transfer_timeout, snapshot_period, snapshot_timeout, lease, quiesce_after, leader_gone_after, flush_delay,
      client_timeout, services_start, link_heartbeat;
  Cited<bool> heartbeat_only_when_idle, heartbeat_checks_log, priority_election, leader_grants_pre_votes, answers_stale_votes, answers_stale_leaders,
      candidate_yields, probe_after_election, match_may_fall, announce_commit, transfer_on_stop, snapshot_on_demand, hung_disk_stops_heartbeats,
      follower_flush_before_ack, leader_flush_before_commit;
  Cited<raft::TimeoutLaw> timeout_law;
  Cited<raft::Redraw> redraw;
  Cited<raft::PreVote> pre_vote;
  Cited<raft::VoteLease> vote_lease;
  Cited<raft::Trust> trust;
  Cited<raft::Replication> replication;
  Cited<raft::Rebalance> rebalance;
  Cited<raft::Membership> membership;
  Cited<raft::ConfigurationCounts> configuration_counts;
  Cited<raft::Reads> reads;
  Cited<raft::AfterPause> after_pause;
  Cited<raft::Gateway> gateway;
  Cited<int> vote_attempts, append_window, snapshot_entries, snapshot_keep, snapshot_prefer;
  Cited<std::int64_t> append_batch, snapshot_chunk;
  Cited<Duration> detector_interval{}, detector_silence{}, short_wait_min{}, short_wait_max{}, reconnect_after{};
  Cited<bool> hurries_after_close{}, hurries_after_start{}, stale_leader_resets_timer{};
  Cited<raft::AfterRefusal> after_refusal{};
};

// In a scenario, `raft: {electionTimeout: 5s}` overrides values of the profile.
template <>
struct Table<RaftDocument> {
  static const char* name() { return "raft"; }
  static Fields<RaftDocument> fields();
};

// In a catalogue, every key is required unless it has a default, and each value is written with its source: {value, source}.
struct SourcedRaft {
  using Value = RaftDocument;
  static bool read(const Node& node, RaftDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// Replaces the values of `profile` that the document gives, then checks the result. Errors about values that the document does not give refer to
// `place`. A new election timeout scales the timeouts that products derive from it, except those that the document gives.
bool apply(const RaftDocument& document, raft::Profile& profile, const Place& place, Context& context);

// Adds a warning for each given key that changes no figure.
void warn_of_rules_without_effect(const RaftDocument& document, Context& context);

// The timeouts that products derive from the election timeout, by key.
std::vector<std::pair<std::string, Duration>> derived_waits(const raft::Profile& profile);

}  // namespace nines::scenarios
