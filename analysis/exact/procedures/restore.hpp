// Solves restores from a backup or a standby (sim/engine/cluster/procedures/procedure_restore.cpp). When a partition has lost the disks of a majority, the cluster is down for
// max(decision, return of all machines) + download + start. The part of that time which the faults do not cover is added, by the mode that lost the
// data.
#pragma once

#include <optional>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"
#include "analysis/exact/procedures/steps.hpp"

namespace nines::analysis {

class SolvedRestore {
 public:
  SolvedRestore(Model& model, const world::Options& options, const world::BackupRestore& restore, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;    // Data that one fault destroys.
  void derive_overlaps(const Derivation& derivation) const;  // Data that several faults destroy together.
  void add_held(std::vector<HeldBrokers>& held) const;

 private:
  // Faults of one mode and scope that destroy disks.
  struct Cause {
    std::uint16_t mode = 0;
    failure::Scope scope = failure::Scope::node;
    double lost = 0;  // The share of the partitions whose data one such fault destroys.
    std::vector<std::uint32_t> faults{};
    std::uint32_t added = 0;
    bool uses_standby = false, loses_backup = false;
    bool keeps_hours = false;  // The repair waits for the same working hours as the decision.
    bool is_coupled = false;
    bool serves_empty = false;  // Nobody keeps a broker with a damaged log down, so the cluster may serve until people have decided.
    Quantiles failover{};       // If these faults start a failover: how long it takes.
  };
  // The losses of data that a cause completes. Times are means, from the loss.
  struct Losses {
    double per_s = 0;
    double quorum_s = 0;    // Until a quorum of machines is back. The faults cover this time.
    double ready_s = 0;     // Until all machines are back and people have decided.
    double serving_s = 0;   // Of the time between these two: the cluster serves without its data.
    double unnoticed = 0;   // The share that the faults do not count as quorum losses: the other empty replicas were running again.
    double partitions = 1;  // The share of the partitions that are down before the decision.
    double all = 1;         // The chance that all of them are.
    double off = 0;         // The relative error of the added time.
  };
  const Quantiles& decision_of(const Cause& cause) const { return cause.keeps_hours ? decision_at_once_ : decision_; }
  double wait_for_others_s(const Derivation& derivation) const;
  void time_overlap(const Cause& last, const std::vector<double>& presence, double others, const Derivation& derivation, Losses& losses) const;
  void put(const Cause& cause, const Losses& losses, const Derivation& derivation) const;

  std::uint32_t margin_;
  double history_s_;
  double reseed_s_;
  bool is_even_;  // With an even number of voters, the quorum is lost one fault earlier than the data.
  Quantiles decision_, decision_at_once_, from_backup_, from_standby_;
  std::vector<std::uint32_t> interruptions_;           // Faults that make a restore start again.
  std::vector<std::vector<std::uint32_t>> tolerated_;  // Per mode: those of them that the cluster otherwise survives.
  std::vector<Cause> single_, partial_;                // One fault destroys the data, or only some replicas.
  std::optional<Submodel> disks_;                      // The faults of partial_.
};

}  // namespace nines::analysis
