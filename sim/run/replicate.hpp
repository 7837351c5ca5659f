// Simulates replications on several threads and merges their records in the order of their indices, so that the result does not depend on the number of
// threads. Only a deadline or an interruption makes it depend on time, and then only in the number of replications.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/world/record.hpp"

namespace nines::scenarios {

using WallTime = std::chrono::steady_clock::time_point;

// Several threads call it at the same time.
using Simulate = std::function<world::Record(std::uint64_t replication)>;
// Called on the caller's thread, in the order of the replications.
using Merge = std::function<void(std::uint64_t replication, const world::Record& record)>;

enum class Stop : std::uint8_t {
  budget,       // All replications are merged.
  max_time,     // The deadline passed.
  interrupted,  // The user pressed Ctrl-C.
};
const char* word(Stop stop);  // "budget", "max-time", "interrupted"

struct Work {
  std::uint64_t first = 0;
  std::uint64_t replications = 0;
  int jobs = 1;
  std::optional<WallTime> deadline{};
  std::chrono::milliseconds patience{500};  // After an early stop: how long to wait for replications that are still running.
  // Returns true when the run should stop. Called after each merge, and at least every tenth of a second. May be empty.
  std::function<bool()> interrupted{};
  // Called on the caller's thread about ten times a second with the number of merged replications. May be empty.
  std::function<void(std::uint64_t merged)> progress{};
  // Set to true after an early stop, so that running replications can end: their results are no longer needed. May be null.
  std::shared_ptr<std::atomic<bool>> abandoned{};
};

// A replication that ended with an exception: an error in nines, not in the scenario.
struct Broken {
  std::uint64_t replication = 0;
  std::string what;
};

struct Done {
  std::uint64_t merged = 0;  // The result holds replications first to first + merged - 1, without the broken ones.
  std::vector<Broken> broken;
  Stop stop = Stop::budget;
  // Keeps the threads whose replication was still running after `patience`. Its destructor waits for them. Null: there are none.
  std::shared_ptr<void> under_way;
};

Done replicate(const Simulate& simulate, const Merge& merge, const Work& work);

}  // namespace nines::scenarios
