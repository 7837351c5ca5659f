// The whole answer of a command: its short answer, and the tables behind it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/design_figures.hpp"
#include "analysis/report/short_answer.hpp"

namespace nines::analysis {

struct Document;

struct Book {
  std::string title;
  ShortAnswer answer{};  // Printed first, and by default nothing else is printed. If its title is empty, the book's title is used.
  std::vector<std::string> headline;
  std::vector<std::string> picture{};  // Lines of a drawing made of text characters, for people only.
  std::vector<Table> sheets;
  std::vector<std::string> notes;
  // The figures and alarms of the designs that the book is about, for programs.
  std::vector<DesignFigures> designs{};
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

Document document_of(const Book& book);
std::string text(const Book& book);                    // The whole book.
std::string text(const Book& book, const View& view);  // The answer, and the parts that `view` requests.
std::string json(const Book& book);

}  // namespace nines::analysis
