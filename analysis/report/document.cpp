#include "analysis/report/document.hpp"

#include <algorithm>
#include <iterator>

namespace nines::analysis {

void Document::add_paragraph(const std::string& text, Span::Style style) {
  if (!text.empty()) add(Paragraph{{text, style}});
}

void Document::append(Document more) { std::ranges::move(more.blocks, std::back_inserter(blocks)); }

Document document_of(const ShortAnswer& answer, const std::string& heading) {
  using enum Document::Span::Style;
  Document document{{Document::Title{heading, answer.title}}};
  for (const Wording& alarm : answer.alarms) document.add(Document::Alarm{alarm.text});
  if (answer.board) document.add(Document::Ranking{answer.board, answer.spacing == ShortAnswer::Spacing::all, !answer.sentences.empty()});
  for (const Wording& sentence : answer.sentences) document.add(Document::Paragraph{{sentence.text, answer.board ? usual : strong}});
  document.add(Document::Labelled{answer.lines});
  document.add(answer.losses);
  document.add(answer.table);
  document.add(Document::Next{answer.next});
  return document;
}

std::string text(const ShortAnswer& answer, std::size_t columns, Color color) { return text(document_of(answer, answer.title), columns, color); }

std::vector<std::string> sentences(const ShortAnswer& answer) {
  std::vector<std::string> all(answer.alarms.begin(), answer.alarms.end());
  all.insert(all.end(), answer.sentences.begin(), answer.sentences.end());
  for (const AnswerLine& line : answer.lines)
    all.push_back(line.figure + (line.is_check() || line.figure.ends_with('?') ? " " : ": ") + line.words.text);
  for (const Table* table : {&answer.losses, &answer.table})
    for (std::string& row : sentences(*table)) all.push_back(std::move(row));
  return all;
}

}  // namespace nines::analysis
