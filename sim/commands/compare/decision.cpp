#include "sim/commands/compare/decision.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <span>

#include <fmt/format.h>

#include "analysis/report/board/design.hpp"
#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/scorecard/ties.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/compared_board.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/design_scope.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

std::string currency_in(const analysis::Metric& cost) { return cost.unit.substr(0, cost.unit.find('/')); }

// The scenario whose currency the comparison uses: that of the requirements, or the first with a bill. Null if there is none.
const Scenario* payer_of(const std::vector<Side>& sides, const Side* model) {
  const auto has_bill = [](const Side& side) { return side.scenario != nullptr && side.scenario->prices != nullptr; };
  if (model != nullptr && has_bill(*model)) return model->scenario;
  const auto first = std::ranges::find_if(sides, has_bill);
  return first == sides.end() ? nullptr : first->scenario;
}

// Converts the bill and the yearly costs, and notes the rates that it uses. cost.downtime keeps the currency that its scenario gives.
analysis::Metrics in_currency_of(const Scenario* payer, analysis::Metrics metrics, std::map<std::string, double>& rates) {
  for (analysis::Metric& metric : metrics) {
    const analysis::KnownMetric* known = payer == nullptr ? nullptr : analysis::known_metric(metric);
    if (known == nullptr || known->quantity != analysis::Quantity::money || metric.name == analysis::named::cost_downtime) continue;
    const std::string from = currency_in(metric), &to = payer->costs.currency;
    const std::optional<double> rate = rate_to_bill(payer->costs, from);
    if (!rate || from == to) continue;
    metric = rescaled(metric, *rate);
    metric.unit.replace(0, from.size(), to);
    rates[from] = *rate;
  }
  return metrics;
}

JudgedSide judged_side(const Side& side, const Side* model, analysis::Metrics converted) {
  JudgedSide judged{{side.name, std::move(converted), side.alarms}, &side};
  if (side.scenario == nullptr) judged.requirements = side.stored_verdicts;
  for (const analysis::Metric& metric : side.metrics)
    if (analysis::without_cluster(metric) == analysis::named::downtime && (judged.down == nullptr || metric.value > judged.down->value))
      judged.down = &metric;
  const Side* by = has_requirements(side) ? &side : model;
  if (by != nullptr && by != &side && side.scenario != nullptr)  // Another design's requirements may name recoveries that it has not calculated.
    for (const analysis::Metric& metric : named_recoveries(to_world(*side.scenario), metrics_named_by(by->scenario->expect)))
      add_metric(metric, judged.metrics);
  if (by != nullptr && judged.requirements.empty()) judged.requirements = judge(by->scenario->expect, by == &side ? side.metrics : judged.metrics);
  judged.verdict = analysis::verdict_of(judged.requirements, side.alarms);
  if (side.scenario != nullptr) {
    const Scenario& demanding = by != nullptr ? *by->scenario : *side.scenario;
    judged.verdict = with_scope(std::move(judged.verdict), *side.scenario, demanding.expect, side.metrics);
  }
  if (const analysis::Metric* cost = find(judged.metrics, analysis::named::cost_month)) judged.cost = cost->value;
  if (const analysis::Metric* total = find(judged.metrics, analysis::named::cost_total_year); total != nullptr && total->value)
    judged.total = total->value;
  return judged;
}

// A result without its scenario has the terms only in the detail of its metric.
bool have_same_terms(const Side& one, const Side& other) {
  if (one.scenario != nullptr && other.scenario != nullptr) return prices_downtime_alike(*one.scenario, *other.scenario);
  const auto terms = [](const Side& side) {
    const analysis::Metric* failures = find(side.metrics, analysis::named::cost_failures_year);
    return failures == nullptr ? std::string() : failures->detail;
  };
  return terms(one) == terms(other);
}

// Whether all designs have a complete bill, in one currency.
bool have_comparable_bills(const std::vector<JudgedSide>& all) {
  std::set<std::string> units;
  for (const JudgedSide& one : all) {
    if (!one.cost) return false;
    units.insert(find(one.metrics, analysis::named::cost_month)->unit);
  }
  return units.size() == 1;
}

// Only designs that are not ruled out are rivals.
void find_unbilled_items(std::vector<JudgedSide>& all) {
  std::vector<std::pair<JudgedSide*, Priced>> bills;
  for (JudgedSide& one : all) {
    if (one.side->scenario == nullptr || !one.cost || one.verdict.is_ruled_out()) continue;
    if (Result<Priced> priced = bill_of(*one.side->scenario)) bills.emplace_back(&one, std::move(*priced));
  }
  for (const auto& [one, own] : bills)
    for (const auto& rival : bills)
      for (const std::string& item : unbilled_items(own, rival.second))
        if (std::ranges::count(one->unbilled, item) == 0) one->unbilled.push_back(item);
}

// Null if all bills cover the same items.
const JudgedSide* with_smaller_bill(const std::vector<JudgedSide>& all) {
  const auto found = std::ranges::find_if(all, [](const JudgedSide& one) { return !one.unbilled.empty(); });
  return found == all.end() ? nullptr : &*found;
}

bool cost_the_same(const JudgedSide& one, const JudgedSide& other) {
  return analysis::printed_cost(one.cost.value_or(0)) == analysis::printed_cost(other.cost.value_or(0));
}

bool is_surely_down_less(const JudgedSide& one, const JudgedSide& other) {
  return one.down != nullptr && other.down != nullptr && !are_down_alike(*one.down, *other.down) &&
         change_of(*one.side, *other.side, *one.down, *other.down).by.low.value_or(0) > 0;
}

// Absent if only the metrics are known.
std::optional<double> load_of(const JudgedSide& one) {
  if (one.side->scenario == nullptr) return std::nullopt;
  double sum = 0;
  for (const Cluster& cluster : one.side->scenario->clusters) sum += demand_of(cluster);
  return std::round(sum * 1e6);
}

std::optional<std::set<std::string>> requirement_texts(const JudgedSide& one) {
  std::set<std::string> texts;
  for (const analysis::Expectation& line : one.requirements) texts.insert(analysis::requirement_said(line));
  return texts;
}

// Whether all designs for which it is known have the same value.
template <class Value>
bool all_agree(const std::vector<JudgedSide>& all, std::optional<Value> (*value_of)(const JudgedSide&)) {
  std::set<Value> values;
  for (const JudgedSide& one : all)
    if (const auto value = value_of(one)) values.insert(*value);
  return values.size() <= 1;
}

// What the order of the designs can rest on.
struct KnownOfAll {
  bool price = false, total = false, requirements = false;
};

analysis::DesignRank rank_of(const JudgedSide& one, const KnownOfAll& known) {
  const analysis::Metrics& metrics = one.side->metrics;
  const analysis::Metric* healthy = find(metrics, analysis::named::throughput_healthy);
  const bool has_unknown_size = healthy != nullptr && is_withheld(*healthy);  // Such a design never comes closest.
  return {.kind = has_unknown_size ? analysis::DesignVerdict::Kind::cannot_work : one.verdict.kind,
          .missed = has_unknown_size ? SIZE_MAX : one.verdict.missed.size(),
          .is_judged = known.requirements || known.total,
          .cost = known.price ? (known.total ? one.total : one.cost).value_or(0) : 0,
          .alarms = one.side->alarms.size(),
          .failed_requests = analysis::failed_requests_of(metrics),
          .downtime = one.down == nullptr ? infinity : one.down->value.value_or(one.down->high.value_or(infinity)),
          .throughput = healthy == nullptr ? 0 : healthy->value.value_or(0)};
}

// Without requirements, a difference in downtime counts only if it is significant.
void decide_by_downtime(const std::string& among, const KnownOfAll& known, Decision& decision) {
  std::vector<JudgedSide>& all = decision.sides;
  const auto end = std::find_if(all.begin(), all.end(), [](const JudgedSide& one) { return !one.verdict.is_met(); });
  const auto cheapest =
      !known.price ? end : std::min_element(all.begin(), end, [](const JudgedSide& a, const JudgedSide& b) { return a.cost < b.cost; });
  if (cheapest != end && !is_surely_down_less(all.front(), *cheapest)) {
    std::rotate(all.begin(), cheapest, cheapest + 1);
    const bool is_alone = std::none_of(all.begin() + 1, end, [&](const JudgedSide& other) { return cost_the_same(all.front(), other); });
    decision.reason = among + (is_alone ? "is the cheapest" : "costs no more than any other") + ", and no other is measurably more available.";
    return;
  }
  decision.reason = std::string("None of the designs states its requirements.") + (known.price ? " It is not the cheapest." : "");
  decision.kind = !known.price && !is_surely_down_less(all.front(), all[1]) ? Decision::Kind::tie : Decision::Kind::most_available;
}

std::string lowest_total_said(const JudgedSide& first, const JudgedSide& second) {
  const analysis::Metric &one = *find(first.metrics, analysis::named::cost_total_year), &other = *find(second.metrics, analysis::named::cost_total_year);
  // The limits of solved figures are mostly the margin of one approximation, which errs alike for both.
  const bool is_simulated = one.origin == analysis::Origin::simulated || other.origin == analysis::Origin::simulated;
  const bool is_noise = is_simulated && one.high.value_or(infinity) > other.low.value_or(0);
  const bool matters = analysis::score_row_of(analysis::named::cost_month)->matters.is_exceeded(first.total.value(), second.total.value());
  return fmt::format("has the lowest yearly total (the bill plus failed requests). Its total is {}, compared with {} for {}{}.",
                     analysis::total_text(first.metrics), analysis::total_text(second.metrics), second.side->name,
                     !matters   ? ", which is about the same"
                     : is_noise ? ", which is within the simulation's noise"
                                : "");
}

// Empty if a result lacks its scenario.
std::string break_even_of(std::span<const JudgedSide> possible) {
  std::vector<analysis::CostLine> lines;
  for (const JudgedSide& one : possible) {
    const Scenario* scenario = one.side->scenario;
    if (scenario == nullptr) return {};
    lines.push_back({12 * one.cost.value(), charged_hours(scenario, one.metrics).value_or(analysis::Metric{}).value.value_or(0)});
  }
  const auto name_of_side = [&](std::size_t i) { return possible[i].side->name; };
  return break_even_said(break_evens(lines.front(), lines), name_of_side, currency_in(*find(possible.front().metrics, analysis::named::cost_month)));
}

// If a design ties with the first in cost and is safer, it takes its place. Returns whether one has.
bool put_safer_first(const KnownOfAll& known, std::vector<JudgedSide>& all) {
  const auto by = known.total ? analysis::RankedBy::total : analysis::RankedBy::bill;
  std::vector<analysis::DesignStanding> tied;
  for (const JudgedSide& one : all) {
    if (!known.price || !is_tie(rank_of(all.front(), known), rank_of(one, known), by)) break;
    tied.emplace_back(one.side->metrics, one.verdict.kind);
  }
  const auto safest = all.begin() + static_cast<std::ptrdiff_t>(analysis::safest_of(tied));
  std::rotate(all.begin(), safest, safest + 1);
  return safest != all.begin();
}

std::string won_tie_said(const JudgedSide& first, const JudgedSide& second, const KnownOfAll& known) {
  if (!known.total) return "costs no more than any other, and is safer than " + second.side->name + '.';
  return fmt::format("ties for the lowest yearly total, and is safer than {}. The totals are {} and {}.", second.side->name,
                     analysis::total_text(first.metrics), analysis::total_text(second.metrics));
}

// Null unless the first design might only be ahead because nobody has checked whether its history fits its storage.
const JudgedSide* rival_with_checked_storage(const std::vector<JudgedSide>& all) {
  const auto has_cluster = [](const JudgedSide& one, const auto& is_so) {
    return one.side->scenario != nullptr && std::ranges::any_of(one.side->scenario->clusters, is_so);
  };
  if (!has_cluster(all.front(), [](const Cluster& cluster) { return cluster.secondary_storage && !cluster.history; })) return nullptr;
  const auto checked = std::find_if(all.begin() + 1, all.end(), [&](const JudgedSide& one) {
    return one.verdict.is_met() && has_cluster(one, [](const Cluster& cluster) { return cluster.history.has_value(); });
  });
  return checked == all.end() ? nullptr : &*checked;
}

void add_reason(const KnownOfAll& known, Decision& decision) {
  const std::vector<JudgedSide>& all = decision.sides;
  const auto possible = static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [](const JudgedSide& one) { return one.verdict.is_met(); }));
  const std::string among = known.requirements       ? "Among the designs that meet every requirement, it "
                            : possible == all.size() ? "It "
                                                     : "Among the designs that work, it ";
  if (possible == 0) {
    decision.kind = Decision::Kind::none_possible;
    decision.reason = all.front().side->name + " comes closest.";
  } else if (possible == 1) {
    decision.reason = known.requirements ? "It is the only design that works and meets every requirement." : "It is the only design that works as described.";
  } else if (!decision.has_one_load || !decision.has_same_requirements) {
    decision.kind = Decision::Kind::unlike;
    decision.reason = "Each design is judged on its own terms, so none is recommended.";
    if (const JudgedSide* shorter = with_smaller_bill(all))
      decision.reason += fmt::format(" The bill of {} leaves out {}.", shorter->side->name, analysis::listed(shorter->unbilled));
  } else if (const JudgedSide* smaller = with_smaller_bill(all)) {
    decision.kind = Decision::Kind::unlike;
    decision.reason = fmt::format("The bill of {} leaves out {}, so no design is recommended. Describe the same items in each scenario.",
                                  smaller->side->name, analysis::listed(smaller->unbilled));
  } else if (const JudgedSide* checked = rival_with_checked_storage(all)) {
    decision.kind = Decision::Kind::unlike;
    decision.has_same_requirements = false;
    decision.reason = fmt::format("Only {} says how long it keeps its history, so the storage of {} was not checked. None is recommended.",
                                  checked->side->name, all.front().side->name);
  } else if (put_safer_first(known, decision.sides)) {
    decision.reason = among + won_tie_said(all[0], all[1], known);
  } else if (known.total) {
    decision.reason = among + lowest_total_said(all[0], all[1]);
    decision.break_even = break_even_of(std::span(all).first(possible));
  } else if (known.requirements && known.price && cost_the_same(all[0], all[1])) {
    decision.reason = "Among the designs that meet every requirement at the lowest price, it " +
                      analysis::tie_break_said(rank_of(all[0], known), rank_of(all[1], known)) + '.';
  } else if (known.requirements) {
    decision.is_by_price = known.price;
    decision.reason = among + (known.price ? "is the cheapest." : "has the fewest failed requests. The bills cannot be compared.");
  } else {
    decide_by_downtime(among, known, decision);
  }
}

// Appends what the first design gives up against another that is not ruled out.
void add_given_up(Decision& decision) {
  const auto standing_of = [](const JudgedSide& one) { return analysis::DesignStanding(one.side->metrics, one.verdict.kind); };
  std::vector<analysis::DesignStanding> standings;
  for (const JudgedSide& one : decision.sides)
    if (standings.empty() || one.verdict.kind < analysis::DesignVerdict::Kind::missed) standings.push_back(standing_of(one));  // These come first.
  if (const auto rival = analysis::safest_rival(standings.front(), standings))
    decision.reason.insert(decision.reason.size() - 1,
                           ". However, it is " + less_safe_said(standings.front(), standings[*rival], decision.sides[*rival].side->name));
}

}  // namespace

bool are_down_alike(const analysis::Metric& one, const analysis::Metric& other) {
  return one.value && other.value && analysis::time_said(60 * *one.value) == analysis::time_said(60 * *other.value);
}

bool has_requirements(const Side& side) { return side.scenario != nullptr && !side.scenario->expect.empty(); }

const JudgedSide& Decision::of(const Side& side) const {
  return *std::find_if(sides.begin(), sides.end(), [&](const JudgedSide& one) { return one.side == &side; });
}

std::string Decision::headline(const std::string& first) const {
  if (kind == Kind::recommended || kind == Kind::most_available) return sides.front().standing + ": " + first;
  if (kind == Kind::unlike && has_one_load && has_same_requirements) return analysis::board::unequal_bills_headline;
  if (kind == Kind::unlike) return has_one_load ? "The designs have different requirements" : "The designs have different loads";
  if (kind == Kind::tie) return "No design is measurably the most available";
  if (sides.front().requirements.empty()) return "No design works as described";
  return sides.front().verdict.kind == analysis::DesignVerdict::Kind::undecided ? "No design is certain to meet every requirement" : "No design meets every requirement";
}

Decision decide(const std::vector<Side>& sides) {
  Decision decision;
  if (const auto model = std::find_if(sides.begin(), sides.end(), has_requirements); model != sides.end()) decision.model = &*model;
  std::vector<JudgedSide>& all = decision.sides;
  const Scenario* payer = payer_of(sides, decision.model);
  std::map<std::string, double> rates;
  for (const Side& side : sides) all.push_back(judged_side(side, decision.model, in_currency_of(payer, side.metrics, rates)));
  for (const auto& [from, rate] : rates)
    decision.exchange += fmt::format("{}Prices in {} are converted at {:.4g} {}.", decision.exchange.empty() ? "" : " ", from, rate,
                                     payer != nullptr ? payer->costs.currency : "");
  find_unbilled_items(all);
  decision.has_one_downtime_cost = std::ranges::all_of(sides, [&](const Side& side) { return have_same_terms(side, sides.front()); });
  KnownOfAll known{.price = have_comparable_bills(all),
                   .requirements = std::all_of(all.begin(), all.end(), [](const JudgedSide& one) { return !one.requirements.empty(); })};
  known.total = known.price && with_smaller_bill(all) == nullptr && decision.has_one_downtime_cost &&
                std::all_of(all.begin(), all.end(), [](const JudgedSide& one) { return one.total.has_value(); });
  std::stable_sort(all.begin(), all.end(), [&](const JudgedSide& a, const JudgedSide& b) { return rank_of(a, known) < rank_of(b, known); });
  decision.is_by_total = known.total;
  decision.has_one_load = all_agree(all, load_of);
  decision.has_same_requirements = all_agree(all, requirement_texts);
  add_reason(known, decision);
  using enum Decision::Kind;
  decision.board = std::make_shared<const analysis::board::Board>(compared_board(decision));
  if (decision.kind == recommended || decision.kind == most_available) add_given_up(decision);
  if (decision.kind != tie && decision.kind != unlike)
    all.front().standing = decision.kind == recommended ? "Recommended" : decision.kind == none_possible ? "Closest" : "Most available";
  // The board knows whether the design survives a zone.
  const auto first = std::ranges::find(decision.board->rows, all.front().side->name, &analysis::board::Row::name);
  if (decision.kind == recommended && !first->standing.empty()) all.front().standing = first->standing;
  return decision;
}

}  // namespace nines::scenarios
