// How much of the downtime rests on rates or durations that nobody has measured.
#pragma once

#include "analysis/stats/metric.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

// Adds or renews downtime.assumed for each cluster that has shares downtime.share.MODE. Its detail names the assumed faults with the largest share.
void put_assumed_shares(const world::Options& world, analysis::Metrics& metrics);

}  // namespace nines::scenarios
