#include "analysis/report/table.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {

Cell cell_with_note(std::string text, std::string note, bool is_bad, bool is_note_bad) {
  Cell cell(std::move(text), std::nullopt);
  cell.note = std::move(note);
  cell.is_bad = is_bad;
  cell.is_note_bad = is_note_bad;
  return cell;
}

Column verbatim_column(std::string key, std::string title) { return {std::move(key), std::move(title), "", Column::Content::verbatim}; }

Column word_column(std::string title) { return {"", std::move(title), ""}; }

Column figure_column(std::string title, std::string subtitle) { return {"", std::move(title), "", Column::Content::figures, std::move(subtitle)}; }

Table answer_table(const std::vector<std::string>& titles, Table::Fit fit) {
  Table table;
  for (const std::string& title : titles) table.columns.push_back(word_column(title));
  table.shown = std::numeric_limits<std::size_t>::max();
  table.fit = fit;
  return table;
}

Table shown_part(const Table& table) {
  Table part = answer_table({}, table.fit);
  part.keys = table.keys;
  part.rows.resize(std::min(table.rows.size(), table.shown));
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    if (!table.columns[c].is_shown()) continue;
    part.columns.push_back(table.columns[c]);
    for (std::size_t r = 0; r < part.rows.size(); ++r) part.rows[r].push_back(table.rows[r][c]);
  }
  if (const std::size_t more = table.rows.size() - part.rows.size(); more > 0)
    part.notes.push_back("and " + std::to_string(more) + " more, in --format json");
  part.notes.insert(part.notes.end(), table.notes.begin(), table.notes.end());
  return part;
}

std::vector<std::string> sentences(const Table& table) {
  std::vector<std::string> all;
  for (const TableRow& row : table.rows) {
    std::string& sentence = all.emplace_back();
    for (std::size_t c = 0; c < row.size(); ++c) {
      if (row[c].text.empty()) continue;
      const Column& heading = table.columns[c];
      // If the first column has no heading, its cells are labels.
      const bool has_label = table.columns.front().title.empty() && !row.front().text.empty();
      if (!sentence.empty()) sentence += has_label && sentence == plain(row.front().text) ? ": " : "; ";
      if (!heading.title.empty()) sentence += plain(heading.title) + (has_label ? " " : ": ");
      sentence += plain(heading.subtitle.empty() ? row[c].text : row[c].text + ' ' + heading.subtitle);
    }
  }
  if (!all.empty()) all.insert(all.end(), table.notes.begin(), table.notes.end());
  return all;
}

std::string csv(const Table& table) {
  std::string out;
  const auto line = [&](const auto& text_at) {
    for (std::size_t c = 0; c < table.columns.size(); ++c) out += (c > 0 ? "," : "") + csv_field(text_at(c));
    out += '\n';
  };
  line([&](std::size_t c) { return table.columns[c].key; });
  for (const auto& row : table.rows)
    line([&](std::size_t c) {
      if (table.columns[c].unit.empty()) return row[c].text;
      return row[c].value && std::isfinite(*row[c].value) ? shortest(*row[c].value) : std::string();
    });
  return out;
}

}  // namespace nines::analysis
