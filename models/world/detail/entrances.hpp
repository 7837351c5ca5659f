// Faults that lock clients out while the brokers run on. No group notices them, so they are added to the outages afterwards.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "models/failure/change.hpp"
#include "models/world/ledger.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"

namespace nines::world {

// Clients are assumed to use any region in which their cluster has brokers. They are locked out while all of these regions are closed.
//
// A fault of one broker *closes* it: it refuses all calls, also those that other servers forward, but its Raft messages pass. So it
// keeps the partitions that it leads, and nobody can write to them (hashicorp/nomad#17973). Its own clients move at once.
class Entrances {
 public:
  void apply(const Plan& plan, const failure::Change& change);  // Of the effect cut_clients, in the order of time.
  std::vector<Lockout> lockouts(Instant horizon) const;
  bool has_closed_brokers() const { return !closed_.empty(); }
  // The times before `horizon` in which the group's leader was closed, by start.
  std::vector<Lockout> closed_leaders(const GroupPlan& group, std::span<const Tenure> tenures, Instant horizon) const;
  void forget();  // Drops what has ended.

 private:
  void note_broker(const failure::Change& change);

  std::vector<failure::Change> faults_;  // Those that go on.
  std::vector<Lockout> lockouts_;        // One that goes on ends `never`.
  // By broker: the times in which it was closed, sorted and disjoint. No list is empty. `cluster` is not set.
  std::map<std::uint32_t, std::vector<Lockout>> closed_;
};

// Appends the group's own outages and those parts of its cluster's lockouts in which it could be written, by start. Those parts get the `phase`.
// The lockouts are sorted by start, and may overlap.
void add_outages(const GroupPlan& group, const std::vector<Outage>& own, const std::vector<Lockout>& lockouts, std::vector<Outage>& out,
                 Phase phase = Phase::access);

// For each failure mode, the share of time in which one of its faults alone locks out the clients of the cluster. Without a cluster: those of all clusters at once.
std::vector<double> lockout_shares(const Options& options, std::optional<std::size_t> cluster);

}  // namespace nines::world
