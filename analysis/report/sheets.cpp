#include "analysis/report/sheets.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

std::string wrapped(std::string_view text, const std::string& indent) { return analysis::wrapped(text, indent, readable_columns); }

std::string more(const Sheet& sheet) {
  return sheet.rows.size() > sheet.shown ? "and " + std::to_string(sheet.rows.size() - sheet.shown) + " more, in --format json" : std::string();
}

std::string padded(const std::string& text, std::size_t columns, bool to_the_right) {
  const std::string blanks(columns - std::min(columns, width(text)), ' ');
  return to_the_right ? blanks + text : text + blanks;
}

void add_text(std::string& out, const Sheet& sheet) {
  out += '\n' + (sheet.title.empty() ? std::string() : plain(sheet.title) + '\n');
  if (!sheet.method.empty()) out += wrapped("(" + plain(sheet.method) + ")", "  ");
  const std::size_t rows = std::min(sheet.rows.size(), sheet.shown);
  std::vector<std::size_t> widths;
  for (std::size_t c = 0; c < sheet.columns.size(); ++c) {
    widths.push_back(width(plain(sheet.columns[c].title)));
    for (std::size_t r = 0; r < rows; ++r) widths[c] = std::max(widths[c], width(plain(sheet.rows[r][c].text)));
  }
  const auto line = [&](const auto& text_at) {
    std::string made = " ";
    for (std::size_t c = 0; c < widths.size(); ++c)
      if (!sheet.columns[c].title.empty()) made += std::string(c > 0 ? 2 : 1, ' ') + padded(text_at(c), widths[c], !sheet.columns[c].unit.empty());
    made.resize(made.find_last_not_of(' ') + 1);
    out += made + '\n';
  };
  if (rows > 0) line([&](std::size_t c) { return plain(sheet.columns[c].title); });
  for (std::size_t r = 0; r < rows; ++r) line([&](std::size_t c) { return plain(sheet.rows[r][c].text); });
  if (const std::string left = more(sheet); !left.empty()) out += "  " + left + '\n';
  for (const std::string& note : sheet.notes) out += wrapped(plain(note), "  ");
}

void add_markdown(std::string& out, const Sheet& sheet) {
  out += "\n### " + escaped(sheet.title) + "\n\n";
  if (!sheet.method.empty()) out += escaped(sheet.method) + ".\n\n";
  if (!sheet.rows.empty()) {
    for (const Column& column : sheet.columns)
      if (!column.title.empty()) out += "| " + escaped(column.title) + ' ';
    out += "|\n";
    for (const Column& column : sheet.columns)
      if (!column.title.empty()) out += column.unit.empty() ? "|---" : "|---:";
    out += "|\n";
  }
  for (std::size_t r = 0; r < std::min(sheet.rows.size(), sheet.shown); ++r) {
    for (std::size_t c = 0; c < sheet.columns.size(); ++c)
      if (!sheet.columns[c].title.empty()) out += "| " + escaped(sheet.rows[r][c].text) + ' ';
    out += "|\n";
  }
  if (const std::string left = more(sheet); !left.empty()) out += '\n' + left + ".\n";
  for (const std::string& note : sheet.notes) out += '\n' + escaped(note) + '\n';
}

}  // namespace

namespace {

std::string details(const Book& book) {
  std::string out;
  for (const std::string& line : book.headline) out += wrapped(plain(line), "  ");
  if (!book.picture.empty()) out += '\n';
  for (const std::string& line : book.picture) out += plain(line) + '\n';
  for (const Sheet& sheet : book.sheets)
    if (!sheet.title.empty()) add_text(out, sheet);
  if (!book.notes.empty()) out += '\n';
  for (const std::string& note : book.notes) out += wrapped("Note: " + plain(note), "");
  return out;
}

ShortAnswer answer_of(const Book& book) {
  ShortAnswer answer = book.answer;
  if (answer.title.empty()) answer.title = plain(book.title);
  return answer;
}

bool has_answer(const Book& book) {
  return !book.answer.sentences.empty() || !book.answer.lines.empty() || !book.answer.alarms.empty() || !book.answer.table.rows.empty() ||
         book.answer.board != nullptr;
}

}  // namespace

std::string text(const Book& book) {
  return (has_answer(book) ? text(answer_of(book), readable_columns, Color::off) : plain(book.title) + '\n') + '\n' + details(book);
}

std::string text(const Book& book, const View& view) {
  if (!has_answer(book)) return text(book);
  std::string out = text(view.full || book.brief.title.empty() ? answer_of(book) : book.brief, view.columns, view.color);
  if (view.full) return out + '\n' + details(book);
  if (!book.brief.title.empty() && book.brief.table.rows.empty() && std::ranges::count(view.sections, scorecard_section) > 0)
    out += text(book.answer.table, view.columns);
  for (const Sheet& sheet : book.sheets)
    if (std::any_of(view.sections.begin(), view.sections.end(),
                    [&](const std::string& key) { return sheet.key == key || sheet.key.starts_with(key + '.'); }))
      add_text(out, sheet);
  return out;
}

std::string markdown(const Book& book) {
  std::string out = has_answer(book) ? markdown(answer_of(book), book.verdict.empty() || book.answer.board ? book.title : book.answer.title)
                                     : "## " + escaped(book.title) + "\n\n";
  for (const std::string& line : book.headline) out += escaped(line) + "<br>\n";
  if (!book.picture.empty()) out += "\n```\n";
  for (const std::string& line : book.picture) out += plain(line) + '\n';
  if (!book.picture.empty()) out += "```\n";
  for (const Sheet& sheet : book.sheets)
    if (!sheet.title.empty()) add_markdown(out, sheet);
  for (const std::string& note : book.notes) out += "\n> " + escaped(note) + '\n';
  return out;
}

std::string csv(const Sheet& sheet) {
  std::string out;
  const auto line = [&](const auto& text_at) {
    for (std::size_t c = 0; c < sheet.columns.size(); ++c) out += (c > 0 ? "," : "") + csv_field(text_at(c));
    out += '\n';
  };
  line([&](std::size_t c) { return sheet.columns[c].key; });
  for (const auto& row : sheet.rows)
    line([&](std::size_t c) {
      if (sheet.columns[c].unit.empty()) return row[c].text;
      return row[c].value && std::isfinite(*row[c].value) ? shortest(*row[c].value) : std::string();
    });
  return out;
}

}  // namespace nines::analysis
