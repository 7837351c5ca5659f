// Tables with headings. They can be printed as text for people, as JSON and CSV for programs, and as Markdown for pull requests.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/short_answer.hpp"

namespace nines::analysis {

struct Cell {
  std::string text;
  std::optional<double> value{};  // The number for programs, in the column's unit. Absent if the cell holds text or has no finite value.
};

struct Column {
  std::string key;    // The column's name in JSON and CSV: "but_for".
  std::string title;  // The heading for people: "but for it". Empty: only programs get this column.
  std::string unit;   // "min/year" or "1"; empty if the column holds text.

  bool is_verbatim = false;  // Its cells are files, settings or arguments, which must not be reworded.
};

inline Column verbatim_column(std::string key, std::string title = {}) { return {std::move(key), std::move(title), "", true}; }

struct Sheet {
  std::string key, title;  // Without a title, only programs get the table: the answer tells people what it says.
  std::string method;      // At most one sentence: how the numbers were determined, and what they mean.
  std::vector<Column> columns;
  std::vector<std::vector<Cell>> rows;
  std::size_t shown = 12;          // The maximum number of rows for people. Programs get all rows.
  std::vector<std::string> notes;  // Sentences below the table.
};

struct Book {
  std::string title;
  ShortAnswer answer{};  // Printed first, and by default nothing else is printed. If its title is empty, the book's title is used.
  std::vector<std::string> headline;
  std::vector<std::string> picture{};  // Lines of a drawing made of text characters, for people only.
  std::vector<Sheet> sheets;
  std::vector<std::string> notes;
  // The figures and alarms of the designs that the book is about, for programs.
  struct Design {
    std::string name;
    Metrics metrics;
    std::vector<Alarm> alarms;
    std::optional<DesignVerdict> verdict{};
  };
  std::vector<Design> designs{};
  std::string version{}, build{};  // Of the program that calculated them. Set only in books that `nines report` reads back.
  std::string verdict{};           // "passed", "failed" or "undecided". Empty if the command judges nothing.
  ShortAnswer brief{};             // If it has a title, a terminal shows it in place of `answer`, unless all is asked for.
};

// The section that shows the table of the whole answer below a brief one.
inline constexpr const char* scorecard_section = "scorecard";

// How much of a book is printed for people, and in how many columns.
struct View {
  bool full = false;
  std::vector<std::string> sections;  // Keys of tables that are printed in addition to the answer.
  std::size_t columns = 80;
  Color color = Color::off;
};

std::string text(const Book& book);                    // The whole book.
std::string text(const Book& book, const View& view);  // The answer, and the parts that `view` requests.
std::string markdown(const Book& book);
std::string json(const Book& book);
std::string csv(const Sheet& sheet);  // All rows, below the keys of the columns.

}  // namespace nines::analysis
