#include "sim/commands/sweep/standings.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/run/figures/design_scope.hpp"

namespace nines::scenarios {
namespace {

bool changes_scope(const Dimension& axis) {
  const std::string& path = axis.name;
  const bool sets_product = path.ends_with("profile") || path == "product" || path == "cluster" || path == "clusters";
  return sets_product || path.starts_with("expect") || std::ranges::any_of(axis.also, changes_scope);
}

}  // namespace

PointVerdicts::PointVerdicts(const Space& space) : space_(&space), varies_(std::ranges::any_of(space.dimensions(), changes_scope)) {}

analysis::DesignVerdict PointVerdicts::of(const Row& row) {
  if (!scenario_ || varies_) scenario_ = space_->without_trace(row.point).value_or(std::nullopt);
  analysis::DesignVerdict verdict = analysis::verdict_of(row.expectations, row.alarms);
  if (!scenario_) return verdict;
  return with_scope(std::move(verdict), *scenario_, scenario_->expect, row.metrics);
}

analysis::SweepStandings empty_standings() {
  using Kind = analysis::DesignVerdict::Kind;
  analysis::SweepStandings standings;
  for (int kind = 0; kind <= static_cast<int>(Kind::cannot_work); ++kind) standings.verdicts.emplace_back(analysis::key_of(static_cast<Kind>(kind)));
  return standings;
}

analysis::SweepStandings::Point unranked_point(const Row& row) {
  return {.point = row.point, .verdict = static_cast<std::uint8_t>(analysis::verdict_of(row.expectations, row.alarms).kind)};
}

analysis::SweepStandings::Point ranked_point(const Row& row, const Overview& overview) {
  analysis::SweepStandings::Point point = unranked_point(row);
  point.is_on_frontier = overview.is_on_frontier(row.point);
  point.is_on_shortlist = overview.is_on_shortlist(row.point);
  const bool is_met = analysis::verdict_of(row.expectations, row.alarms).is_met();
  if (is_met && overview.depends_on_unread()) point.verdict = static_cast<std::uint8_t>(analysis::DesignVerdict::Kind::undecided);
  point.is_best = overview.pick() && overview.is_best(row.point) && is_met && !overview.depends_on_unread();
  return point;
}

}  // namespace nines::scenarios
