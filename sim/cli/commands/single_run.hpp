// The steps of `nines run` for one scenario. A batch takes the same steps for each of its files, so it gives the same figures.
#pragma once

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

// Chooses --method auto if the user has chosen neither a method nor a length, and a simulation would miss most elections.
Arguments with_usual_method(Arguments arguments, const Scenario& scenario);
Request request_of_run(const Arguments& arguments);
analysis::Report report_of_run(const Evaluation& evaluation, const Source& source, const Arguments& arguments);  // With its provenance.
Exit exit_of_run(const Evaluation& evaluation);

}  // namespace nines::scenarios
