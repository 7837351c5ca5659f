// Sums up the replications of one scenario. Several processes can each simulate a block of replications: merging their tallies in order gives the
// same bits as a single run. A tally is sent between processes as bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/stats/summary.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/solutions.hpp"
#include "sim/sampling/episodes/episode_sums.hpp"

namespace nines::scenarios {

// The service level of each cluster, that is, the share of time in which it is promised to be writable: `level` if given, else the bound that
// `expect:` sets for uptime.all, else Summary::usual_level.
std::vector<double> promised_levels(const Scenario& scenario, const world::Options& world, std::optional<double> level = {});

// Everything that can be calculated about a scenario without simulating it. The scenario and its world must outlive this object.
struct Known {
  enum class Solve : std::uint8_t { what_can_be, nothing };
  Known(const Scenario& of, const world::Options& options, Solve solve = Solve::what_can_be);

  const Scenario& scenario;
  const world::Options& world;
  const Solve solve;
  CostAnswer costs;
  std::optional<Solutions> solutions;
  std::vector<analysis::Metric> data_losses;  // One metric for each cluster whose rate of data loss can be calculated.
  std::vector<analysis::Metric> recoveries;   // The calculated rto.* and rpo.*.
  std::vector<analysis::Metric> layouts;      // layout.survives_zone of each cluster.
  bool nothing_fails = false;
  std::vector<analysis::Metric> impacts{};  // impact.* and loss.*.
};

// The stop reason of a run that completed all replications: "budget: all of 1000 replications".
std::string budget_reached(std::uint64_t replications);

class Tally {
 public:
  // `levels` is the result of promised_levels(). The scenario and the world need not outlive the constructor.
  Tally(const Scenario& scenario, const world::Options& world, const std::vector<double>& levels);

  void add(const world::Record& record);  // Records must be added in order of their replication index.
  // The same with the episodes of that replication. The figures use episodes only if every replication has them.
  void add(const world::Record& record, const analysis::EpisodeSums& episodes);
  // The same, if a Reducer has already reduced the record to `outages`. They may be empty.
  void add(const world::Record& record, const analysis::EpisodeSums& episodes, std::span<const analysis::ClusterEpisodes> outages);
  void merge(const Tally& later);  // `later` must hold the replications that follow, of the same scenario.

  std::string bytes() const;
  // Replaces the content. Returns false if the bytes are damaged, come from another version, or belong to another scenario: one with other clusters,
  // zones or failure modes, other repair times, another load or other service levels. The tally must not be used after that. Fault rates are not
  // compared, so the caller must know which scenario the bytes belong to.
  bool read(std::string_view bytes);
  // Reads bytes of another build of nines, whose catalogues may have other failure modes, capabilities, repair times and loads. The bytes name
  // their own. Those of version 0.1.0 do not: they get the names of `assumed`, or else of this tally.
  bool read_of_another_build(std::string_view bytes);
  bool read_of_another_build(std::string_view bytes, const analysis::Legend& assumed);
  static bool has_legend(std::string_view bytes);
  bool is_like(const Tally& other) const;  // Whether they can be merged.

  // The downtime of the cluster in each replication, in seconds. Two designs that were tested against the same random failures are compared
  // replication by replication.
  const std::vector<double>& downtime_s(std::size_t cluster) const { return summary_.downtime_s(cluster); }
  const analysis::Summary& summary() const { return summary_; }

  analysis::Metric headline(const Known& known) const;  // Only uptime.all of the first cluster, with the same value as in look().
  // Compares simulation and solution; empty if nothing is solved. `lives` is as for Solutions::check().
  std::vector<analysis::SelfCheck> check(const Known& known, const GapLives* lives) const;
  // The metrics, the self-checks of quorum losses, and the verdicts on the `expect:` lines. This is the part of the report that is needed during a
  // run.
  analysis::Report look(const Known& known) const;
  // Adds the rest of the report: uncertainty bands, the cost of downtime, warnings and provenance. The seed in `from` also determines the random
  // draws for the bands.
  void conclude(const Known& known, const analysis::Provenance& from, analysis::Report& look) const;
  // Calls look() and conclude(). If `from` has no stop reason, the report says that all replications were simulated.
  analysis::Report report(const Known& known, const analysis::Provenance& from) const;

 private:
  std::optional<analysis::EpisodeEstimates> estimates(const Known& known) const;
  std::vector<analysis::SelfCheck> improve(const Known& known, analysis::Metrics& metrics) const;

  analysis::Summary summary_;
  analysis::EpisodeSums episodes_;
  LoadAnswer load_;
  std::uint64_t of_ = 0;  // A hash of the properties that read() compares.
};

}  // namespace nines::scenarios
