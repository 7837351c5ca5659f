#include "sim/commands/sweep/overview.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <tuple>
#include <utility>

#include "analysis/choose/pareto.hpp"
#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/ties.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/hash.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/metric_columns.hpp"
#include "sim/commands/sweep/shortlists.hpp"
#include "sim/commands/sweep/standings.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::Verdict;

constexpr double none = std::numeric_limits<double>::quiet_NaN();
constexpr std::size_t most_kinds_of_warnings = 8;

std::uint64_t hash_of(const std::string& text) {
  Hash hash;
  for (const char c : text) hash.add(static_cast<std::uint64_t>(static_cast<unsigned char>(c)));
  return hash.value();
}

double or_worst(double value) { return std::isfinite(value) ? value : std::numeric_limits<double>::infinity(); }

bool is_missed(const analysis::Expectation& line) { return line.verdict != Verdict::passed; }

}  // namespace

// How a design does at one point, or at the worst of its points.
struct Overview::Standing {
  bool lacks_figures = false;
  std::uint64_t unmet = 0;  // The conditions under which its verdict is not "met".
  analysis::DesignRank rank{};

  bool operator<(const Standing& other) const {
    return std::tie(lacks_figures, unmet, rank) < std::tie(other.lacks_figures, other.unmet, other.rank);
  }
};

Overview::Standing Overview::standing_of(const Figures& figures) const {
  const analysis::Aims aims = aims_at(figures);
  // A design on an unknown machine has no throughput, and never comes closest.
  const bool has_unknown_size = figures.verdict >= analysis::DesignVerdict::Kind::unsupported && !std::isfinite(figures.throughput);
  return {.lacks_figures = !figures.has_figures,
          .unmet = figures.verdict != analysis::DesignVerdict::Kind::met ? 1U : 0U,
          .rank = {.kind = has_unknown_size ? analysis::DesignVerdict::Kind::cannot_work : figures.verdict,
                   .missed = has_unknown_size ? SIZE_MAX : figures.missed,
                   .is_judged = !lines_.empty() || is_by_total(),
                   .cost = or_worst(aims.cost + (is_by_total() ? static_cast<double>(figures.failures_cost) / 12 : 0)),
                   .alarms = figures.alarms,
                   .failed_requests = static_cast<double>(figures.failed_requests),
                   .downtime = or_worst(aims.downtime),
                   .throughput = std::isfinite(figures.throughput) ? figures.throughput : 0}};
}

bool Overview::ranks_before(const Figures& one, const Figures& other) const { return standing_of(one) < standing_of(other); }

bool Overview::ties_with(const Figures& first, const Figures& other) const {
  if (&first == &other || !other.has_figures || !one_currency_ || !std::isfinite(first.cost)) return false;
  const auto by = is_by_total() ? analysis::RankedBy::total : analysis::RankedBy::bill;
  return is_tie(standing_of(first).rank, standing_of(other).rank, by);
}

Overview::Overview(const Space& space)
    : space_(&space), cluster_(varied_cluster(space)), timeouts_(TimeoutAxis::of(space)), traded_(metrics_of_axes(space)) {
  // The downtime includes their effect. Otherwise every longer election timeout would be on the frontier.
  std::erase(traded_, analysis::named::failover_per_year);
}

analysis::Aims Overview::aims_at(const Figures& figures) const {
  return {.cost = one_currency_ ? figures.cost : none,
          .downtime = std::isfinite(figures.downtime) ? figures.downtime : figures.high,
          .quorum_losses = figures.quorum_losses,
          .throughput = figures.throughput};
}

void Overview::add(const Row& row) {
  Figures figures{.point = row.point, .replications = row.replications, .downtime = none, .low = none, .high = none, .nines = none, .cost = none};
  analysis::Metrics of_cluster = cluster_.empty() ? analysis::Metrics() : row.metrics;
  keep_cluster(cluster_, of_cluster);
  const analysis::Metrics& metrics = cluster_.empty() ? row.metrics : of_cluster;
  if (const Metric* down = most_down(metrics)) {
    figures.downtime = down->value.value_or(none);
    figures.low = down->low.value_or(none);
    figures.high = down->high.value_or(none);
  }
  for (const Metric& metric : metrics) {
    if (analysis::without_cluster(metric) == "nines") {
      figures.nines = std::fmin(figures.nines, metric.value.value_or(none));
    } else if (metric.name == analysis::named::cost_month) {
      figures.cost = metric.value.value_or(none);
      if (money_.empty()) money_ = metric.unit;
      if (money_ != metric.unit) one_currency_ = false;
    }
  }
  figures.history = hash_of(row.fingerprint);
  const analysis::Aims aims = aims_of(metrics, traded_);
  if (!traded_.empty()) of_traded_.push_back(aims.others);
  figures.quorum_losses = aims.quorum_losses;
  figures.throughput = aims.throughput;
  figures.missed =
      static_cast<std::uint16_t>(std::min<std::ptrdiff_t>(UINT16_MAX, std::count_if(row.expectations.begin(), row.expectations.end(), is_missed)));
  figures.alarms = static_cast<std::uint8_t>(std::min<std::size_t>(UINT8_MAX, row.alarms.size()));
  figures.has_figures = !row.metrics.empty();
  figures.verdict = analysis::verdict_of(row.expectations, row.alarms).kind;
  figures.failed_requests = static_cast<float>(analysis::failed_requests_of(metrics));
  const Metric* failures = find(metrics, analysis::named::cost_failures_year);
  figures.failures_cost = static_cast<float>(failures == nullptr ? none : failures->value.value_or(failures->high.value_or(none)));
  figures.has_failed = figures.verdict >= analysis::DesignVerdict::Kind::missed;
  points_.push_back(figures);
  ++designs_;
  if (figures.missed == 0) ++good_;
  if (row.metrics.empty()) ++unanswered_;
  if (!row.alarms.empty()) ++alarmed_;
  for (const analysis::Alarm& alarm : row.alarms)
    if (alarms_.size() < most_missed) alarms_.emplace_back(row.point, alarm);
  replications_ += row.replications;
  years_ += row.years;
  if (row.replications == 0 && !row.metrics.empty()) ++solved_;
  for (std::size_t i = 0; i < row.expectations.size(); ++i) {
    const analysis::Expectation& expected = row.expectations[i];
    // If the scenario and its sweep have the same expectation, it counts once for each point.
    const auto is_same = [&](const analysis::Expectation& other) { return other.text == expected.text; };
    if (std::find_if(row.expectations.begin(), row.expectations.end(), is_same) != row.expectations.begin() + static_cast<std::ptrdiff_t>(i))
      continue;
    auto line = i < lines_.size() && lines_[i].text == expected.text
                    ? lines_.begin() + static_cast<std::ptrdiff_t>(i)
                    : std::find_if(lines_.begin(), lines_.end(), [&](const Line& known) { return known.text == expected.text; });
    if (line == lines_.end()) line = lines_.insert(lines_.end(), Line{.text = expected.text});
    ++(expected.verdict == Verdict::passed ? line->passed : expected.verdict == Verdict::failed ? line->failed : line->undecided);
    if (expected.verdict != Verdict::passed && line->missed.size() < most_missed) line->missed.push_back({row.point, expected});
  }
  for (const std::string& warning : row.warnings)
    if (warnings_.contains(warning) || warnings_.size() < most_kinds_of_warnings) ++warnings_[warning];
  if (!row.expectations.empty() && (!pick_ || ranks_before(figures, figures_at(pick_->point)))) take_as_pick(figures, row);
}

void Overview::take_as_pick(const Figures& figures, const Row& row) {
  pick_ = Pick{.point = figures.point, .missed = {}, .downtime = figures.downtime, .cost = figures.cost, .metrics = row.metrics, .alarms = row.alarms};
  std::copy_if(row.expectations.begin(), row.expectations.end(), std::back_inserter(pick_->missed), is_missed);
}

const Overview::Figures& Overview::figures_at(std::uint64_t point) const {
  return *std::lower_bound(points_.begin(), points_.end(), point, [](const Figures& figures, std::uint64_t at) { return figures.point < at; });
}

void Overview::mark_frontier() {
  std::vector<std::uint64_t> points;
  std::vector<analysis::Aims> aims;
  points.reserve(points_.size());
  aims.reserve(points_.size());
  for (const Figures& figures : points_) {
    points.push_back(figures.point);
    aims.push_back(aims_at(figures));
    if (!traded_.empty()) aims.back().others = of_traded_[aims.size() - 1];
    // The verdict is an aim too: a design that is ruled out beats none that can be chosen.
    aims.back().others.back() = figures.verdict == analysis::DesignVerdict::Kind::met ? 0 : 1;
  }
  const std::vector<bool> marks = frontier_of(*space_, points, aims);
  for (std::size_t i = 0; i < marks.size(); ++i) points_[i].is_on_frontier = marks[i] && !points_[i].has_failed;
}

// A metric that is the same for all designs decides nothing, so it is not named.
std::string Overview::aims_said(std::string_view downtime) const {
  std::vector<std::string> words{"cost", std::string(downtime), "quorum losses", "throughput"};
  for (std::size_t i = 0; i < traded_.size(); ++i) {
    const auto differ = [i](const auto& a, const auto& b) { return a.at(i) != b.at(i) && !(std::isnan(a.at(i)) && std::isnan(b.at(i))); };
    if (std::adjacent_find(of_traded_.begin(), of_traded_.end(), differ) != of_traded_.end()) words.push_back(column_called(traded_[i]));
  }
  const auto is_met = [](const Figures& figures) { return figures.verdict == analysis::DesignVerdict::Kind::met; };
  if (std::any_of(points_.begin(), points_.end(), is_met) && !std::all_of(points_.begin(), points_.end(), is_met)) words.emplace_back("verdict");
  return analysis::listed(words);
}

void Overview::choose_timeouts() {
  if (!timeouts_) return;
  std::map<std::uint64_t, std::vector<Figures*>> lines;
  for (Figures& figures : points_)
    if (figures.has_figures && figures.verdict == analysis::DesignVerdict::Kind::met) lines[timeouts_->line_of(figures.point)].push_back(&figures);
  for (const auto& [line, working] : lines) {
    const auto fewest_alarms =
        (*std::min_element(working.begin(), working.end(), [](const Figures* a, const Figures* b) { return a->alarms < b->alarms; }))->alarms;
    std::vector<std::uint64_t> candidates;
    for (const Figures* figures : working)
      if (figures->alarms == fewest_alarms) candidates.push_back(figures->point);
    const Figures &shortest = figures_at(timeouts_->preferred(candidates)), &usual = figures_at(timeouts_->with_default(candidates).value_or(shortest.point));
    const auto gains = [](const char* metric, double is, double was) {
      return is < was && analysis::score_row_of(metric)->matters.is_exceeded(is, was);
    };
    const bool does_gain_matter =
        gains(analysis::named::uptime_all, 60 * shortest.downtime / seconds(year), 60 * usual.downtime / seconds(year)) ||
        gains(analysis::named::requests_succeeded, static_cast<double>(shortest.failed_requests), static_cast<double>(usual.failed_requests));
    for (Figures* figures : working) {
      figures->is_passed_over = figures != (does_gain_matter ? &shortest : &usual);
      figures->is_default_kept = !figures->is_passed_over && figures != &shortest;
    }
  }
}

bool Overview::varies_only_timeout() const {
  return timeouts_ && points_.size() > 1 && std::all_of(points_.begin(), points_.end(), [&](const Figures& figures) {
           return timeouts_->line_of(figures.point) == timeouts_->line_of(points_.front().point);
         });
}

// The best other design that meets every expectation, and costs what the pick costs. Under several conditions, it is compared at those of the pick.
const Overview::Figures* Overview::rival_at_same_price() const {
  const Figures& picked = figures_at(pick_.value().point);
  const auto price = [&](const Figures& figures) { return analysis::printed_cost(standing_of(figures).rank.cost); };
  const std::uint64_t conditions = parts_of(*space_, picked.point).conditions;
  const Figures* rival = nullptr;
  for (const Figures& figures : points_) {
    if (&figures == &picked || !figures.has_figures || figures.verdict != analysis::DesignVerdict::Kind::met || price(figures) != price(picked))
      continue;
    if ((figures.is_passed_over && best_.size() == 1) || parts_of(*space_, figures.point).conditions != conditions) continue;
    if (rival == nullptr || ranks_before(figures, *rival)) rival = &figures;
  }
  return rival;
}

Overview::Reason Overview::reason() const {
  const Figures& picked = figures_at(pick_.value().point);
  if (!pick_.value().missed.empty()) return {"it misses the fewest expectations", true};
  if (picked.verdict == analysis::DesignVerdict::Kind::unsupported) return {"it misses no expectation, but is not supported", true};
  if (picked.verdict != analysis::DesignVerdict::Kind::met) return {"it cannot work either", true};
  const std::string where = has_conditions() ? " under all conditions" : "";
  const auto that = [&](const char* works, const char* meets) {
    if (lines_.empty()) return std::string(" that ") + works;
    return " that " + (good_but_flawed_ > 0 ? works + std::string(" and ") : "") + meets + " every expectation" + where;
  };
  const bool is_priced = one_currency_ && std::isfinite(picked.cost);
  const std::uint64_t rivals = good_ - good_but_flawed_;
  const auto timeout_reason = [&] {
    return picked.is_default_kept ? "the default, because a shorter one gains too little" : timeouts_.value().reason(picked.point);
  };
  if (varies_only_timeout()) return {timeout_reason() + that("works", "meets")};
  if (rivals == 1) {
    const auto costs_otherwise = [&](const Figures& other) { return analysis::printed_cost(other.cost) != analysis::printed_cost(picked.cost); };
    return {"it is the only design" + that("works", "meets"), is_priced && std::any_of(points_.begin(), points_.end(), costs_otherwise)};
  }
  const std::string among = analysis::grouped(rivals) + " designs" + that("work", "meet");
  Reason reason{(is_by_total() ? "it has the lowest yearly total of the "
                 : is_priced   ? "it is the cheapest of the "
                               : "it is the best of the ") +
                    among,
                !is_by_total()};
  if (outranked_) {
    const char* lowest = is_by_total() ? ", it ties for the lowest yearly total" : ", none is cheaper";
    reason = {"among the " + among + lowest + ", and it is safer than " + AxisWords(*space_).design(*outranked_)};
  } else if (const Figures* rival = is_by_total() ? nullptr : rival_at_same_price()) {
    const std::string why = analysis::tie_break_said(standing_of(picked).rank, standing_of(*rival).rank);
    reason = {"among the " + among + (is_priced ? ", none is cheaper, and at this price it " : ", it ") + why};
  }
  const auto is_passed_over_for_pick = [&](const Figures& other) {
    return other.is_passed_over && timeouts_.value().line_of(other.point) == timeouts_.value().line_of(picked.point);
  };
  if (best_.size() == 1 && std::any_of(points_.begin(), points_.end(), is_passed_over_for_pick))
    reason = {reason.words + ". Its election timeout is " + timeout_reason() + " that works"};
  return reason;
}

void Overview::find_best_by_conditions() {
  best_.clear();
  for (const Figures& figures : points_) {
    if (figures.is_passed_over) continue;
    std::uint64_t& best = best_.try_emplace(parts_of(*space_, figures.point).conditions, figures.point).first->second;
    if (best != figures.point && ranks_before(figures, figures_at(best))) best = figures.point;
  }
}

// A design counts by its worst point. It fails under conditions at which `where` leaves it out.
const Overview::Figures* Overview::weigh_designs(Tie& fitting) {
  const auto design_of = [&](const Figures* figures) { return parts_of(*space_, figures->point).design; };
  std::vector<const Figures*> order;
  order.reserve(points_.size());
  for (const Figures& figures : points_) order.push_back(&figures);
  if (best_.size() > 1) std::stable_sort(order.begin(), order.end(), [&](const Figures* a, const Figures* b) { return design_of(a) < design_of(b); });
  const Figures* chosen = nullptr;
  Standing best;
  designs_ = good_ = good_but_flawed_ = open_ = 0;
  for (auto first = order.begin(); first != order.end();) {
    const auto last = std::find_if(first, order.end(), [&](const Figures* figures) { return design_of(figures) != design_of(*first); });
    const Figures* worst = *std::max_element(first, last, [&](const Figures* a, const Figures* b) { return ranks_before(*a, *b); });
    const auto left_out = best_.size() - static_cast<std::size_t>(last - first);
    Standing standing = standing_of(*worst);
    const auto is_unmet = [](const Figures* figures) { return figures->verdict != analysis::DesignVerdict::Kind::met; };
    standing.unmet = left_out + static_cast<std::size_t>(std::count_if(first, last, is_unmet));
    ++designs_;
    if (left_out == 0 && !standing.lacks_figures && std::none_of(first, last, [](const Figures* figures) { return figures->missed > 0; })) {
      ++good_;
      if (standing.unmet > 0) ++good_but_flawed_;
    }
    if (left_out == 0 && std::none_of(first, last, [](const Figures* figures) { return figures->has_failed; })) ++open_;
    const bool is_passed_over = best_.size() == 1 && worst->is_passed_over;
    if (!is_passed_over && standing.unmet == 0) fitting.push_back(worst);
    if (!is_passed_over && (chosen == nullptr || standing < best)) {
      chosen = worst;
      best = standing;
      pick_left_out_ = left_out;
    }
    first = last;
  }
  return chosen;
}

void Overview::choose_pick(const EachRow& rows) {
  Tie fitting;
  const Figures* cheapest = weigh_designs(fitting);
  const Figures* chosen = cheapest == nullptr ? nullptr : safest_at_same_cost(*cheapest, std::move(fitting), rows);
  outranked_.reset();
  unequal_bills_ = chosen == nullptr ? "" : unequal_bills_said(chosen->point);
  if (!unequal_bills_.empty()) return pick_.reset();
  if (cheapest != nullptr && chosen != cheapest) outranked_ = cheapest->point;
  const bool needs_no_expectations = chosen != nullptr && chosen->verdict == analysis::DesignVerdict::Kind::met && (varies_only_timeout() || is_by_total());
  if (chosen == nullptr || !chosen->has_figures || (!pick_ && !needs_no_expectations)) return pick_.reset();
  if (!pick_ || chosen->point != pick_->point)
    rows([&](Row&& row) {
      if (row.point == chosen->point) take_as_pick(*chosen, row);
    });
  if (pick_ && pick_left_out_ > 0)
    pick_->missed.push_back({.text = "all conditions",
                             .verdict = Verdict::failed,
                             .because = "'where' excludes it under " + analysis::counted(pick_left_out_, "conditions")});
}

void Overview::weigh_named_designs(const Shortlists& shortlists, const EachRow& rows) {
  std::vector<std::uint64_t> named, ranked;
  if (pick_) {
    named = {pick_->point};
    if (const Figures* rival = varies_only_timeout() ? nullptr : rival_at_same_price()) ranked = {pick_->point, rival->point};
  } else if (const auto found = find_extremes()) {
    named = {found->cheapest->point, found->least_down->point};
    const auto order = [&](const Figures* one) { return std::pair(!is_down_less(*found->least_down, *one), one->downtime); };
    ranked = {found->least_down->point, (*std::ranges::min_element(found->all, {}, order))->point};
  }
  const auto is_named = [&, varies = has_conditions()](std::uint64_t point) {
    return std::ranges::find(named, point) != named.end() || (varies && is_best(point));
  };
  const auto mark = [&](std::uint64_t point) { std::ranges::lower_bound(points_, point, {}, &Figures::point)->is_on_shortlist = true; };
  for (auto& [point, rival] : shortlists.weigh(is_named, mark)) {
    less_safe_[point] = {rival.point, std::move(rival.clauses)};
    if (!ranked.empty() && ranked.front() == point && ranked.back() != rival.point) ranked.push_back(rival.point);
  }
  for (const std::uint64_t point : ranked)
    if (ranked_.empty() || is_down_less(figures_at(ranked.front()), figures_at(point))) ranked_.emplace_back(point, analysis::Metrics());
  if (ranked_.size() < 2) return;
  rows([&](Row&& row) {
    const auto found = std::ranges::find(ranked_, row.point, &std::pair<std::uint64_t, analysis::Metrics>::first);
    if (found != ranked_.end()) keep_cluster(cluster_, found->second = std::move(row.metrics));
  });
}

void Overview::finish(const EachRow& rows) {
  mark_frontier();
  choose_timeouts();
  find_best_by_conditions();
  choose_pick(rows);
  const auto has_total = [](const Figures& one) { return std::isfinite(one.cost) && std::isfinite(one.failures_cost); };
  const auto lacks_total = [](const Figures& one) { return std::isfinite(one.cost) && !std::isfinite(one.failures_cost) && one.alarms == 0; };
  if (one_currency_ && std::ranges::any_of(points_, has_total) && std::ranges::none_of(points_, lacks_total)) {
    is_by_total_ = true;
    find_best_by_conditions();
    choose_pick(rows);
  }
  depends_on_unread_ = !lines_.empty() && has_unread(scope());
  if (has_conditions()) prefer_safer_best(rows);
  const Shortlists shortlists(*space_, rows, one_currency_ ? Shortlists::Costs::comparable : Shortlists::Costs::in_several_currencies);
  weigh_named_designs(shortlists, rows);
}

bool Overview::is_on_shortlist(std::uint64_t point) const {
  const Figures& figures = figures_at(point);
  return figures.is_on_shortlist || (is_best(point) && figures.has_figures && figures.verdict == analysis::DesignVerdict::Kind::met);
}

bool Overview::is_on_frontier(std::uint64_t point) const { return figures_at(point).is_on_frontier; }

bool Overview::is_best(std::uint64_t point) const {
  if (!has_conditions() || !unequal_bills_.empty()) return pick_ && pick_->point == point;
  const auto best = best_.find(parts_of(*space_, point).conditions);
  return best != best_.end() && best->second == point;
}

bool Overview::has_conditions() const {
  const auto& dimensions = space_->dimensions();
  return best_.size() > 1 &&
         std::any_of(dimensions.begin(), dimensions.end(), [](const Dimension& one) { return one.is_condition && one.name != "repeat"; });
}

Verdict Overview::verdict_of_any() const {
  if (!lines_.empty()) return verdict_of_fit();
  return good_ > 0 ? Verdict::passed : Verdict::undecided;
}

Verdict Overview::verdict_of_fit() const {
  if (good_ > good_but_flawed_) return Verdict::passed;
  return open_ > 0 || points_.empty() ? Verdict::undecided : Verdict::failed;
}

Verdict Overview::verdict_of_obstacles() const {
  const auto has_obstacle = [](const Figures& one) { return one.verdict > analysis::DesignVerdict::Kind::missed; };
  if (std::ranges::any_of(points_, has_obstacle)) return Verdict::failed;
  const auto may_have_one = [](const Figures& one) { return one.verdict == analysis::DesignVerdict::Kind::undecided && one.missed == 0; };
  return unanswered_ > 0 || points_.empty() || std::ranges::any_of(points_, may_have_one) ? Verdict::undecided : Verdict::passed;
}

analysis::VerdictScope Overview::scope() const {
  if (points_.empty()) return {};
  Row row;
  row.point = pick_ ? pick_->point : points_.front().point;
  if (pick_) {
    row.metrics = pick_->metrics;
    row.alarms = pick_->alarms;
  }
  return PointVerdicts(*space_).of(row).scope;
}

Verdict Overview::verdict() const {
  Verdict so_far = unanswered_ > 0 ? Verdict::undecided : Verdict::passed;
  for (const Line& line : lines_) {
    if (line.failed > 0) return Verdict::failed;
    if (line.undecided > 0) so_far = Verdict::undecided;
  }
  return so_far;
}

}  // namespace nines::scenarios
