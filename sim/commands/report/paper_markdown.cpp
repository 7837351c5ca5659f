// The decision paper as Markdown.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/board/views.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {
namespace {

using analysis::escaped;

std::string paragraph(const std::string& text) { return text.empty() ? "" : escaped(text) + "\n\n"; }

// Nothing if the content is empty.
std::string under_heading(const std::string& heading, const std::string& content) {
  return content.empty() ? "" : "### " + escaped(heading) + "\n\n" + content;
}

std::string bullets(const std::vector<Paper::Line>& lines) {
  std::string out;
  for (const Paper::Line& line : lines) out += fmt::format("* **{}**: {}\n", escaped(line.label), escaped(line.words));
  return out.empty() ? out : out + '\n';
}

std::string options_markdown(const std::vector<std::string>& options, const std::vector<Paper::Row>& rows) {
  analysis::AnswerTable table{.headings = {{""}}};
  for (const std::string& option : options) table.headings.push_back({option});
  for (const Paper::Row& row : rows) {
    std::vector<std::string>& cells = table.rows.emplace_back(1, row.label);
    for (const Paper::Cell& cell : row.cells) cells.push_back(cell.note.empty() ? cell.text : cell.text + " – " + cell.note);
  }
  return markdown(table);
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

std::string bill_markdown(const Paper::Bill& bill) {
  if (bill.total.empty()) return paragraph("No prices are known.");
  analysis::AnswerTable table{.headings = {{"Item"}, {bill.currency, "", analysis::AnswerTable::Align::right}}};
  for (const Paper::Line& item : bill.items) table.rows.push_back({item.label, item.words});
  table.rows.push_back({"Total", bill.total});
  if (!bill.parts.empty()) table.notes.push_back("Monthly cost by part: " + bill.parts + '.');
  if (!bill.left_out.empty()) table.notes.push_back("Not included: " + analysis::listed(bill.left_out) + '.');
  if (!bill.dates.empty()) table.notes.push_back("Catalogue prices " + bill.dates + '.');
  return markdown(table);
}

std::string functions_markdown(const Picture& picture) {
  analysis::AnswerTable table{.headings = {{"Function"}, {"Available"}, {"Downtime per year"}}};
  for (const Picture::Function& one : picture.functions) table.rows.push_back({one.name, one.availability, one.downtime});
  return markdown(table);
}

}  // namespace

std::string markdown(const Paper& paper) {
  std::string out = "## " + escaped(paper.headline) + "\n\n";
  out += paragraph("Decision paper" + (paper.author.empty() ? "" : " by " + paper.author) + ": " + (paper.title.empty() ? "" : paper.title + ". ") +
                   paper.subject + '.');
  out += "**" + escaped(fmt::format("{}", fmt::join(paper.sentences, " "))) + "**\n\n";
  for (const std::string& alarm : paper.alarms) out += "> **" + escaped(alarm) + "**\n\n";
  if (paper.board) {
    analysis::board::Board board = *paper.board;
    board.headline.clear();
    out += markdown(board);
  }
  out += under_heading("Where it runs", bullets(place_lines(paper.picture)));
  out += under_heading("Key facts", bullets(paper.answers));
  out += under_heading("Requirements", bullets(paper.requirements));
  out += under_heading("Ways out", bullets(paper.ways_out));

  out += "## " + escaped("The installation: " + paper.options.front()) + "\n\n";
  out += bullets(part_lines(paper));
  out += under_heading("Monthly bill", bill_markdown(paper.bill));
  out += under_heading("What users can do", functions_markdown(paper.picture));
  out += under_heading("Assumptions and methods", bullets(paper.assumptions));

  out += "## All figures\n\n" + options_markdown(paper.options, paper.figures);
  out += under_heading(paper.losses_title, options_markdown(paper.options, paper.losses));
  for (const std::string& note : paper.notes) out += paragraph("Note: " + note);
  return out;
}

std::string markdown_after_paper(const std::string& paper, analysis::Book book) {
  if (!paper.empty()) book.answer.board = nullptr;
  return paper + markdown(book);
}

}  // namespace nines::scenarios
