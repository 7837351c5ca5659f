#include "analysis/report/service_level.hpp"

#include <string>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {
namespace {

// An SLO is about requests. Only if they meet it do the months of the availability matter.
Expectation judged_level(const ClusterFigures& figures, double asked) {
  constexpr double most_missed_months = 0.05;
  const std::string level = level_text(asked);
  const auto outcome = [&](Verdict verdict, std::string because) {
    return Expectation{.text = "SLO " + level, .verdict = verdict, .because = std::move(because), .limit = asked};
  };
  const std::optional<double> missed = figures.value(named::missed_month);
  const std::string months = missed ? "availability reaches " + service_level_words(asked, *missed) : "";
  const Metric* served = figures.find(named::requests_succeeded);
  if (served == nullptr || !has_figure(*served))
    return outcome(Verdict::undecided, "the request success rate is not known" + (missed ? "; " + months : ""));
  if (const double at_best = served->high.value_or(1); at_best < asked) {
    const double times = (1 - served->value.value_or(at_best)) / (1 - asked);
    return outcome(Verdict::failed, "requests fail " + said(times) + " times as often as " + level + " allows");
  }
  if (served->low.value_or(0) < asked) return outcome(Verdict::undecided, "the 95 % interval of the request success rate includes " + level);
  return outcome(missed > most_missed_months ? Verdict::failed : Verdict::passed, months);
}

}  // namespace

AnswerLine service_level_line(const ClusterFigures& figures, std::optional<double> level) {
  using enum AnswerLine::Mark;
  if (!level) return {};
  const Expectation judged = judged_level(figures, *level);
  if (judged.verdict == Verdict::failed) return {"SLO", "✗ not met: " + judged.because, bad};
  if (judged.verdict == Verdict::undecided) return {"SLO", "? undecided: " + judged.because, open};
  return {"SLO", judged.because.empty() ? "✓ met" : "✓ met; " + judged.because, good};
}

std::optional<Expectation> service_level_of(const Report& report) {
  const Subject& subject = report.subject;
  if (!subject.asked_level) return std::nullopt;
  if (subject.clusters.size() < 2) return judged_level({&report.metrics, {}}, *subject.asked_level);
  std::optional<Expectation> worst;
  for (const Subject::Cluster& cluster : subject.clusters) {
    Expectation own = judged_level({&report.metrics, cluster.name + '.'}, *subject.asked_level);
    own.because = own.verdict == Verdict::passed ? "each cluster meets it" : cluster.name + ": " + own.because;
    if (own.verdict == Verdict::failed) return own;
    if (!worst || worst->verdict == Verdict::passed) worst = std::move(own);
  }
  return worst;
}

DesignVerdict verdict_with_level(std::vector<Expectation> requirements, std::optional<Expectation> level, const std::vector<Alarm>& alarms) {
  if (level) requirements.push_back(*level);
  DesignVerdict verdict = verdict_of(requirements, alarms);
  verdict.service_level = std::move(level);
  return verdict;
}

}  // namespace nines::analysis
