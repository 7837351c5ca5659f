#include "sim/run/figures/expect.hpp"

#include <algorithm>
#include <string>

#include "analysis/report/format.hpp"
#include "analysis/stats/decision.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

using analysis::Verdict;

analysis::Comparison comparison_of(const Expectation& expected) {
  switch (expected.comparison) {
    case Expectation::Comparison::at_least: return analysis::Comparison::at_least;
    case Expectation::Comparison::at_most: return analysis::Comparison::at_most;
    case Expectation::Comparison::greater: return analysis::Comparison::above;
    case Expectation::Comparison::less: break;
  }
  return analysis::Comparison::below;
}

// "is 41 s to 52 s", "is at least 365 days"
std::string figure_said(const analysis::Metric& metric) {
  if (analysis::is_all_data(metric)) return "is all data";
  const analysis::Cells cells = analysis::cells(metric);
  // A metric without a value shows its bound in the value cell. An exact value has no range.
  std::string text = metric.value && !metric.exact ? cells.range : cells.value;
  for (const auto& [sign, words] : {std::pair<std::string_view, const char*>{"≥", "at least"}, {"≤", "at most"}})
    if (text.starts_with(sign)) text.replace(0, sign.size(), words);
  return "is " + text;
}

analysis::Expectation judge_one(const Expectation& expected, const analysis::Metric& metric) {
  if (is_withheld(metric)) return {.text = expected.text, .verdict = Verdict::failed, .because = metric.name + " is " + metric.detail};
  analysis::Metric judged = metric;
  if (is_closed_form(metric)) {
    judged.exact = true;
    judged.low = judged.high = metric.value;
  }
  const analysis::Judgement judgement = analysis::judge(judged, comparison_of(expected), expected.value);
  if (!judged.exact && !judged.low && !judged.high)
    return {.text = expected.text, .verdict = judgement.verdict, .because = metric.name + ": " + judgement.because};
  const std::string_view name = analysis::without_cluster(metric);
  const bool has_exception = metric.value && !metric.detail.empty() && (name.starts_with("rto.") || name.starts_with("rpo."));
  return {.text = expected.text,
          .verdict = judgement.verdict,
          .because = metric.name + ' ' + figure_said(judged) + (has_exception ? ", " + metric.detail : "") +
                     (judgement.verdict == Verdict::undecided ? ", so it may be on either side of the limit" : "")};
}

int severity(Verdict verdict) { return verdict == Verdict::failed ? 2 : verdict == Verdict::undecided ? 1 : 0; }

}  // namespace

bool is_about(const Expectation& line, const analysis::Metric& metric) {
  return metric.name == line.metric || (line.cluster.empty() && is_called(metric, line.metric));
}

bool is_closed_form(const analysis::Metric& metric) {
  if (!metric.value || metric.exact || metric.bound() != analysis::Bound::none) return false;
  const std::string_view name = analysis::without_cluster(metric);
  return name.starts_with("latency.") || name.starts_with("budget.") || name.starts_with(analysis::named::uptime_promise);
}

std::vector<analysis::Expectation> judge(const std::vector<Expectation>& expected, const analysis::Metrics& metrics) {
  std::vector<analysis::Expectation> all;
  for (const Expectation& line : expected) {
    std::vector<analysis::Expectation> of_line;
    for (const analysis::Metric& metric : metrics)
      if (is_about(line, metric)) of_line.emplace_back(judge_one(line, metric)).value = metric.value;
    if (of_line.empty())
      of_line.push_back({.text = line.text, .verdict = Verdict::undecided, .because = line.metric + " is not among the metrics of this run"});
    analysis::Expectation& judged = all.emplace_back(
        *std::max_element(of_line.begin(), of_line.end(), [](const auto& a, const auto& b) { return severity(a.verdict) < severity(b.verdict); }));
    judged.place = line.place;
    judged.metric = name_of(line).own();
    judged.limit = line.value;
  }
  return all;
}

double highest_load(const analysis::Subject& subject) {
  double most = 0;
  for (const analysis::Subject::Cluster& cluster : subject.clusters) most = std::max(most, cluster.demand_per_s);
  return most;
}

void note_guesses(const std::vector<Expectation>& expected, const analysis::Metrics& metrics, std::vector<analysis::Expectation>& judged, double load) {
  for (std::size_t i = 0; i < std::min(expected.size(), judged.size()); ++i) {
    if (judged[i].verdict != Verdict::passed) continue;
    for (const analysis::Metric& metric : metrics) {
      if (!is_about(expected[i], metric)) continue;
      if (!metric.band_low || !metric.band_high) continue;
      if (load > 0 && *metric.band_low >= load && analysis::without_cluster(metric) == analysis::named::throughput_healthy) continue;
      const auto is_met = [&](double value) {
        const analysis::Metric there{.name = metric.name, .value = value, .low = value, .high = value, .unit = metric.unit, .method = {}, .exact = true};
        return analysis::judge(there, comparison_of(expected[i]), expected[i].value).verdict == Verdict::passed;
      };
      if (!is_met(*metric.band_low) || !is_met(*metric.band_high)) judged[i].guess = analysis::cells(metric).band;
    }
  }
}

analysis::Verdict worst(const std::vector<analysis::Expectation>& judged) {
  Verdict so_far = Verdict::passed;
  for (const analysis::Expectation& line : judged)
    if (severity(line.verdict) > severity(so_far)) so_far = line.verdict;
  return so_far;
}

bool can_be_settled(const std::vector<Expectation>& expected, const std::vector<analysis::Expectation>& judged) {
  if (worst(judged) != Verdict::undecided) return false;
  for (std::size_t i = 0; i < judged.size(); ++i) {
    const std::string_view metric = name_of(expected[i]).own();
    if (judged[i].verdict == Verdict::undecided && (!metric.starts_with("cost.") || analysis::is_expected_cost(metric))) return true;
  }
  return false;
}

}  // namespace nines::scenarios
