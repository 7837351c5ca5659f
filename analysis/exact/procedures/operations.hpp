// The procedures and disruption budgets of a model. Each is expressed by derived atoms (see Atom::Role), whose laws follow from those of the
// faults. So everything that works on independent atoms answers for the complete design. A new mechanism is one more alternative of `Solved`.
#pragma once

#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "analysis/exact/procedures/budget.hpp"
#include "analysis/exact/procedures/empty_wait.hpp"
#include "analysis/exact/procedures/failover.hpp"
#include "analysis/exact/procedures/healing.hpp"
#include "analysis/exact/procedures/last_replica.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/exact/procedures/replacement.hpp"
#include "analysis/exact/procedures/restore.hpp"
#include "analysis/exact/procedures/upgrade.hpp"

namespace nines::analysis {

class SolvedOperations {
 public:
  // A design needs a simulation if the approximations may be off by more than this share of its time without a quorum.
  static constexpr double widest_margin = 0.15;

  // Appends the derived atoms to a model of the world's faults.
  SolvedOperations(Model& model, const world::Options& options, const std::vector<std::size_t>& empty_waits);

  // `quick` keeps the model's own laws for overlaps of faults that cause less than 0.5 % of a cluster's time without a quorum. It leaves the margins
  // incomplete.
  enum class Effort : std::uint8_t { full, quick };
  // Computes the laws of the derived atoms from those of the faults. `durations` has one law per mode, see duration_of().
  void derive(const std::vector<Law>& durations, std::vector<AtomLaw>& laws, Effort effort = Effort::full) const;
  const std::vector<Law>& durations() const { return durations_; }  // Those that the model was made with.

  std::vector<HandledOutage> outages(const Model& model, std::size_t cluster) const;
  std::vector<HeldBrokers> held() const;  // Of all clusters, by restores and by the forcing of last replicas.
  // If the margins of a cluster are too wide, the mechanism with the widest one. Damaged logs widen the margins but never
  // count here, because earlier releases answered for such designs; see also may_be_too_rough().
  std::optional<Mechanism> too_rough(const Model& model) const;

 private:
  using Solved = std::variant<SolvedFailover, SolvedLastReplica, SolvedRestore, SolvedBudget, SolvedUpgrade, SolvedReplacement, SolvedEmptyWait, SolvedHealing>;
  struct Entry {
    Mechanism what;
    std::size_t cluster;
    std::uint32_t margin;
    Solved solved;
    bool overlaps_matter = true;

    void derive_single(const Derivation& derivation) const;
    void derive_overlaps(const Derivation& derivation) const;
  };
  void add_cluster(Model& model, const world::Options& options, std::size_t cluster, const std::vector<std::size_t>& empty_waits);

  std::vector<Law> durations_;
  std::vector<Entry> entries_;
  std::vector<double> least_;                                   // Per cluster: the share of time in which a single fault costs a quorum.
  std::shared_ptr<const world::Options> keeping_damaged_logs_;  // The same world if damaged logs started no procedure. Null if they start none.
};

// The durations of those faults of a mode that can cost a quorum.
Law duration_of(const failure::Mode& mode);
std::vector<AtomLaw> own_laws_of(const Model& model);

// As model_of(), but does not check how wide the margins are. For a model that is only solved with other laws than its own.
Result<Model> unchecked_model_of(const world::Options& options);
// The same where those other laws decide in which clusters the wait of new members matters.
Result<Model> unchecked_model_of(const world::Options& options, const std::vector<std::size_t>& empty_waits);
std::vector<std::size_t> clusters_with_empty_waits(const world::Options& options);
// Whether the world has a procedure or a disruption budget that the solver approximates.
bool has_operations(const world::Options& options);

}  // namespace nines::analysis
