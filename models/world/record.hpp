// What one replication leaves behind: outages with their causes, failovers, counts and the two fingerprints.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "models/base/id.hpp"
#include "models/base/time.hpp"
#include "models/failure/change.hpp"
#include "models/services/capability_outage.hpp"

namespace nines::world {

// Why a partition was not writable: the worst that happened in the outage, quorum over election over pause.
enum class Phase : std::uint8_t {
  election,   // A quorum was there, and no leader of it had committed yet.
  quorum,     // Too few voters could reach each other.
  recovery,   // The quorum had come back. No outage is only this: Outage::recovery says how much of one was. Kept for files.
  pause,      // The leader stood still, or was out of reach for a moment, and stayed leader.
  access,     // It could be written, but clients from outside were locked out. For the clients of one zone, see ClientOutage.
  full_disk,  // Exports had stopped for so long that the brokers rejected all commands.
};

inline constexpr std::uint16_t no_mode = 0xffff;

// A maximal interval in which one partition was not writable.
struct Outage {
  PartitionId partition;  // Counted over all clusters.
  Instant start;
  Instant end;  // The horizon when it outlasts the run.
  Phase phase = Phase::election;
  std::uint16_t mode = no_mode;  // Index into Options::modes of the fault that triggered it; scripted faults follow after the modes.
  Duration recovery{0};          // quorum: from the quorum's last return to the end.
  Duration delayed{0};           // Commands that were sent so long before the end are answered in time.
  bool is_rebalancing = false;   // A healthy leader gave way to the first choice. `mode` is the last fault before that.
};

// A maximal interval in which one partition had no quorum of running voters that reach each other.
struct QuorumLoss {
  PartitionId partition;
  Instant start;
  Instant end;
  std::uint16_t mode = no_mode;
};

// From the loss of a leader to the next commit, the quorum intact throughout. Rebalancing causes outages, but no failovers.
struct Failover {
  PartitionId partition;
  Instant start;
  Duration duration{0};
  std::uint16_t mode = no_mode;
};

// A leader was elected that lacks what had been committed: disks were lost, or lost the end of a log.
struct DataLoss {
  PartitionId partition;
  Instant at;
  std::uint64_t entries = 0;  // Committed ones.
  std::uint16_t mode = no_mode;
};

// One zone's clients: from the first request that was lost to the first that was answered again.
struct ClientOutage {
  ZoneId zone;
  PartitionId partition;
  Instant start;
  Instant end;
};

// A maximal interval in which some commands of a cluster failed at their first attempt.
struct FailedCommands {
  std::uint16_t cluster = 0;
  Instant start;
  Instant end;
  double failed_s = 0;           // Their share of all commands, times how long.
  double excess_s = 0;           // The part of it that lost quorums and full disks do not explain.
  std::uint16_t mode = no_mode;  // As in services::CapabilityOutage.
};

// The same for the commands that succeeded, but had to wait for the end of a disruption.
struct DelayedCommands {
  std::uint16_t cluster = 0;
  Instant start;
  Instant end;
  double delayed_s = 0;
};

// From `from` on this broker leads the partition whenever that is writable, until the partition's next.
struct Leadership {
  PartitionId partition;
  Instant from;
  BrokerId leader;
};

// How people dealt with the loss of a region by which a cluster had lost its quorums. What did not come to pass within the run is `never`.
struct Procedure {
  std::uint16_t cluster = 0;
  std::uint16_t mode = no_mode;  // Of the fault by which the quorums went.
  RegionId region;               // The one that was lost.
  Instant lost;                  // When the quorums went.
  Instant detected = never, decided = never, rerouted = never;
  Instant forced = never;          // The region's brokers were removed. never: the quorums came back before.
  Instant stood_down = never;      // Then.
  std::uint64_t lost_entries = 0;  // Committed ones that no leader held after the removal.
  Duration lost_time{0};           // Of the partition that lost most: how long it takes to write as many.
  Instant writable = never;        // Every partition that had been down could be written again.
  Instant returned = never;        // Nothing kept the region's brokers from running any more.
  Instant rejoined = never;        // They were let in again, empty.
  Instant whole = never;           // All of them held everything, and voted.
};

// How people brought a cluster back from a backup whose data were lost. What did not come to pass within the run is `never`.
struct Restoration {
  std::uint16_t cluster = 0;
  std::uint16_t mode = no_mode;  // Of the fault by which a partition had lost the disks of a majority.
  Instant lost;                  // When it had.
  Instant backup;                // When the backup that was restored had begun; before the start of the run, maybe.
  Instant detected = never, decided = never;
  Instant ready = never;     // All brokers' machines ran, for the last time before `restored`.
  Instant restored = never;  // All brokers ran, with what the backup held.
  Instant writable = never;  // Every partition that had been down could be written again.
};

// How people forced the surviving replicas back into service. A step that did not happen within the run is `never`.
struct Rescue {
  std::uint16_t cluster = 0;
  std::uint16_t mode = no_mode;  // Of the fault by which a partition lost the disks of a majority.
  Instant lost;
  Instant detected = never, decided = never;
  Instant forced = never;          // The survivors became the only voters.
  Instant abandoned = never;       // Some partition lost its last replica before that.
  Instant writable = never;        // Every partition that had been down could be written again.
  std::uint32_t partitions = 0;    // How many were forced.
  std::uint64_t lost_entries = 0;  // Committed ones that no survivor held.
  Duration lost_time{0};           // Of the partition that lost most: how long it takes to write as many.
};

struct BrokerChange {
  enum class What : std::uint8_t { stopped, started, paused, resumed };
  Instant at;
  BrokerId broker;
  What what = What::stopped;
  bool closes = true;  // For a stop: its machine still runs and closes the connections, so other processes notice at once.
};

// A replica was removed from the voters of its partition, or is one of them again.
struct VoterChange {
  Instant at;
  PartitionId partition;
  BrokerId broker;
  bool votes = false;
};

// A replica became a learner of its partition, or ceased to be one.
struct LearnerChange {
  Instant at;
  PartitionId partition;
  BrokerId broker;
  bool learns = false;
};

// What became of one of Options::member_steps.
struct StepOutcome {
  enum class Refusal : std::uint8_t {
    none,
    no_quorum,  // Nobody could write.
    no_member,
    is_member,
    no_learner,
    is_down,  // The broker that was to be added or promoted.
    is_behind,
    voter_away,  // See Membership::checks_health.
    too_many_learners,
    too_few_voters,  // Those that would remain are no working quorum.
  };
  std::uint32_t step = 0;
  Refusal refusal = Refusal::none;
};

// One step of a procedure. sim/commands/incident/step_words.cpp has the words for each.
struct Step {
  enum class Of : std::uint8_t { failover, restore, last_replica, replacement, scale };
  enum class What : std::uint8_t {
    lost,
    detected,
    decided,
    rerouted,
    stood_down,
    abandoned,
    ready,
    forced,
    restored,
    writable,
    returned,
    rejoined,
    whole
  };

  Instant at{};
  std::uint16_t cluster = 0;
  Of procedure = Of::failover;
  What what = What::lost;
  RegionId region{};             // The one that a failover gives up.
  Duration backup_age{0};        // Of the backup that is restored, at the loss.
  std::uint32_t partitions = 0;  // How many are forced, or how many replicas a scaling has moved.
  int broker = 0;                // The one that is replaced; or the number of brokers after a scaling.
};

// Whether messages get from one broker to another.
struct LinkChange {
  Instant at;
  BrokerId from, to;
  bool passes = false;
};

// A maximal interval in which clients from outside could not get into any region of a cluster.
struct Lockout {
  std::uint16_t cluster = 0;
  Instant start;
  Instant end;
  std::uint16_t mode = no_mode;
};

// A fault that made links slow or lossy, or disks slow or hung.
struct Slowdown {
  failure::Change fault;              // Its beginning, which may lie before the start of the run.
  Instant end = never;                // never: it outlasts the run.
  std::vector<std::uint32_t> first;   // The brokers inside the fault's element, ascending. Of a pair: those at its first end.
  std::vector<std::uint32_t> second;  // Only of a pair: those at its other end.
};

// Partitions that do the same at all times. Both lists are by partition.
struct Twins {
  std::vector<std::uint32_t> first;   // The first one that does the same; maybe itself.
  std::vector<std::uint32_t> copies;  // For how many it stands; 0 unless it is the first.
};

struct Record {
  Duration horizon{0};
  std::vector<Outage> outages;                                 // By partition, then by start.
  std::vector<QuorumLoss> quorum_losses;                       // By partition, then by start.
  std::vector<Failover> failovers;                             // By partition, then by start.
  std::vector<ClientOutage> client_outages;                    // By zone, partition, start.
  std::vector<DataLoss> data_losses;                           // By partition, then by instant.
  std::vector<Leadership> leaderships;                         // By partition, then by instant. The first of a partition is from its start.
  std::vector<BrokerChange> broker_changes;                    // By instant. Those that do not run at the start are there at Instant{}.
  std::vector<LinkChange> link_changes;                        // By instant; only with Options::keeps_links.
  std::vector<Procedure> procedures;                           // By cluster, then by instant.
  std::vector<Restoration> restorations;                       // By cluster, then by instant.
  std::vector<failure::Change> fences;                         // By instant: as faults would, procedures kept brokers down.
  std::vector<services::CapabilityOutage> capability_outages;  // By capability, then by start.
  std::uint64_t majorities_lost = 0;              // How often a partition had lost the disks of so many members that no quorum kept its data.
  std::uint64_t faults = 0;                       // Faults that began within the horizon.
  std::uint64_t events = 0;                       // Protocol events executed.
  std::uint64_t wakes = 0;                        // Sleeping groups that were rebuilt.
  std::uint64_t absorbed = 0;                     // Changes around a group that woke nobody.
  Duration group_time{0};                         // Summed over groups; ends with the longest Duration.
  Duration calm_time{0};                          // Of it, asleep.
  std::uint64_t history = 0;                      // Fingerprint of faults, role changes and outages: equal for every fidelity.
  std::uint64_t trace = 0;                        // Fingerprint of all events executed: equal within a fidelity.
  std::vector<Lockout> lockouts{};                // Those of one cluster are sorted by start. They are among `outages` too.
  std::vector<Lockout> full_disks{};              // The same for the times in which a cluster's disks were full.
  std::vector<Slowdown> slowdowns{};              // By start.
  std::vector<Rescue> rescues{};                  // By cluster, then by instant.
  std::vector<VoterChange> voter_changes{};       // By partition, then by instant.
  std::vector<Step> steps{};                      // Those of one run of a procedure follow each other, and begin with `lost`.
  std::vector<FailedCommands> failed_commands{};  // By cluster, then by start.
  std::vector<LearnerChange> learner_changes{};   // By partition, then by instant.
  std::vector<StepOutcome> step_outcomes{};       // Of the steps before the horizon; by cluster, then by instant.
  std::vector<Lockout> read_outages{};            // Consumers of in-sync replicas could not read all acknowledged records. By cluster.

  std::vector<DelayedCommands> delayed_commands{};  // By cluster, then by start.
  // If it is set, only the first of these has outages, quorum losses, failovers, leaderships and voters. See Plan::omits_twins.
  std::shared_ptr<const Twins> omitted{};

  std::uint32_t copies_of(PartitionId partition) const { return omitted ? omitted->copies[partition.index()] : 1; }
};

}  // namespace nines::world
