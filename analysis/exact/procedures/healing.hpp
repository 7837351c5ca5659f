// Solves clusters that remove or replace members that stay away (sim/engine/cluster/procedures/procedure_healing.cpp). That changes nothing about a single
// fault, because healing needs a quorum. It changes what two faults cost together: the second one meets other voters if the first has lasted long enough.
// That is calculated for each ordered pair of faults in some partitions. All tolerated faults then get one factor on their laws, with which independent
// faults cost as much. A removed server that waits to be joined again keeps the cluster small after its fault has ended. The faults
// that then take the quorum alone are added as outages of their own.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"

namespace nines::analysis {

class SolvedHealing {
 public:
  SolvedHealing(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;
  void derive_overlaps(const Derivation& derivation) const;
  bool rejoining_matters() const { return rejoining_matters_; }

 private:
  // The faults of one mode that take the quorum because the servers of earlier faults wait to be joined.
  struct WhileWaiting {
    struct Earlier {
      std::vector<std::uint32_t> faults;
      double exposed_s = 0;  // Times their frequency, it is the share of the later faults that take the quorum.
    };
    std::uint32_t added = 0;
    std::vector<std::uint32_t> faults;
    std::vector<Earlier> earlier;
  };
  // `costs` has shares of time, by the later and the earlier mode.
  void add_while_waiting(Model& model, std::size_t cluster, const std::vector<std::uint32_t>& faults,
                         const std::map<std::pair<std::uint16_t, std::uint16_t>, double>& costs);

  std::uint32_t margin_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> healed_;  // Each fault, and the atom that stands for it.
  double factor_ = 1;
  double off_ = 0;                  // As a share of what the tolerated faults would cost without healing.
  bool rejoining_matters_ = false;  // The wait of removed servers may cause a tenth of what overlapping faults cost, or more.
  std::vector<WhileWaiting> while_waiting_;
  double waiting_off_ = 0;  // As a share of what these cost.
  double forcing_s_ = 0;    // The mean recovery after a loss by two faults. The solver counts it, although a replacement may prevent the loss.
  std::optional<Submodel> tolerated_;
};

}  // namespace nines::analysis
