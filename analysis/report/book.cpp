#include "analysis/report/book.hpp"

#include <algorithm>

#include "analysis/report/document.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

bool has_answer(const Book& book) {
  return !book.answer.sentences.empty() || !book.answer.lines.empty() || !book.answer.alarms.empty() || !book.answer.table.rows.empty() ||
         book.answer.board != nullptr;
}

Document answer_document(const Book& book) {
  if (!has_answer(book)) return {{Document::Title{book.title, plain(book.title)}}};
  ShortAnswer answer = book.answer;
  if (answer.title.empty()) answer.title = plain(book.title);
  return document_of(answer, book.verdict.empty() || book.answer.board ? book.title : answer.title);
}

}  // namespace

Document document_of(const Book& book) {
  Document document = answer_document(book);
  Document::Facts facts;
  for (const std::string& line : book.headline) facts.lines.push_back({line});
  document.add(std::move(facts));
  document.add(Document::Drawing{book.picture});
  for (const Table& table : book.sheets)
    if (!table.title.empty()) document.add(table);
  document.add(Document::Notes{book.notes});
  return document;
}

std::string text(const Book& book) { return text(document_of(book), readable_columns, Color::off); }

std::string text(const Book& book, const View& view) {
  if (!has_answer(book)) return text(book);
  if (view.full) return text(document_of(book), view.columns, view.color);
  const bool is_brief = !book.brief.title.empty();
  Document document = is_brief ? document_of(book.brief, book.brief.title) : answer_document(book);
  if (is_brief && book.brief.table.rows.empty() && std::ranges::count(view.sections, scorecard_section) > 0) document.add(book.answer.table);
  for (const Table& table : book.sheets) {
    const auto names_it = [&](const std::string& key) { return table.key == key || table.key.starts_with(key + '.'); };
    if (std::ranges::any_of(view.sections, names_it)) document.add(table);
  }
  return text(document, view.columns, view.color);
}

}  // namespace nines::analysis
