// Turns calculated quorum losses and measured gaps into the metrics of a report. `--method exact` and the points of a sweep share this code. A gap is
// a time in which a partition has a quorum but cannot be written, for example during an election.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "analysis/exact/band.hpp"
#include "analysis/exact/capability.hpp"
#include "analysis/exact/model.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/report/report.hpp"
#include "analysis/stats/metric.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {

// The exact model of a world, with one quorum solver per cluster. It cannot be copied or moved, because the solvers point to the model.
class Structure {
 public:
  explicit Structure(analysis::Model model);
  Structure(const Structure&) = delete;
  Structure& operator=(const Structure&) = delete;

  const analysis::Model& model() const { return model_; }
  const analysis::QuorumSolver& solver(std::size_t cluster) const { return *solvers_[cluster]; }
  std::size_t bytes() const;  // Approximate memory use.

 private:
  analysis::Model model_;
  std::vector<std::unique_ptr<analysis::QuorumSolver>> solvers_;
};

// Describes the assumptions that the exact method makes for this world.
std::string assumed_of(const world::Options& world);
// The reason why the exact method has no result for a capability.
std::string unsolved_capability(const world::Options& world);

// The gaps that single faults cause in a world, as measured in sampled runs.
struct Gaps {
  const std::vector<analysis::GapSum>& of;  // One entry per cluster.
  double election_s = 0;                    // The length that is assumed for a gap if none was observed.
  // The relative error that results from measuring the gaps with other fault rates or durations than the world's own, which changes where leaders
  // run. 0: they were measured with the world's own.
  double off = 0;
  double wider = 1;  // Factor on the standard error of the gaps; above 1, it widens the limits.
  std::uint64_t lives() const { return of.front().lives(); }
};

// A share of time: the calculated quorum losses plus the measured gaps.
struct Share {
  double value = 0, low = 0, high = 0;
};
Share operator+(const Share& share, const analysis::Gap& more);
// The end of the method of a figure that includes full disks.
inline constexpr const char* full_disks_method = "; full disks calculated";

Share some_down(const analysis::Recurring& quorum, const analysis::GapSum& sum, const Gaps& gaps);

analysis::Metric uptime_metric(std::string name, const Share& down, const std::string& method);
// Adds the number of nines and the downtime in minutes per year. `at` is the prefix of their names.
void put_downtime(const std::string& at, const Share& down, const std::string& method, analysis::Metrics& out);

// The gaps of each cluster, with their limits, as analysis::capabilities_of() needs them.
std::vector<analysis::PartitionGaps> partition_gaps(const Gaps& gaps);

// Adds each cluster's availability, capabilities, quorum losses and failovers, and the warnings about them. `solved` has one entry per cluster,
// calculated with the fault rates of `world`.
void put_availability(const world::Options& world, const Structure& structure, const std::vector<analysis::QuorumAnswer>& solved, const Gaps& gaps,
                      const analysis::Draws& draws, analysis::Report& report);

}  // namespace nines::scenarios
