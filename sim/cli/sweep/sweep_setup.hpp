// The first steps of nines sweep, merge and submit: load the files, find the points, and identify the sweep.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/provenance.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/sweep/course.hpp"
#include "sim/commands/sweep/points.hpp"

namespace nines::scenarios {

struct SweepSetup {
  LoadedSweep loaded;
  Sweep::Method method = Sweep::Method::simulate;
  std::shared_ptr<const Points> points;
  analysis::Provenance provenance;  // Without the values that are known only after the simulation.
  // JSON with the version of nines, the hash of its catalogues, the text of all files and the command line. A run can continue the journal of another
  // run if is_same_sweep() returns true for their identities. `nines merge` rebuilds the sweep from it.
  std::string identity;
  std::uint64_t selected = 0;  // An upper bound of the number of points.
};

// A command line that repeats only the points of this unit, with the same arguments.
std::string to_repeat(Arguments arguments, const Unit& unit);

// Errors are logged, and the exit code is returned.
tl::expected<SweepSetup, Exit> set_up_sweep(const Arguments& arguments);

// Logs the errors of invalid points with their places in the files, and returns the exit code.
Exit refuse_points(const Arguments& arguments, const SweepSetup& setup, Errors errors);

// Prepares the sweep of the journal in `folder`, if `setup` differs from it only because another build of nines contains another version of a built-in
// scenario. Otherwise returns `setup`.
tl::expected<SweepSetup, Exit> as_begun(SweepSetup setup, const std::string& folder);

// Whether two identities describe the same sweep. The build of nines and its catalogues may differ.
bool is_same_sweep(std::string_view a, std::string_view b);

// "0.1.0-e0fde44b42822576", the version and the hash of its sources, for each of Journal::identities().
std::vector<std::string> builds_of(const Journal& journal);

// If another build of nines worked on the journal, drops the units that this build cannot use, and logs a warning.
void adopt(Journal& journal, const SweepSetup& setup);

// Rebuilds a sweep from the identity in its journal. `folder` is the journal, for error messages.
tl::expected<SweepSetup, Exit> recall_sweep(const std::string& identity, const std::string& folder, const Catalogs& catalogs = embedded_catalogs());

// Rebuilds a sweep on another process of mpirun, and returns the function that works on its units. Empty after an error, which is logged.
Perform open_sweep(const std::string& identity);

}  // namespace nines::scenarios
