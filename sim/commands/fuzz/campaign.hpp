// Runs one fuzz test after the other on several threads. Results are merged in the order of the seeds, so that they do not depend on the number of threads.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/commands/fuzz/swarm.hpp"

namespace nines::fuzz {

struct Campaign {
  std::vector<raft::Profile> profiles;
  Rules rules = Rules::also_mixed;
  std::uint64_t first = 0;
  std::optional<std::uint64_t> seeds{};                 // The number of seeds. Absent: the campaign runs for `time`.
  std::optional<std::chrono::duration<double>> time{};  // After this time, no further seed is started.
  int jobs = 1;
  std::function<bool()> interrupted{};
  std::function<void(const Coverage&, std::chrono::duration<double>)> progress{};  // Called about ten times a second on the caller's thread.
};

struct Report {
  Coverage coverage;
  std::optional<Finding> finding;  // The first violation in the order of the seeds. The campaign ends there.
  std::uint64_t seed = 0;
  bool interrupted = false;
  std::chrono::duration<double> elapsed{0};
};

Report run(const Campaign& campaign);

}  // namespace nines::fuzz
