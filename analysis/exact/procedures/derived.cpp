#include "analysis/exact/procedures/derived.hpp"

#include <algorithm>
#include <utility>

namespace nines::analysis {
namespace {

Model with_only(const Model& whole, std::size_t cluster, std::vector<std::vector<std::uint32_t>> partitions, const std::vector<std::uint32_t>& faults,
                Submodel::Repairs repairs) {
  Model model = whole;
  model.atoms.clear();
  model.clusters[cluster] = {.name = {}, .brokers = whole.clusters[cluster].brokers, .partitions = std::move(partitions)};
  bool waits = false;
  for (std::uint32_t a = 0; a < whole.atoms.size(); ++a) {
    const Atom& atom = whole.atoms[a];
    if (std::binary_search(faults.begin(), faults.end(), a)) {
      model.atoms.push_back(atom);
      waits = waits || atom.crew >= 0;
    } else if (atom.crew >= 0) {
      model.crews[static_cast<std::size_t>(atom.crew)].others.push_back({atom.kind, atom.unavailability});
    }
  }
  if (!waits || repairs == Submodel::Repairs::begin_at_once) model.crews.clear();
  for (Crew& crew : model.crews) crew.off = 0;  // The margins allow for it.
  return model;
}

}  // namespace

std::vector<Impact> impacts_on(const Model& model, const world::Options& options, std::size_t cluster) {
  const auto partitions = static_cast<double>(model.clusters[cluster].partitions.size());
  std::vector<Impact> impacts;
  const world::Consequences consequences(options, cluster);
  for (std::uint32_t a = 0; a < model.atoms.size() && model.atoms[a].role == Atom::Role::fault; ++a) {
    const failure::Effect effect = options.modes[model.atoms[a].mode].effect;
    world::Consequence fault = consequences.of(model.atoms[a].element, options.modes[model.atoms[a].mode]);
    if (fault.brokers.empty()) continue;
    const double stopped = fault.partitions.no_quorum / partitions, emptied = fault.majorities_emptied() / partitions;
    impacts.push_back({std::move(fault), a, stopped, emptied, traits(effect).stops});
  }
  return impacts;
}

void Derivation::put_reach(std::uint32_t atom, double some, double mean, double every) const {
  if (atoms == nullptr || some <= 0) return;
  (*atoms)[atom].of_mean = mean / some;
  (*atoms)[atom].of_every = every / some;
}

void Derivation::allow(std::uint32_t margin, double fraction, double per_s) const {
  laws[margin].unavailability += fraction;
  laws[margin].per_s += per_s;
}

AtomLaw Derivation::sum_of(const std::vector<std::uint32_t>& faults) const {
  AtomLaw sum;
  for (const std::uint32_t a : faults) sum = {sum.unavailability + laws[a].unavailability, sum.per_s + laws[a].per_s};
  return sum;
}

std::uint32_t append_atom(Model& model, std::size_t cluster, std::uint16_t mode, Atom::Role role) {
  const auto index = static_cast<std::uint32_t>(model.atoms.size()), of = static_cast<std::uint32_t>(cluster);
  model.atoms.push_back({.mode = mode, .element = {failure::Scope::cluster, of, 0}, .role = role, .cluster = of});
  if (role == Atom::Role::margin) model.clusters[cluster].margins.push_back(index);
  if (role == Atom::Role::added) model.clusters[cluster].added.push_back(index);
  return index;
}

void replace_fault(Model& model, std::size_t cluster, std::uint32_t atom) {
  std::vector<std::uint32_t>& replaced = model.clusters[cluster].replaced;
  replaced.insert(std::lower_bound(replaced.begin(), replaced.end(), atom), atom);
}

std::uint32_t shorten_fault(Model& model, std::size_t cluster, std::uint32_t fault, Atom::Role role) {
  const Atom source = model.atoms[fault];
  const std::uint32_t shortened = append_atom(model, cluster, source.mode, role);
  model.atoms[shortened].element = source.element;
  model.atoms[shortened].effect = source.effect;
  model.atoms[shortened].source = fault;
  replace_fault(model, cluster, fault);
  return shortened;
}

Submodel majorities_of(Model model, std::size_t cluster, std::vector<std::uint32_t> faults) {
  std::vector<std::vector<std::uint32_t>> partitions = model.clusters[cluster].partitions;
  for (std::vector<std::uint32_t>& voters : partitions)
    if (voters.size() % 2 == 0) voters.push_back(static_cast<std::uint32_t>(model.brokers.size()));
  constexpr std::uint32_t nowhere = failure::Site::nowhere;
  model.brokers.push_back({.node = model.nodes++, .zone = nowhere, .region = nowhere, .rack = -1, .pool_zone = nowhere});
  return {model, cluster, std::move(partitions), std::move(faults), Submodel::Repairs::wait};
}

std::size_t Submodel::place_of(std::uint32_t fault) const {
  return static_cast<std::size_t>(std::lower_bound(faults_.begin(), faults_.end(), fault) - faults_.begin());
}

Submodel::Submodel(const Model& whole, std::size_t cluster, std::vector<std::vector<std::uint32_t>> partitions, std::vector<std::uint32_t> faults, Repairs repairs)
    : faults_(std::move(faults)),
      model_(std::make_shared<const Model>(with_only(whole, cluster, std::move(partitions), faults_, repairs))),
      solver_(*model_, cluster) {
  solver_.leave_out_unlikely_states();
}

std::vector<Dual> Submodel::laws_in(const Derivation& derivation) const {
  std::vector<Dual> laws;
  laws.reserve(faults_.size());
  for (const std::uint32_t a : faults_) laws.push_back({derivation.laws[a].unavailability, derivation.laws[a].per_s});
  return laws;
}

QuorumAnswer Submodel::solve(const std::vector<Dual>& laws, const Derivation& derivation) const {
  if (derivation.atoms != nullptr) return solver_.solve(laws);
  QuorumAnswer answer;
  answer.some = solver_.some_lost(laws);
  return answer;
}

}  // namespace nines::analysis
