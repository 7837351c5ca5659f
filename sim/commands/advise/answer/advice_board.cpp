#include "sim/commands/advise/answer/advice_board.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <string>
#include <vector>

#include "analysis/report/format.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/answer/advice_total.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/board_design.hpp"

namespace nines::scenarios {
namespace {

struct BoardOption {
  std::string title;
  const Candidate* candidate = nullptr;
  analysis::DesignVerdict verdict{};
  bool is_warned_of = false;
};

// The choice comes first. A design that can be had is of more use than one that is ruled out.
std::vector<BoardOption> board_options(const Advice& advice) {
  std::vector<BoardOption> all{{advice.alternatives.front().title, &advice.choice.value(), verdict_of_choice(advice)}};
  const auto add = [&](BoardOption option) {
    const auto is_same = [&](const BoardOption& other) {
      const Candidate &one = *option.candidate, &known = *other.candidate;
      return other.title == option.title || (advice.needs.platforms.empty() && one.design.site.zones() == known.design.site.zones() &&
                                             one.figures.cost == known.figures.cost && one.down_minutes == known.down_minutes);
    };
    if (std::ranges::none_of(all, is_same)) all.push_back(std::move(option));
  };
  const auto add_sites = [&](const auto& is_wanted) {
    for (const Alternative* one : others_by_price(advice))
      if (is_wanted(*one)) add({one->title, &one->candidate, as_required(one->candidate.verdict), !one->objection.empty()});
  };
  const auto add_reasons = [&](const auto& is_wanted) {
    for (const Reason& reason : advice.reasons)
      if (reason.row && reason.row->design && is_wanted(reason)) add({reason.row->title, &*reason.row->design, as_required(reason.row->verdict)});
  };
  add_sites(is_asked_about);
  add_sites([&](const Alternative& one) { return advice.needs.plans_recovery() && is_strategy(one.candidate.design.site, advice.needs); });
  for (const bool is_met : {true, false}) {
    add_reasons([&](const Reason& one) { return !one.options.empty() && one.row->verdict.is_met() == is_met; });
    add_sites([&](const Alternative& one) { return one.candidate.verdict.is_met() == is_met; });
  }
  add_reasons([](const Reason&) { return true; });
  return all;
}

// "A standby" continues a sentence as "a standby". No title begins with a name.
std::string as_label(std::string title, const Needs& needs) {
  title = analysis::uncapitalized(title);
  if (const std::size_t platform = title.rfind(", "); platform != std::string::npos && !needs.platforms.empty()) title.replace(platform, 2, " on ");
  return title;
}

// Whether the board has a design that meets the user's requirements, and is passed over only because it has too few zones.
bool passes_over_layout(const Advice& advice) {
  const auto lacks_only_layout = [&](const BoardOption& one) { return !layout_departure_said(*one.candidate, advice.needs).empty(); };
  return !advice.alternatives.empty() && std::ranges::any_of(board_options(advice), lacks_only_layout);
}

}  // namespace

std::shared_ptr<const analysis::board::Board> advice_board(const Advice& advice) {
  using analysis::board::Question;
  if (!advice.choice || advice.alternatives.empty()) return nullptr;
  const std::vector<BoardOption> options = board_options(advice);
  if (options.size() < 2) return nullptr;
  const Needs& needs = advice.needs;
  const std::string cluster = cluster_of(needs);
  const Scenario& scenario = advice.choice->evaluation->scenario();
  analysis::board::Terms terms = board_terms(scenario, scenario.expect, cluster);
  terms.places = place_words(needs);
  terms.load_per_s = std::max(terms.load_per_s, needs.least_capacity());

  constexpr std::size_t usual_rows = 4, rows_with_recovery = 6;
  Question question{.most_rows = needs.plans_recovery() ? rows_with_recovery : usual_rows, .chosen = 0};
  question.basis = has_totals(advice) ? Question::Basis::total : Question::Basis::price;
  question.reason = reason_for_choice(advice);
  for (const BoardOption& option : options) {
    const bool is_choice = &option == &options.front();
    const analysis::Metrics metrics = is_choice ? advice.report.metrics : scorecard_metrics(*option.candidate, needs);
    auto& design = question.designs.emplace_back(design_of(as_label(option.title, needs), {&metrics, option.verdict, nullptr, cluster}, terms));
    if (option.is_warned_of && option.verdict.is_met()) design.objection = "has a warning";
    design.lacks_only_layout = !is_choice && !layout_departure_said(*option.candidate, needs).empty();
  }
  analysis::board::Board board = board_of(question);
  board.left_out = 0;  // The title says how many designs were searched.
  return std::make_shared<const analysis::board::Board>(std::move(board));
}

std::string reason_for_choice(const Advice& advice) {
  if (!advice.fits || !std::isfinite(advice.choice.value().figures.cost)) return {};
  const Needs& needs = advice.needs;
  std::string words = has_totals(advice) ? "This design meets your requirements. If you include the cost of downtime, it costs at most 1 % more than "
                                           "the cheapest design that meets them"
                      : advice.is_simplest
                          ? "This design meets every requirement. We chose it over a slightly cheaper design (up to 3 % less), because it "
                            "uses fewer machines or spreads them evenly over the zones"
                          : "This is the cheapest design we found that meets every requirement";
  std::vector<std::string> limits;
  if (passes_over_layout(advice)) limits.emplace_back("use at least 3 zones");
  if (!needs.start && !needs.allows_more_regions()) limits.emplace_back("stay in one region");
  if (std::ranges::count(advice.alternatives, Alternative::Kind::tiered, &Alternative::kind) > 0)
    limits.emplace_back("keep the storage of your scenario");
  if (!limits.empty()) words += ". By default, nines recommends only designs that " + analysis::listed(limits);
  words += needs.lasting ? ". Its locations, partitions and replicas also suit year 3." : ".";
  if (analysis::requests_caveat(advice.choice.value().verdict).empty()) return words;
  return words + product_of(needs).words.say(" However, only the {broker}s reach ") + analysis::level_text(needs.asked_uptime()) +
         ". The share of successful requests is lower.";
}

std::string safer_design_said(const Advice& advice, const analysis::board::Board* board) {
  if (board == nullptr || !board->safer_row) return {};
  const std::string& name = board->rows.at(*board->safer_row).name;
  const auto safer = std::ranges::find(advice.alternatives, name, [&](const Alternative& one) { return as_label(one.title, advice.needs); });
  if (safer == advice.alternatives.end() || safer->options.empty()) return "To write the safer design instead, use --zones 3.";
  return "To write the safer design instead, add" + safer->options;
}

std::string standing_of_choice(const Advice& advice, const analysis::board::Board* board) {
  if (!advice.fits) return "Closest";
  if (board == nullptr) return analysis::board::survives_zone(advice.report.metrics) ? "Recommended" : "Cheapest that fits";
  return std::ranges::find(board->rows, as_label(advice.alternatives.front().title, advice.needs), &analysis::board::Row::name)->standing;
}

}  // namespace nines::scenarios
