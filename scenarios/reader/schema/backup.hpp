// How long backups and restores take, and whether a scenario's continuous backups can work.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

// Assumption: starting a backup and waiting for all of its parts takes so long, however small it is.
inline constexpr Duration least_backup_time = 1min;

// What the brokers copy for one of the backups that begin at this interval. Of a retained log, that is only the new part.
double copied_bytes(const Scenario& scenario, const Cluster& cluster, Duration every);
// The time to copy the new history, and then the partitions.
Duration copy_time(const Scenario& scenario, const Cluster& cluster, Duration every);
// The time until a backup of the scenario is complete; 0 if it has none.
Duration backup_time(const Scenario& scenario, const Cluster& cluster);
// The longest interval at which backups of all clusters lose at most `rpo`. Absent if each backup takes more than half of that.
std::optional<Duration> longest_backup_interval(const Scenario& scenario, Duration rpo);

// The last two steps of a restore. They follow from what the fullest broker holds, unless the backup gives them.
Law download_time(const Backup& backup, const Scenario& scenario, const Cluster& cluster);
Law start_time(const Backup& backup, const Scenario& scenario, const Cluster& cluster);

// Why continuous backups cannot work for a cluster: the product has none, or a disk cannot hold the log between two of them. The sentences have no
// final full stop. The scenario must be valid.
std::vector<std::string> obstacles_to_backups(const Scenario& scenario, const Cluster& cluster);

// The same as warnings, for commands that evaluate nothing and so raise no alarm.
void warn_of_continuous_backups(const Scenario& scenario, Context& context);

}  // namespace nines::scenarios
