#include "sim/commands/advise/answer/advice_scorecards.hpp"

#include <algorithm>
#include <cmath>
#include <cctype>
#include <span>
#include <utility>
#include <vector>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

analysis::PlaceWords place_words(const Needs& needs) { return needs.has_own_sites() ? analysis::own_places : analysis::PlaceWords{}; }

analysis::DesignVerdict as_required(analysis::DesignVerdict verdict) {
  verdict.requirements = std::max<std::size_t>(verdict.requirements, 1);
  return verdict;
}

analysis::DesignVerdict verdict_of_choice(const Advice& advice) {
  analysis::DesignVerdict verdict = as_required(advice.choice.value().verdict);
  if (!advice.fits && !verdict.is_ruled_out()) verdict.kind = analysis::DesignVerdict::Kind::missed;
  return verdict;
}

analysis::NamedScorecard scorecard_of_choice(const Advice& advice) {
  const analysis::DesignVerdict verdict = verdict_of_choice(advice);
  analysis::Subject subject = advice.report.subject;
  for (analysis::Subject::Cluster& cluster : subject.clusters) cluster.peak_per_s = 0;  // It follows below, with its margin.
  analysis::Scorecard card = analysis::scorecard_of({&advice.report.metrics, verdict, &subject, cluster_of(advice.needs), place_words(advice.needs)});
  for (analysis::Score& score : card)
    if (score.row->is_verdict())
      score.words = verdict.is_ruled_out() && verdict.missed.empty() && verdict.obstacles.empty()
                        ? score.text + ": see above"
                        : verdict_words(verdict, advice.report.expectations, analysis::requirement_named);
  const std::string caveat = analysis::requests_caveat(advice.choice.value().verdict);
  for (analysis::Score& score : card) {
    if (score.row->is_verdict() && !caveat.empty()) score.words += ", but " + caveat;
    if (score.row->metric == analysis::named::throughput_healthy && score.is_known)
      score.words += "; " + needed_said(advice.needs) + (advice.needs.growth ? " (end of year 1)" : "");
  }
  return {{}, std::move(card)};
}

std::string layout_departure_said(const Candidate& design, const Needs& needs) {
  const auto is_on_zones = [](const analysis::Expectation& line) { return line.metric == analysis::named::zones || line.metric == zone_outage_metric; };
  const analysis::DesignVerdict& verdict = design.verdict;
  const bool misses_only_zones = verdict.kind == analysis::DesignVerdict::Kind::missed && std::ranges::all_of(verdict.missed, is_on_zones);
  if (needs.zones || needs.start || !verdict.misses(analysis::named::zones) || !misses_only_zones) return {};
  const Product& product = product_of(needs);
  return product.three_zones_by.empty() ? "It is not the usual layout, which has 3 zones."
                                        : "It is not " + product.words.name + "'s recommended layout, which has 3 zones.";
}

analysis::DesignVerdict without_misses(analysis::DesignVerdict verdict) {
  verdict.kind = analysis::DesignVerdict::Kind::met;
  verdict.missed.clear();
  return verdict;
}

bool lacks_one_machine(const Advice& advice) {
  const Needs& needs = advice.needs;
  const bool uses_database = needs.business.storage == StorageKind::rdbms || needs.prefers_database;
  const bool needs_second_store = needs.business.hosting == Hosting::managed || (uses_database && needs.business.has("optimize"));
  if (!advice.fits || advice.alternatives.empty() || needs.start || !needs.only.empty() || !needs.without.empty() || needs_second_store) return false;
  return std::ranges::none_of(advice.alternatives, [](const Alternative& one) { return matches(one.candidate.design, "machines=1"); });
}

std::string needed_said(const Needs& needs) {
  const std::string with_margin = load_amount(needs.least_capacity(), needs), peak = load_amount(needs.peak(), needs);
  return "peaks of " + peak + (with_margin == peak ? "" : ", or " + with_margin + " with the safety margin");
}

std::string must_sustain_said(const Needs& needs) {
  return (needs.growth ? "At the end of year 1, the design must sustain " : "The design must sustain ") + needed_said(needs);
}

std::string throughput_of_choice_said(const Advice& advice, analysis::ClusterFigures figures) {
  figures.cluster.peak_per_s = 0;  // It follows with its margin.
  return analysis::brief_throughput_words(figures) + ". " + must_sustain_said(advice.needs);
}

std::string worst_failure_said(const analysis::Scorecard& card) {
  const auto weight = [](const analysis::Score& score) {
    const analysis::LossOutcome loss = score.loss.value_or(analysis::LossOutcome{});
    return std::tuple(loss.lost_s, loss.share * loss.seconds, loss.per_year);
  };
  const analysis::Score worst = std::ranges::max(card, {}, weight);
  if (!worst.loss) return {};
  const auto called = [](const analysis::Score& score) {
    const double per_year = score.loss.value().per_year;
    return analysis::condition_of(*score.row, score.title) + (per_year > 0 ? " (" + analysis::frequency_said(per_year) + ")" : "");
  };
  const auto failing = [](const analysis::LossOutcome& loss) {
    return failing_said(loss, loss.share < 0.995 ? " of the requests fail" : " requests fail");
  };
  const double lost_s = worst.loss->lost_s;
  const std::string lost = lost_s <= 0 ? "no" : std::isfinite(lost_s) ? "up to " + analysis::time_said(lost_s) + " of" : "all";
  std::string words = called(worst) + ", " + lost + " data is lost and " + failing(*worst.loss);
  const analysis::Score longest = std::ranges::max(card, {}, [&](const analysis::Score& score) { return std::get<1>(weight(score)); });
  if (longest.loss && std::get<1>(weight(longest)) > std::get<1>(weight(worst)))
    words += ". The longest outage occurs " + called(longest) + ". In that case, " + failing(*longest.loss);
  return words;
}

analysis::Metrics scorecard_metrics(const Candidate& design, const Needs& needs) {
  analysis::Metrics metrics = design.evaluation->calculated();
  const std::string cluster = cluster_of(needs);
  for (analysis::Metric metric : design.solved) {
    if (!cluster.empty()) metric.name.insert(0, cluster + '.');
    metric.cluster = cluster;
    add_metric(metric, metrics);
  }
  for (analysis::Metric& metric : yearly_costs(design.evaluation->scenario(), metrics)) metrics.push_back(std::move(metric));
  return metrics;
}

analysis::Table options_sheet(const Advice& advice) {
  std::vector<analysis::NamedScorecard> options{{advice.alternatives.front().title + " (advised)", scorecard_of_choice(advice).card}};
  const auto add = [&](const std::string& title, const Candidate& design, const analysis::DesignVerdict& verdict) {
    if (std::ranges::find(options, title, &analysis::NamedScorecard::name) != options.end()) return;
    const analysis::Metrics metrics = scorecard_metrics(design, advice.needs);
    analysis::Subject subject = advice.report.subject;
    for (analysis::Subject::Cluster& cluster : subject.clusters) {
      if (!cluster_of(advice.needs).empty() && cluster.name != cluster_of(advice.needs)) continue;
      cluster.zones = static_cast<std::size_t>(design.design.site.zones());
      cluster.regions.resize(design.design.site.regions.size());  // Only their number counts here.
    }
    options.push_back({title, analysis::scorecard_of({&metrics, as_required(verdict), &subject, cluster_of(advice.needs), place_words(advice.needs)})});
  };
  for (const Alternative& one : std::span(advice.alternatives).subspan(1)) add(one.title, one.candidate, one.candidate.verdict);
  for (const Reason& reason : advice.reasons)
    if (reason.row && reason.row->design) add(reason.row->title, *reason.row->design, reason.row->verdict);
  analysis::Table sheet{.key = "options",
                        .title = "The scorecard of each option",
                        .method = "calculated as in 'nines run', except that the availability of the other options comes from the search",
                        .columns = {{"figure", "figure", ""}},
                        .rows = {},
                        .shown = analysis::score_rows().size(),
                        .notes = {}};
  for (const analysis::NamedScorecard& option : options) sheet.columns.push_back({option.name, option.name, ""});
  for (const auto& [title, row] : analysis::joined_rows(options)) {
    std::vector<analysis::Cell>& cells = sheet.rows.emplace_back(std::vector<analysis::Cell>{{title}});
    for (const analysis::NamedScorecard& option : options) cells.push_back({option.card[row].text});
  }
  return sheet;
}

std::string choice_gives_up(const Advice& advice) {
  const std::string cluster = cluster_of(advice.needs);
  const analysis::DesignStanding own(advice.report.metrics, verdict_of_choice(advice).kind, cluster);
  for (const Alternative* one : others_by_price(advice)) {
    if (!one->objection.empty()) continue;
    const analysis::DesignStanding rival(scorecard_metrics(one->candidate, advice.needs), one->candidate.verdict.kind, cluster);
    if (!analysis::safest_rival(own, {&rival, 1})) continue;
    std::string name = analysis::plain(one->title);
    name = analysis::uncapitalized(name);
    return less_safe_said(own, rival, '\'' + name + '\'');
  }
  return {};
}

std::vector<const Alternative*> others_by_price(const Advice& advice) {
  std::vector<const Alternative*> all;
  for (std::size_t i = 1; i < advice.alternatives.size(); ++i) all.push_back(&advice.alternatives[i]);
  std::ranges::stable_sort(all, {}, [](const Alternative* one) { return std::isfinite(one->candidate.figures.cost) ? one->candidate.figures.cost : 0; });
  return all;
}

}  // namespace nines::scenarios
