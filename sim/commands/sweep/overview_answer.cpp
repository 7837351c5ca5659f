// The lines of a sweep's short answer: which design to take, and where the choice changes. design_table.hpp makes the table below them.
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "sim/commands/sweep/overview.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/figures/machine_notes.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/explain/improve.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/shortlists.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios {
namespace {

bool has_unknown_machines(const Space& space, std::uint64_t point) {
  const std::optional<Scenario> scenario = space.without_trace(point).value_or(std::nullopt);
  return scenario && std::ranges::any_of(scenario->topology.pools, has_unknown_type);
}

// Two best points whose conditions differ only by one step along `axis`, and whose choices differ.
struct ChangeOfChoice {
  std::uint64_t before = 0, after = 0;
};

// The design of a best point. Absent if it is ruled out.
using ChoiceAt = std::function<std::optional<std::uint64_t>(std::uint64_t)>;

std::vector<ChangeOfChoice> changes_along(const Space& space, const std::map<std::uint64_t, std::uint64_t>& best, std::size_t axis, const ChoiceAt& choice_at) {
  std::uint64_t stride = 1;
  for (std::size_t later = axis + 1; later < space.dimensions().size(); ++later) stride *= space.dimensions()[later].labels.size();
  std::vector<ChangeOfChoice> changes;
  std::map<std::uint64_t, std::uint64_t> latest;  // The last best point for each value of the other conditions.
  for (const auto& [conditions, point] : best) {
    const std::uint64_t others = conditions - conditions / stride % space.dimensions()[axis].labels.size() * stride;
    const std::uint64_t before = std::exchange(latest.try_emplace(others, point).first->second, point);
    if (choice_at(before) != choice_at(point)) changes.push_back({before, point});
  }
  return changes;
}

}  // namespace

// Only an axis can change what a bill covers, so the rivals are the designs that differ in one axis.
std::string Overview::unequal_bills_said(std::uint64_t cheapest) const {
  const auto bill_at = [&](std::uint64_t point) -> Result<Priced> {
    const bool is_rival = std::ranges::binary_search(points_, point, {}, &Figures::point) && figures_at(point).verdict <= analysis::DesignVerdict::Kind::undecided;
    const std::optional<Scenario> scenario = is_rival ? space_->without_trace(point).value_or(std::nullopt) : std::nullopt;
    return scenario ? bill_of(*scenario) : fail(Place{}, "no rival");
  };
  const Result<Priced> own = bill_at(cheapest);
  for (std::size_t axis = 0; own && axis < space_->dimensions().size(); ++axis) {
    if (space_->dimensions()[axis].is_condition) continue;
    for (const std::uint64_t point : line_through(*space_, cheapest, axis)) {
      if (point == cheapest) continue;
      const Result<Priced> rival = bill_at(point);
      if (const auto items = rival ? unbilled_items(*own, *rival) : std::vector<std::string>(); !items.empty())
        return fmt::format("The bill of '{}' leaves out {}, so no design is recommended. Describe the same items in each design.",
                           AxisWords(*space_).design(cheapest), analysis::listed(items));
    }
  }
  return {};
}

void Overview::add_changes(analysis::ShortAnswer& answer) const {
  constexpr std::size_t most_changes = 5;
  const AxisWords words(*space_);
  const std::uint64_t first = best_.begin()->second;
  const ChoiceAt choice_at = [&](std::uint64_t point) {
    return figures_at(point).has_failed ? std::nullopt : std::optional(parts_of(*space_, point).design);
  };
  const auto is_open = [&](std::uint64_t point) {
    const Figures& figures = figures_at(point);
    return !figures.has_figures || figures.verdict == analysis::DesignVerdict::Kind::undecided;
  };
  const auto design_at = [&](std::uint64_t point) { return words.design(point) + (is_open(point) ? " (undecided)" : ""); };
  const auto add = [&](const char* label, std::uint64_t point, const std::string& choice) {
    if (choice_at(point))
      answer.lines.push_back({label, choice + but_less_safe(point)});
    else
      answer.lines.push_back({label, "at " + words.conditions(point) + " no design fits", analysis::AnswerLine::Mark::bad});
  };
  for (std::size_t axis = 0; axis < space_->dimensions().size(); ++axis) {
    if (!space_->dimensions()[axis].is_condition) continue;
    const std::vector<ChangeOfChoice> changes = changes_along(*space_, best_, axis, choice_at);
    if (changes.empty()) continue;
    add("Choice", first, design_at(first) + " at " + words.conditions(first));
    for (const auto& [before, after] : std::span(changes).first(std::min(most_changes, changes.size()))) {
      const auto value_at = [&](std::uint64_t point) { return analysis::plain(words.value(axis, space_->coordinates(point)[axis])); };
      const std::string step = fmt::format("{} goes from {} to {}", analysis::plain(words.title(axis)), value_at(before), value_at(after));
      const std::string others = words.conditions(after, axis);
      add("Changes", after, fmt::format("to {} when {}{}", design_at(after), step, others.empty() ? "" : ", with " + others));
    }
    if (changes.size() > most_changes) answer.lines.push_back({"Changes", analysis::counted(changes.size() - most_changes, "more times")});
    return;
  }
  const auto is_same = [&](const auto& best) { return choice_at(best.second) == choice_at(first); };
  if (!std::all_of(best_.begin(), best_.end(), is_same)) return;
  if (!choice_at(first)) return answer.lines.push_back({"Choice", "no design fits under any condition", analysis::AnswerLine::Mark::bad});
  const auto open = std::ranges::find_if(best_, [&](const auto& best) { return is_open(best.second); });
  const std::string but = best_gives_up();
  answer.lines.push_back({"Choice", design_at(open != best_.end() ? open->second : first) + " under all conditions" + (but.empty() ? "" : ". However, " + but)});
}

bool Overview::is_down_less(const Figures& one, const Figures& other) {
  return analysis::score_row_of(analysis::named::uptime_all)->matters.is_exceeded(60 * one.downtime / seconds(year), 60 * other.downtime / seconds(year)) &&
         fewer_minutes(other, one).low.value_or(0) > 0;
}

std::optional<Overview::Extremes> Overview::find_extremes() const {
  if (pick_ || best_.size() != 1 || !one_currency_ || !unequal_bills_.empty()) return std::nullopt;
  std::vector<const Figures*> all = comparable();
  std::erase_if(all, [](const Figures* figures) { return figures->verdict != analysis::DesignVerdict::Kind::met || figures->is_passed_over; });
  if (all.size() < 2) return std::nullopt;
  std::ranges::sort(all, {}, [](const Figures* one) { return std::tuple(analysis::printed_cost(one->cost), one->downtime, one->point); });
  const Figures* least = *std::ranges::min_element(all, {}, &Figures::downtime);
  least = *std::ranges::find_if(all, [&](const Figures* figures) { return !is_down_less(*least, *figures); });
  const Figures* cheapest = all.front();
  return Extremes{std::move(all), cheapest, least};
}

std::vector<analysis::AnswerLine> Overview::extremes() const {
  const std::optional<Extremes> found = find_extremes();
  if (!found) return {};
  const std::vector<const Figures*>& all = found->all;
  const Figures &cheapest = *found->cheapest, &least = *found->least_down;
  const auto price = [](const Figures& figures) { return analysis::printed_cost(figures.cost); };
  const auto down = [](const Figures& figures) { return analysis::time_said(60 * figures.downtime); };
  const auto money = [&](double amount) { return analysis::money_said(amount, money_.substr(0, money_.find('/'))) + " a month"; };
  const AxisWords words(*space_);
  if (price(cheapest) == price(*all.back())) {
    const auto alike = static_cast<std::size_t>(std::ranges::count_if(all, [&](const Figures* other) { return !is_down_less(cheapest, *other); }));
    const std::string others = alike > 1 ? fmt::format(" ({} of the {} designs have about the same downtime)", alike, all.size()) : "";
    const Figures& most = **std::ranges::max_element(all, {}, &Figures::downtime);
    const bool are_far_apart = most.downtime > 2 * cheapest.downtime + 1;  // In minutes a year.
    if (alike == all.size() && are_far_apart)
      return {{"Cost", money(cheapest.cost) + " for each design"},
              {"Least downtime", fmt::format("too uncertain to tell, at {} to {} a year. Simulate more replications", down(cheapest), down(most))}};
    return {{"Cost", money(cheapest.cost) + " for each design"},
            {"Least downtime", alike == all.size()
                                   ? fmt::format("all have about {} a year", down(cheapest))
                                   : fmt::format("{}: {} a year{}{}", words.design(cheapest.point), down(cheapest), others, but_less_safe(cheapest.point))}};
  }
  return {{price(cheapest) == price(*all[1]) ? "Lowest price" : "Cheapest",
           fmt::format("{}: {}, {} of downtime a year{}", words.design(cheapest.point), money(cheapest.cost), down(cheapest), but_less_safe(cheapest.point))},
          {"Least downtime", &least == &cheapest ? std::string("the same design. Paying more buys ") + (less_safe_.contains(least.point) ? "safety, but " : "") + "hardly any uptime"
                                                 : fmt::format("{}: {} a year, for {} more{}", words.design(least.point), down(least),
                                                               money(price(least) - price(cheapest)), but_less_safe(least.point))}};
}

std::optional<std::uint64_t> Overview::safer_than(std::uint64_t point) const {
  return less_safe_.contains(point) ? std::optional(less_safe_.at(point).first) : std::nullopt;
}

std::string Overview::gives_up(std::uint64_t point) const {
  if (!less_safe_.contains(point)) return {};
  const auto& [rival, clauses] = less_safe_.at(point);
  return "less safe than '" + AxisWords(*space_).design(rival) + "'. " + analysis::reworded(clauses, product_words(*space_, rival));
}

std::string Overview::pick_gives_up() const { return pick_ ? gives_up(pick_->point) : ""; }

std::string Overview::best_gives_up() const {
  const auto first = std::ranges::find_if(best_, [&](const auto& best) { return less_safe_.contains(best.second); });
  if (first == best_.end() || !has_conditions()) return {};
  const AxisWords words(*space_);
  return fmt::format("at {}, {} is {}", words.conditions(first->second), words.design(first->second), gives_up(first->second));
}

std::string Overview::but_less_safe(std::uint64_t point) const { return less_safe_.contains(point) ? ". However, it is " + gives_up(point) : ""; }

void Overview::add_open_rankings(analysis::ShortAnswer& answer) const {
  for (std::size_t i = 1; i < ranked_.size(); ++i)
    analysis::add_line({"Uncertain", open_ranking_said(*space_, ranked_.front().first, ranked_.front().second, ranked_[i].first, ranked_[i].second)},
                       answer.lines);
}

void Overview::add_total(analysis::ShortAnswer& answer) const {
  const Figures& picked = figures_at(pick_.value().point);
  analysis::add_line(analysis::total_line(pick_.value().metrics), answer.lines);
  const auto scenario = space_->without_trace(picked.point);
  const double hourly = scenario && *scenario ? hourly_cost_of(**scenario).value_or(0) : 0;
  const auto sets_coverage = [](const Dimension& axis) { return axis.name.ends_with("coverage"); };
  if (hourly > 0 && !scenario.value().value().costs.staff && std::ranges::any_of(space_->dimensions(), sets_coverage))
    answer.alarms.push_back(unpriced_on_call());
  if (hourly <= 0 || best_.size() > 1 || designs_ < 2) return;  // With conditions, the answer says where the choice changes.
  if (outranked_) return;                                       // Safety has decided, not the cost of downtime.
  const auto line_of = [&](const Figures& one) { return analysis::CostLine{12 * one.cost, static_cast<double>(one.failures_cost) / hourly}; };
  std::vector<analysis::CostLine> rivals;
  std::vector<std::uint64_t> points;
  for (const Figures& one : points_) {
    if (one.verdict != analysis::DesignVerdict::Kind::met || one.is_passed_over) continue;
    rivals.push_back(line_of(one));
    points.push_back(one.point);
  }
  const auto design_at = [&](std::size_t i) { return AxisWords(*space_).design(points[i]); };
  answer.lines.push_back({"Break-even", break_even_said(break_evens(line_of(picked), rivals), design_at, money_.substr(0, money_.find('/')))});
}

void Overview::add_pick(analysis::ShortAnswer& answer) const {
  // The board names no choice between conditions.
  const auto topic = has_conditions() ? analysis::AnswerLine::Topic::other : analysis::AnswerLine::Topic::choice;
  if (!pick_) {
    for (analysis::AnswerLine& line : extremes()) answer.lines.emplace_back(std::move(line)).topic = topic;
    add_open_rankings(answer);
    const std::string least = has_conditions() ? "the one with the least downtime; " : "";
    answer.lines.push_back({.figure = "Best design", .words = least + "add 'expect:' to get the cheapest one that is good enough", .topic = topic});
    return;
  }
  const bool is_priced = one_currency_ && std::isfinite(pick_->cost);
  std::vector<std::string> figures;
  const analysis::AnswerLine whole = analysis::whole_line(pick_->metrics);
  if (std::isfinite(pick_->downtime) && whole.words.empty()) figures.push_back(analysis::time_said(60 * pick_->downtime) + " of downtime a year");
  if (is_priced) figures.push_back(analysis::money_said(pick_->cost, money_.substr(0, money_.find('/'))) + " a month");
  const std::string where = has_conditions() ? " under all conditions" : "";
  const bool is_met = figures_at(pick_->point).verdict == analysis::DesignVerdict::Kind::met && pick_->missed.empty() && !depends_on_unread_;
  const bool names_flaws = good_but_flawed_ > 0;
  const Reason why = reason();
  const std::string design = AxisWords(*space_).design(pick_->point);
  std::string words = why.is_price || design.empty() ? why.words : design + ": " + why.words;
  if (!is_met) {
    const char* none = open_ > 0     ? "It is undecided whether a design meets every expectation"
                       : names_flaws ? "No design that works and is supported meets every expectation"
                                     : "No design meets every expectation";
    answer.alarms.push_back(none + where + '.');
  }
  if (!figures.empty()) words += fmt::format("; {}{}", has_conditions() ? "at worst " : "", fmt::join(figures, ", "));
  answer.lines.push_back({!is_met ? "Closest" : has_conditions() ? "Safe choice" : "Best design", words + but_less_safe(pick_->point)});
  answer.lines.back().topic = topic;
  analysis::add_line(whole, answer.lines);
  if (is_by_total() && is_met) add_total(answer);
  std::string options;  // A short name is no key of a file.
  for (const Setting& setting : design_settings(*space_, pick_->point)) {
    if (is_short_name(setting.path))
      options += (options.empty() ? "--set " : " --set ") + setting.path + '=' + setting.value;
    else
      answer.lines.push_back({.figure = "Setting", .words = analysis::plain(as_written(setting)), .topic = analysis::AnswerLine::Topic::setting});
  }
  analysis::add_line({"Run with", analysis::plain(options)}, answer.lines);
  const std::string at = has_conditions() ? " at " + AxisWords(*space_).conditions(pick_->point) : "";
  for (const analysis::Expectation& missed : pick_->missed) {
    const bool has_failed = missed.verdict == analysis::Verdict::failed;
    answer.lines.push_back({has_failed ? "Not met" : "Undecided", analysis::plain(missed.text + at + " (" + missed.because + ')'),
                            has_failed ? analysis::AnswerLine::Mark::bad : analysis::AnswerLine::Mark::open});
  }
  add_open_rankings(answer);
}

// The alarms of the pick come first of all. Of other points, the first alarm of each kind gets a line, and a warning shares it with the others of its point.
void Overview::add_alarms(analysis::ShortAnswer& answer) const {
  if (!one_currency_)
    answer.alarms.emplace_back("The designs have prices in different currencies, so their costs are not compared. Add --currency to convert them.");
  if (pick_)
    for (const analysis::Alarm& alarm : pick_->alarms) answer.alarms.push_back(alarm.text);
  const AxisWords words(*space_);
  std::set<analysis::Alarm::Kind> told;
  // A warning that the pick has too is printed already.
  auto alarms = alarms_;
  std::erase_if(alarms, [&](const auto& one) {
    return pick_ && one.second.kind == analysis::Alarm::Kind::warning &&
           std::find(pick_->alarms.begin(), pick_->alarms.end(), one.second) != pick_->alarms.end();
  });
  for (const auto& [point, alarm] : alarms) {
    const auto is_of_kind = [&, kind = alarm.kind](const auto& other) { return other.second.kind == kind && !(pick_ && pick_->point == other.first); };
    if ((pick_ && pick_->point == point) || !told.insert(alarm.kind).second) continue;
    std::vector<std::string> own;
    for (const auto& other : alarms)
      if (other.first == point && other.second.kind == alarm.kind && (own.empty() || alarm.kind == analysis::Alarm::Kind::warning))
        own.push_back(analysis::plain(other.second.text));
    const auto others = static_cast<std::uint64_t>(std::count_if(alarms.begin(), alarms.end(), is_of_kind)) - own.size();
    std::string place = words.design(point);
    if (const std::string conditions = words.conditions(point); !conditions.empty()) place += (place.empty() ? "" : ", ") + conditions;
    std::string text = fmt::format("With {}: {}", place, fmt::join(own, " "));
    if (others > 0)
      text += fmt::format(" ({}{} of this kind)", alarms_.size() == most_missed ? "at least " : "", analysis::counted(others, "more alarms"));
    // A board says why a design is ruled out, but not why it has no figures.
    const bool lacks_figures =
        alarm.kind == analysis::Alarm::Kind::unsolved || (alarm.kind == analysis::Alarm::Kind::unsupported && has_unknown_machines(*space_, point));
    const auto topic = lacks_figures ? analysis::AnswerLine::Topic::other : analysis::AnswerLine::Topic::other_design;
    if (pick_)
      answer.lines.push_back({"Alarm", std::move(text), analysis::AnswerLine::Mark::open, topic});
    else
      answer.alarms.push_back(std::move(text));
  }
}

analysis::ShortAnswer Overview::answer(const std::string& name) const {
  analysis::ShortAnswer answer;
  answer.title = "Sweep: " + analysis::plain(name) + ", " + analysis::counted(designs_, "designs");
  if (best_.size() > 1)
    answer.title += has_conditions() ? " under " + analysis::counted(best_.size(), "conditions") : ", " + analysis::counted(best_.size(), "repeats");
  answer.alarms = left_out_said(scope().left_out);
  const bool works_nowhere = !pick_ && verdict_of_fit() == analysis::Verdict::failed;
  if (works_nowhere) answer.alarms.push_back(fmt::format("No design works and is supported{}.", has_conditions() ? " under all conditions" : ""));
  if (has_conditions() && designs_ > 1 && unequal_bills_.empty()) add_changes(answer);
  if (points_.empty()) answer.alarms.emplace_back("No design is left, because 'where' or --only excludes them all.");
  if (pick_ || (lines_.empty() && good_ > 1 && !works_nowhere && unequal_bills_.empty())) add_pick(answer);
  add_alarms(answer);
  return answer;
}

}  // namespace nines::scenarios
