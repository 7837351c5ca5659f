#include "scenarios/sweep/standings.hpp"

namespace nines::scenarios {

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
  point.is_best = overview.pick() && overview.is_best(row.point) && analysis::verdict_of(row.expectations, row.alarms).is_met();
  return point;
}

}  // namespace nines::scenarios
