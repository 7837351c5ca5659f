// Who belongs to the partitions in the course of an incident, and what became of the steps that changed it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// The members of a partition from an instant on. Partitions and brokers are counted within their cluster.
struct MembersFrom {
  Instant at{};
  std::size_t partition = 0;
  std::set<std::uint16_t> voters, learners;
};
// By partition, then by instant. The first of each partition is as planned.
std::vector<MembersFrom> members_of(const world::Options& world, std::size_t cluster, const world::Record& record);

struct Scaling {
  Instant begun{}, ready = never, done = never;  // `ready`: the new brokers run.
  int from = 0, to = 0;
};
std::vector<Scaling> scalings_of(const world::Options& world, std::size_t cluster, const world::Record& record);
inline std::vector<Scaling> scalings_of(const Played& played) { return scalings_of(played.world, played.incident.cluster, played.record); }

// The deployment with the replicas that it has just before `at`.
workload::Deployment deployment_before(const Played& played, Instant at);

// "broker 4 loses its vote at 1:14; voters at the end: 0, 1, 2, 3". Absent if no vote moves, or if the lines of a procedure say it.
std::optional<std::string> member_words(const Played& played);
// "all data: the cluster starts empty". For an incident that has lost data; absent if it may have lost only the last writes.
std::optional<std::string> empty_start_words(const Played& played);
// One sentence for each step of the script, up to a few.
std::vector<std::string> member_step_lines(const Played& played);

analysis::Table members_sheet(const Played& played, const std::string& method);
analysis::Table member_steps_sheet(const Played& played, const std::string& method);

std::uint64_t lost_acknowledged(const Played& played);  // Entries of the log.
// Partitions without a disk notice their loss only when a broker is back, which may be after the end.
std::optional<std::string> emptied_partitions_words(const Played& played);

// What differs between voters and in-sync replicas in the texts of an incident.
struct ReplicaWords {
  const char *members, *record, *records, *of_elections, *on_return;
  // What happens to partitions that stop. Each pair has the words for one partition and for several.
  using Verbs = std::pair<const char*, const char*>;
  Verbs without_quorum{}, with_quorum{};
};
ReplicaWords replica_words(const Played& played);

}  // namespace nines::scenarios
