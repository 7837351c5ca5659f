// What the commands that evaluate a design have in common.
#pragma once

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/progress.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

// The request that the options describe. It stops on Ctrl-C. `usual` is the method without --method, and with `auto`.
Request request_of(const Arguments& arguments, Request::Method usual);

// The kind of progress line that suits standard error and --quiet.
ProgressLine::Kind progress_kind(const Arguments& arguments);

// Logs broken invariants. Returns Exit::fine if there are none and the work was not interrupted.
Exit exit_after(const Outcome& outcome);

}  // namespace nines::scenarios
