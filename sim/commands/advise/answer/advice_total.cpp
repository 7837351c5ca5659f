#include "sim/commands/advise/answer/advice_total.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/words.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

bool has_totals(const Advice& advice) { return std::isfinite(advice.choice.value().total); }

std::vector<analysis::AnswerLine> total_lines(const Advice& advice) {
  std::vector<analysis::AnswerLine> lines{analysis::total_line(advice.report.metrics), {"Break-even", analysis::plain(advice.break_even)}};
  std::erase_if(lines, [](const analysis::AnswerLine& line) { return line.words.empty(); });
  return lines;
}

analysis::Cell total_cell(const Candidate& design, const Advice& advice) {
  return std::isfinite(design.total) ? analysis::Cell{analysis::money_said(design.total, advice.currency), design.total} : analysis::Cell{"-"};
}

analysis::Table totals_sheet(const Advice& advice) {
  const std::string unit = advice.currency + "/year";
  analysis::Table sheet{.key = "totals",
                        .title = "Annual cost of each option",
                        .method = "failed requests cost " + downtime_cost_said(advice.choice.value().evaluation->scenario()),
                        .columns = {{"option", "option", ""},
                                    {"bill", "bill", unit},
                                    {"failures", "failed requests", unit},
                                    {"total", "total", unit},
                                    {"fits", "fits", ""},
                                    analysis::verbatim_column("options")},
                        .rows = {},
                        .notes = {}};
  const auto money = [&](double amount) { return analysis::Cell{analysis::money_said(amount, advice.currency), amount}; };
  const auto add = [&](const std::string& title, const Candidate& design, const char* fits, const std::string& options) {
    if (!std::isfinite(design.total)) return;
    const auto is_same = [&](const std::vector<analysis::Cell>& row) { return row[0].text == title && row[3].value == design.total; };
    if (std::ranges::any_of(sheet.rows, is_same)) return;
    const double bill = 12 * design.figures.cost;
    sheet.rows.push_back({{title}, money(bill), money(design.total - bill), money(design.total), {fits}, {options.empty() ? "" : options.substr(1)}});
  };
  for (const Alternative& one : advice.alternatives) add(one.title, one.candidate, one.objection.empty() ? "yes" : "no", one.options);
  for (const Reason& reason : advice.reasons)
    if (reason.row && reason.row->design) add(reason.row->title, *reason.row->design, reason.row->verdict.is_met() ? "yes" : "no", reason.options);
  return sheet;
}

}  // namespace nines::scenarios
