// Solves a disruption budget: planned work does not start while too many brokers are down, but faults still occur during it. So a fault that uses up
// the budget overlaps with planned work only if it is younger than the work. The quorum is solved without the work, and these overlaps are added.
#pragma once

#include <optional>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"
#include "analysis/exact/procedures/steps.hpp"

namespace nines::analysis {

class SolvedBudget {
 public:
  SolvedBudget(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& derivation) const;    // Work that costs a quorum by itself. It stays an independent fault.
  void derive_overlaps(const Derivation& derivation) const;  // Faults during planned work.

 private:
  // Per atom of overlaps_.
  struct Member {
    std::uint16_t mode = 0;
    std::size_t brokers = 0;
    bool is_planned = false, counts = false;  // `counts`: its brokers use up the budget.
    bool starts = false;                      // Its law includes the start of its brokers.
  };
  // Shares of time that the planned work adds, as in QuorumAnswer.
  struct Cost {
    double some = 0, mean = 0, every = 0;
  };
  std::vector<double> starts_s(const std::vector<Dual>& laws, const Derivation& derivation) const;
  Quantiles ages_of_work(const std::vector<Dual>& laws, const Derivation& derivation) const;
  std::vector<Dual> younger_than(const Quantiles& ages, std::size_t budget, std::vector<Dual> laws, const Derivation& derivation) const;
  Cost one_at_a_time(const Quantiles& ages, const std::vector<Dual>& laws, const Derivation& derivation) const;
  Cost without_limit(std::vector<Dual> laws, const Derivation& derivation) const;
  double charge(const Cost& cost, const Quantiles& ages, const std::vector<Dual>& laws, const Derivation& derivation) const;

  std::uint32_t margin_;
  std::size_t budget_ = 0;
  std::size_t fatal_ = 0;  // So many brokers must be down for a partition to lose its quorum.
  bool is_rough_ = false;  // Budgets differ between modes, or repairs wait.
  std::vector<Member> members_;
  std::vector<std::uint32_t> counted_, fatal_work_;
  std::vector<std::optional<std::uint32_t>> added_;  // Per mode.
  std::optional<Submodel> overlaps_;                 // The faults that cost no quorum by themselves.
};

}  // namespace nines::analysis
