// Solves the forcing of the last replica (sim/engine/cluster/procedures/procedure_last_replica.cpp). When a majority has lost its disks and a replica survives, the
// outage lasts as long as the steps of people, however long the faults last. Until the machines are back, the survivors have no redundancy.
#pragma once

#include <optional>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"
#include "analysis/exact/procedures/steps.hpp"

namespace nines::analysis {

class SolvedLastReplica {
 public:
  SolvedLastReplica(Model& model, const world::Options& options, const world::LastReplica& steps, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;    // Majorities that one fault destroys.
  void derive_overlaps(const Derivation& derivation) const;  // Faults of the survivors, and majorities that several faults destroy together.
  void add_held(std::vector<HeldBrokers>& held) const;

 private:
  // A fault that destroys a majority by itself.
  struct Trigger {
    std::uint16_t mode = 0;
    std::uint32_t fault = 0;
    double lost = 0;                              // The share of the partitions whose majority it destroys.
    std::uint32_t beyond = 0;                     // The atom for the part of the steps that outlasts the fault.
    Quantiles failover{};                         // If the fault starts a failover, how long that takes. The members below are then unused.
    std::uint32_t shortened = 0, afterwards = 0;  // The atoms for the other part, and for faults of the survivors.
    std::optional<Submodel> rest{};               // The cluster without the removed voters.
  };
  // Faults of one mode that destroy fewer disks.
  struct Partial {
    std::uint16_t mode = 0;
    std::uint32_t added = 0;
    std::vector<std::uint32_t> faults{};
  };
  void add_trigger(Model& model, const world::Options& options, const Impact& impact, std::vector<std::uint32_t> tolerated);
  void derive_survivors(const Trigger& trigger, const Derivation& derivation) const;
  double share_after_steps(const Derivation& derivation, std::size_t faults) const;
  void derive_coinciding(const Derivation& derivation) const;
  void add_outages(std::uint16_t mode, double per_s, const Derivation& derivation) const;

  std::size_t cluster_;
  std::uint32_t margin_;
  double reseed_s_, replacement_s_;
  std::size_t voters_;
  bool refills_;  // Empty brokers vote, so one that returns ends the outage.
  Quantiles steps_;
  std::vector<Trigger> triggers_;
  std::vector<Partial> partial_;
  std::vector<std::uint32_t> of_one_broker_;   // Faults that stop some one broker and cost no quorum.
  std::optional<Submodel> tolerated_, disks_;  // All faults that cost no quorum alone, and those of partial_.
};

}  // namespace nines::analysis
