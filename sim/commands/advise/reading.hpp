// Loads the scenario of a design, and reads the figures that the search needs from its evaluation.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "sim/commands/advise/design.hpp"
#include "sim/commands/advise/figures.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

// Ends a search that was interrupted. advice_for() catches it.
struct SearchInterrupted {};

// The file that is written for a valid design, loaded as `nines run` loads it.
Source source_of(const Needs& needs, const Offer& offer, const Design& design, const Catalogs& catalogs);
// The same for any design, without the trial run that loading an unstable cluster takes.
Result<Scenario> scenario_of(const Needs& needs, const Offer& offer, const Design& design, const Catalogs& catalogs);

// The warnings that another design could avoid. That on an estimated round trip is about an input.
Errors design_warnings(const Scenario& scenario);

Figures figures_of(const Evaluation& evaluation, std::size_t cluster);
Left left_after_loss(const Evaluation& evaluation, std::size_t cluster);
Figures figures_of(const Space& space, std::uint64_t point, std::size_t cluster);
// `interrupted` may be empty.
std::vector<Figures> figures_of(const Space& space, const std::vector<std::uint64_t>& points, std::size_t cluster, int jobs, const std::function<bool()>& interrupted);

}  // namespace nines::scenarios
