// The availability of a world without simulated years: quorum losses are calculated, and gaps are measured on single simulated faults. A gap is a time
// in which a partition has a quorum but cannot be written, for example during an election.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "analysis/why/attribution.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/gap_lives.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

// Gaps are measured until their sampling error is below this share of every cluster's downtime. Question::relative_error overrides it.
inline constexpr double gaps_relative_error = 0.01;

struct SolvedWorld {
  analysis::Report report;       // The figures on availability, their warnings and self-checks, and why the sampling stopped.
  analysis::Metrics durability;  // Lost data and recovery times.
  // By cluster. Causes use only the first GapLives::least() sampled runs, so that all methods report the same shares. Empty if the work was stopped
  // before gaps were measured.
  std::vector<analysis::GapSum> gaps, first_gaps;
  double election_s = 0;                         // The length that is assumed for a gap if none was observed.
  std::vector<analysis::Disasters> disasters{};  // By cluster, if several designs may share this world.
  bool is_rough = false;                         // `--method exact` by itself would have sampled more.

  void keep_gaps(const GapLives& lives);
};

struct GapSampling {
  double relative_error = 0;               // Of the downtime.
  double share_of_least = 1;               // Of GapLives::least(): the runs before the first look.
  const analysis::Lives* known = nullptr;  // See GapLives.
};

// All three need a world that analysis::expressible() accepts.
SolvedWorld solve_world(const Question& question, WallTime start, Outcome& outcome, const GapSampling& sampling);
// Takes the gaps from `other`, which must have some, and for whose world have_same_gaps() must hold.
SolvedWorld solve_with_gaps_of(const Question& question, const SolvedWorld& other);
// Estimates quorum losses by rare-event simulation. The world must also pass suits_rare().
SolvedWorld estimate_rare(const Question& question, WallTime start, Outcome& outcome);
Result<void> suits_rare(const world::Options& world);

// Whether two worlds differ at most in their clients, programs and backups, and in when people repair machines. None of these changes an election.
bool have_same_gaps(const world::Options& one, world::Options other);

// The share of time in which some partition of the cluster has no quorum. The world must be expressible too.
double time_without_quorum(const world::Options& world, std::size_t cluster);
// The share of time that the gaps of each failure mode take. Full disks count as the gaps of their mode.
std::vector<double> gaps_by_mode(const analysis::GapSum& gaps, const world::Options& world);

// The causes of a cluster's downtime, and the figures that follow from them: downtime.share.MODE, uptime.promise and budget.*.
struct Causes {
  analysis::CutSets cuts;
  analysis::Attribution why;
  analysis::Metrics metrics;
};
// One entry per cluster; none if no gaps are known or nothing fails.
// `between_steps` may end the work with an exception.
std::vector<Causes> causes_of(const Question& question, const SolvedWorld& solved, const std::function<void()>& between_steps = {});

}  // namespace nines::scenarios
