#include "analysis/exact/detail/quorum_kinds.hpp"

#include <algorithm>

namespace nines::analysis {

QuorumKinds quorum_kinds(const Model& model, const QuorumSolver& solver, const std::vector<failure::Mode>& modes, const Recurring& all) {
  if (std::ranges::none_of(modes, failure::is_systemic)) return {.infrastructure = all};
  std::vector<Dual> laws = laws_of(model, modes);
  for (std::size_t atom = 0; atom < laws.size(); ++atom)
    if (is_systemic(modes[model.atoms[atom].mode])) laws[atom] = {};
  Recurring own = solver.some_lost(laws);
  // A quorum cannot be lost again while a systemic fault has already taken it.
  if (own.fraction < 1) own.per_s *= (1 - all.fraction) / (1 - own.fraction);
  own.fraction = std::min(own.fraction, all.fraction);
  own.per_s = std::min(own.per_s, all.per_s);
  return {own,
          {.fraction = all.fraction - own.fraction,
           .per_s = all.per_s - own.per_s,
           .off = std::max(0.0, all.off - own.off),
           .per_s_off = std::max(0.0, all.per_s_off - own.per_s_off)}};
}

}  // namespace nines::analysis
