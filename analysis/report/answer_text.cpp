// Prints a short answer for the terminal, as Markdown and as sentences.
#include <algorithm>
#include <utility>

#include "analysis/report/board/views.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/short_answer.hpp"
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

// The line of an expectation has a check mark or a cross in place of a label.
bool is_check(const AnswerLine& line) { return line.figure == "✓" || line.figure == "✗"; }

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
    if (above == nullptr || is_check(line) != is_check(*above)) out += '\n';
    // A label is not repeated for each cluster. Every setting keeps its label, and so does a line with a mark.
    const bool repeats = above != nullptr && above->figure == line.figure && line.topic != AnswerLine::Topic::setting &&
                         line.mark == AnswerLine::Mark::none && !is_check(line);
    const std::string indent(is_check(line) ? 4 : widest + 4, ' ');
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

}  // namespace

std::vector<std::string> sentences(const ShortAnswer& answer) {
  std::vector<std::string> all = answer.alarms;
  all.insert(all.end(), answer.sentences.begin(), answer.sentences.end());
  for (const AnswerLine& line : answer.lines) all.push_back(line.figure + (is_check(line) || line.figure.ends_with('?') ? " " : ": ") + line.words);
  for (const AnswerTable* table : {&answer.losses, &answer.table})
    for (std::string& row : sentences(*table)) all.push_back(std::move(row));
  return all;
}

std::string text(const ShortAnswer& answer, std::size_t columns, Color color) {
  std::string out = wrapped(answer.title, "", columns);
  for (const std::string& alarm : answer.alarms) {
    std::string lines = wrapped(alarm, "  ", columns);
    lines.replace(0, 2, "! ");
    out += painted("\033[31m", lines.substr(0, lines.size() - 1), color) + '\n';
  }
  using enum ShortAnswer::Spacing;
  if (answer.board) out += board::text(*answer.board, columns, color, answer.spacing == all ? board::Steps::all : board::Steps::few);
  if (answer.board && !answer.sentences.empty()) out += '\n';
  for (const std::string& sentence : answer.sentences) out += wrapped(sentence, "", columns);
  out += labelled_lines(answer.lines, columns, color) + text(answer.losses, columns) + text(answer.table, columns);
  if (answer.next.empty()) return out;
  std::string next;
  for (const std::string& one : answer.next) next += (next.empty() ? "" : "      ") + one;
  out += '\n';
  if (width(next) <= columns) return out + next + '\n';
  for (const std::string& one : answer.next) out += with_whole_command(one, columns) + '\n';
  return out;
}

std::string markdown(const ShortAnswer& answer) { return markdown(answer, answer.title); }

std::string markdown(const ShortAnswer& answer, const std::string& heading) {
  std::string out = "## " + escaped(heading) + "\n\n";
  if (answer.title != heading && answer.title != plain(heading)) out += "### " + escaped(answer.title) + "\n\n";
  for (const std::string& alarm : answer.alarms) out += "> **" + escaped(alarm) + "**\n\n";
  if (answer.board) out += board::markdown(*answer.board);
  const std::string emphasis = answer.board ? "" : "**";
  for (const std::string& sentence : answer.sentences) out.append(emphasis).append(escaped(sentence)).append(emphasis).append("\n\n");
  if (!answer.lines.empty()) out += "| | |\n|---|---|\n";
  for (const AnswerLine& line : answer.lines) out += "| " + escaped(line.figure) + " | " + escaped(line.words) + " |\n";
  return out + (answer.lines.empty() ? "" : "\n") + markdown(answer.losses) + markdown(answer.table);
}

}  // namespace nines::analysis
