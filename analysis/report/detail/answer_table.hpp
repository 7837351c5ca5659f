// The table inside a short answer: one row for each design of a sweep, or one column for each design of a comparison.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace nines::analysis {

struct AnswerTable {
  enum class Align : std::uint8_t { left, right };
  struct Heading {
    std::string title;   // "Downtime"
    std::string unit{};  // "min/year", on a line of its own.
    Align align = Align::left;
  };
  std::vector<Heading> headings{};
  std::vector<std::vector<std::string>> rows{};  // Each has one cell for each heading.
  std::size_t keys = 1;                          // The number of leading columns that name a row.
  std::vector<std::string> notes{};              // Sentences below the table.
  bool is_tight = false;                         // The gaps narrow before any cell wraps.
  bool is_long = false;                          // It is printed in parts before any cell wraps.
};

// Fits the table into `columns`. Headings wrap first, then cells, then the gaps narrow. A table that is still too wide is printed in parts, and each part repeats the keys.
// A few rows that would need many parts are printed as columns.
// All three functions return nothing for a table without rows.
std::string text(const AnswerTable& table, std::size_t columns);
std::string markdown(const AnswerTable& table);
std::vector<std::string> sentences(const AnswerTable& table);  // One for each row: "Brokers 3; Downtime 56 min/year".

}  // namespace nines::analysis
