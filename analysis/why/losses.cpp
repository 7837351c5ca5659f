#include "analysis/why/losses.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/base/random.hpp"

namespace nines::analysis {

LossSampler::LossSampler(const Model& model, std::size_t cluster, const world::Options& options, const CutSets& cuts)
    : model_(&model), cluster_(cluster), options_(&options), cuts_(&cuts), of_unit_(cuts.units.size()) {
  unit_of_.assign(model.atoms.size(), static_cast<std::uint32_t>(cuts.units.size()));
  std::vector<double> down;
  for (std::uint32_t u = 0; u < cuts.units.size(); ++u) {
    down.push_back(unavailability_of(model, cuts.units[u].atoms));
    for (const std::uint32_t a : cuts.units[u].atoms) unit_of_[a] = u;
  }
  for (std::uint32_t c = 0; c < cuts.sets.size(); ++c) {
    double probability = 1;
    for (const std::uint32_t u : cuts.sets[c]) {
      probability *= down[u];
      of_unit_[u].push_back(c);
    }
    upto_.push_back(sum_ += probability);
  }
  constexpr double certain = 50;  // A finite hazard for an atom that is always down.
  double hazard = 0;
  for (std::uint32_t a = 0; a < model.atoms.size(); ++a) {
    if (unit_of_[a] != cuts.units.size()) hazard += std::min(certain, -std::log1p(-model.atoms[a].unavailability));
    hazards_.push_back(hazard);
  }
}

Loss LossSampler::draw(std::uint64_t i, std::uint64_t n, std::uint64_t seed) const {
  Watch watch(*model_);
  return draw(i, n, seed, watch);
}

Loss LossSampler::draw(std::uint64_t i, std::uint64_t n, std::uint64_t seed, Watch& watch) const {
  const Streams streams(seed, i);
  const auto uniform = [&](std::uint64_t atom, std::uint64_t term) { return streams.of(atom, Purpose::attribution).words({.term = term}); };
  // One offset for all, so that they stand evenly; what is left of it within a stratum is uniform there, and used up stratum by stratum.
  const double offset = Streams(seed).of(0, Purpose::attribution).uniform({.term = 2});
  const double at = std::fmod((static_cast<double>(i) + offset) / static_cast<double>(n), 1.0) * sum_;
  const auto set = std::min<std::size_t>(static_cast<std::size_t>(std::upper_bound(upto_.begin(), upto_.end(), at) - upto_.begin()), upto_.size() - 1);
  const double before = set > 0 ? upto_[set - 1] : 0;
  double left = std::clamp((at - before) / (upto_[set] - before), 0.0, 1.0);

  std::vector<std::uint32_t> down, given;
  for (const std::uint32_t u : cuts_->sets[set]) {
    const std::vector<std::uint32_t>& atoms = cuts_->units[u].atoms;
    const double total = unavailability_of(*model_, atoms);
    double until = 0, none = 1;
    for (std::size_t k = 0; k < atoms.size(); ++k) {
      const double first = none * model_->atoms[atoms[k]].unavailability / total;  // The first of them in their order that is down.
      none *= 1 - model_->atoms[atoms[k]].unavailability;
      given.push_back(atoms[k]);
      if (left >= until + first && k + 1 < atoms.size()) {
        until += first;
        continue;
      }
      left = first > 0 ? std::clamp((left - until) / first, 0.0, 1.0) : 0;
      down.push_back(atoms[k]);
      break;
    }
  }
  // The other atoms are down independently. Few are, so the distance to the next one is drawn.
  double passed = 0;
  for (std::uint64_t step = 0;; ++step) {
    const auto next = std::upper_bound(hazards_.begin(), hazards_.end(), passed - std::log(to_unit(uniform(step, 0)[0])));
    if (next == hazards_.end()) break;
    passed = *next;
    const auto a = static_cast<std::uint32_t>(next - hazards_.begin());
    if (std::find(given.begin(), given.end(), a) == given.end()) down.push_back(a);
  }
  struct Fault {
    double age_s;
    std::uint32_t atom;
  };
  std::vector<Fault> faults;
  for (const std::uint32_t a : down) {
    const Words words = uniform(a, 1);
    faults.push_back({seconds(options_->modes[model_->atoms[a].mode].duration.sample_residual(to_unit(words[0]), to_unit(words[1]))), a});
  }
  std::sort(faults.begin(), faults.end(), [](const Fault& x, const Fault& y) { return x.age_s != y.age_s ? x.age_s > y.age_s : x.atom < y.atom; });

  Loss loss;
  std::vector<std::uint8_t> unit_down(cuts_->units.size(), 0);
  for (const Fault& fault : faults) unit_down[unit_of_[fault.atom]] = 1;
  // A cut set is among them, so the last fault takes the quorum unless an earlier one has.
  for (const Fault& fault : faults) {
    loss.trigger = fault.atom;
    if (&fault == &faults.back()) break;
    watch.set(fault.atom, true);
    if (watch.lost_of(cluster_) > 0) break;
  }
  for (const Fault& fault : faults) watch.set(fault.atom, false);
  for (std::uint32_t u = 0; u < unit_down.size(); ++u) {
    if (unit_down[u] == 0) continue;
    for (const std::uint32_t c : of_unit_[u]) {
      const std::vector<std::uint32_t>& units = cuts_->sets[c];
      if (units.front() == u && std::all_of(units.begin(), units.end(), [&](std::uint32_t v) { return unit_down[v] != 0; })) loss.cuts.push_back(c);
    }
  }
  loss.weight = sum_ / static_cast<double>(loss.cuts.size());
  return loss;
}

}  // namespace nines::analysis
