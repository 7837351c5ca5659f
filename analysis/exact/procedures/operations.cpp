#include "analysis/exact/procedures/operations.hpp"

#include <algorithm>
#include <memory>

#include "analysis/exact/away.hpp"

namespace nines::analysis {
namespace {

std::shared_ptr<const world::Options> keeping_damaged_logs(const world::Options& options) {
  const auto damages_logs = [](const failure::Mode& mode) { return traits(mode.effect).disk == failure::DiskDamage::end_of_log; };
  const auto keeps_logs = [](const world::Cluster& cluster) { return cluster.profile.match_may_fall; };
  if ((options.restores.empty() && options.last_replicas.empty()) || std::none_of(options.modes.begin(), options.modes.end(), damages_logs) ||
      std::all_of(options.clusters.begin(), options.clusters.end(), keeps_logs))
    return nullptr;
  const auto keeping = std::make_shared<world::Options>(options);
  for (world::Cluster& cluster : keeping->clusters) cluster.profile.match_may_fall = true;
  return keeping;
}

}  // namespace

Law duration_of(const failure::Mode& mode) { return stands_still(mode.effect) ? Law::fixed(from_seconds(means_of(mode).down_s)) : mode.duration; }

std::vector<AtomLaw> own_laws_of(const Model& model) {
  std::vector<AtomLaw> laws;
  laws.reserve(model.atoms.size());
  for (const Atom& atom : model.atoms) laws.push_back({atom.unavailability, atom.per_s});
  return laws;
}

bool has_operations(const world::Options& options) { return !procedures_of(options).empty(); }

std::vector<std::size_t> clusters_with_empty_waits(const world::Options& options) {
  std::vector<std::size_t> clusters;
  for (std::size_t c = 0; c < options.clusters.size(); ++c)
    if (empty_wait_matters(options, c)) clusters.push_back(c);
  return clusters;
}

Result<Model> unchecked_model_of(const world::Options& options) { return unchecked_model_of(options, clusters_with_empty_waits(options)); }

Result<Model> unchecked_model_of(const world::Options& options, const std::vector<std::size_t>& empty_waits) {
  auto model = faults_of(options);
  if (model && !model->atoms.empty() && (!empty_waits.empty() || !approximations_of(options).empty()))
    model->operations = std::make_shared<const SolvedOperations>(*model, options, empty_waits);
  return model;
}

void SolvedOperations::Entry::derive_single(const Derivation& derivation) const {
  derivation.laws[margin] = {};
  std::visit([&](const auto& mechanism) { mechanism.derive_single(derivation); }, solved);
}

void SolvedOperations::Entry::derive_overlaps(const Derivation& derivation) const {
  std::visit([&](const auto& mechanism) { mechanism.derive_overlaps(derivation); }, solved);
}

SolvedOperations::SolvedOperations(Model& model, const world::Options& options, const std::vector<std::size_t>& empty_waits)
    : keeping_damaged_logs_(keeping_damaged_logs(options)) {
  for (const failure::Mode& mode : options.modes) durations_.push_back(duration_of(mode));
  for (std::size_t c = 0; c < model.clusters.size(); ++c) add_cluster(model, options, c, empty_waits);
  std::vector<AtomLaw> laws = own_laws_of(model);
  const Derivation derivation{.durations = durations_, .laws = laws, .atoms = &model.atoms};
  for (const Entry& entry : entries_) entry.derive_single(derivation);
  for (std::size_t a = 0; a < laws.size(); ++a)
    if (const Atom& atom = model.atoms[a]; atom.role == Atom::Role::shortened || atom.role == Atom::Role::added)
      least_[atom.cluster] += (1 - least_[atom.cluster]) * laws[a].unavailability;
  for (Entry& entry : entries_) {
    const std::vector<std::uint32_t>& added = model.clusters[entry.cluster].added;
    const double before = derivation.sum_of(added).unavailability;
    entry.derive_overlaps(derivation);
    entry.overlaps_matter = derivation.sum_of(added).unavailability - before > 0.005 * least_[entry.cluster];
  }
  for (std::size_t a = 0; a < laws.size(); ++a) {
    model.atoms[a].unavailability = laws[a].unavailability;
    model.atoms[a].per_s = laws[a].per_s;
  }
}

// The failover comes first, because the other recoveries leave out the faults that it handles.
void SolvedOperations::add_cluster(Model& model, const world::Options& options, std::size_t cluster, const std::vector<std::size_t>& empty_waits) {
  const std::vector<Impact> impacts = impacts_on(model, options, cluster);
  const auto add = [&](Mechanism what, const auto& solve) {
    const std::uint32_t margin = append_atom(model, cluster, model.atoms.front().mode, Atom::Role::margin);
    entries_.push_back({what, cluster, margin, solve(margin)});
  };
  for (const world::RegionFailover& failover : options.failovers)
    if (failover.cluster == cluster)
      add(Mechanism::failover, [&](std::uint32_t margin) { return SolvedFailover(model, options, failover, impacts, margin); });
  for (const world::LastReplica& steps : options.last_replicas)
    if (steps.cluster == cluster && (!steps.is_improvised || improvising_matters(options, steps)))
      add(steps.is_improvised ? Mechanism::improvised : Mechanism::last_replica,
          [&](std::uint32_t margin) { return SolvedLastReplica(model, options, steps, impacts, margin); });
  for (const world::BackupRestore& restore : options.restores)
    if (restore.cluster == cluster)
      add(Mechanism::restore, [&](std::uint32_t margin) { return SolvedRestore(model, options, restore, impacts, margin); });
  if (std::any_of(options.modes.begin(), options.modes.end(), [](const failure::Mode& mode) { return mode.most_unavailable > 0; }))
    add(Mechanism::disruption_budget, [&](std::uint32_t margin) { return SolvedBudget(model, options, cluster, impacts, margin); });
  for (std::size_t m = 0; m < options.modes.size(); ++m) {
    const auto mode = static_cast<std::uint16_t>(m);
    if (options.modes[m].rollout)
      add(Mechanism::upgrade, [&](std::uint32_t margin) { return SolvedUpgrade(model, options, cluster, mode, impacts, margin); });
    if (options.modes[m].replacement)
      add(Mechanism::replacement, [&](std::uint32_t margin) { return SolvedReplacement(model, options, cluster, mode, impacts, margin); });
  }
  if (std::binary_search(empty_waits.begin(), empty_waits.end(), cluster))
    add(Mechanism::empty_wait, [&](std::uint32_t margin) { return SolvedEmptyWait(model, options, cluster, impacts, margin); });
  if (options.clusters[cluster].members.healing.acts()) {  // Last, because it leaves the faults to the others that they have replaced.
    add(Mechanism::healing, [&](std::uint32_t margin) { return SolvedHealing(model, options, cluster, impacts, margin); });
    if (std::get<SolvedHealing>(entries_.back().solved).rejoining_matters()) entries_.back().what = Mechanism::rejoining;
  }
  double& least = least_.emplace_back(0);
  for (const Impact& impact : impacts)
    if (impact.stopped > 0 && acts_on(model, impact.atom, cluster)) least += (1 - least) * model.atoms[impact.atom].unavailability;
}

void SolvedOperations::derive(const std::vector<Law>& durations, std::vector<AtomLaw>& laws, Effort effort) const {
  const Derivation derivation{.durations = durations, .laws = laws};
  for (const Entry& entry : entries_) {
    entry.derive_single(derivation);
    if (effort == Effort::full || entry.overlaps_matter) entry.derive_overlaps(derivation);
  }
}

std::vector<HandledOutage> SolvedOperations::outages(const Model& model, std::size_t cluster) const {
  std::vector<HandledOutage> outages;
  std::vector<AtomLaw> laws = own_laws_of(model);
  const Derivation derivation{.durations = durations_, .laws = laws, .outages = &outages};
  for (const Entry& entry : entries_) {
    if (entry.cluster != cluster) continue;
    entry.derive_single(derivation);
    entry.derive_overlaps(derivation);
  }
  return outages;
}

std::vector<HeldBrokers> SolvedOperations::held() const {
  std::vector<HeldBrokers> all;
  for (const Entry& entry : entries_) {
    if (const auto* restore = std::get_if<SolvedRestore>(&entry.solved)) restore->add_held(all);
    if (const auto* forcing = std::get_if<SolvedLastReplica>(&entry.solved)) forcing->add_held(all);
  }
  return all;
}

std::optional<Mechanism> SolvedOperations::too_rough(const Model& model) const {
  for (std::size_t c = 0; c < model.clusters.size(); ++c) {
    double sum = 0, widest = 0;
    std::optional<Mechanism> worst;
    for (const Entry& entry : entries_) {
      const double margin = entry.cluster == c && may_be_too_rough(entry.what) ? model.atoms[entry.margin].unavailability : 0;
      sum += margin;
      if (margin <= widest) continue;
      widest = margin;
      worst = entry.what;
    }
    if (sum <= widest_margin * least_[c]) continue;
    if (sum <= widest_margin * QuorumSolver(model, c).some_lost(laws_of(model)).fraction) continue;
    // Procedures after damaged logs widen the margin, but are no reason to refuse a design that released versions solved.
    return keeping_damaged_logs_ && !obstacle_in_operations(unchecked_model_of(*keeping_damaged_logs_).value()) ? std::nullopt : worst;
  }
  return std::nullopt;
}

}  // namespace nines::analysis
