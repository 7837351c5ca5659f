// `nines replay`: simulates one replication of a run again, up to an outage, and films the outage.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "models/base/result.hpp"
#include "sim/commands/incident/film.hpp"

namespace nines::scenarios {

// Names an outage of a run.
struct OutageKey {
  std::uint64_t replication = 0;
  std::uint32_t partition = 0;  // Counted from 0 over all clusters.
  Duration start{0}, end{0};    // From the start of the replication.
};

// "partition 2", and if there are several clusters "partition 2 of orders". `partition` counts over all clusters, from 0.
std::string partition_name(const Scenario& scenario, std::uint32_t partition);

// The film begins 5 s before the outage and ends 10 s after it. An error says that this program simulates another history than the run had.
Result<Film> replay(const Scenario& scenario, const OutageKey& outage, const std::function<bool()>& interrupted = {});

}  // namespace nines::scenarios
