// What people read: the parts of an answer in their order. Each format has one writer, which alone knows its markup and escapes users' text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "analysis/report/table.hpp"

namespace nines::analysis {

struct Document {
  struct Span {
    enum class Style : std::uint8_t { usual, strong, code };
    std::string text;
    Style style = Style::usual;
  };
  using Line = std::vector<Span>;

  // In Markdown, programs find an answer by its heading. A terminal shows only the title.
  struct Title {
    std::string heading, title;
  };
  struct Subheading {
    std::string text;
  };
  struct Alarm {
    std::string text;
  };
  struct Paragraph {
    Span words;
  };
  struct Facts {  // Each begins a line.
    std::vector<Span> lines;
  };
  struct List {
    std::vector<Line> items;
  };
  struct Labelled {
    std::vector<AnswerLine> lines;
  };
  struct Ranking {
    std::shared_ptr<const board::Board> board;
    bool has_all_steps = true, is_continued = false;  // The second: sentences follow it.
  };
  struct Drawing {
    std::vector<std::string> lines;
  };
  struct Notes {
    std::vector<std::string> sentences;
  };
  struct Next {  // What to type next. Only a terminal shows it.
    std::vector<std::string> steps;
  };
  using Block = std::variant<Title, Subheading, Alarm, Paragraph, Facts, List, Labelled, Ranking, Table, Drawing, Notes, Next>;

  std::vector<Block> blocks;

  void add(Block block) { blocks.push_back(std::move(block)); }
  void add_paragraph(const std::string& text, Span::Style style = Span::Style::usual);  // Nothing if the text is empty.
  void append(Document more);
};

Document document_of(const ShortAnswer& answer, const std::string& heading);
Document document_of(const Report& report);  // The short answer and all figures.

std::string text(const Document& document, std::size_t columns, Color color);
std::string markdown(const Document& document);
std::string escaped(std::string_view text);  // For Markdown: without what would end a cell or begin markup.

}  // namespace nines::analysis
