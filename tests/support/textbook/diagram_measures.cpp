#include "tests/support/textbook/diagram_measures.hpp"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

namespace nines::analysis {
namespace {

using Sets = std::set<CutSet>;

bool has_part_in(const CutSet& set, const Sets& others) {
  return std::ranges::any_of(others, [&](const CutSet& part) { return std::ranges::includes(set, part); });
}

}  // namespace

// Birnbaum's is summed where the element is decided: high - low there differ by more than the two totals do.
std::vector<Importance> DiagramMeasures::importance(const Diagram& diagram, std::span<const double> failed) {
  std::vector<double> below;
  diagram.evaluate(failed, below);
  const double total = below[diagram.roots_.front()];
  std::vector<Importance> all(failed.size());
  std::vector<double> reached(diagram.nodes_.size(), 0.0);
  reached[diagram.roots_.front()] = 1;
  for (std::size_t i = diagram.nodes_.size(); i-- > 2;) {
    if (reached[i] == 0) continue;
    const std::uint32_t element = diagram.order_[diagram.nodes_[i].level];
    const double p = failed[element];
    all[element].birnbaum += reached[i] * (below[diagram.nodes_[i].high] - below[diagram.nodes_[i].low]);
    reached[diagram.nodes_[i].high] += reached[i] * p;
    reached[diagram.nodes_[i].low] += reached[i] * (1 - p);
  }
  std::vector<double> given(failed.begin(), failed.end());
  for (std::size_t e = 0; e < failed.size(); ++e) {
    given[e] = 1;
    const double if_failed = diagram.probability(given);
    given[e] = 0;
    const double if_works = diagram.probability(given);
    given[e] = failed[e];
    all[e].criticality = all[e].birnbaum * failed[e] / total;
    all[e].diagnostic = failed[e] * if_failed / total;
    all[e].achievement = if_failed / total;
    all[e].reduction = if_works > 0 ? total / if_works : std::numeric_limits<double>::infinity();
  }
  return all;
}

// Minimal solutions by Rauzy's decomposition (Reliability Engineering and System Safety 40, 1993), cut off at `order`: the sets without the
// element, and those with it that none of the former is part of.
std::vector<CutSet> DiagramMeasures::cut_sets(const Diagram& diagram, std::size_t order) {
  std::vector<char> needed(diagram.nodes_.size(), 0);
  needed[diagram.roots_.front()] = 1;
  for (std::size_t i = diagram.nodes_.size(); i-- > 2;)
    if (needed[i] != 0) needed[diagram.nodes_[i].high] = needed[diagram.nodes_[i].low] = 1;
  std::vector<Sets> sets(diagram.nodes_.size());
  sets[1].insert(CutSet{});  // The constant "failed".
  for (std::size_t i = 2; i < diagram.nodes_.size(); ++i) {
    if (needed[i] == 0) continue;
    const std::uint32_t element = diagram.order_[diagram.nodes_[i].level];
    const Sets& without = sets[diagram.nodes_[i].low];
    sets[i] = without;
    for (const CutSet& rest : sets[diagram.nodes_[i].high]) {
      if (rest.size() + 1 > order || has_part_in(rest, without)) continue;
      CutSet with = rest;
      with.insert(std::lower_bound(with.begin(), with.end(), element), element);
      sets[i].insert(std::move(with));
    }
  }
  std::vector<CutSet> found(sets[diagram.roots_.front()].begin(), sets[diagram.roots_.front()].end());
  std::stable_sort(found.begin(), found.end(), [](const CutSet& a, const CutSet& b) { return a.size() < b.size(); });
  return found;
}

}  // namespace nines::analysis
