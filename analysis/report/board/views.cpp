#include "analysis/report/board/views.hpp"

#include <algorithm>

#include "analysis/report/document.hpp"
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

namespace {

analysis::Table table_of(const Board& board) {
  analysis::Table table = answer_table({"Design"});
  TableRow required{"required"};
  for (const Column& column : board.columns) {
    table.columns.push_back(figure_column(column.title, column.unit));
    required.emplace_back(column.required);
  }
  for (const std::string& failure : board.failures)
    table.columns.push_back(word_column(capitalized(failure) + " fails"));
  const auto remark_of = [](const Row& row) {
    return row.standing + (row.standing.empty() || row.remark.empty() ? "" : ". ") + row.remark;
  };
  const bool has_remarks =
      std::ranges::any_of(board.rows, [&](const Row& row) { return !remark_of(row).empty(); });
  if (has_remarks) table.columns.push_back(word_column("Verdict"));
  for (const Row& row : board.rows) {
    TableRow& cells = table.rows.emplace_back(1, row.label);
    for (const Cell& cell : row.cells) cells.emplace_back(cell.text);
    for (const Outcome& outcome : row.marks) cells.emplace_back(outcome.text);
    if (has_remarks) cells.emplace_back(remark_of(row));
  }
  if (board.is_judged &&
      std::ranges::any_of(board.columns, [](const Column& column) { return column.target.has_value(); }))
    table.rows.emplace_back(std::move(required)).resize(table.columns.size());
  table.notes = {marks_explained};
  return table;
}

}  // namespace

Document document_of(const Board& board) {
  Document document;
  if (!board.headline.empty()) document.add_paragraph(lead_of(board), Document::Span::Style::strong);
  document.add(table_of(board));
  Document::List effects;
  for (const std::string& effect : board.effects) effects.items.push_back({Document::Span{effect}});
  for (const Row& row : board.rows)
    if (row.step) effects.items.push_back({Document::Span{step_said(row)}});
  document.add(std::move(effects));
  for (const std::string& note : closing_notes(board)) document.add_paragraph(note);
  return document;
}

}  // namespace nines::analysis::board
