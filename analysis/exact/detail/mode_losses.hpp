// The quorum losses that the solver expects of each failure mode, and their comparison with simulated years.
#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "analysis/exact/quorum.hpp"
#include "analysis/stats/self_check.hpp"
#include "analysis/stats/summary.hpp"

namespace nines::analysis {

// The losses of some partition's quorum that begin with a fault of one mode.
struct ModeLosses {
  std::string name;
  double per_s = 0;
  double least_per_s = 0, most_per_s = 0;  // They differ where the solver does not know which of several faults came last.
  double fraction = 0;                     // Of time, roughly.
  // For each limit of CappedLengths: the share of time that they take if each is cut off there. The solver knows the lengths of losses that one fault
  // causes. Of those in which faults overlap, it knows only an upper limit.
  std::array<double, CappedLengths::limits> least{}, most{};
};

// By mode: how often its faults begin a loss, without the atoms of the role `shortened`.
std::vector<double> loss_rates(const Model& model, std::size_t cluster);
// As variance_of_losses() in combine.hpp, with these rates.
double variance_of_losses(const Model& model, std::size_t cluster, const std::vector<failure::Mode>& modes, const std::vector<double>& rates);
std::vector<ModeLosses> losses_by_mode(const Model& model, const world::Options& options, std::size_t cluster, const Recurring& solved,
                                       const std::vector<double>& rates);

// Fills SelfCheck::modes, and lowers SelfCheck::quorum if a mode disagrees. `solved` is the sum of all modes, with its margins.
void check_modes(const std::vector<ModeLosses>& modes, const Recurring& solved, const Summary& summary, std::size_t cluster, SelfCheck& check);

}  // namespace nines::analysis
