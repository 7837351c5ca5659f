// How long repairs, failovers and restores take, including the wait for working hours. This is the calculated form of what the procedures
// (procedure_*.cpp) simulate. All times are seconds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <valarray>

#include "models/world/options.hpp"

namespace nines::world {

// Null if the cluster has none.
const RegionFailover* failover_of(const Options& options, std::size_t cluster);
const BackupRestore* restore_of(const Options& options, std::size_t cluster);
const LastReplica* last_replica_of(const Options& options, std::size_t cluster);
const MemberReplacement* replacement_of(const Options& options, std::size_t cluster);
bool spans_regions(const Options& options, std::size_t cluster);

// Where the data come from after a fault of this scope has destroyed them.
// The mode of a change or an outage. Null for a scripted effect, and for no_mode.
const failure::Mode* mode_at(const Options& options, std::size_t index);

enum class RestoreFrom : std::uint8_t { nothing, backup, standby };
RestoreFrom restore_from(const Options& options, const BackupRestore& restore, failure::Scope scope);
RestoreFrom restore_from(const Options& options, const BackupRestore& restore, failure::Scope scope, const failure::Mode& mode);

// How old a backup must be to undo a mistake: the time until people notice it and decide to restore, in seconds.
double age_for_a_mistake_s(const BackupRestore& restore);
// Whether the oldest backup that is kept is always that old.
bool undoes_mistakes(const BackupRestore& restore);

// How much of the latest work the restored data lack. `from` must not be `nothing`.
struct LostWork {
  double mean_s = 0, most_s = 0;
};
LostWork lost_work(const BackupRestore& restore, RestoreFrom from);
// The same after a fault of this mode. Undoing a deletion also discards the work that was done until operators noticed it.
LostWork lost_work(const BackupRestore& restore, RestoreFrom from, const failure::Mode& mode);

// The mean time of a procedure that runs to its end.
struct ProcedureTime {
  double work_s = 0;
  double wait_s = 0;  // For working hours.
  double total_s() const { return work_s + wait_s; }
};
ProcedureTime failover_time(const RegionFailover& failover);
ProcedureTime failback_time(const RegionFailover& failover);
ProcedureTime forcing_time(const LastReplica& steps);
ProcedureTime restore_time(const BackupRestore& restore);               // Without the repair of machines.
double mean_loading_s(const BackupRestore& restore, RestoreFrom from);  // The steps that follow the decision.
double mean_repair_s(const failure::Mode& mode);                        // Without waiting for a crew or for parts.
// The time to send a partition's state to an empty replica, over the slowest link.
double reseed_s(const Options& options, std::size_t cluster);
// The mean time before that, from the return of its machine: somebody replaces the member, and it receives the retained log.
double mean_replacement_s(const Options& options, std::size_t cluster);
// The mean time from the return of a server that its cluster has removed until it has been joined and unsealed. 0 without Rejoining::takes.
double mean_rejoining_s(const Options& options, std::size_t cluster);
// How long a disk stays empty after its repair: its broker is unsealed, if it must be, and then receives the state.
double refill_s(const Options& options, std::size_t cluster);
// An upper bound on one transfer of the state, as a multiple of reseed_s(). It leaves room for chunks that are late by chance.
inline constexpr double slowest_reseed = 1.2;

// A duration in about a thousand equally likely cases. A case fixes the hour of the week at which the fault begins and the quantile of each law, so
// the results of the functions below can be combined case by case. Their means are within about 1 % of the true ones.
using Cases = std::valarray<double>;
Cases repair_cases(const failure::Mode& mode);
Cases start_cases(const failure::StartSteps& steps);  // After a stop that took a quorum.
Cases failover_cases(const RegionFailover& failover);
Cases failback_cases(const RegionFailover& failover, const Cases& repair);  // From the region's return.
Cases forcing_cases(const LastReplica& steps);
Cases decision_cases(const BackupRestore& restore);
Cases loading_cases(const BackupRestore& restore, RestoreFrom from);
// What remains of the longest of `faults` repairs that were already under way.
Cases remaining_cases(const failure::Mode& mode, int faults);
// The part of each time, counted from the fault, that lies within these hours of the week.
Cases part_within(const failure::Shift& hours, const Cases& since_fault);

Cases shorter_of(Cases a, const Cases& b);
Cases longer_of(Cases a, const Cases& b);
inline double mean_of(const Cases& cases) { return cases.sum() / static_cast<double>(cases.size()); }

}  // namespace nines::world
