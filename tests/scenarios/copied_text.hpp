// Changes a text as terminals, editors and CI servers do when people copy it.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <sstream>
#include <string>

namespace nines::scenarios::copied_text {

enum class Change : std::uint8_t { blanks, wrapped, indented, prefixed };
inline constexpr Change all_changes[] = {Change::blanks, Change::wrapped, Change::indented, Change::prefixed};

inline std::string prefix(std::uint64_t kind, std::size_t line) {
  const std::string time = fmt::format("16:{:02}:{:02}", line / 60 % 60, line % 60);
  switch (kind % 8) {
    case 0: return fmt::format("2027-01-04T{}.{:07}Z ", time, line);
    case 1: return fmt::format("[2027-01-04T{}.120Z] ", time);
    case 2: return fmt::format("2027-01-04 {} ", time);
    case 3: return "load-1  | ";
    case 4: return line % 3 == 0 ? "client-9   | " : "producer-10 | ";
    case 5: return fmt::format("load-1  | 2027-01-04T{}Z ", time);
    case 6: return "\x1b[36mload-1  | \x1b[0m";
    default: return "[pod/load-7d9f/client] ";
  }
}

// Blanks go next to separators and at the ends of lines, where they belong to no value.
inline std::string with_blanks(const std::string& line, std::mt19937_64& random) {
  std::string out;
  bool is_quoted = false;
  for (const char c : line) {
    is_quoted = is_quoted != (c == '"');
    const bool separates = !is_quoted && (c == ',' || c == ';');
    out.append(separates ? random() % 3 : 0, ' ');
    out += c;
    out.append(separates ? random() % 3 : 0, ' ');
  }
  return out + std::string(random() % 3, ' ') + (random() % 10 == 0 ? "\n" : "");
}

inline std::string changed(const std::string& text, Change change, std::mt19937_64& random) {
  const std::uint64_t kind = random();
  const std::size_t width = 20 + kind % 60;
  std::istringstream in(text);
  std::string out, line;
  for (std::size_t number = 0; std::getline(in, line); ++number) {
    if (change == Change::blanks) line = with_blanks(line, random);
    if (change == Change::indented) line.insert(0, kind % 2 == 0 ? 4 : random() % 5, ' ');
    if (change == Change::prefixed) line.insert(0, prefix(kind, number));
    for (std::size_t at = width; change == Change::wrapped && at < line.size(); at += width + 1) line.insert(at, "\n");
    out += line + '\n';
  }
  return out;
}

// 1234.5 as "1234.5", "1234,5", "1,234.5" or "1.234,5".
struct NumberStyle {
  char mark = '.';
  bool groups = false;
  char separator = ',';

  static NumberStyle drawn(std::mt19937_64& random) { return {".,"[random() % 2], random() % 2 == 0, ",;\t|"[random() % 4]}; }

  std::string cell(std::string number, const std::string& unit = "") const {
    std::size_t whole = std::min(number.find('.'), number.size());
    if (whole < number.size()) number[whole] = mark;
    while (groups && whole > 3) number.insert(whole -= 3, 1, mark == '.' ? ',' : '.');
    return number.find(separator) == std::string::npos ? number + unit : '"' + number + unit + '"';
  }
};

}  // namespace nines::scenarios::copied_text
