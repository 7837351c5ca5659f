#include "sim/server/cells.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/failure_cause.hpp"
#include "sim/server/tried.hpp"

namespace nines::scenarios::serve {

std::vector<ExplainedTerm> explained_terms(const analysis::Scorecard& card) {
  static const std::map<std::string_view, const char*> of_tiles{
      {"cost", "the bill for machines, disks, traffic and services"},
      {"availability", "the share of time in which every partition accepts writes. The range is for rarer or more frequent failures"},
      {"requests", "the share of the clients' requests that succeed at the first attempt"},
      {"latency", "99 of 100 requests finish within this time when nothing has failed"},
      {"quorum_loss", "too few replicas of a partition run, so it stops until one returns"},
      {"tolerates", "how many brokers can fail at once without stopping a partition"},
      {"throughput", "the highest load that the cluster sustains when nothing has failed"},
      {"without_zone", "the load that it still sustains after the worst zone has failed"},
      {"data_loss", "how often acknowledged writes are lost"}};
  std::vector<ExplainedTerm> all;
  for (const analysis::Score& score : card)
    if (is_tile(*score.row)) all.push_back({score.title, of_tiles.at(score.row->key)});
  all.push_back({"Failure", "each failure hits the worst location and lasts for its mean duration. Destroyed hardware does not come back"});
  for (const analysis::Score& score : card) {
    const std::string cause = score.loss.value_or(analysis::LossOutcome{}).cause, meaning(analysis::meaning_of_cause(cause));
    if (!meaning.empty() && std::ranges::count(all, meaning, &ExplainedTerm::meaning) == 0) all.push_back({analysis::capitalized(cause), meaning});
  }
  return all;
}

std::vector<std::vector<std::size_t>> joined_losses(const analysis::Scorecard& card) {
  const analysis::NamedScorecard alone{{}, card};
  const std::vector<analysis::JoinedRows> firsts = analysis::joined_rows({&alone, 1});
  std::vector<std::vector<std::size_t>> all;
  for (std::size_t r = 0; r < card.size(); ++r) {
    if (!card[r].loss) continue;
    const auto same = std::find_if(all.rbegin(), all.rend(), [&](const auto& rows) { return card[rows.front()].words == card[r].words; });
    const bool is_first = same == all.rend() || std::ranges::count(firsts, r, &analysis::JoinedRows::row) > 0;
    (is_first ? all.emplace_back() : *same).push_back(r);
  }
  return all;
}

}  // namespace nines::scenarios::serve
