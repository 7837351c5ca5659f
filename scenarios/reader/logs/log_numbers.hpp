// Reads the numbers of a log. "4.217" alone could be a fraction or thousands, so all cells of a column
// together decide its decimal mark.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

// What the cells of a column show about its decimal mark. A number is "open" if its only mark could also
// group thousands.
struct MarkEvidence {
  bool shows_point = false;           // A number such as 4502.345 or 1,234,567 needs the point as its decimal mark.
  bool shows_comma = false;           // A number such as 4,5 or 1.234.567 needs the comma.
  bool has_ungrouped = false;         // A whole number of four or more digits has no thousands separator.
  std::size_t small = 0;              // How many numbers are whole and below 1,000.
  std::size_t open = 0;               // How many numbers are open.
  std::string first_open{};           // The first open number, without the rest of its cell.
  int first_open_line = 0;            // The line of that number.
  std::optional<std::string> unit{};  // The text behind the first number.
  bool has_several_units = false;     // Another number has another text behind it.

  // Looks at the number with which the cell begins. Other cells change nothing.
  void add(std::string_view cell, int line);
  // The mark that the cells show. Empty if they show none, or both.
  std::optional<DecimalMark> shown() const;
  // The mark with which the first open number is a fraction, and the one with which it is whole.
  DecimalMark as_fraction() const;
  DecimalMark as_thousands() const;
};

// What decides if the cells of a column leave its mark open, in this order.
struct MarkHints {
  std::optional<DecimalMark> given{};   // The user's answer.
  std::optional<DecimalMark> beside{};  // The mark that another column of the log shows.
  std::optional<DecimalMark> usual{};   // The mark that this kind of log has by convention.
};

// Empty if the user must be asked. If the cells show both marks, only the user's answer counts.
std::optional<DecimalMark> decimal_mark_of(const MarkEvidence& column, const MarkHints& hints);
// The question about the first open number. It begins with a verb, and follows the name of the column.
std::string mark_question(const MarkEvidence& column, SettingStyle style);

// The cell with a decimal point and without thousands separators: "1234.5 ms" for "1.234,5 ms". `mark`
// applies only to an open number. A cell that is no number, such as "31.12.2025", stays as it is.
std::string with_decimal_point(std::string_view cell, DecimalMark mark);

}  // namespace nines::scenarios
