// Solves the failover from a lost region (sim/engine/cluster/procedures/procedure_failover.cpp). A fault that takes a region, and a quorum with it, costs min(its duration, wait
// for the shift + steps). If it lasts longer, the cluster runs on the remaining replicas until the failback. Their quorum is solved separately.
#pragma once

#include <vector>

#include "analysis/exact/procedures/derived.hpp"
#include "analysis/exact/procedures/steps.hpp"

namespace nines::analysis {

// From the loss of the quorum to the removal of the region, if people work in this shift.
Quantiles failover_steps(const world::RegionFailover& failover, const failure::Shift& shift);

class SolvedFailover {
 public:
  SolvedFailover(Model& model, const world::Options& options, const world::RegionFailover& failover, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;    // The outages until the failover.
  void derive_overlaps(const Derivation& derivation) const;  // Further faults before the failback.

 private:
  // A fault that starts a failover by itself.
  struct Trigger {
    std::uint16_t mode = 0;
    std::size_t region = 0;  // Into regions_.
    std::uint32_t fault = 0, shortened = 0, added = 0;
    bool keeps_hours = false;  // The repair waits for the same working hours as the decision.
    bool queues = false;       // The repair waits for a crew.
    // The steps race against the fault and the start of its brokers. `steps` is what remains of them after a start, `start_s` the rest.
    Quantiles steps{};
    double start_s = 0;
  };
  struct Fault {
    std::uint32_t atom = 0;
    std::uint16_t mode = 0;
  };
  // A region that the cluster can do without.
  struct Region {
    Submodel rest;                               // The replicas elsewhere.
    Submodel brokers;                            // Each of its brokers as a partition, under the faults that stop only some of them.
    bool holds_quorum = false;                   // Some partition has no quorum without it.
    std::vector<std::uint32_t> interruptions{};  // Faults that make the failback start again.
    std::vector<Fault> whole{}, elsewhere{};     // Faults that cost no quorum alone: of the whole region, and outside it.
  };
  // The time that a trigger causes for each second of normal operation.
  struct Odds {
    double down = 0, failed_over = 0, per_s = 0;
  };
  struct Cycle {
    std::vector<Odds> odds;  // Per trigger.
    double total = 1;        // Normal operation and all odds.
    double failed_over = 0;  // A share of all time.
  };
  void add_region(Model& model, const world::Options& options, std::uint32_t region, const std::vector<Impact>& impacts);
  void add_trigger(Model& model, const failure::Mode& mode, std::uint32_t fault);
  Cycle cycle_of(const Derivation& derivation) const;
  void add_outages(const Trigger& trigger, const Derivation& derivation) const;
  void allow_for_combinations(const Derivation& derivation) const;

  std::size_t cluster_;
  std::uint32_t margin_;
  double wait_s_;
  Quantiles steps_, steps_at_once_, failback_;
  std::vector<Region> regions_;
  std::vector<Trigger> triggers_;
};

}  // namespace nines::analysis
