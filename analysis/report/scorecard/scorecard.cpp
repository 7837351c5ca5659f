#include "analysis/report/scorecard/scorecard.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "analysis/report/format.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/lost_data.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/failure_cause.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

using Mark = AnswerLine::Mark;
constexpr double without_end = std::numeric_limits<double>::infinity();

// A loss with a lower limit alone stands for all data, and a latency without any figure for an overload.
bool is_unbounded(const Metric& metric) { return !metric.value && !metric.high && metric.unit == "s" && !metric.name.ends_with(".seconds"); }

std::string in_cluster(std::string_view cluster, const std::string& name) { return cluster.empty() ? name : std::string(cluster) + '.' + name; }

// Results of earlier releases store another name for a rebuild.
std::string cause_today(const std::string& stored) { return stored == "new start" ? std::string(words_of(FailureCause::rebuild).name) : stored; }

std::optional<LossOutcome> outcome_in(const ScoreRow::Loss& loss, const Metric& time, const Metrics& metrics) {
  const std::string_view cluster = MetricName(time).cluster();
  const Metric *share = find(metrics, in_cluster(cluster, loss.share)), *data = find(metrics, in_cluster(cluster, loss.data));
  const Metric* often = find(metrics, in_cluster(cluster, loss.per_year));
  if ((!time.value && !time.low) || share == nullptr || data == nullptr) return std::nullopt;
  const auto of_workers = [&](const char* figure) {
    const Metric* metric = find(metrics, in_cluster(cluster, loss_metric(loss.kind, figure)));
    return metric != nullptr ? metric->value.value_or(0) : 0;
  };
  // The wait of job workers has a range only if a few can dial a lost server again and again.
  const auto is_least = [](const Metric* wait) { return wait != nullptr && wait->low == wait->value && wait->high > wait->value; };
  const bool is_of_dials = time.detail == cause_with_late_dials;
  const Metric* database = find(metrics, in_cluster(cluster, loss_metric(loss.kind, "database")));
  return LossOutcome{.seconds = time.value.value_or(time.low.value_or(0)),
                     .share = share->value.value_or(1),
                     .lost_s = data->value.value_or(without_end),
                     .per_year = often != nullptr ? often->value.value_or(0) : 0,
                     .is_lower_bound = time.bound() == Bound::at_least || is_of_dials,
                     .cause = is_of_dials ? std::string(words_of(FailureCause::keep_alive).name) : cause_today(time.detail),
                     .reason = data->detail,
                     .worker_wait_s = of_workers("worker_wait"),
                     .worker_share = of_workers("worker_share"),
                     .may_workers_wait_longer = is_least(find(metrics, in_cluster(cluster, loss_metric(loss.kind, "worker_wait")))),
                     .ends_early = share->detail == ends_before_the_fault,
                     .database_s = database != nullptr ? database->value.value_or(0) : 0,
                     .database_how = database != nullptr ? database->detail : ""};
}

// A cluster in one zone has no metric for its throughput without that zone.
bool is_lost_with_zone(const ScoreRow& row, const Metrics& metrics, std::string_view cluster) {
  if (row.metric != named::throughput_zone_lost) return false;
  return std::ranges::any_of(metrics, [&](const Metric& metric) {
    return metric.value == 1.0 && metric.name.ends_with(named::zones) && (cluster.empty() || metric.name == in_cluster(cluster, named::zones));
  });
}

bool misses(const DesignVerdict& verdict, std::string_view metric, double value) {
  return std::ranges::any_of(verdict.missed,
                             [&](const Expectation& line) { return line.verdict == Verdict::failed && line.metric == metric && value > line.limit; });
}

// Empty unless slow brokers hit a notable share of the commands, which the metric's detail then names.
std::string slow_latency_said(const ClusterFigures& figures) {
  const Metric* slow = figures.find(named::latency_p99_slow);
  if (slow == nullptr || slow->detail.empty()) return {};
  return ", " + figure_text(*slow, figures.cluster) + figures.cluster.words.say(" while a {broker} is slow (") + slow->detail + ')';
}

void put_withheld(const Metric& metric, Score& score) {
  score.text = "not known";
  score.words = metric.detail;
  score.cluster = MetricName(metric).cluster();
  score.mark = Mark::bad;
}

class Scorer {
 public:
  explicit Scorer(const ScoredDesign& design)
      : design_(design),
        subject_(design.subject != nullptr ? *design.subject : no_subject_),
        product_(design.subject == nullptr ? design.words
                 : design.cluster.empty()  ? table_words(subject_)
                                           : cluster_called(design.cluster).words),
        is_complete_(worst_of(*design.metrics, loss_metric(LossKind::deletion, "per_year")) != nullptr) {}

  Score score(const ScoreRow& row) const {
    Score score{.row = &row, .title = capitalized(with_nouns(row.title, product_, design_.places))};
    if (row.is_verdict())
      put_verdict(score);
    else if (row.loss)
      put_loss(*row.loss, score);
    else
      put_figure(score);
    if (score.text.empty()) score.text = is_recorded(row) ? row.absent : not_recorded;
    if (score.words.empty()) score.words = score.text;
    return score;
  }

  // Where each site has one hall, the rows of the sites also count the failures of their halls, unless those are worse.
  void join_halls(Scorecard& card) const {
    const Subject::Cluster cluster = cluster_called(design_.cluster);
    if (design_.places.zone != std::string_view(own_places.zone) || cluster.zones == 0 || cluster.zones != cluster.regions.size()) return;
    const auto of = [&](LossKind kind) {
      return std::ranges::find_if(card, [&](const Score& one) { return one.row->loss && one.row->loss->kind == kind; });
    };
    using enum LossKind;
    constexpr double alike = 1.1;
    for (const auto& [part, whole] : {std::pair{zone, region}, std::pair{zone_destroyed, region_destroyed}}) {
      std::optional<LossOutcome>&hall = of(part)->loss, &site = of(whole)->loss;
      if (!hall || !site || hall->share * hall->seconds > alike * site->share * site->seconds || hall->lost_s > site->lost_s) continue;
      site->per_year += hall->per_year;
      if (of(part)->mark == Mark::bad) of(whole)->mark = Mark::bad;
      *of(part) = {.row = of(part)->row, .title = of(part)->title, .text = "see the site", .words = "see the site"};
    }
    for (Score& score : card)
      if (score.row->metric == named::throughput_zone_lost) score.title = "Without a site";
  }

 private:
  // Release 0.4.0 has all rows but that of the systemic faults.
  bool is_recorded(const ScoreRow& row) const { return is_complete_ && (!row.loss || worst_of(*design_.metrics, row.loss->per_year) != nullptr); }

  Subject::Cluster cluster_called(std::string_view name) const {
    const auto found = std::ranges::find_if(subject_.clusters, [&](const Subject::Cluster& one) { return name.empty() || one.name == name; });
    if (found != subject_.clusters.end()) return *found;
    Subject::Cluster unknown{};
    unknown.words = design_.words;
    unknown.command_bytes = design_.command_bytes;
    if (unknown.command_bytes <= 0 && design_.metrics != nullptr) unknown.command_bytes = command_bytes_in(*design_.metrics, "");
    return unknown;
  }

  void put_verdict(Score& score) const {
    const DesignVerdict& verdict = design_.verdict;
    score.is_known = !verdict.is_met() || verdict.requirements > 0;
    score.text = verdict_text(verdict);
    DesignVerdict reasons = verdict;
    reasons.scope = {};  // The first sentence of the answer has it.
    score.words = verdict.is_met() ? score.text : score.text + ". " + verdict_said(reasons);
    score.mark = !score.is_known                                  ? Mark::none
                 : verdict.is_met()                               ? Mark::good
                 : verdict.kind == DesignVerdict::Kind::undecided ? Mark::open
                                                                  : Mark::bad;
  }

  void put_figure(Score& score) const {
    const ScoreRow& row = *score.row;
    const Metric* metric = metric_of(row, *design_.metrics, design_.cluster);
    const std::string_view cluster = metric != nullptr && design_.cluster.empty() ? MetricName(*metric).cluster() : design_.cluster;
    const ClusterFigures figures{design_.metrics, in_cluster(cluster, ""), cluster_called(cluster), design_.places};
    if (row.words != nullptr) score.words = row.words(figures, subject_);
    if (metric == nullptr) return;
    if (is_withheld(*metric)) return put_withheld(*metric, score);
    score.text = figure_text(*metric, figures.cluster);
    if (row.metric == named::data_loss && metric->value && metric->high && !metric->detail.empty())
      score.text += ", or at worst " + frequency_said(*metric->high);
    if (row.metric == named::latency_p99 && metric->value) score.words = score.text + slow_latency_said(figures);
    score.is_known = !score.text.empty();
    score.value = metric->value;
    score.unit = metric->unit;
    score.cluster = MetricName(*metric).cluster();
    if (design_.verdict.misses(row.metric) || is_unbounded(*metric)) score.mark = Mark::bad;
    if (row.metric == named::requests_succeeded && design_.verdict.scope.missed_by_requests > 0) score.mark = Mark::bad;
    if (row.metric == named::throughput_healthy && throughput_line(figures, Limits::unsaid).mark == Mark::bad) score.mark = Mark::bad;
    if (row.metric == named::throughput_zone_lost && figures.value(row.metric).value_or(without_end) < figures.cluster.demand_per_s)
      score.mark = Mark::bad;
    if (row.metric == named::uptime_all && design_.cluster.empty()) put_whole_first(score);
  }

  // The value stays that of the row's metric, in the worst cluster.
  void put_whole_first(Score& score) const {
    const Metric* whole = score.cluster.empty() ? nullptr : find(*design_.metrics, whole_uptime);
    if (whole == nullptr) return;
    const std::string words = whole_line(*design_.metrics).words;
    if (words.empty()) return;
    score.words = words + "; the lowest is " + score.cluster + ", with " + score.text;
    score.text = availability_said(*whole);
    score.cluster = "all clusters";
    if (design_.verdict.misses(whole_uptime)) score.mark = Mark::bad;
  }

  void put_loss(const ScoreRow::Loss& names, Score& score) const {
    if (!names.verb.empty()) score.title += ' ' + std::string(names.verb);
    if (const Metric* time = metric_of(*score.row, *design_.metrics, design_.cluster); time != nullptr && is_withheld(*time))
      return put_withheld(*time, score);
    score.loss = outcome_of(*score.row, *design_.metrics, design_.cluster);
    if (!score.loss && names.kind == LossKind::link && cluster_called(design_.cluster).zones == 1)
      score.text = std::string("none: it has one ") + design_.places.zone;
    if (!score.loss) return;
    const LossOutcome& loss = *score.loss;
    const std::string data = data_lost_in(loss);
    score.text = failing_said(loss, "") + (loss.lost_s > 0 ? "; " + data : "");
    const std::string workers = workers_said(loss);
    score.words = failing_said(loss) + (loss.cause.empty() ? "" : " (" + loss.cause + ')') + (workers.empty() ? "" : "; " + workers) +
                  (loss.database_s > 0 ? "; the database is down for " + time_said(loss.database_s) : "") + "; " + data;
    score.is_known = true;
    score.value = loss.seconds;
    score.unit = "s";
    const DesignVerdict& verdict = design_.verdict;
    const bool has_objectives = names.kind == LossKind::zone_destroyed || names.kind == LossKind::region_destroyed;
    const auto misses_objective = [&](const std::string& name, double value) {
      return (has_objectives && misses(verdict, name, value)) || (names.kind == LossKind::region_destroyed && verdict.misses(name + ".site-loss"));
    };
    if (verdict.misses(score.row->metric) || verdict.misses(names.share) || misses_objective(named::rto, loss.seconds)) score.mark = Mark::bad;
    if (verdict.misses(loss_metric(names.kind, "worker_wait"))) score.mark = Mark::bad;
    score.loses_too_much = verdict.misses(names.data) || misses_objective(named::rpo, loss.lost_s);
  }

  const ScoredDesign& design_;
  const Subject no_subject_{};
  const Subject& subject_;
  ProductWords product_;
  bool is_complete_;  // This version has evaluated the design, so a missing figure does not exist.
};

}  // namespace

std::string failing_said(const LossOutcome& loss, std::string_view verb) {
  constexpr double all = 0.995, hardly_any = 0.005;
  const std::string time = (loss.is_lower_bound ? "over " : "") + time_said(loss.seconds);
  // Clients that retry wait in most rows of a table. With these causes, the longer words would wrap them.
  const bool is_retried = loss.cause == words_of(FailureCause::keep_alive).name || loss.cause == words_of(FailureCause::in_sync_set).name;
  if (loss.share <= 0) return "none" + std::string(verb) + (loss.seconds > 0 ? (is_retried ? "; wait " : ", but wait ") + time : "");
  return (loss.share >= all ? "all" : loss.share < hardly_any ? "< 1 %" : fixed(100 * loss.share, 0) + " %") + std::string(verb) + " for " + time;
}

std::string workers_said(const LossOutcome& loss) {
  if (loss.worker_wait_s <= loss.seconds) return {};
  const std::string share = loss.worker_share < 0.005 ? "< 1" : fixed(100 * loss.worker_share, 0);
  return share + " % of job workers stall for " + (loss.may_workers_wait_longer ? "over " : "") + time_said(loss.worker_wait_s);
}

std::string lost_said(const LossOutcome& loss) {
  if (std::isfinite(loss.lost_s)) return loss.lost_s > 0 ? "up to " + time_said(loss.lost_s) : "none";
  return loss.reason.empty() ? "all" : loss.reason == "possibly" ? "up to all" : "all, " + loss.reason;
}

std::string data_lost_in(const LossOutcome& loss) { return loss.reason == "possibly" ? "all data can be lost" : lost_work_said(loss.lost_s); }

std::string Score::note() const {
  if (!words.text.starts_with(text)) return words;
  return words.text.substr(std::min(words.text.size(), words.text.find_first_not_of(":;,. ", text.size())));
}

Scorecard scorecard_of(ScoredDesign design) {
  if (design.subject != nullptr && table_words(*design.subject).has_own_sites) design.places = own_places;
  const Scorer scorer(design);
  Scorecard card;
  card.reserve(score_rows().size());
  for (const ScoreRow& row : score_rows()) card.push_back(scorer.score(row));
  scorer.join_halls(card);
  return card;
}

const Metric* worst_of(const Metrics& metrics, std::string_view name) {
  if (const Metric* own = find(metrics, name)) return own;
  const Metric* worst = nullptr;
  for (const Metric& metric : metrics) {
    if (!metric.name.ends_with(name) || without_cluster(metric) != name) continue;
    const KnownMetric* known = known_metric(name);
    const double sign = known != nullptr && known->better == Better::higher ? -1 : 1;
    const auto badness = [&](const Metric& one) {
      if (is_withheld(one)) return without_end;
      if (!one.value && !one.low && one.high && sign < 0) return sign * *one.high;
      if (is_bound(one) && one.low && !is_unbounded(one)) return sign * *one.low;
      return one.value ? sign * *one.value : is_unbounded(one) && (one.low || name.starts_with("latency.")) ? without_end : -without_end;
    };
    if (worst == nullptr || badness(metric) > badness(*worst)) worst = &metric;
  }
  return worst;
}

const Metric* metric_of(const ScoreRow& row, const Metrics& metrics, std::string_view cluster) {
  static const Metric nothing_left{.name = named::throughput_zone_lost, .value = 0, .low = 0, .high = 0, .unit = "1/s", .method = {}, .exact = true};
  if (is_lost_with_zone(row, metrics, cluster)) return &nothing_left;
  const auto called = [&](const std::string& name) { return cluster.empty() ? worst_of(metrics, name) : find(metrics, in_cluster(cluster, name)); };
  const Metric* own = called(row.metric);
  // The result of a sweep stores no latency of a design that never carries its load.
  static const Metric overloaded{.name = named::latency_p99, .value = {}, .low = {}, .high = {}, .unit = "s", .method = {}};
  if (const Metric* met = row.metric == named::latency_p99 ? called(named::demand_met) : nullptr; own == nullptr && met != nullptr && met->value == 0.0)
    return &overloaded;
  return own != nullptr ? own : find(metrics, row.metric);  // Costs belong to the whole scenario.
}

std::optional<LossOutcome> outcome_of(const ScoreRow& row, const Metrics& metrics, std::string_view cluster) {
  std::optional<LossOutcome> worst;
  for (const Metric& metric : metrics) {
    if (!metric.name.ends_with(row.metric) || (!cluster.empty() && metric.name != in_cluster(cluster, row.metric))) continue;
    std::optional<LossOutcome> one = outcome_in(row.loss.value(), metric, metrics);
    if (!one) continue;
    if (!worst || one->share * one->seconds > worst->share * worst->seconds) std::swap(worst, one);
    if (!one || one->lost_s <= worst->lost_s) continue;
    worst->lost_s = one->lost_s;
    worst->reason = one->reason;
  }
  return worst;
}

std::string figure_text(const Metric& metric, const Subject::Cluster& cluster) {
  const KnownMetric* known = known_metric(metric);
  if (is_unbounded(metric)) return metric.low ? "all data" : without_cluster(metric).starts_with("latency.") ? "overloaded" : "";
  if (!has_figure(metric) || known == nullptr) return {};
  const bool is_upper = !metric.value && metric.high && (!metric.low || known->better == Better::lower);
  const double value = metric.value.value_or(is_upper ? metric.high.value_or(0) : metric.low.value_or(0));
  const std::string bound = metric.value ? "" : is_upper ? "at most " : "at least ";
  if (known->name == named::tolerated) return tolerated_said(value, cluster);
  switch (known->quantity) {
    case Quantity::uptime: return availability_said(metric);
    case Quantity::per_year: return bound + frequency_said(value);
    case Quantity::byte_rate: return bound + carried_said(value, 1);
    case Quantity::rate: return bound + load_said(value, cluster.command_bytes, cluster.commands);
    case Quantity::money: return bound + money_said(value, metric.unit.substr(0, metric.unit.find('/')));
    case Quantity::duration: return bound + (value == 0 ? "0 s" : time_said(value));
    default: return cells(metric).value;
  }
}

std::string with_nouns(std::string_view text, const ProductWords& product, const PlaceWords& places) {
  std::string words = product.say(text);
  for (const auto& [mark, noun] : {std::pair<std::string_view, const char*>{"{zone}", places.zone}, {"{region}", places.region}})
    if (const std::size_t at = words.find(mark); at != std::string::npos) words.replace(at, mark.size(), noun);
  return words;
}

}  // namespace nines::analysis
