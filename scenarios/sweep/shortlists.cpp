#include "scenarios/sweep/shortlists.hpp"

#include <memory>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/run/figures/ranking_words.hpp"
#include "scenarios/run/translate/translate.hpp"
#include "scenarios/run/uncertain_design.hpp"
#include "scenarios/sweep/axis_words.hpp"
#include "scenarios/sweep/conditions.hpp"
#include "scenarios/sweep/rows.hpp"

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

}  // namespace

void Shortlists::add(std::uint64_t point, analysis::DesignStanding standing) {
  if (!standing.is_ruled_out()) by_conditions_[parts_of(*space_, point).conditions].add(point, std::move(standing));
}

std::vector<std::uint64_t> Shortlists::points() const {
  std::vector<std::uint64_t> all;
  for (const auto& [conditions, shortlist] : by_conditions_)
    for (const analysis::Shortlist::Entry& entry : shortlist.entries()) all.insert(all.end(), entry.designs.begin(), entry.designs.end());
  return all;
}

std::optional<Shortlists::Rival> Shortlists::safest_rival(std::uint64_t point, const analysis::DesignStanding& standing) const {
  const auto found = by_conditions_.find(parts_of(*space_, point).conditions);
  if (found == by_conditions_.end()) return std::nullopt;
  const std::vector<analysis::Shortlist::Entry>& entries = found->second.entries();
  std::vector<analysis::DesignStanding> rivals;
  rivals.reserve(entries.size());
  for (const analysis::Shortlist::Entry& entry : entries) rivals.push_back(entry.standing);
  const std::optional<std::size_t> safest = analysis::safest_rival(standing, rivals);
  if (!safest) return std::nullopt;
  const std::uint64_t rival = entries[*safest].designs.front();
  const std::string clauses = analysis::reworded(given_up_said(standing, rivals[*safest]), product_words(*space_, rival));
  return Rival{rival, "less safe than " + AxisWords(*space_).design(rival) + ": " + clauses};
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
