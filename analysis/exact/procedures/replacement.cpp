#include "analysis/exact/procedures/replacement.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/exact/procedures/steps.hpp"
#include "models/failure/node_replacement.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

std::vector<std::uint32_t> atoms_of(const std::vector<Impact>& impacts) {
  std::vector<std::uint32_t> atoms;
  atoms.reserve(impacts.size());
  for (const Impact& impact : impacts) atoms.push_back(impact.atom);
  return atoms;
}

}  // namespace

SolvedReplacement::SolvedReplacement(const Model& model, const world::Options& options, std::size_t cluster, std::uint16_t mode,
                                     const std::vector<Impact>& impacts, std::uint32_t margin)
    : mode_(mode), margin_(margin), faults_(model, cluster, model.clusters[cluster].partitions, atoms_of(impacts), Submodel::Repairs::begin_at_once) {
  for (const Impact& impact : impacts) is_fatal_.push_back(impact.stopped > 0);
  const failure::Mode& own = options.modes[mode];
  const failure::Replacement steps = own.replacement.value_or(failure::Replacement{});
  failure::Replacement without_spares = steps;
  without_spares.spares = 0;
  const double mean_s = own.duration.sample_mean_s(), slow_s = failure::replacement_time(without_spares).mean_s();
  // After an outage of its zone, a replacement starts again.
  for (const failure::Mode& other : options.modes) {
    if (!failure::takes_zones(other.effect, other.scope)) continue;
    const double down_s = world::mean_repair_s(other);
    off_ += (down_s + slow_s) / (other.up_time.sample_mean_s() + down_s) * slow_s / mean_s;
  }
  // The spare nodes are used up if as many machines are on order in the zone. Their number is Poisson, with this mean.
  std::vector<double> nodes(options.topology.zones.size());
  for (const topology::Node& node : options.topology.nodes) ++nodes[node.zone.index()];
  const double on_order = *std::max_element(nodes.begin(), nodes.end()) * slow_s / own.up_time.sample_mean_s();
  if (steps.spares > 0) off_ += std::min(1.0, std::pow(on_order, steps.spares)) * slow_s / mean_s;

  shortage_share_ = steps.spares > 0 ? 0 : failure::shortage_share(steps);
  double cubes = 0, sum = 0;
  for (const double s : quantiles_of(steps.shortage, 1000)) {
    cubes += s * s * s;
    sum += s;
  }
  shortage_age_s_ = sum > 0 ? std::sqrt(cubes / 3 / sum) : 0;
}

void SolvedReplacement::derive_overlaps(const Derivation& derivation) const {
  const std::vector<Dual> laws = faults_.laws_in(derivation);
  std::vector<Dual> longer = laws, in_shortage(laws.size());
  for (std::size_t a = 0; a < laws.size(); ++a) {
    const bool is_own = faults_.atoms()[a].mode == mode_;
    longer[a].slope = is_own ? off_ * laws[a].value : 0;
    if (is_own && !is_fatal_[a]) in_shortage[a] = {-std::expm1(-laws[a].slope * shortage_age_s_), laws[a].slope};
  }
  const Recurring lost = faults_.solver().some_lost(longer), together = faults_.solver().some_lost(in_shortage);
  derivation.allow(margin_, std::max(0.0, lost.per_s) + shortage_share_ * together.fraction, shortage_share_ * together.per_s);
}

}  // namespace nines::analysis
