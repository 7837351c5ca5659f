// What people can break on the page, and the film of it.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "models/world/options.hpp"
#include "scenarios/run/source/source.hpp"
#include "sim/base/result.hpp"
#include "sim/base/time.hpp"

namespace nines::scenarios::serve {

struct Breakable {
  std::string group, label;  // "Zone", "a"
  std::string effect, on;    // As --fault and --on take them. `on` identifies the fault.
};

// The places of the first cluster, and the links between them. Of a large cluster, each group has only its first ones.
std::vector<Breakable> breakables_of(const Scenario& scenario, const world::Options& world);

struct Breakage {
  std::string film;  // A page.
  analysis::ShortAnswer answer;
  std::string command;
};

// The fault begins after a minute, and the film ends a minute after it is over.
Result<Breakage> breakage_of(const Source& source, const std::string& on, Duration lasts);

}  // namespace nines::scenarios::serve
