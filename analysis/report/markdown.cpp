// Writes a document as Markdown. Each block ends with an empty line.
#include <string_view>

#include "analysis/report/board/views.hpp"
#include "analysis/report/document.hpp"
#include "analysis/report/layout.hpp"

namespace nines::analysis {
namespace {

std::string span_markdown(const Document::Span& span) {
  if (span.style == Document::Span::Style::strong) return "**" + escaped(span.text) + "**";
  const bool is_code = span.style == Document::Span::Style::code && span.text.find_first_of("`|") == std::string::npos;
  return is_code ? '`' + plain(span.text) + '`' : escaped(span.text);
}

std::string markdown_grid(const Table& table) {
  const auto cell_of = [](const std::string& text) { return text.empty() ? "| " : "| " + text + ' '; };
  std::string out, rule;
  for (const Column& column : table.columns) {
    out += cell_of(escaped(column.subtitle.empty() ? column.title : column.title + " (" + column.subtitle + ')'));
    rule += column.has_figures() ? "|---:" : "|---";
  }
  out += "|\n" + rule + "|\n";
  for (const TableRow& row : table.rows) {
    for (std::size_t c = 0; c < row.size(); ++c) {
      using enum Document::Span::Style;
      const std::string text = row[c].note.empty() ? row[c].text : row[c].text + " – " + row[c].note;
      out += "| " + span_markdown(Document::Span{text, table.columns[c].content == Column::Content::names ? code : usual}) + ' ';
    }
    out += "|\n";
  }
  return out + '\n';
}

struct MarkdownWriter {
  std::string operator()(const Document::Subheading& heading) const { return "### " + escaped(heading.text) + "\n\n"; }
  std::string operator()(const Document::Alarm& alarm) const { return "> **" + escaped(alarm.text) + "**\n\n"; }
  std::string operator()(const Document::Paragraph& paragraph) const { return span_markdown(paragraph.words) + "\n\n"; }
  std::string operator()(const Document::Ranking& ranking) const { return blocks_of(board::document_of(*ranking.board)); }
  std::string operator()(const Document::Next& /*next*/) const { return {}; }

  std::string operator()(const Document::Title& title) const {
    const bool is_the_same = title.title == title.heading || title.title == plain(title.heading);
    return "## " + escaped(title.heading) + "\n\n" + (is_the_same ? "" : (*this)(Document::Subheading{title.title}));
  }

  std::string operator()(const Document::Facts& facts) const {
    std::string out;
    for (const Document::Span& line : facts.lines) out += (out.empty() ? "" : "<br>\n") + span_markdown(line);
    return out.empty() ? out : out + "\n\n";
  }

  std::string operator()(const Document::List& list) const {
    std::string out;
    for (const Document::Line& item : list.items) {
      out += "* ";
      for (const Document::Span& span : item) out += span_markdown(span);
      out += '\n';
    }
    return out.empty() ? out : out + '\n';
  }

  std::string operator()(const Document::Labelled& labelled) const {
    Table table = answer_table({"", ""});
    for (const AnswerLine& line : labelled.lines) table.rows.push_back({line.figure, line.words});
    return (*this)(table);
  }

  std::string operator()(const Table& table) const {
    if (table.rows.empty() && table.title.empty()) return {};
    std::string out = table.title.empty() ? "" : (*this)(Document::Subheading{table.title});
    if (!table.method.empty()) out += escaped(table.method) + ".\n\n";
    const Table shown = shown_part(table);
    if (!shown.rows.empty()) out += markdown_grid(shown);
    for (const std::string& note : shown.notes) out += escaped(note) + "\n\n";
    return out;
  }

  std::string operator()(const Document::Drawing& drawing) const {
    std::string out;
    for (const std::string& line : drawing.lines) out += plain(line) + '\n';
    return out.empty() ? out : "```\n" + out + "```\n\n";
  }

  std::string operator()(const Document::Notes& notes) const {
    std::string out;
    for (const std::string& note : notes.sentences) out += "> " + escaped(note) + "\n\n";
    return out;
  }

  std::string blocks_of(const Document& document) const {
    std::string out;
    for (const Document::Block& block : document.blocks) out += std::visit(*this, block);
    return out;
  }
};

}  // namespace

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : plain(text)) {
    if (std::string_view("|<>*_`[]\\").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

std::string markdown(const Document& document) {
  std::string out = MarkdownWriter().blocks_of(document);
  if (!out.empty()) out.pop_back();
  return out;
}

}  // namespace nines::analysis
