// Calculates for the exact method what a simulation would count: the causes of downtime, the availability that can be promised, and the rate of data
// loss.
#pragma once

#include <cstddef>

#include "analysis/exact/model.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/why/attribution.hpp"
#include "analysis/why/cut_sets.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/gap_lives.hpp"

namespace nines::scenarios {

// The causes of a cluster's downtime. `nines run` and `nines explain` both call this, so that they report equal shares. Only the first
// GapLives::least() sampled runs count; `lives` must contain them.
analysis::Attribution causes_of(const Question& question, const analysis::Model& model, const analysis::CutSets& cuts, std::size_t cluster, const GapLives& lives);

// Replaces the downtime.share.MODE that a simulation counted by those of causes_of(). Changes nothing if the exact model cannot express the world.
void replace_shares(const Question& question, const GapLives& lives, analysis::Metrics& metrics);

}  // namespace nines::scenarios
