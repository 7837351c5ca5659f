// The table of every answer. People get it as text or Markdown, and programs as JSON or CSV.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nines::analysis {

struct Cell {
  Cell() = default;
  template <std::convertible_to<std::string> Text>
  Cell(const Text& words) : text(words) {}  // NOLINT: a row can be written as a list of texts.
  Cell(std::string words, std::optional<double> number) : text(std::move(words)), value(number) {}

  std::string text;
  std::optional<double> value;               // The number for programs, in the column's unit. Absent if the cell holds text or has no finite value.
  std::string note;                          // A page shows it below the text.
  bool is_bad = false, is_note_bad = false;  // Whether that part misses a requirement.
  bool operator==(const Cell&) const = default;
};
using TableRow = std::vector<Cell>;

Cell cell_with_note(std::string text, std::string note, bool is_bad = false, bool is_note_bad = false);

struct Column {
  std::string key;    // The column's name in JSON and CSV: "but_for".
  std::string title;  // The heading for people: "but for it". If a column has a key and no title, only programs get it.
  std::string unit;   // For programs: "min/year" or "1". Empty if they get the text.

  enum class Content : std::uint8_t {
    usual,     // Figures if it has a unit, and otherwise words.
    figures,   // They are aligned to the right.
    verbatim,  // Files, settings or arguments, which must not be reworded.
    names,     // Of metrics. Markdown shows them as code.
  };
  Content content = Content::usual;
  std::string subtitle{};  // The unit for people, on a line of its own.

  bool is_shown() const { return key.empty() || !title.empty(); }
  bool has_figures() const { return content == Content::figures || !unit.empty(); }
};

Column verbatim_column(std::string key, std::string title = {});
// These two are only for people.
Column word_column(std::string title);
Column figure_column(std::string title, std::string subtitle = {});

struct Table {
  std::string key, title;  // A book shows people only its tables with a title. The answer tells them what the others say.
  std::string method;      // At most one sentence: how the numbers were determined, and what they mean.
  std::vector<Column> columns;
  std::vector<TableRow> rows;      // Each has one cell for each column.
  std::size_t shown = 12;          // The maximum number of rows for people. Programs get all rows.
  std::vector<std::string> notes;  // Sentences below the table.

  // What happens first if it is too wide for a terminal.
  enum class Fit : std::uint8_t {
    none,   // Each row keeps its one line.
    wrap,   // Headings wrap, then cells, and then the gaps narrow. If it is still too wide, it is printed in parts.
    tight,  // The gaps narrow before any cell wraps.
    parts,  // It is printed in parts before any cell wraps.
  };
  Fit fit = Fit::none;
  std::size_t keys = 1;  // The number of leading columns that name a row. Each part repeats them.
};

// A table inside an answer, with columns of words. It has no title, shows all of its rows, and fits the terminal.
Table answer_table(const std::vector<std::string>& titles = {}, Table::Fit fit = Table::Fit::wrap);

// The columns and rows that people get. If rows are left out, the first note says so.
Table shown_part(const Table& table);

// A table with a few rows that would need many parts is printed with its rows as columns.
std::string text(const Table& table, std::size_t columns);
std::vector<std::string> sentences(const Table& table);  // One for each row: "Brokers 3; Downtime 56 min/year".
std::string answer_table_json(const Table& table);       // As results store it for a page: the texts for people.
std::string csv(const Table& table);                     // All rows, below the keys of the columns.

}  // namespace nines::analysis
