// Repairs that wait for each other: which crews are too few for their elements, and whether that has an exact answer.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "analysis/exact/crew.hpp"
#include "models/base/result.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// Whether the mode stops a whole cluster or deletes its data, seldom, and its repair waits for nothing but working hours. It costs the same whatever else is down, so the
// solver takes it as an independent fault that lasts longer by the mean wait.
bool waits_alone(const failure::Mode& mode);
// By what share that may be off. Repairs end in working hours, so the next fault is not quite equally likely at every hour of the week.
double wait_off(const failure::Mode& mode);
// The mode's duration. If it waits alone, a law whose mean includes the wait.
Law time_to_repair(const failure::Mode& mode);

// The crews that some faults of these modes wait for. A crew that has hands for every element is none. Those who keep hours are one without a name.
std::vector<Crew> crews_of(const std::vector<failure::Mode>& modes, const failure::Site& site);

// What the repairs of a mode wait for; the end where that is nothing.
template <class Crews>
auto crew_of(Crews& crews, const failure::Mode& mode) {
  return std::find_if(crews.begin(), crews.end(),
                      [&](const Crew& crew) { return failure::is_coupled(mode) && !waits_alone(mode) && crew.name == mode.repair.crew; });
}
// Into Crew::kinds.
std::size_t kind_of(const Crew& crew, const failure::Mode& mode);

// The first reason why repairs that wait cannot be solved.
std::optional<std::string> unsolved_repair(const std::vector<failure::Mode>& modes, const failure::Site& site);
// Fails with that reason.
Result<void> repairs_are_solved(const std::vector<failure::Mode>& modes, const failure::Site& site);

}  // namespace nines::analysis
