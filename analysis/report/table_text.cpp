// Fits a table into the width of a terminal.
#include <algorithm>
#include <limits>
#include <numeric>
#include <set>
#include <string_view>

#include "analysis/report/layout.hpp"
#include "analysis/report/table.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

using CellLines = std::vector<std::string>;

constexpr std::size_t unlimited = std::numeric_limits<std::size_t>::max();
constexpr std::size_t table_indent = 2;
constexpr std::size_t narrowest_cell = 16;  // Cells are not wrapped to fewer columns: short lines are hard to read.

CellLines cell_lines(std::string_view cell, std::size_t columns) {
  std::string all = plain(cell);
  if (width(all) <= columns) return {all};
  all = wrapped(all, "", columns);
  CellLines lines;
  for (std::size_t at = 0; at < all.size(); at = all.find('\n', at) + 1) lines.push_back(all.substr(at, all.find('\n', at) - at));
  return lines;
}

std::size_t widest_line(const CellLines& lines) {
  std::size_t most = 0;
  for (const std::string& line : lines) most = std::max(most, width(line));
  return most;
}

// What the width of a column depends on. Most cells are never wrapped, so a long table is read only once.
struct ColumnCells {
  std::size_t unwrapped = 0;     // The width of the widest cell that is too short to wrap.
  std::set<std::string> longer;  // The other cells.
};

std::vector<ColumnCells> cells_by_column(const Table& table) {
  std::vector<ColumnCells> columns(table.columns.size());
  for (const TableRow& row : table.rows) {
    for (std::size_t c = 0; c < columns.size(); ++c) {
      if (const std::size_t own = width(plain(row[c].text)); own <= narrowest_cell)
        columns[c].unwrapped = std::max(columns[c].unwrapped, own);
      else
        columns[c].longer.insert(row[c].text);
    }
  }
  return columns;
}

// Some columns of a table, with the widths at which they are printed.
class TablePart {
 public:
  TablePart(const Table& table, const std::vector<ColumnCells>& cells, std::vector<std::size_t> columns, std::size_t room)
      : table_(table), cells_(cells), columns_(std::move(columns)) {
    set_widths(unlimited, unlimited);
    if (total() > room && table.fit == Table::Fit::tight) gap_ = 1;
    if (total() > room) set_widths(1, unlimited);
    wraps_cells_ = total() > room;
    for (std::size_t limit = room; total() > room && limit >= narrowest_cell; --limit) set_widths(1, limit);
    if (total() > room) gap_ = 1;
  }

  bool fits(std::size_t room) const { return total() <= room && !(table_.fit == Table::Fit::parts && wraps_cells_); }
  std::size_t total() const { return std::accumulate(widths_.begin(), widths_.end(), gap_ * (widths_.size() - 1) + table_indent); }

  std::string text() const {
    std::vector<CellLines> titles, units;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      titles.push_back(cell_lines(table_.columns[columns_[i]].title, widths_[i]));
      units.push_back({plain(table_.columns[columns_[i]].subtitle)});
    }
    const std::size_t height = height_of(titles);
    for (CellLines& title : titles) title.insert(title.begin(), height - title.size(), "");
    std::string out = row_text(titles) + row_text(units);
    for (const TableRow& row : table_.rows) {
      std::vector<CellLines> cells;
      cells.reserve(columns_.size());
      for (std::size_t i = 0; i < columns_.size(); ++i) cells.push_back(cell_lines(row[columns_[i]].text, widths_[i]));
      const std::string lines = row_text(cells);
      out += lines.empty() ? "\n" : lines;
    }
    return out;
  }

 private:
  static std::size_t height_of(const std::vector<CellLines>& cells) {
    std::size_t height = 0;
    for (const CellLines& cell : cells) height = std::max(height, cell.size());
    return height;
  }

  void set_widths(std::size_t title_limit, std::size_t cell_limit) {
    widths_.clear();
    for (const std::size_t column : columns_) {
      const Column& head = table_.columns[column];
      std::size_t most = std::max({widest_line(cell_lines(head.title, title_limit)), width(head.subtitle), cells_[column].unwrapped});
      for (const std::string& cell : cells_[column].longer) most = std::max(most, widest_line(cell_lines(cell, cell_limit)));
      widths_.push_back(most);
    }
  }

  // Lines without any text are left out.
  std::string row_text(const std::vector<CellLines>& cells) const {
    std::string out;
    for (std::size_t l = 0; l < height_of(cells); ++l) {
      std::string line;
      for (std::size_t i = 0; i < cells.size(); ++i) {
        const std::string cell = l < cells[i].size() ? cells[i][l] : std::string();
        const std::string blanks(widths_[i] - std::min(widths_[i], width(cell)), ' ');
        line.append(i == 0 ? table_indent : gap_, ' ');
        line += table_.columns[columns_[i]].has_figures() ? blanks + cell : cell + blanks;
      }
      line.resize(line.find_last_not_of(' ') + 1);
      if (!line.empty()) out += line + '\n';
    }
    return out;
  }

  const Table& table_;
  const std::vector<ColumnCells>& cells_;
  std::vector<std::size_t> columns_, widths_;
  std::size_t gap_ = 2;
  bool wraps_cells_ = false;
};

std::vector<std::string> printed_parts(const Table& table, std::size_t columns) {
  std::vector<std::string> out;
  const std::vector<ColumnCells> cells = cells_by_column(table);
  std::size_t next = std::min(table.keys, table.columns.size());
  std::vector<std::size_t> keys(next);
  std::iota(keys.begin(), keys.end(), std::size_t{0});
  while (out.empty() || next < table.columns.size()) {
    std::vector<std::size_t> part = keys;
    for (; next < table.columns.size(); ++next) {
      part.push_back(next);
      if (part.size() == keys.size() + 1 || TablePart(table, cells, part, columns).fits(columns)) continue;
      part.pop_back();
      break;
    }
    out.push_back(TablePart(table, cells, part, columns).text());
  }
  return out;
}

Table transposed(const Table& table) {
  Table turned = answer_table(std::vector<std::string>(table.rows.size() + 1));
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    const Column& head = table.columns[c];
    TableRow& cells = turned.rows.emplace_back(1, head.subtitle.empty() ? head.title : head.title + ", " + head.subtitle);
    for (const TableRow& row : table.rows) cells.push_back(row[c]);
  }
  return turned;
}

std::string grid_text(const Table& table, std::size_t columns) {
  constexpr std::size_t most_parts = 4;
  std::vector<std::string> parts = printed_parts(table, columns);
  if (parts.size() > std::max(most_parts, table.rows.size()))
    if (std::vector<std::string> turned = printed_parts(transposed(table), columns); turned.size() == 1) parts = std::move(turned);
  std::string out;
  for (const std::string& part : parts) out += (out.empty() ? "" : "\n") + part;
  return out;
}

}  // namespace

std::string text(const Table& table, std::size_t columns) {
  if (table.rows.empty() && table.key.empty()) return {};
  const bool is_fitted = table.fit != Table::Fit::none;
  const std::size_t of_sentences = is_fitted ? columns : readable_columns;
  std::string out = table.title.empty() ? "\n" : '\n' + plain(table.title) + '\n';
  if (!table.method.empty()) out += wrapped('(' + plain(table.method) + ')', "  ", of_sentences);
  const Table shown = shown_part(table);
  if (!shown.rows.empty()) out += grid_text(shown, is_fitted ? columns : unlimited);
  for (const std::string& note : shown.notes) out += wrapped(plain(note), "  ", of_sentences);
  return out;
}

}  // namespace nines::analysis
