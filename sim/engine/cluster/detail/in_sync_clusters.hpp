// The clusters of one world whose partitions keep in-sync replicas.
#pragma once

#include <cstdint>
#include <vector>

#include "models/failure/change.hpp"
#include "models/world/ledger.hpp"
#include "models/world/record.hpp"

namespace nines::world {

class World;
struct GroupPlan;

// Tells each cluster what the faults and its controllers' Raft group do. In all functions, `world` is the owner.
class InSyncClusters {
 public:
  InSyncClusters();
  InSyncClusters(const InSyncClusters&);
  InSyncClusters(InSyncClusters&&) noexcept;
  InSyncClusters& operator=(const InSyncClusters&);
  InSyncClusters& operator=(InSyncClusters&&) noexcept;
  ~InSyncClusters();

  // Call it once, when the world's groups exist. `cause` is the mode of a fault that is already going on.
  void start(World& world, std::uint16_t cause);
  // Runs all that happens before `t`. The world must not have changed since the last call.
  void run_until(World& world, Instant t);
  // The world has just changed, or a stop was announced. run_until() has been called for that instant.
  void change(World& world, const failure::Change& change);

  // An orderly stop waits for a controller. Returns whether the one that begins now does; this class then begins it later.
  bool postpone_stop(std::uint32_t broker, Instant now);
  Instant stop_due() const;  // When step_stop() must be called, or never.
  void step_stop(World& world);
  // Call it before the end of an orderly stop takes effect. Its brokers that still wait are killed.
  void cut_stops_short(World& world, const failure::Change& end);

  // All brokers of the cluster start with the log as it was `since_backup` before the loss.
  void restore_backup(World& world, std::uint16_t cluster, Instant at, Duration since_backup, std::uint16_t cause);
  void forget_books(World& world);
  void close_books(World& world, Instant horizon);

  // The history of one of their partitions. Partitions on the same brokers share it, so its entries may name another.
  const Ledger& ledger_of(const GroupPlan& partition) const;
  // Makes room for the histories of all their partitions. Growing those lists would take longer than simulating them.
  void reserve_in(Record& record) const;
  void add_data_losses(const World& world, const GroupPlan& partition, std::vector<DataLoss>& losses) const;
  // The times in which consumers of a cluster cannot read all acknowledged records.
  std::vector<Lockout> read_outages() const;
  std::uint64_t events() const;

 private:
  struct One;
  const One& of_cluster(std::uint16_t cluster) const;

  std::vector<One> all_;
};

}  // namespace nines::world
