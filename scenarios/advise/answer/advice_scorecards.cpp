#include "scenarios/advise/answer/advice_scorecards.hpp"

#include <algorithm>
#include <cctype>
#include <utility>
#include <vector>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/run/conclusion.hpp"
#include "scenarios/run/evaluation.hpp"

namespace nines::scenarios {

analysis::PlaceWords place_words(const Needs& needs) { return needs.has_own_sites() ? analysis::own_places : analysis::PlaceWords{}; }

analysis::DesignVerdict verdict_of_choice(const Advice& advice) {
  analysis::DesignVerdict verdict = advice.choice.value().verdict;
  verdict.requirements = std::max<std::size_t>(verdict.requirements, 1);
  if (!advice.fits && verdict.is_met()) verdict.kind = analysis::DesignVerdict::Kind::missed;
  return verdict;
}

analysis::NamedScorecard scorecard_of_choice(const Advice& advice) {
  const analysis::DesignVerdict verdict = verdict_of_choice(advice);
  analysis::Scorecard card =
      analysis::scorecard_of({&advice.report.metrics, verdict, &advice.report.subject, cluster_of(advice.needs), place_words(advice.needs)});
  for (analysis::Score& score : card)
    if (score.row->is_verdict())
      score.words = !verdict.is_met() && verdict.missed.empty() ? score.text + ": see above"
                                                                : verdict_words(verdict, advice.report.expectations, analysis::requirement_named);
  return {{}, std::move(card)};
}

analysis::Metrics scorecard_metrics(const Alternative& alternative, const Needs& needs) {
  analysis::Metrics metrics = alternative.candidate.evaluation->calculated();
  const std::string cluster = cluster_of(needs);
  for (analysis::Metric metric : alternative.candidate.solved) {
    if (!cluster.empty()) metric.name.insert(0, cluster + '.');
    metric.cluster = cluster;
    add_metric(metric, metrics);
  }
  return metrics;
}

std::string choice_gives_up(const Advice& advice) {
  const std::string cluster = cluster_of(advice.needs);
  std::vector<analysis::DesignStanding> rivals;
  std::vector<std::string> names;
  for (const Alternative& one : advice.alternatives) {
    if (&one == &advice.alternatives.front() || !one.objection.empty()) continue;
    rivals.emplace_back(scorecard_metrics(one, advice.needs), one.candidate.verdict.kind, cluster);
    std::string& name = names.emplace_back(analysis::plain(one.title));
    name.front() = static_cast<char>(std::tolower(static_cast<unsigned char>(name.front())));
  }
  const analysis::DesignStanding own(advice.report.metrics, verdict_of_choice(advice).kind, cluster);
  const auto safest = analysis::safest_rival(own, rivals);
  return safest ? less_safe_said(own, rivals[*safest], names[*safest]) : "";
}

}  // namespace nines::scenarios
