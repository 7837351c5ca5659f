// Chooses and orders the rows of a board, and puts its parts together.
#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

#include "analysis/report/board/parts.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/report/verdict_scope.hpp"

namespace nines::analysis::board {
namespace {

Shown shown_designs(const Question& question, const Named& named) {
  const auto is_named = [&](const Design& one) {
    return &one == named.first || &one == named.safer || &one == named.cheapest;
  };
  const auto needs = static_cast<std::size_t>(std::ranges::count_if(question.designs, is_named));
  std::size_t room = question.most_rows - std::min(question.most_rows, needs);
  Shown shown;
  for (const Design& design : question.designs) {
    if (!is_named(design) && room == 0) continue;
    if (!is_named(design)) --room;
    shown.push_back(&design);
  }
  if (question.kind == Question::Kind::list) return shown;
  std::ranges::stable_sort(shown, {}, [](const Design* one) {
    return std::tuple(one->conditions, !price_of(*one), currency_of(*one), price_of(*one), one->point);
  });
  return shown;
}

// The positions of its designs in the question.
std::set<std::size_t> shortlist_of(const Question& question) {
  std::set<std::size_t> all;
  Shortlist shortlist;
  for (std::size_t i = 0; i < question.designs.size(); ++i) {
    const Design& design = question.designs[i];
    if (design.is_ruled_out() || design.metrics.empty()) continue;
    if (design.is_on_shortlist.value_or(false)) all.insert(i);
    if (!design.is_on_shortlist && design.standing) shortlist.add(i, *design.standing);
  }
  for (const Shortlist::Entry& entry : shortlist.entries())
    all.insert(entry.designs.begin(), entry.designs.end());
  return all;
}

// A list has the verdict of every design. Other boards remark only on what speaks against one.
std::string remark_on(const Design& design, Question::Kind kind) {
  const DesignVerdict& verdict = design.verdict;
  const bool is_list = kind == Question::Kind::list;
  if (design.has_error) return "✗ error";
  if (design.lacks_only_layout) return "meets your requirements, but we recommend 3 zones";
  if (const std::string objection = objection_to(design); !objection.empty())
    return (design.is_ruled_out() ? "✗ " : "? ") + objection;
  if (design.metrics.empty()) return "no figures";
  if (const std::string caveat = requests_caveat(verdict); !caveat.empty())
    return verdict_text(verdict) + ", but " + caveat;
  if (!verdict.scope.decided_by.empty() && verdict.requirements > 0)
    return verdict_text(verdict) + ", but that depends on an assumption";
  return is_list ? verdict_text(verdict) : "";
}

Row row_of(const Design& design, Question::Kind kind) {
  Row row{
      .name = design.name, .label = design.label, .point = design.point, .remark = remark_on(design, kind)};
  for (const Key& key : design.keys) row.keys.push_back(key.value);
  const bool is_judged = !design.verdict.is_met() || design.verdict.requirements > 0;
  row.verdict = design.has_error ? "error" : is_judged ? key_of(design.verdict.kind) : "not_judged";
  row.is_ruled_out = design.is_ruled_out();
  return row;
}

Metrics metrics_of_row(const Design& design, const Board& board) {
  constexpr std::array always{named::uptime_all, named::downtime_infrastructure, named::downtime_systemic,
                              named::quorum_per_year, named::quorum_systemic};
  Metrics all = design.metrics;
  std::erase_if(all, [&](const Metric& metric) {
    return std::ranges::count(always, metric.name) == 0 &&
           metric.name != in_bytes(named::throughput_healthy) &&
           std::ranges::count(board.columns, metric.name, &Column::metric) == 0;
  });
  return all;
}

// The headline's differences get their steps. Alternatives without axes are weighed against a choice.
const Design* named_base(const Design& design, const Named& named, const Question& question) {
  if (&design == named.safer) return named.first;
  if (&design == named.first) return named.cheapest;
  const bool is_alternative =
      question.chosen && design.keys.empty() && named.first != nullptr && named.safer == nullptr;
  return is_alternative && price_of(*named.first) < price_of(design) ? named.first : nullptr;
}

}  // namespace

Board board_of(const Question& question) {
  const std::vector<Design>& all = question.designs;
  Board board{.axes = question.axes};
  board.is_judged = std::ranges::all_of(
      all, [](const Design& one) { return one.verdict.requirements > 0 || one.has_error; });
  const bool is_choice = question.kind == Question::Kind::choice && !all.empty();
  const auto has_other_conditions = [&](const Design& one) {
    return one.conditions != all.front().conditions;
  };
  const bool has_rivals = all.size() > 1 || question.others > 0 || question.chosen;
  const bool names_one = is_choice && has_rivals && std::ranges::none_of(all, has_other_conditions);
  const Named named = names_one ? put_headline(question, board) : Named{};

  const Shown shown = shown_designs(question, named);
  board.left_out = question.others + all.size() - shown.size();
  for (const Design* design : shown) board.rows.push_back(row_of(*design, question.kind));
  put_columns(shown, question, board);
  const std::vector<std::string> notes = notes_of(shown, board);
  board.notes.insert(board.notes.begin(), notes.begin(), notes.end());
  board.plotted = {named::downtime, board.columns[quorum_column].metric, named::throughput_healthy};

  const auto shortlist = is_choice ? shortlist_of(question) : std::set<std::size_t>();
  const bool has_one_currency = std::ranges::any_of(
      board.rows, [](const Row& row) { return row.cells[cost_column].value.has_value(); });
  for (std::size_t r = 0; r < shown.size(); ++r) {
    const Design* design = shown[r];
    Row& row = board.rows[r];
    row.metrics = metrics_of_row(*design, board);
    row.is_on_shortlist = shortlist.contains(static_cast<std::size_t>(design - question.designs.data()));
    if (design == named.first) row.standing = named.standing;
    if (design == named.first && !named.standing.empty()) board.headline_row = r;
    if (design == named.safer) {
      row.standing = std::string("Survives a ") + design->places.zone;
      board.safer_row = r;
    }
    const Design* base = named_base(*design, named, question);
    if (is_choice && has_one_currency && !row.is_ruled_out)
      row.step = step_to(*design, base, shown, question.varied);
  }
  return board;
}

}  // namespace nines::analysis::board
