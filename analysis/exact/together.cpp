#include "analysis/exact/together.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

// Each cluster draws the times of its own steps. This bounds the share by which the quicker of two is below the mean (the Gini coefficient).
double spread_of_steps(std::initializer_list<const Law*> procedure) {
  constexpr int points = 256;
  double sum = 0, difference = 0;
  for (const Law* law : procedure)
    for (int i = 0; i < points; ++i) {
      const double p = (i + 0.5) / points, s = seconds(law->sample(p));
      sum += s;
      difference += (2 * p - 1) * s;
    }
  return sum > 0 ? std::max(difference, -difference) / sum : 0;
}

// For an atom that follows the same faults as those of other clusters. Where faults have to coincide, the placement decides.
double doubt_within_group(const Atom& atom, const world::Options& options) {
  if (const world::RegionFailover* procedure = world::failover_of(options, atom.cluster))
    return atom.role == Atom::Role::shortened ? spread_of_steps({&procedure->detection, &procedure->decision, &procedure->reroute, &procedure->removal}) : 1;
  const world::BackupRestore* procedure = world::restore_of(options, atom.cluster);
  if (procedure == nullptr || options.modes[atom.mode].scope != failure::Scope::region || world::spans_regions(options, atom.cluster)) return 1;
  return std::max(spread_of_steps({&procedure->detection, &procedure->decision}), spread_of_steps({&procedure->download, &procedure->start}));
}

// By fault: the clusters that have a broker in its element.
std::vector<std::set<std::uint32_t>> clusters_struck(const Model& model) {
  std::map<std::uint32_t, std::uint32_t> cluster_of;
  for (std::uint32_t c = 0; c < model.clusters.size(); ++c)
    for (const std::uint32_t b : model.clusters[c].brokers) cluster_of[b] = c;
  std::vector<std::set<std::uint32_t>> struck;
  for (const Atom& atom : model.atoms) {
    if (atom.role != Atom::Role::fault) break;
    struck.emplace_back();
    for (const std::uint32_t b : brokers_inside(model, atom.element.scope, atom.element.a))
      if (cluster_of.contains(b)) struck.back().insert(cluster_of[b]);
  }
  return struck;
}

}  // namespace

Together together_of(const Model& model, const world::Options& options) {
  Together together;
  if (model.clusters.size() < 2 || !model.operations) return together;
  const std::vector<std::set<std::uint32_t>> struck = clusters_struck(model);
  using CauseKey = std::pair<Atom::Role, std::vector<std::uint32_t>>;
  std::map<std::pair<CauseKey, std::uint32_t>, int> seen;  // A cluster can have several atoms for one cause. They are paired in order.
  std::map<std::pair<CauseKey, int>, std::vector<std::uint32_t>> groups;
  for (std::uint32_t a = 0; a < model.atoms.size(); ++a) {
    const Atom& atom = model.atoms[a];
    CauseKey cause{atom.role, {}};
    if (atom.role == Atom::Role::shortened) cause.second = {atom.source};
    for (std::uint32_t f = 0; f < struck.size() && atom.role == Atom::Role::added; ++f)
      if (model.atoms[f].mode == atom.mode && struck[f].contains(atom.cluster)) cause.second.push_back(f);
    if (std::any_of(cause.second.begin(), cause.second.end(), [&](std::uint32_t f) { return struck[f].size() > 1; }))
      groups[{cause, seen[{cause, atom.cluster}]++}].push_back(a);
  }
  for (const auto& [key, atoms] : groups) {
    if (atoms.size() > 1) together.groups.push_back(atoms);
    if (atoms.size() == 1 && key.first.first == Atom::Role::shortened) continue;  // It is tied to the others by its source.
    for (const std::uint32_t a : atoms) together.doubt[a] = atoms.size() > 1 ? doubt_within_group(model.atoms[a], options) : 1;
  }
  return together;
}

}  // namespace nines::analysis
