// The self-check of rare faults: compares the quorum losses in each mode's episodes with those that the solver expects of the mode.
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/exact/detail/mode_losses.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"

namespace nines::analysis {

// Extends a check that check_modes() has filled. `solved` is the sum of all modes, with its margins.
void check_episodes(const std::vector<ModeLosses>& modes, const Recurring& solved, const EpisodeEstimates& estimates, std::size_t cluster, SelfCheck& check);

}  // namespace nines::analysis
