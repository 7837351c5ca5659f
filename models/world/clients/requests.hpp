// Finds what is in the way of commands in one history. models/clients says what clients make of it.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include "models/failure/change.hpp"
#include "models/services/watch.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "models/world/clients/obstacles.hpp"

namespace nines::world {

// A command fails if a program that it needs is down, its token has expired, its client waits at a silent server, that server does not reach the
// leader, or there is no leader. `changes` are the faults of the history in the order of time. Overload is left to `demand_met`.
void put_commands(const Plan& plan, std::span<const failure::Change> changes,
                  std::span<const services::Barrier> barriers, Record& record);

// A server that had clients, and no longer answers them.
struct LostServer {
  Instant at;
  clients::Disruption disruption;
};

// What put_commands() adds up for one cluster, which must have clients.
std::vector<Obstacle> obstacles_of(const Plan& plan, std::size_t cluster,
                                   std::span<const failure::Change> changes, const Record& record,
                                   std::span<const services::Barrier> barriers,
                                   std::vector<LostServer>* lost = nullptr);

constexpr clients::Disruption::Kind disruption_in(Phase phase) {
  using enum clients::Disruption::Kind;
  if (phase == Phase::election) return election;
  if (phase == Phase::pause) return leader_frozen;
  return phase == Phase::access || phase == Phase::full_disk ? refused : no_quorum;
}

// The entries of one partition in a list that is sorted by partition.
template <class Entry>
std::span<const Entry> of_partition(const std::vector<Entry>& all, std::uint32_t partition) {
  const auto is_before = [&](const Entry& one) { return one.partition.value < partition; };
  const auto is_own = [&](const Entry& one) { return one.partition.value == partition; };
  const auto first = std::ranges::partition_point(all, is_before);
  return {first, std::partition_point(first, all.end(), is_own)};
}

// A record numbers the partitions of all clusters in one sequence.
std::uint32_t first_partition_of(const Options& options, std::size_t cluster);

// The leader that is replaced in an outage which a cut link has begun. If it waits for all replicas, it holds
// the requests of its clients as a silent one does. Otherwise this is absent.
std::optional<BrokerId> stranded_leader(const Cluster& cluster, const Record& record, const Outage& outage);

}  // namespace nines::world
