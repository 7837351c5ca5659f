#include "sim/commands/sweep/shortlists.hpp"

#include <memory>
#include <utility>
#include <algorithm>
#include <iterator>
#include <limits>
#include <optional>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/run/figures/ranking_words.hpp"
#include "sim/run/uncertain_design.hpp"

namespace nines::scenarios {
namespace {

// Of the cluster that is down most. Null if the point replays a trace, or has no downtime.
std::shared_ptr<const UncertainDesign> uncertain_at(const Space& space, std::uint64_t point, const analysis::Metrics& metrics) {
  const auto read = space.without_trace(point);
  const analysis::Metric* down = most_down(metrics);
  if (!read || !*read || (*read)->trace || down == nullptr) return nullptr;
  const Scenario& scenario = **read;
  std::size_t cluster = 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    if (scenario.clusters[c].name == analysis::MetricName(*down).cluster()) cluster = c;
  return UncertainDesign::of(to_world(scenario), cluster, metrics);
}

struct EqualConditions {
  analysis::Shortlist shortlist;
  std::vector<std::pair<std::uint64_t, analysis::DesignStanding>> named;
};

void add_rivals(const EqualConditions& designs, Shortlists::Rivals& rivals) {
  if (designs.named.empty()) return;
  const std::vector<analysis::Shortlist::Entry>& entries = designs.shortlist.entries();
  std::vector<analysis::DesignStanding> standings;
  standings.reserve(entries.size());
  for (const analysis::Shortlist::Entry& entry : entries) standings.push_back(entry.standing);
  for (const auto& [point, standing] : designs.named)
    if (const auto safest = analysis::safest_rival(standing, standings))
      rivals[point] = {entries[*safest].designs.front(), given_up_said(standing, standings[*safest])};
}

}  // namespace

Shortlists::Shortlists(const Space& space, const EachRow& rows, Costs costs)
    : space_(&space), rows_(&rows), costs_(costs), cluster_(varied_cluster(space)) {}

analysis::DesignStanding Shortlists::standing_of(Row& row) const {
  keep_cluster(cluster_, row.metrics);
  const bool has_figures = most_down(row.metrics) != nullptr;
  analysis::DesignStanding standing(row.metrics, has_figures ? analysis::verdict_of(row.expectations, row.alarms).kind : analysis::DesignVerdict::Kind::cannot_work);
  if (costs_ != Costs::comparable) standing.forget_cost();
  return standing;
}

// A set of conditions is complete with its last design. If too many are open at once, those from `next` on wait for another pass.
Shortlists::Rivals Shortlists::weigh(const std::function<bool(std::uint64_t)>& is_named, const std::function<void(std::uint64_t)>& to) const {
  constexpr std::size_t most_open = 20'000;
  constexpr std::uint64_t none = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t last_design = parts_of(*space_, space_->points() - 1).design;
  Rivals rivals;
  const auto report = [&](const EqualConditions& complete) {
    for (const analysis::Shortlist::Entry& entry : complete.shortlist.entries()) std::ranges::for_each(entry.designs, to);
    add_rivals(complete, rivals);
  };
  for (std::uint64_t first = 0, next = none; first != none; first = std::exchange(next, none)) {
    std::map<std::uint64_t, EqualConditions> open;
    (*rows_)([&](Row&& row) {
      const PointParts parts = parts_of(*space_, row.point);
      if (parts.conditions < first || parts.conditions >= next) return;
      analysis::DesignStanding standing = standing_of(row);
      EqualConditions& designs = open[parts.conditions];
      if (last_design > 0 && is_named(row.point)) designs.named.emplace_back(row.point, standing);
      designs.shortlist.add(row.point, std::move(standing));
      if (parts.design == last_design) report(open.extract(parts.conditions).mapped());
      if (open.size() > most_open) next = open.extract(std::prev(open.end())).key();
    });
    for (const auto& [conditions, designs] : open) report(designs);
  }
  return rivals;
}

std::string open_ranking_said(const Space& space, std::uint64_t winner, const analysis::Metrics& of_winner, std::uint64_t loser, const analysis::Metrics& of_loser) {
  const auto first = uncertain_at(space, winner, of_winner), second = uncertain_at(space, loser, of_loser);
  if (!first || !second) return {};
  const analysis::Metric &less = *most_down(of_winner), &more = *most_down(of_loser);
  if (!less.value || !more.value || !less.high || !more.low || *less.high >= *more.low) return {};
  // The intervals do not overlap, so only the failure rates can turn the ranking.
  const double saved = *more.value - *less.value;
  const auto ranking = ranking_of(*first, *second, {saved, saved, saved, "unpaired"}, 1);
  if (!ranking || !ranking->decider) return {};
  const AxisWords words(space);
  std::string said;
  for (const std::string& sentence : ranking_sentences({words.design(winner), words.design(loser), *ranking}))
    said += (said.empty() ? "" : " ") + sentence;
  return said;
}

}  // namespace nines::scenarios
