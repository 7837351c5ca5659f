// What the solvers of procedures and of disruption budgets share. Each of them appends derived atoms to a model, and computes their laws from those of the
// faults; see operations.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "analysis/exact/model.hpp"
#include "analysis/exact/quorum.hpp"
#include "models/world/consequences.hpp"

namespace nines::analysis {

// A fault of the model and its consequence.
struct Impact : world::Consequence {
  std::uint32_t atom = 0;
  double stopped = 0;  // The share of the partitions that lose their quorum.
  double emptied = 0;  // The share that lose the data of a majority.
  bool stops = false;  // The processes end: they are not just paused or cut off.
};
// Of all faults with a broker of the cluster inside their element.
std::vector<Impact> impacts_on(const Model& model, const world::Options& options, std::size_t cluster);

// Quorum losses of one length that a restore or a failover ends.
struct HandledOutage {
  std::uint16_t mode = 0;
  double length_s = 0, per_s = 0;
};

// One computation of the derived laws.
struct Derivation {
  const std::vector<Law>& durations;              // Per mode.
  std::vector<AtomLaw>& laws;                     // Per atom. Those of the faults are given.
  std::vector<Atom>* atoms = nullptr;             // If present, gets Atom::of_mean and Atom::of_every.
  std::vector<HandledOutage>* outages = nullptr;  // If present, is appended to.

  // `mean` and `every` are relative to `some`, in any unit.
  void put_reach(std::uint32_t atom, double some, double mean, double every) const;
  // Widens a margin by a share of time and a frequency.
  void allow(std::uint32_t margin, double fraction, double per_s) const;
  AtomLaw sum_of(const std::vector<std::uint32_t>& faults) const;
};

// Appends a derived atom that stops the whole cluster, and returns its index.
std::uint32_t append_atom(Model& model, std::size_t cluster, std::uint16_t mode, Atom::Role role);
// Hides a fault from the cluster's quorums, because derived atoms stand for it.
void replace_fault(Model& model, std::size_t cluster, std::uint32_t atom);
// Replaces a fault by an atom on the same element, and returns its index.
std::uint32_t shorten_fault(Model& model, std::size_t cluster, std::uint32_t fault, Atom::Role role = Atom::Role::shortened);

// Some faults of a model, acting on the given partitions.
class Submodel {
 public:
  enum class Repairs : std::uint8_t { wait, begin_at_once };
  Submodel(const Model& whole, std::size_t cluster, std::vector<std::vector<std::uint32_t>> partitions, std::vector<std::uint32_t> faults, Repairs repairs);

  const std::vector<Atom>& atoms() const { return model_->atoms; }
  const QuorumSolver& solver() const { return solver_; }
  std::size_t place_of(std::uint32_t fault) const;  // Among its atoms, of one of the whole model.
  // The laws of its atoms, taken from those of the whole model.
  std::vector<Dual> laws_in(const Derivation& derivation) const;
  // Solves only QuorumAnswer::some unless the derivation needs more.
  QuorumAnswer solve(const std::vector<Dual>& laws, const Derivation& derivation) const;

 private:
  std::vector<std::uint32_t> faults_;
  std::shared_ptr<const Model> model_;
  QuorumSolver solver_;
};

// A model whose quorums are lost when a majority is down. An even number of voters gets one more that never fails.
Submodel majorities_of(Model model, std::size_t cluster, std::vector<std::uint32_t> faults);

// An added atom for a time in which people keep brokers down although their machines run. That also stops whatever else these brokers run.
struct HeldBrokers {
  std::uint32_t atom = 0;
  std::optional<std::uint32_t> inside{};  // The brokers are those that this atom hits. Absent if it is not known which they are.
};

}  // namespace nines::analysis
