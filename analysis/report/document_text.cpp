// Writes a document for a terminal.
#include <algorithm>
#include <utility>

#include "analysis/report/board/views.hpp"
#include "analysis/report/document.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

std::string painted(const char* code, const std::string& text, Color color) { return color == Color::on ? code + text + "\033[0m" : text; }

const char* code_of(AnswerLine::Mark mark) {
  switch (mark) {
    case AnswerLine::Mark::good: return "\033[32m";
    case AnswerLine::Mark::bad: return "\033[31m";
    case AnswerLine::Mark::open: return "\033[33m";
    case AnswerLine::Mark::none: break;
  }
  return "\033[1m";
}

// Wraps as wrapped() does, but breaks after a semicolon where that takes no additional line.
std::string wrapped_at_clause(const std::string& words, const std::string& indent, std::size_t columns) {
  const auto height = [](const std::string& text) { return std::count(text.begin(), text.end(), '\n'); };
  std::string whole = wrapped(words, indent, columns);
  for (std::size_t end = words.rfind("; "); end != std::string::npos && end > 0; end = words.rfind("; ", end - 1)) {
    std::string broken = wrapped(words.substr(0, end + 1), indent, columns) + wrapped(words.substr(end + 2), indent, columns);
    if (height(broken) <= height(whole)) return broken;
  }
  return whole;
}

std::string labelled_lines(const std::vector<AnswerLine>& lines, std::size_t columns, Color color) {
  std::size_t widest = 0;
  for (const AnswerLine& line : lines) widest = std::max(widest, width(line.figure));
  std::string out;
  const AnswerLine* above = nullptr;
  for (const AnswerLine& line : lines) {
    if (above == nullptr || line.is_check() != above->is_check()) out += '\n';
    // A label is not repeated for each cluster. Every setting keeps its label, and so does a line with a mark.
    const bool repeats = above != nullptr && above->figure == line.figure && line.topic != AnswerLine::Topic::setting &&
                         line.mark == AnswerLine::Mark::none && !line.is_check();
    const std::string indent(line.is_check() ? 4 : widest + 4, ' ');
    const std::string words = wrapped_at_clause(line.words, indent, columns);
    out += repeats ? words : "  " + painted(code_of(line.mark), line.figure, color) + words.substr(2 + width(line.figure));
    above = &line;
  }
  return out;
}

// A command is never wrapped, because people copy it. It gets its own line if the sentence is too long.
std::string with_whole_command(std::string sentence, std::size_t columns) {
  const std::size_t colon = sentence.find(": nines ");
  if (colon != std::string::npos && width(sentence) > columns) sentence.insert(colon + 1, "\n ");
  return sentence;
}

class TerminalWriter {
 public:
  TerminalWriter(std::size_t columns, Color color) : columns_(columns), color_(color) {}

  std::string operator()(const Document::Title& title) const { return wrapped(title.title, "", columns_); }
  std::string operator()(const Document::Subheading& heading) const { return '\n' + wrapped(plain(heading.text), "", columns_); }
  std::string operator()(const Document::Paragraph& paragraph) const { return wrapped(paragraph.words.text, "", columns_); }
  std::string operator()(const Document::Labelled& labelled) const { return labelled_lines(labelled.lines, columns_, color_); }
  std::string operator()(const Table& table) const { return text(table, columns_); }

  std::string operator()(const Document::Alarm& alarm) const {
    std::string lines = wrapped(alarm.text, "  ", columns_);
    lines.replace(0, 2, "! ");
    return painted("\033[31m", lines.substr(0, lines.size() - 1), color_) + '\n';
  }

  std::string operator()(const Document::Facts& facts) const {
    std::string out = "\n";
    for (const Document::Span& line : facts.lines) out += wrapped(plain(line.text), "  ", readable_columns);
    return out;
  }

  std::string operator()(const Document::List& list) const {
    std::string out;
    for (const Document::Line& item : list.items) {
      std::string words;
      for (const Document::Span& span : item) words += plain(span.text);
      out += wrapped(words, "  ", columns_);
    }
    return out;
  }

  std::string operator()(const Document::Ranking& ranking) const {
    return board::text(*ranking.board, columns_, color_, ranking.has_all_steps ? board::Steps::all : board::Steps::few) + (ranking.is_continued ? "\n" : "");
  }

  std::string operator()(const Document::Drawing& drawing) const {
    std::string out = drawing.lines.empty() ? "" : "\n";
    for (const std::string& line : drawing.lines) out += plain(line) + '\n';
    return out;
  }

  std::string operator()(const Document::Notes& notes) const {
    std::string out = notes.sentences.empty() ? "" : "\n";
    for (const std::string& note : notes.sentences) out += wrapped("Note: " + plain(note), "", readable_columns);
    return out;
  }

  std::string operator()(const Document::Next& next) const {
    if (next.steps.empty()) return {};
    std::string line, lines;
    for (const std::string& step : next.steps) {
      line += (line.empty() ? "" : "      ") + step;
      lines += with_whole_command(step, columns_) + '\n';
    }
    return '\n' + (width(line) <= columns_ ? line + '\n' : lines);
  }

 private:
  std::size_t columns_;
  Color color_;
};

}  // namespace

std::string text(const Document& document, std::size_t columns, Color color) {
  std::string out;
  for (const Document::Block& block : document.blocks) out += std::visit(TerminalWriter(columns, color), block);
  return out;
}

}  // namespace nines::analysis
