#include "analysis/report/board/views.hpp"

#include <algorithm>

#include "analysis/report/detail/answer_table.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis::board {

std::string lead_of(const Board& board) {
  std::string lead = board.headline.empty() ? "" : board.headline + '.';
  for (const std::string& sentence : board.sentences) lead += (lead.empty() ? "" : " ") + sentence;
  return lead;
}

std::string step_said(const Row& row) {
  if (!row.step) return {};
  const Step& step = *row.step;
  const std::string than = step.than == step.from ? '\'' + step.from + '\'' : "it would " + step.than;
  return "The design '" + row.label + "' costs " + step.price + " more per month than " + than + ". " +
         step.effect;
}

std::vector<std::string> closing_notes(const Board& board) {
  std::vector<std::string> all = board.notes;
  if (board.left_out > 0)
    all.push_back(number_of(static_cast<std::size_t>(board.left_out), "more design is", "more designs are") +
                  " not shown.");
  return all;
}

std::string markdown(const Board& board) {
  AnswerTable table{.headings = {{"Design"}}};
  std::vector<std::string> required{"required"};
  for (const Column& column : board.columns) {
    table.headings.push_back({column.title, column.unit, AnswerTable::Align::right});
    required.push_back(column.required);
  }
  for (const std::string& failure : board.failures)
    table.headings.push_back({capitalized(failure) + " fails"});
  const auto remark_of = [](const Row& row) {
    return row.standing + (row.standing.empty() || row.remark.empty() ? "" : ". ") + row.remark;
  };
  const bool has_remarks =
      std::ranges::any_of(board.rows, [&](const Row& row) { return !remark_of(row).empty(); });
  if (has_remarks) table.headings.push_back({"Verdict"});
  for (const Row& row : board.rows) {
    std::vector<std::string>& cells = table.rows.emplace_back(1, row.label);
    for (const Cell& cell : row.cells) cells.push_back(cell.text);
    for (const Outcome& outcome : row.marks) cells.push_back(outcome.text);
    if (has_remarks) cells.push_back(remark_of(row));
  }
  if (board.is_judged &&
      std::ranges::any_of(board.columns, [](const Column& column) { return column.target.has_value(); }))
    table.rows.emplace_back(std::move(required)).resize(table.headings.size());
  table.notes = {marks_explained};

  std::string out = board.headline.empty() ? "" : "**" + escaped(lead_of(board)) + "**\n\n";
  out += analysis::markdown(table);
  std::string items;
  for (const std::string& effect : board.effects) items += "* " + escaped(effect) + '\n';
  for (const Row& row : board.rows)
    if (row.step) items += "* " + escaped(step_said(row)) + '\n';
  if (!items.empty()) out += items + '\n';
  for (const std::string& note : closing_notes(board)) out += escaped(note) + "\n\n";
  return out;
}

}  // namespace nines::analysis::board
