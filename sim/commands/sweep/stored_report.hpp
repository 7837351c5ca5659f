// The figures of a point that another version of nines simulated with other failure modes or repair times.
#pragma once

#include "analysis/report/report.hpp"
#include "sim/commands/sweep/points.hpp"

namespace nines::scenarios {

// A short simulation misses the rare long outages, so quorum losses are solved as usual, with today's catalogue. If that lacks a stored failure mode,
// or the simulation contradicts the solution, all figures are the simulated ones. A warning names the modes that were not simulated.
analysis::Report report_of_stored(const Point& point, const Tally& tally, const analysis::Provenance& from);

}  // namespace nines::scenarios
