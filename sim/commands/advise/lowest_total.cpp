// The part of the search that a cost of downtime adds: from the cheapest design that fits to the one with the lowest yearly total.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/scorecard/ties.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

constexpr double ranking_error = 0.02;  // Of the failed requests: the search samples fewer elections than a full evaluation.

analysis::CostLine cost_line_of(const Candidate& design) { return {12 * design.figures.cost, design.charged_hours}; }

constexpr double widest_tie = 1.011;  // No total that exceeds the lowest by more than this factor ties with it.

bool totals_tie(const Candidate& lowest, const Candidate& other) {
  const auto rank = [](const Candidate& design) { return analysis::DesignRank{.is_judged = true, .cost = design.total / 12}; };
  return is_tie(rank(lowest), rank(other), analysis::RankedBy::total);
}

analysis::DesignStanding standing_in_tie(const Candidate& design, const Needs& needs) {
  return analysis::DesignStanding(scorecard_metrics(design, needs), analysis::DesignVerdict::Kind::met, cluster_of(needs));
}

// The design with the lowest total, unless a safer one ties with it.
std::uint64_t safest_of_lowest(std::vector<Candidate> designs, const Needs& needs) {
  std::ranges::stable_sort(designs, {}, &Candidate::total);
  std::vector<analysis::DesignStanding> tied;
  for (const Candidate& one : designs)
    if (totals_tie(designs.front(), one)) tied.push_back(standing_in_tie(one, needs));
  return designs[analysis::safest_of(tied)].index;
}

// Names what sets the design apart from the choice.
std::string rival_title(const Design& rival, const Design& choice, const Needs& needs) {
  const analysis::ProductWords& words = product_of(needs).words;
  std::string brokers = words.brokers(static_cast<std::size_t>(rival.brokers));
  if (is_one_machine(rival) != is_one_machine(choice) && rival.brokers == 1) return option_title(rival, needs);
  if (rival.site != choice.site) return brokers + ", " + site_words(rival.site);
  if (rival.copies != choice.copies) return analysis::number_of(static_cast<std::size_t>(rival.copies), "replica", "replicas");
  if (rival.brokers != choice.brokers) return brokers;
  if (rival.partitions != choice.partitions) return words.partitions(static_cast<std::size_t>(rival.partitions));
  return rival.disk_gib != choice.disk_gib ? fmt::format("Disks of {} GiB", rival.disk_gib) : rival.machine;
}

std::string option_named(const Alternative& one) { return "the option “" + one.title + "”"; }

}  // namespace

void Adviser::put_total(const Evaluation& solved, Candidate& design) const {
  if (!hourly_) return;
  const analysis::Metric hours = charged_hours(&solved.scenario(), solved.availability()).value_or(analysis::Metric{});
  design.charged_hours = hours.value.value_or(hours.high.value_or(0));
  design.total = cost_line_of(design).total(*hourly_);
}

// Takes the cheapest design of each layout, by rising price, until the bill alone exceeds the best total. A layout that gains nothing over the
// cheaper ones of its family rules out those with even more brokers and partitions.
void Adviser::weigh_dearer_designs() {
  Aim aim = this->aim();
  const double budget = aim.cost;
  std::set<std::size_t> seen{choices_.layout_index(weighed_.front().index)};
  std::map<Judge::Family, double> fewest_hours{{judge_.family_of(weighed_.front().index), weighed_.front().charged_hours}};
  std::map<Judge::Family, std::vector<Arrangement>> useless;
  double best = weighed_.front().total;
  const auto is_open = [&](std::uint64_t design) {
    const Arrangement& own = choices_.layout_of(design);
    const auto is_smaller = [&](const Arrangement& other) { return other.brokers <= own.brokers && other.partitions <= own.partitions; };
    if (seen.contains(choices_.layout_index(design)) || refuted_.contains(design)) return false;
    return std::ranges::none_of(useless[judge_.family_of(design)], is_smaller) && is_allowed(design);
  };
  // The failures without elections are a lower bound that needs no solution.
  const auto may_win = [&](std::uint64_t design) {
    const double least_share = charged_time_of(judge_.of_layout(design).scenario(), choices_.cluster).of(judge_.least_failures(design));
    return 12 * prices_->of(design).cost + hourly_.value() * hours_in_a_year * least_share < widest_tie * best;
  };
  // Checks what needs no solution either.
  Aim unsolved = aim;
  unsolved.uptime = unsolved.promise = 0;
  while (true) {
    aim.cost = unsolved.cost = std::min(budget, widest_tie * best / 12);
    const std::optional<std::uint64_t> next = judge_.cheapest(unsolved, is_open);
    if (!next) return;
    const std::size_t layout = choices_.layout_index(*next);
    const auto has_layout = [&](std::uint64_t design) { return choices_.layout_index(design) == layout && is_open(design); };
    const std::optional<std::uint64_t> design = may_win(*next) ? judge_.cheapest(aim, has_layout) : std::nullopt;
    seen.insert(layout);
    const double hours = design ? weighed_.emplace_back(option(*design)).charged_hours : infinity;
    double& fewest = fewest_hours.try_emplace(judge_.family_of(*next), infinity).first->second;
    if (hours >= (1 - ranking_error) * fewest) useless[judge_.family_of(*next)].push_back(choices_.layout_of(*next));
    fewest = std::min(fewest, hours);
    if (design) best = std::min(best, weighed_.back().total);
  }
}

// Designs that are close get their full evaluation, so that `nines compare` of their files agrees.
std::uint64_t Adviser::lowest_total(std::uint64_t cheapest) {
  if (weighed_.empty()) {
    weighed_.push_back(confirmed(cheapest));
    weigh_dearer_designs();
  }
  std::vector<Candidate> by_total = weighed_;
  std::ranges::stable_sort(by_total, {}, &Candidate::total);
  std::vector<Candidate> close{confirmed(cheapest)};
  double best = close.front().total;
  for (const Candidate& one : by_total) {
    if (cost_line_of(one).total((1 - ranking_error) * hourly_.value()) >= widest_tie * best) continue;
    std::erase(weighed_, one);
    if (!is_confirmed(one.index)) continue;
    weighed_.push_back(confirmed(one.index));
    best = std::min(best, close.emplace_back(weighed_.back()).total);
  }
  return safest_of_lowest(std::move(close), needs_);
}

std::optional<int> Adviser::paying_disk_gib() {
  const bool is_fixed = std::ranges::any_of(needs_.only, [](const std::string& one) { return one.starts_with("disk-size="); });
  const std::optional<std::uint64_t> design = hourly_ && !is_fixed ? choose() : std::nullopt;
  if (!design) return std::nullopt;
  const Candidate choice = confirmed(*design);
  const std::optional<Candidate> larger = with_larger_disks(choice);
  return larger && larger->total < choice.total && larger->figures.cost <= aim().cost ? std::optional(larger->design.disk_gib) : std::nullopt;
}

// Each design that a sentence names is among the options.
Alternative Adviser::listed_rival(Candidate rival, Advice& advice) {
  const auto is_it = [&](const Alternative& one) { return one.candidate == rival && one.candidate.figures.cost == rival.figures.cost; };
  if (const auto known = std::ranges::find_if(advice.alternatives, is_it); known != advice.alternatives.end()) {
    known->is_named = true;
    return *known;
  }
  rival.evaluation = std::make_shared<const Evaluation>(judge_.rank(source_of(needs_, offer_, rival.design, *catalogs_).scenario()));
  return advice.alternatives.emplace_back(Alternative{rival_title(rival.design, advice.choice.value().design, needs_), rival,
                                                      scenario_text(needs_, offer_, rival.design), "", "", Alternative::Kind::break_even});
}

void Adviser::add_break_evens(Advice& advice) {
  const Candidate& choice = advice.choice.value();
  std::vector<Candidate> rivals = weighed_;
  rivals.insert(rivals.end(), with_smaller_disks_.begin(), with_smaller_disks_.end());
  for (const Alternative& one : advice.alternatives)
    if (one.objection.empty()) rivals.push_back(one.candidate);
  for (const Reason& reason : advice.reasons)
    if (reason.row && reason.row->design && reason.row->verdict.is_met()) rivals.push_back(*reason.row->design);
  const auto lowest = std::ranges::min_element(rivals, {}, &Candidate::total);
  const bool is_higher = lowest != rivals.end() && lowest->total < choice.total && totals_tie(*lowest, choice);
  if (is_higher && is_safer(standing_in_tie(choice, needs_), standing_in_tie(*lowest, needs_))) {
    advice.break_even = "the total cost is about the same with " + option_named(listed_rival(*lowest, advice)) + ", but that option is less safe";
    return;
  }
  std::vector<analysis::CostLine> lines(rivals.size());
  std::ranges::transform(rivals, lines.begin(), cost_line_of);
  const analysis::BreakEvens evens = break_evens(cost_line_of(choice), lines);
  for (const std::optional<analysis::BreakEven>& even : {evens.below, evens.above}) {
    if (!even) continue;
    const Alternative rival = listed_rival(rivals[even->rival], advice);
    advice.claims.push_back({Claim::Kind::break_even, option_named(rival), "operations.downtimeCost", even->hourly, offer_.currency + "/h",
                             even->hourly / hourly_.value(), analysis::named::cost_total_year, cost_line_of(choice).total(even->hourly), rival.scenario});
  }
  advice.break_even = break_even_said(
      evens, [&](std::size_t i) { return option_named(listed_rival(rivals[i], advice)); }, offer_.currency);
}

}  // namespace nines::scenarios
