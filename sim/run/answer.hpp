// Answers one scenario: simulates the replications, sums them up and checks the `expect:` lines. This is `nines run` without its command line.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/stats/summary.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/replicate.hpp"

namespace nines::scenarios {

struct EarlierWork;

// The state of a run that is still going on.
struct Progress {
  std::uint64_t merged = 0;
  std::uint64_t of = 0;
  std::chrono::duration<double> elapsed{0};
  std::chrono::duration<double> left{0};  // Estimated remaining time; 0 if there is no estimate yet.
  analysis::Metric headline;              // uptime.all of the first cluster, from the simulation alone.
  analysis::Metric answer;  // uptime.all of the first cluster as the final report will show it: with calculated quorum losses where that is possible.
};

struct Question {
  const Scenario* scenario = nullptr;
  world::Options world;             // The result of to_world(*scenario).
  analysis::Provenance provenance;  // The fields that are known before the run, such as version, seed and command line.
  std::uint64_t first = 0;
  std::uint64_t replications = 1;
  int jobs = 1;
  std::optional<std::chrono::duration<double>> max_time{};
  // Stops the run as soon as the downtime of every cluster is known with this relative error. `replications` is then the maximum. See
  // analysis::Stopping.
  std::optional<double> relative_error{};
  // The service level for error budgets. If absent: the bound that `expect:` sets for uptime.all, else Summary::usual_level.
  std::optional<double> level{};
  std::function<bool()> interrupted{};
  std::function<void(const Progress&)> progress{};
  // Called for every record, in order of the replication index, in addition to the summary. May be empty.
  Merge also{};
  // Replaces world::simulate() for each replication, for example with recorded faults or in tests. If it is set, the whole answer comes from the
  // simulation and nothing is calculated exactly.
  std::function<world::Record(const world::Options&, std::uint64_t seed, std::uint64_t replication)> simulate{};
  bool also_weighs_twins{};                // `also` can deal with Record::omitted.
  std::shared_ptr<EarlierWork> earlier{};  // May be null. It changes no figure.
};

struct Answer {
  analysis::Report report;
  Stop stop = Stop::budget;
  std::vector<Broken> broken;
  std::shared_ptr<void> under_way;  // See Done::under_way.
};

// Runs all replications of the question, or fewer if the requested relative error is reached earlier. If there is a deadline and `expect:` lines are
// still undecided, the run continues and doubles the number of replications in each step, until all lines are decided or the time is up. These
// repeated checks use wider intervals, because every further check is another chance of a wrong verdict: see analysis::stretched().
Answer answer(const Question& question);

}  // namespace nines::scenarios
