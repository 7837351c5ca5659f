// Of the designs of a sweep whose costs tie, the safer one wins.
#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "analysis/report/scorecard/standing.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/overview.hpp"

namespace nines::scenarios {

// It reads the rows again for each batch of ties, so that a large sweep need not keep all scorecards.
void Overview::put_safest_first(std::span<Tie> ties, const EachRow& rows) const {
  constexpr std::size_t most_at_once = 50'000;
  for (auto first = ties.begin(), last = first; first != ties.end();) {
    std::map<std::uint64_t, std::optional<analysis::DesignStanding>> standings;
    for (; last != ties.end() && standings.size() < most_at_once; ++last)
      for (const Figures* one : *last) standings.try_emplace(one->point);
    rows([&](Row&& row) {
      const auto wanted = standings.find(row.point);
      if (wanted == standings.end()) return;
      keep_cluster(cluster_, row.metrics);
      wanted->second.emplace(row.metrics, analysis::DesignVerdict::Kind::met);
    });
    for (; first != last; ++first) {
      std::vector<analysis::DesignStanding> tied;
      tied.reserve(first->size());
      for (const Figures* one : *first) tied.push_back(standings.at(one->point).value());
      std::swap(first->front(), first->at(analysis::safest_of(tied)));
    }
  }
}

Overview::Tie Overview::tie_of(const Figures& first, Tie others) const {
  constexpr std::size_t most_rivals = 10'000;
  std::ranges::stable_sort(others, [&](const Figures* a, const Figures* b) { return ranks_before(*a, *b); });
  others.resize(std::min(others.size(), most_rivals));
  others.insert(others.begin(), &first);
  return others;
}

void Overview::prefer_safer_best(const EachRow& rows) {
  std::map<std::uint64_t, Tie> rivals;  // By the best point.
  for (const Figures& figures : points_) {
    if (figures.is_passed_over) continue;
    const std::uint64_t best = best_.at(parts_of(*space_, figures.point).conditions);
    if (ties_with(figures_at(best), figures)) rivals[best].push_back(&figures);
  }
  std::vector<Tie> ties;
  ties.reserve(rivals.size());
  for (auto& [best, others] : rivals) ties.push_back(tie_of(figures_at(best), std::move(others)));
  put_safest_first(ties, rows);
  for (const Tie& tie : ties) best_.at(parts_of(*space_, tie.front()->point).conditions) = tie.front()->point;
}

const Overview::Figures* Overview::safest_at_same_cost(const Figures& first, Tie fitting, const EachRow& rows) const {
  std::erase_if(fitting, [&](const Figures* other) { return !ties_with(first, *other); });
  if (fitting.empty()) return &first;
  Tie tie = tie_of(first, std::move(fitting));
  put_safest_first({&tie, 1}, rows);
  return tie.front();
}

}  // namespace nines::scenarios
