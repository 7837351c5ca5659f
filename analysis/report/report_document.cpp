// The answer of `nines run` with all of its figures, as a document.
#include <algorithm>

#include "analysis/report/document.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/rewording.hpp"

namespace nines::analysis {
namespace {

using SpanStyle = Document::Span::Style;

Table metrics_table(const Chapter& chapter, const ProductWords& words) {
  Table table = answer_table({"metric", "", "value", "95 % interval", "catalogue's ranges", "method"});
  table.columns[0].content = Column::Content::names;
  table.columns[2].content = Column::Content::figures;
  bool has_bands = false;
  for (const Section& section : chapter.sections) {
    for (const Metric* metric : section.rows) {
      const Cells shown = cells(*metric);
      has_bands |= !shown.band.empty();
      table.rows.push_back({std::string(without_cluster(*metric)), reworded(meaning_of(*metric), words), shown.value, shown.range, shown.band,
                            reworded(metric->method, words)});
    }
  }
  if (!has_bands) table.columns[4] = {"band", "", ""};
  return table;
}

void add_chapter(const Chapter& chapter, const ProductWords& words, Document& document) {
  if (!chapter.cluster.empty()) document.add(Document::Subheading{chapter.cluster});
  Document::Facts facts;
  for (const std::string& line : chapter.headline) facts.lines.push_back({line, facts.lines.empty() ? SpanStyle::strong : SpanStyle::usual});
  if (chapter.has_bands) facts.lines.push_back({std::string(bands_explained)});
  document.add(std::move(facts));
  document.add(metrics_table(chapter, words));
  Table causes = answer_table({"downtime by the fault that caused it", "share", "95 % interval, or outages"});
  causes.columns[1].content = Column::Content::figures;
  for (const Bar& bar : chapter.bars) causes.rows.push_back({bar.mode, bar.text, bar.detail});
  document.add(std::move(causes));
  if (!chapter.unseen.empty()) document.add_paragraph("These faults caused no outage in this run: " + chapter.unseen + '.');
}

Document::Line expectation_item(const Expectation& line) {
  Document::Span mark{line.verdict == Verdict::passed ? "met" : "undecided"};
  if (line.verdict == Verdict::failed) mark = {"not met", SpanStyle::strong};
  return {mark, {": "}, {line.text, SpanStyle::code}, {line.because.empty() ? "" : ", " + line.because}};
}

}  // namespace

Document document_of(const Report& report) {
  const Provenance& from = report.provenance;
  Document document = document_of(short_answer(report), from.scenario);
  document.add_paragraph(from.question);
  for (const Chapter& chapter : chapters(report)) add_chapter(chapter, table_words(report.subject), document);
  Document::List expectations;
  for (const Expectation& line : report.expectations) expectations.items.push_back(expectation_item(line));
  document.add(std::move(expectations));
  document.add(Document::Notes{report.warnings});
  for (const std::string& line : self_check_lines(report)) document.add_paragraph(line);
  // The wall time stays out: documents are compared between runs.
  Report timeless;
  timeless.provenance = from;
  document.add_paragraph(provenance_line(timeless));
  document.add_paragraph(assumptions_line(report));
  return document;
}

}  // namespace nines::analysis
