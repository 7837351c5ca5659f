// Bounds what the solver leaves out of the replacement of nodes (models/failure/node_replacement.hpp). The mode's duration is that of one replacement
// by itself. But a replacement also waits for a zone that is out, spare nodes can be used up, and one shortage holds up several replacements.
#pragma once

#include <vector>

#include "analysis/exact/procedures/derived.hpp"

namespace nines::analysis {

class SolvedReplacement {
 public:
  SolvedReplacement(const Model& model, const world::Options& options, std::size_t cluster, std::uint16_t mode, const std::vector<Impact>& impacts,
                    std::uint32_t margin);

  void derive_single(const Derivation&) const {}  // The fault's own law holds.
  void derive_overlaps(const Derivation& derivation) const;

 private:
  std::uint16_t mode_;
  std::uint32_t margin_;
  double off_ = 0;              // By what share the mean duration may be too short.
  double shortage_share_ = 0;   // Of all time.
  double shortage_age_s_ = 0;   // The root mean square of the time for which a shortage has lasted.
  std::vector<bool> is_fatal_;  // Per atom of faults_: it costs a quorum by itself.
  Submodel faults_;
};

}  // namespace nines::analysis
