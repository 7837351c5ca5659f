// Draws the uncertain failure rates for two designs together, to find how often each is down less.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/exact/band.hpp"
#include "analysis/exact/uncertain.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/stats/paired.hpp"
#include "sim/run/figures/detail/ranking.hpp"

namespace nines::scenarios {

class Evaluation;

// The downtime of one cluster as a function of its failure rates. If the solver cannot express the world, the nearest one that it can express is scaled
// to the downtime in `metrics`, as the range of an answer is.
class UncertainDesign {
 public:
  // `gaps` has a share of time for each failure mode. If it is empty, the gaps follow from the shares downtime.share.MODE. Null if `metrics` have no
  // downtime.
  static std::shared_ptr<const UncertainDesign> of(const world::Options& world, std::size_t cluster, const analysis::Metrics& metrics,
                                                   std::vector<double> gaps = {});
  UncertainDesign(const world::Options& world, std::size_t cluster, const analysis::Metrics& metrics, std::vector<double> gaps);
  UncertainDesign(const UncertainDesign&) = delete;
  UncertainDesign& operator=(const UncertainDesign&) = delete;

  const std::vector<failure::Mode>& modes() const { return world_.modes; }
  std::uint64_t affordable_draws() const { return downtime().affordable_draws(); }
  // The downtime in minutes a year, in each case.
  std::vector<double> minutes_under(std::uint64_t cases, const analysis::UncertainDowntime::OffsetsOf& offsets_of) const;

 private:
  analysis::UncertainDowntime downtime() const { return {model_, solver_, world_.modes, gaps_}; }
  std::vector<double> gaps_from_shares(const analysis::Metrics& metrics, const std::string& prefix, double down) const;

  world::Options world_;
  analysis::Model model_;
  analysis::QuorumSolver solver_;
  std::vector<double> gaps_;
  double fixed_minutes_ = 0;  // Of scripted and recorded faults.
  double to_minutes_ = 0;     // The factor on the solved share of time.
};

// `saved`: by how many minutes a year `winner` is down less. Its 95 % interval is drawn too. Absent if `saved` lacks a value or a limit, or if no rate
// or duration has a range.
std::optional<Ranking> ranking_of(const UncertainDesign& winner, const UncertainDesign& loser, const analysis::Difference& saved, std::uint64_t seed);
// The same for two variants of one scenario, whose answers are taken as independent.
std::optional<Ranking> ranking_of(const Evaluation& winner, const Evaluation& loser, std::size_t cluster);

}  // namespace nines::scenarios
