// The page of a drill: its answer, and the predicted and the observed curve.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "sim/commands/incident/observed/drill_answer.hpp"

namespace nines::scenarios {
namespace {

// The colours are those of analysis/report/page/shared/base.css.
constexpr const char* drill_head = R"(<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; --predicted: #1f5fc4; --observed: #b8420b; }
@media (prefers-color-scheme: dark) { :root { --predicted: #86b4fb; --observed: #f99a63; } }
body { font: 17px/1.45 system-ui, sans-serif; max-width: 900px; margin: 20px auto; padding: 0 16px; }
h1 { font-size: 24px; margin: 0; overflow-wrap: anywhere; }
th, td { text-align: left; vertical-align: top; padding: 2px 24px 2px 0; }
th { white-space: nowrap; }
figure { margin: 16px 0; overflow-x: auto; }
svg { min-width: 640px; font-size: 15px; fill: currentColor; }
.predicted { color: var(--predicted); fill: currentColor; }
.observed { color: var(--observed); fill: currentColor; }
svg path[class] { fill: none; stroke: currentColor; stroke-width: 2.5; }
path.predicted { stroke-dasharray: 7 4; }
</style>
)";

std::string html_element(const char* tag, const std::string& text) {
  std::string safe;
  for (const char c : analysis::plain(text))
    safe += c == '<' ? "&lt;" : c == '&' ? "&amp;" : std::string(1, c);
  return fmt::format("<{0}>{1}</{0}>", tag, safe);
}

std::string html_row(const analysis::TableRow& cells, const char* tag = "td") {
  std::string row = "<tr>" + html_element(cells.front().text.empty() ? "td" : "th", cells.front().text);
  for (std::size_t c = 1; c < cells.size(); ++c) row += html_element(tag, cells[c].text);
  return row + "</tr>\n";
}

class ShareChart {
 public:
  explicit ShareChart(const DrillAnswer& answer)
      : answer_(answer), from_s_(answer.curves.front().from_s), to_s_(answer.curves.back().from_s) {}

  std::string svg() const {
    std::string predicted, observed;
    for (std::size_t i = 0; i + 1 < answer_.curves.size(); ++i) {
      const SharePoint& point = answer_.curves[i];
      const auto extend = [&](std::string& path, double share) {
        path += fmt::format("{}{:.1f} {:.1f}H{:.1f}", path.empty() ? 'M' : 'L', x(point.from_s), y(share),
                            x(answer_.curves[i + 1].from_s));
      };
      extend(predicted, point.predicted);
      if (point.observed) extend(observed, *point.observed);
    }
    const double low = x(answer_.recovery.low_s);
    return fmt::format(
        R"(<svg viewBox="0 0 900 330" role="img" aria-label="The share of the requests that fail or wait">{}
<text y="16" font-weight="bold">Requests that fail or wait</text><text x="880" y="325" text-anchor="end">seconds after the fault</text>
<text x="300" y="16" class="predicted">- - predicted; shaded: recovery range</text><text x="880" y="16" text-anchor="end" class="observed">{}</text>
<rect class="predicted" opacity=".13" x="{:.1f}" y="40" width="{:.1f}" height="240"/>
<path class="observed" d="{}"/><path class="predicted" d="{}"/></svg>)",
        axes(), observed.empty() ? "" : "— observed", low, x(answer_.recovery.high_s) - low, observed,
        predicted);
  }

 private:
  double x(double time_s) const { return 60 + 820 * (time_s - from_s_) / (to_s_ - from_s_); }
  static double y(double share) { return 280 - 240 * share; }

  std::string axes() const {
    std::string all;
    for (int percent = 0; percent <= 100; percent += 25)
      all += fmt::format(
          R"(<path stroke="#8884" d="M60 {0}H880"/><text x="52" y="{0}" dy="5" text-anchor="end">{1} %</text>)",
          y(percent / 100.0), percent);
    const double power = std::pow(10, std::floor(std::log10(to_s_ / 3)));
    const double tick_s = power * (to_s_ > 16 * power ? 5 : to_s_ > 8 * power ? 2 : 1);
    for (int i = 0; i * tick_s <= to_s_; ++i)
      all += fmt::format(R"(<text x="{:.1f}" y="302" text-anchor="middle">{:g}</text>)", x(i * tick_s),
                         i * tick_s);
    return all;
  }

  const DrillAnswer& answer_;
  double from_s_, to_s_;
};

}  // namespace

std::string drill_page(const DrillAnswer& answer) {
  const analysis::ShortAnswer& words = answer.book.answer;
  std::string page = drill_head + html_element("title", words.title) + "</head><body><main>\n" +
                     html_element("p", words.title);
  for (const std::string& alarm : words.alarms) page += html_element("p", "Warning. " + alarm);
  for (const Wording& one : words.sentences)
    page += html_element(&one == &words.sentences.front() ? "h1" : "p", one);
  page += "\n<figure tabindex=\"0\">" + ShareChart(answer).svg() + "</figure>\n<table>";
  page += html_row({"", words.table.columns[1].title, words.table.columns[2].title}, "th");
  for (const analysis::TableRow& row : words.table.rows) page += html_row(row);
  page += "</table>" + html_element("p", words.table.notes.front()) + "<table>";
  for (const analysis::AnswerLine& line : words.lines) page += html_row({line.figure, line.words});
  page += "</table><details><summary>The curves as a table</summary><table>" +
          html_row({"Second", "Predicted", "Observed"}, "th");
  for (const std::vector<analysis::Cell>& row : answer.book.sheets.front().rows)
    page += html_row({row[0].text, row[1].text, row[2].text});
  return page + "</table></details></main></body></html>\n";
}

}  // namespace nines::scenarios
