// The decision paper as a document.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/board/views.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {
namespace {

// scenarios::Document is the tree of a scenario file.
using PaperText = analysis::Document;

PaperText::List bullets(const std::vector<Paper::Line>& lines) {
  PaperText::List list;
  for (const Paper::Line& line : lines) list.items.push_back({{line.label, PaperText::Span::Style::strong}, {": " + line.words}});
  return list;
}

void add_section(const std::string& heading, const std::vector<Paper::Line>& lines, PaperText& out) {
  if (lines.empty()) return;
  out.add(PaperText::Subheading{heading});
  out.add(bullets(lines));
}

void add_section(const std::string& heading, analysis::Table table, PaperText& out) {
  if (table.rows.empty()) return;
  table.title = heading;
  out.add(std::move(table));
}

analysis::Table options_table(const std::vector<std::string>& options, const std::vector<analysis::TableRow>& rows) {
  analysis::Table table = analysis::answer_table(options);
  table.columns.insert(table.columns.begin(), analysis::word_column(""));
  table.rows = rows;
  return table;
}

std::vector<Paper::Line> place_lines(const Picture& picture) {
  std::vector<Paper::Line> lines;
  const auto add = [&](const std::string& place, const std::vector<Picture::Part>& parts) {
    std::vector<std::string> names(parts.size());
    std::ranges::transform(parts, names.begin(),
                           [](const Picture::Part& part) { return part.count > 1 ? fmt::format("{} × {}", part.count, part.name) : part.name; });
    lines.push_back({place, analysis::listed(names)});
  };
  for (const Picture::Zone& zone : picture.zones) add(zone.name, zone.parts);
  std::vector<std::string> elsewhere;
  for (const Picture::Part& part : picture.second_parts) elsewhere.push_back(part.name + '.');
  if (!elsewhere.empty()) lines.push_back({picture.second_region, fmt::format("{}", fmt::join(elsewhere, " "))});
  std::erase_if(lines, [](const Paper::Line& line) { return line.words.empty(); });
  return lines;
}

std::vector<Paper::Line> part_lines(const Paper& paper) {
  const Picture& picture = paper.picture;
  std::vector<Paper::Line> lines{
      {"In each broker", analysis::listed(picture.embedded)}, {"External services", analysis::listed(picture.external)}, {"Backups", picture.backups}};
  std::erase_if(lines, [](const Paper::Line& line) { return line.words.empty(); });
  lines.insert(lines.end(), paper.sizes.begin(), paper.sizes.end());
  return lines;
}

void add_bill(const Paper::Bill& bill, PaperText& out) {
  out.add(PaperText::Subheading{"Monthly bill"});
  if (bill.total.empty()) return out.add_paragraph("No prices are known.");
  analysis::Table table = analysis::answer_table({"Item"});
  table.columns.push_back(analysis::figure_column(bill.currency));
  for (const Paper::Line& item : bill.items) table.rows.push_back({item.label, item.words});
  table.rows.push_back({"Total", bill.total});
  if (!bill.parts.empty()) table.notes.push_back("Monthly cost by part: " + bill.parts + '.');
  if (!bill.left_out.empty()) table.notes.push_back("Not included: " + analysis::listed(bill.left_out) + '.');
  if (!bill.dates.empty()) table.notes.push_back("Catalogue prices " + bill.dates + '.');
  out.add(std::move(table));
}

analysis::Table functions_table(const Picture& picture) {
  analysis::Table table = analysis::answer_table({"Function", "Available", "Downtime per year"});
  for (const Picture::Function& one : picture.functions) table.rows.push_back({one.name, one.availability, one.downtime});
  return table;
}

}  // namespace

analysis::Document document_of(const Paper& paper) {
  PaperText out;
  const auto begin_part = [&](const std::string& heading) { out.add(PaperText::Title{heading, heading}); };
  begin_part(paper.headline);
  out.add_paragraph("Decision paper" + (paper.author.empty() ? "" : " by " + paper.author) + ": " + (paper.title.empty() ? "" : paper.title + ". ") +
                    paper.subject + '.');
  out.add_paragraph(fmt::format("{}", fmt::join(paper.sentences, " ")), PaperText::Span::Style::strong);
  for (const std::string& alarm : paper.alarms) out.add(PaperText::Alarm{alarm});
  if (paper.board) {
    analysis::board::Board board = *paper.board;
    board.headline.clear();
    out.append(document_of(board));
  }
  add_section("Where it runs", place_lines(paper.picture), out);
  add_section("Key facts", paper.answers, out);
  add_section("Requirements", paper.requirements, out);
  add_section("Ways out", paper.ways_out, out);

  begin_part("The installation: " + paper.options.front());
  out.add(bullets(part_lines(paper)));
  add_bill(paper.bill, out);
  add_section("What users can do", functions_table(paper.picture), out);
  add_section("Assumptions and methods", paper.assumptions, out);

  begin_part("All figures");
  out.add(options_table(paper.options, paper.figures));
  add_section(paper.losses_title, options_table(paper.options, paper.losses), out);
  for (const std::string& note : paper.notes) out.add_paragraph("Note: " + note);
  return out;
}

analysis::Document document_of(const Paper& paper, analysis::Book book) {
  PaperText both = document_of(paper);
  book.answer.board = nullptr;
  both.append(document_of(book));
  return both;
}

}  // namespace nines::scenarios
