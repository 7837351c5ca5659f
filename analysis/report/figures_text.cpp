#include <algorithm>
#include <cmath>
#include <string_view>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/report.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

class Paint {
 public:
  explicit Paint(Color color) : on_(color == Color::on) {}
  std::string bold(std::string_view text) const { return with("\033[1m", text); }
  std::string dim(std::string_view text) const { return with("\033[2m", text); }
  std::string bar(std::string_view text) const { return with("\033[33m", text); }
  std::string verdict(Verdict verdict) const {
    switch (verdict) {
      case Verdict::passed: return with("\033[32m", "met      ");
      case Verdict::failed: return with("\033[31m", "not met  ");
      case Verdict::undecided: break;
    }
    return with("\033[33m", "undecided");
  }

 private:
  std::string with(std::string_view code, std::string_view text) const {
    return on_ ? std::string(code) + std::string(text) + "\033[0m" : std::string(text);
  }
  bool on_;
};

std::string left(std::string text, std::size_t columns) {
  text.append(columns - std::min(columns, width(text)), ' ');
  return text;
}

// Eighths of a block, so that small shares differ.
std::string blocks(double share, double most) {
  static constexpr const char* parts[] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
  const auto eighths = std::max(1, static_cast<int>(std::lround(share / most * 30 * 8)));
  std::string bar;
  for (int whole = 0; whole < eighths / 8; ++whole) bar += "█";
  return bar + parts[eighths % 8];
}

// Which parts of the answer are shown; all of them where none is named.
class Chosen {
 public:
  explicit Chosen(const std::vector<std::string>& sections) : sections_(&sections) {}
  bool all() const { return sections_->empty(); }
  bool has(std::string_view key) const { return all() || std::find(sections_->begin(), sections_->end(), key) != sections_->end(); }

 private:
  const std::vector<std::string>* sections_;
};

// Wraps a sentence. The lines after its first one are indented further.
std::string paragraph(const std::string& words, const std::string& indent) {
  return indent + analysis::wrapped(words, indent + "  ", readable_columns).substr(indent.size() + 2);
}

// The methods of a table's figures. Each is printed once, below the table.
class Footnotes {
 public:
  std::string mark_of(const std::string& method) {
    if (method.empty() || method == "exact") return method;
    auto known = std::find(methods_.begin(), methods_.end(), method);
    if (known == methods_.end()) known = methods_.insert(known, method);
    return mark(static_cast<std::size_t>(known - methods_.begin()));
  }

  std::string text() const {
    std::string out = methods_.empty() ? "" : "\n";
    for (std::size_t i = 0; i < methods_.size(); ++i) out += paragraph(mark(i) + ' ' + methods_[i], "  ");
    return out;
  }

 private:
  static std::string mark(std::size_t index) { return '[' + std::to_string(index + 1) + ']'; }
  std::vector<std::string> methods_;
};

void add_sections(std::string& out, const Chapter& chapter, const ProductWords& words, const Paint& paint) {
  struct Row {
    std::string name, meaning;
    Cells cells;
    std::string method;
  };
  std::size_t names = 0, meanings = 0, values = 5, ranges = 13, bands = 0;
  const auto row_of = [&](const Metric& metric) {
    return Row{plain(without_cluster(metric)), reworded(meaning_of(metric), words), cells(metric), reworded(plain(metric.method), words)};
  };
  for (const Section& section : chapter.sections) {
    for (const Metric* metric : section.rows) {
      const Row row = row_of(*metric);
      names = std::max(names, width(row.name));
      meanings = std::max(meanings, width(row.meaning));
      values = std::max(values, width(row.cells.value));
      ranges = std::max(ranges, width(row.cells.range));
      bands = std::max(bands, width(row.cells.band));
    }
  }
  if (chapter.sections.empty()) return;
  constexpr std::string_view band_title = "catalogue's ranges";
  if (bands > 0) bands = std::max(bands, width(band_title)) + 2;
  out += '\n' + std::string(names + meanings + 6, ' ') +
         paint.dim(left("value", values + 2) + left("95 % interval", ranges + 2) + left(bands > 0 ? std::string(band_title) : std::string(), bands) +
                   "method") +
         '\n';
  Footnotes footnotes;
  for (const Section& section : chapter.sections) {
    out += paint.bold(section.title) + '\n';
    for (const Metric* metric : section.rows) {
      const Row row = row_of(*metric);
      out += "  " + left(row.name, names + 2) + paint.dim(left(row.meaning, meanings + 2)) + left(row.cells.value, values + 2) +
             left(row.cells.range, ranges + 2) + left(row.cells.band, bands) + paint.dim(footnotes.mark_of(row.method)) + '\n';
    }
  }
  out += footnotes.text();
}

void add_bars(std::string& out, const Chapter& chapter, const Paint& paint) {
  if (chapter.bars.empty()) return;
  std::size_t names = 0, texts = 0;
  for (const Bar& bar : chapter.bars) {
    names = std::max(names, width(bar.mode));
    texts = std::max(texts, width(bar.text));
  }
  out += '\n' + paint.bold("Why: downtime by the fault that caused it") + '\n';
  for (const Bar& bar : chapter.bars) {
    out += "  " + left(plain(bar.mode), names + 2) + paint.bar(left(blocks(bar.share, chapter.bars.front().share), 32)) +
           std::string(texts - width(bar.text), ' ') + bar.text + "  " + paint.dim(bar.detail) + '\n';
  }
  if (chapter.some_without_range) out += paint.dim("  rows without a range had too few outages for an interval") + '\n';
  if (!chapter.unseen.empty()) out += paint.dim("  caused no outage in this run: " + plain(chapter.unseen)) + '\n';
}

}  // namespace

std::string figures(const Report& report, Color color, const std::vector<std::string>& sections) {
  const Paint paint(color);
  const Chosen chosen(sections);
  std::string out;
  if (report.metrics.empty()) out += "\n  no result yet, because no replication has finished\n";
  for (Chapter& chapter : chapters(report)) {
    std::erase_if(chapter.sections, [&](const Section& section) { return !chosen.has(section.key); });
    if (!chosen.has("causes")) chapter.bars.clear();
    if (!chosen.has("availability")) chapter.headline.clear();
    out += '\n';
    if (!chapter.cluster.empty()) out += paint.bold(plain(chapter.cluster)) + '\n';
    for (std::size_t line = 0; line < chapter.headline.size(); ++line) {
      const bool method = line + 1 == chapter.headline.size() && line > 0;
      std::string words = paragraph(method ? plain(chapter.headline[line]) : chapter.headline[line], "  ");
      words.pop_back();
      out += (line == 0 ? paint.bold(words) : method ? paint.dim(words) : words) + '\n';
    }
    if (chapter.has_bands && !chapter.headline.empty()) out += paint.dim(paragraph(std::string(bands_explained), "  "));
    add_sections(out, chapter, table_words(report.subject), paint);
    add_bars(out, chapter, paint);
  }
  if (!report.expectations.empty() && chosen.has("checks")) {
    out += '\n' + paint.bold("Expectations") + '\n';
    for (const Expectation& expectation : report.expectations) {
      out += "  " + paint.verdict(expectation.verdict) + "  " + plain(expectation.text) +
             (expectation.because.empty() ? "" : ": " + plain(expectation.because)) + '\n';
    }
  }
  if (!chosen.all()) return out;
  out += '\n';
  for (const std::string& warning : report.warnings) out += paint.bold("Note:") + paragraph("Note: " + plain(warning), "").substr(5);
  for (const std::string& line : self_check_lines(report)) out += paragraph(plain(line), "");
  out += provenance_line(report) + '\n';  // Wrapping it would depend on how long the run took.
  if (const std::string line = assumptions_line(report); !line.empty()) out += paragraph(line, "");
  return out;
}

}  // namespace nines::analysis
