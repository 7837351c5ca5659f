// Solves clusters that remove or replace members that stay away (models/world/procedures/procedure_healing.cpp). That changes nothing about a single
// fault, because healing needs a quorum. It changes what two faults cost together: the second one meets other voters if the first has lasted long enough.
// That is calculated for each ordered pair of faults in some partitions. All tolerated faults then get one factor on their laws, with which independent
// faults cost as much.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"

namespace nines::analysis {

class SolvedHealing {
 public:
  SolvedHealing(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;
  void derive_overlaps(const Derivation& derivation) const;  // Only the margin.

 private:
  std::uint32_t margin_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> healed_;  // Each fault, and the atom that stands for it.
  double factor_ = 1;
  double off_ = 0;  // As a share of what the tolerated faults would cost without healing.
  std::optional<Submodel> tolerated_;
};

}  // namespace nines::analysis
