#include "sim/server/shown_verdict.hpp"

#include <set>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/verdict_scope.hpp"

namespace nines::scenarios::serve {

ShownVerdict shown_verdict(const analysis::Report& report, const analysis::ShortAnswer& brief) {
  const analysis::DesignVerdict verdict = analysis::verdict_of(report);
  // A short answer calls the zones and regions of own sites by their own nouns.
  const analysis::ProductWords places{.has_own_sites = analysis::table_words(report.subject).has_own_sites};
  std::set<std::string> in_verdict;
  for (const analysis::Alarm& alarm : verdict.obstacles) in_verdict.insert(reworded(alarm.text, places));
  for (const std::string& sentence : left_out_said(verdict.scope.left_out)) in_verdict.insert(reworded(sentence, places));

  ShownVerdict shown{verdict_wording(verdict, analysis::ObstacleWords::all).fact, {}};
  for (const Wording& alarm : brief.alarms)
    if (!in_verdict.contains(alarm.text)) shown.other_alarms.push_back(alarm.fact);
  return shown;
}

}  // namespace nines::scenarios::serve
