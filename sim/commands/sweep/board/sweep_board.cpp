#include "sim/commands/sweep/board/sweep_board.hpp"

#include <algorithm>
#include <functional>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/board/axis_effects.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/metric_columns.hpp"
#include "sim/run/figures/board_design.hpp"
#include "sim/run/figures/design_scope.hpp"

namespace nines::scenarios::board {
namespace {

// The first few points in an order, out of any number.
class FirstPoints {
 public:
  using Order = std::pair<double, double>;
  explicit FirstPoints(std::size_t most = 1) : most_(most) {}

  void add(Order order, std::uint64_t point) {
    kept_.emplace(order, point);
    if (kept_.size() > most_) kept_.erase(std::prev(kept_.end()));
  }
  void append_to(std::vector<std::uint64_t>& points) const {
    for (const auto& [order, point] : kept_) points.push_back(point);
  }

 private:
  std::size_t most_;
  std::set<std::pair<Order, std::uint64_t>> kept_;
};

class SweepBoard {
 public:
  SweepBoard(const Space& space, const Overview& overview, std::size_t most_rows)
      : space_(space),
        overview_(overview),
        words_(space),
        cluster_(varied_cluster(space)),
        varied_(metrics_of_axes(space)),
        has_conditions_(overview.has_conditions()),
        most_rows_(most_rows),
        shortlist_(most_rows),
        others_(most_rows) {
    const std::vector<Dimension>& all = space.dimensions();
    axes_ =
        !all.empty() && all.back().name == "repeat" && all.back().is_condition ? all.size() - 1 : all.size();
    repeats_ = axes_ < all.size() ? all.back().labels.size() : 1;
    if (overview.pick()) repeat_ = overview.pick()->point % repeats_;
    at_each_value_.resize(axes_);
  }

  analysis::board::Board board(const EachRow& rows) {
    rows([&](Row&& row) { survey(std::move(row)); });
    std::vector<std::uint64_t> named, rest;
    if (overview_.pick()) named.push_back(overview_.pick()->point);
    for (const FirstPoints* first : {&cheapest_possible_, &cheapest_safe_}) first->append_to(named);
    shortlist_.append_to(rest);
    const bool has_shortlist = !rest.empty();
    for (const FirstPoints* first : {&cheapest_, &least_down_, &others_, &dearest_}) first->append_to(rest);
    if (rest.empty()) return {};
    // An axis is explained at the design that a reader is most likely to take.
    const bool is_pick_safe = overview_.pick() && (has_conditions_ || is_pick_safe_);
    const bool has_baseline = !named.empty() && !(has_conditions_ && is_pick_broken_);
    const std::uint64_t anchor = !has_baseline ? rest.front() : is_pick_safe ? named.front() : named.back();
    read(rows, anchor, named, rest);

    const std::vector<AxisEffect> effects = effects_at(anchor);
    std::vector<std::uint64_t> order = named;
    if (has_conditions_) shortlist_.append_to(order);
    for (const AxisEffect& effect : effects)
      if (effect.partner != nullptr && !effect.partner->is_ruled_out())
        order.push_back(effect.partner->point.value());
    shortlist_.append_to(order);
    for (const AxisEffect& effect : effects)
      if (effect.partner != nullptr) order.push_back(effect.partner->point.value());
    const std::size_t relevant = std::set(order.begin(), order.end()).size();
    order.insert(order.end(), rest.begin(), rest.end());

    analysis::board::Question question = question_of(order);
    // A large sweep is not filled up with designs that nobody would choose.
    if (designs_ > rows_of_a_sweep && has_shortlist)
      question.most_rows =
          std::min({most_rows_, relevant + 1, has_conditions_ ? most_rows_ : rows_of_a_large_sweep});
    analysis::board::Board board = board_of(question);
    if (!overview_.unequal_bills().empty()) {
      board.headline = analysis::board::unequal_bills_headline;
      board.sentences = {overview_.unequal_bills()};
    }
    std::vector<AxisEffect> largest_first = effects;
    std::ranges::stable_sort(largest_first, std::greater(), &AxisEffect::weight);
    for (const AxisEffect& effect : largest_first)
      if (!effect.words.empty()) board.effects.push_back(effect.words);
    const auto is_compared = [](const AxisEffect& one) { return one.partner != nullptr; };
    if (!board.effects.empty() && std::ranges::count_if(effects, is_compared) > 1)
      board.effects.back() += " The baseline for these comparisons is '" + read_.at(anchor).label + "'.";
    if (const auto main = std::ranges::max_element(effects, {}, &AxisEffect::weight); main != effects.end())
      board.main_axis = static_cast<std::size_t>(main - effects.begin());
    add_notes(board);
    return board;
  }

 private:
  using Design = analysis::board::Design;

  void survey(Row row) {
    using Kind = analysis::DesignVerdict::Kind;
    if (row.point % repeats_ != repeat_) return;
    keep_cluster(cluster_, row.metrics);
    ++designs_;
    const Kind kind = analysis::verdict_of(row.expectations, row.alarms).kind;
    ++verdicts_[kind];
    const analysis::Aims aims = aims_of(row.metrics);
    const double cost = std::isnan(aims.cost) ? HUGE_VAL : analysis::printed_cost(aims.cost);
    const double down = std::isnan(aims.downtime) ? HUGE_VAL : aims.downtime;
    const FirstPoints::Order by_price{cost, down};
    cheapest_.add(by_price, row.point);
    others_.add({static_cast<double>(kind), cost}, row.point);
    dearest_.add({-cost, down}, row.point);
    const bool is_safe = kind <= Kind::undecided && analysis::board::survives_zone(row.metrics);
    if (has_conditions_ && overview_.is_best(row.point))
      shortlist_.add({kind == Kind::cannot_work ? 1 : 0, 0}, row.point);
    if (!has_conditions_ && overview_.is_on_shortlist(row.point))
      shortlist_.add({is_safe ? 0 : 1, cost}, row.point);
    if (overview_.pick() && overview_.pick()->point == row.point) is_pick_broken_ = kind == Kind::cannot_work;
    if (row.metrics.empty()) return;
    const std::vector<std::size_t> at = space_.coordinates(row.point);
    for (std::size_t axis = 0; axis < axes_; ++axis)
      if (at[axis] < most_points_of_a_line)
        at_each_value_[axis][at[axis]].add({static_cast<double>(kind), cost}, row.point);
    if (kind != Kind::met || has_conditions_) return;
    cheapest_possible_.add(by_price, row.point);
    least_down_.add({down, cost}, row.point);
    if (!is_safe) return;
    cheapest_safe_.add(by_price, row.point);
    is_pick_safe_ = is_pick_safe_ || (overview_.pick() && overview_.pick()->point == row.point);
  }

  // The best design at each other value of an axis. It stands in if the anchor cannot have those values.
  std::vector<std::uint64_t> substitutes(std::uint64_t anchor, std::size_t axis) const {
    std::map<std::size_t, FirstPoints> all = at_each_value_[axis];
    (all[space_.coordinates(anchor)[axis]] = FirstPoints()).add({}, anchor);
    std::vector<std::uint64_t> points;
    for (const auto& [value, first] : all) first.append_to(points);
    return points;
  }

  void read(const EachRow& rows, std::uint64_t anchor, const std::vector<std::uint64_t>& named,
            const std::vector<std::uint64_t>& rest) {
    std::set<std::uint64_t> wanted(named.begin(), named.end());
    wanted.insert(rest.begin(), rest.end());
    for (std::size_t axis = 0; axis < axes_; ++axis)
      for (const auto& points : {line_through(space_, anchor, axis), substitutes(anchor, axis)})
        wanted.insert(points.begin(), points.end());
    rows([&](Row&& row) {
      const std::uint64_t point = row.point;
      if (wanted.contains(point)) read_.emplace(point, design_at(std::move(row)));
    });
  }

  Design design_at(Row row) const {
    std::optional<Scenario> scenario = space_.without_trace(row.point).value_or(std::nullopt);
    analysis::DesignVerdict verdict = analysis::verdict_of(row.expectations, row.alarms);
    analysis::board::Terms terms;
    if (scenario) {
      scenario->trace.reset();  // It is unread, and changes neither the terms nor the capacity.
      verdict = with_scope(with_limits(verdict, scenario->expect), *scenario, scenario->expect, row.metrics);
      terms = board_terms(*scenario, scenario->expect, cluster_);
    }
    Design design =
        design_of(space_.label(row.point), {&row.metrics, verdict, nullptr, cluster_}, terms, varied_);
    if (scenario) design.brokers_per_s = hidden_capacity(*scenario, row.metrics);
    design.point = row.point;
    design.conditions = parts_of(space_, row.point).conditions;
    design.is_on_shortlist = overview_.is_on_shortlist(row.point);
    std::vector<std::string> phrases;
    const std::vector<std::size_t> at = space_.coordinates(row.point);
    for (std::size_t axis = 0; axis < axes_; ++axis) {
      const std::string& value = words_.value(axis, at[axis]);
      design.keys.push_back({value, phrases.emplace_back(key_phrase(words_.title(axis), value))});
    }
    design.label = phrases.empty() ? "the design" : fmt::format("{}", fmt::join(phrases, ", "));
    return design;
  }

  // One for each axis. It has no partner if the axis has only one value with figures.
  std::vector<AxisEffect> effects_at(std::uint64_t anchor) const {
    const auto with_figures = [&](const std::vector<std::uint64_t>& points) {
      std::vector<const Design*> line;
      for (const std::uint64_t point : points)
        if (read_.contains(point) && !read_.at(point).metrics.empty()) line.push_back(&read_.at(point));
      return line;
    };
    std::vector<AxisEffect> all(axes_);
    for (std::size_t axis = 0; axis < axes_ && !read_.at(anchor).metrics.empty(); ++axis) {
      std::vector<const Design*> line = with_figures(line_through(space_, anchor, axis));
      const bool is_own_line = line.size() > 1;
      if (!is_own_line) {
        line = with_figures(substitutes(anchor, axis));
        if (line.size() > 1) all[axis].words = unusable_said(line, read_.at(anchor), axis);
      }
      if (line.size() > 1 && all[axis].words.empty())
        all[axis] = axis_effect(line, read_.at(anchor), varied_);
      if (!is_own_line) all[axis].weight = 0;  // The substitutes differ in other axes too.
    }
    return all;
  }

  analysis::board::Question question_of(const std::vector<std::uint64_t>& order) const {
    analysis::board::Question question{.most_rows = most_rows_, .varied = varied_};
    for (std::size_t axis = 0; axis < axes_; ++axis) question.axes.push_back(words_.title(axis));
    std::set<std::uint64_t> taken;
    for (const std::uint64_t point : order)
      if (taken.insert(point).second) question.designs.push_back(read_.at(point));
    question.others = designs_ - question.designs.size();
    if (overview_.is_by_total()) question.basis = analysis::board::Question::Basis::total;
    if (!overview_.unequal_bills().empty()) question.kind = analysis::board::Question::Kind::unlike;
    if (has_conditions_ || !overview_.pick()) return question;
    question.chosen = 0;
    if (const Overview::Reason reason = overview_.reason(); !reason.is_price)
      question.reason = "Reason: " + reason.words + '.';
    return question;
  }

  // "There are 54 combinations, of which 20 are impossible, 9 are not supported and 3 cannot work."
  std::string counts_said() const {
    using Kind = analysis::DesignVerdict::Kind;
    const std::uint64_t all = space_.points() / repeats_;
    std::vector<std::string> parts;
    const auto add = [&](std::uint64_t count, const char* one, const char* many) {
      if (count > 0) parts.push_back(analysis::grouped(count) + ' ' + (count == 1 ? one : many));
    };
    const auto count_of = [&](Kind kind) { return verdicts_.contains(kind) ? verdicts_.at(kind) : 0; };
    add(all - designs_, "is impossible or excluded", "are impossible or excluded");
    add(count_of(Kind::unsupported), "is not supported", "are not supported");
    add(count_of(Kind::cannot_work), "cannot work", "cannot work");
    // The rows of a small sweep say it themselves.
    if (parts.empty() || (all == designs_ && designs_ <= most_rows_)) return {};
    return fmt::format("There are {} combinations, of which {}.", analysis::grouped(all),
                       analysis::listed(parts));
  }

  // In a product with many groups, `members` adds servers but no voters.
  std::string fixed_replicas_said(const std::vector<std::uint64_t>& points) const {
    if (std::ranges::count(space_.dimensions(), "members", &Dimension::name) == 0) return {};
    std::set<int> servers, replicas;
    for (const std::uint64_t point : points) {
      const std::optional<Scenario> scenario = space_.without_trace(point).value_or(std::nullopt);
      if (!scenario || scenario->clusters.size() != 1) return {};
      servers.insert(scenario->clusters.front().brokers);
      replicas.insert(scenario->clusters.front().replication);
    }
    if (servers.size() < 2 || replicas.size() != 1) return {};
    return fmt::format("The number of replicas stays at {}. To change it too, add --vary replicas=LIST.",
                       *replicas.begin());
  }

  void add_notes(analysis::board::Board& board) const {
    std::vector<std::uint64_t> points(board.rows.size());
    std::ranges::transform(board.rows, points.begin(),
                           [](const analysis::board::Row& row) { return row.point.value(); });
    for (std::string& sentence : chosen_regions_said(space_, points))
      board.notes.push_back(std::move(sentence));
    for (const std::string& note : {fixed_replicas_said(points), counts_said()})
      if (!note.empty()) board.notes.insert(board.notes.begin(), note);
    if (repeats_ > 1)
      board.notes.push_back(fmt::format("The figures come from one of {} repeats.", repeats_));
    if (!cluster_.empty()) board.notes.push_back("The figures refer to cluster " + cluster_ + '.');
    const auto is_chosen = [](const Dimension& axis) { return !axis.is_condition; };
    if (!has_conditions_ || !board.is_judged || std::ranges::none_of(space_.dimensions(), is_chosen)) return;
    for (analysis::board::Row& row : board.rows)
      if (row.verdict == "met" && overview_.is_best(row.point.value())) row.standing = "Best";
    const auto best = std::ranges::find(board.rows, "Best", &analysis::board::Row::standing);
    if (best == board.rows.end()) return;
    std::vector<std::string> conditions;
    std::vector<std::string> choices;
    for (std::size_t axis = 0; axis < axes_; ++axis)
      (space_.dimensions()[axis].is_condition ? conditions : choices)
          .push_back(read_.at(best->point.value()).keys[axis].phrase);
    board.headline = fmt::format("Best at {}: {}", fmt::join(conditions, ", "), fmt::join(choices, ", "));
    board.sentences.emplace_back("The best design under each condition is marked.");
  }

  static constexpr std::size_t rows_of_a_large_sweep = 8;

  const Space& space_;
  const Overview& overview_;
  AxisWords words_;
  std::string cluster_;
  std::vector<std::string> varied_;
  bool has_conditions_, is_pick_safe_ = false, is_pick_broken_ = false;
  std::size_t most_rows_, axes_ = 0;        // Repeats are no axis.
  std::uint64_t repeats_ = 1, repeat_ = 0;  // Only the points of one repeat count.
  std::uint64_t designs_ = 0;
  std::map<analysis::DesignVerdict::Kind, std::uint64_t> verdicts_;
  FirstPoints cheapest_, cheapest_possible_, cheapest_safe_, least_down_, dearest_;
  FirstPoints shortlist_, others_;  // With conditions, the shortlist is the best design under each.
  std::vector<std::map<std::size_t, FirstPoints>> at_each_value_;
  std::map<std::uint64_t, Design> read_;
};

}  // namespace

analysis::board::Board sweep_board(const Space& space, const Overview& overview, const EachRow& rows,
                                   std::size_t most_rows) {
  return SweepBoard(space, overview, most_rows).board(rows);
}

}  // namespace nines::scenarios::board
