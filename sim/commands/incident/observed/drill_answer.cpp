#include "sim/commands/incident/observed/drill_answer.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/incident/observed/drill.hpp"

namespace nines::scenarios {
namespace {

analysis::Cell drill_cell(std::optional<double> value) {
  return {value ? analysis::said(*value) : "-", value};
}

// Steps are whole periods of the clients, so that each has equally many requests.
std::vector<SharePoint> curves_of(const DrillForecast& forecast, const Observation& seen, double longest_s) {
  constexpr int most_steps = 80, per_step = 10;
  const double period_s = seen.sampling.period_s;
  const double step_s = period_s * std::ceil(std::max(0.4, 1.3 * longest_s / most_steps) / period_s);
  const int after = static_cast<int>(1.3 * longest_s / step_s) + 2, before = after / 10 + 1;
  std::vector<SharePoint> all;
  for (int step = -before; step < after; ++step) {
    SharePoint& point = all.emplace_back(SharePoint{step * step_s});
    for (int i = 0; i < per_step; ++i)
      point.predicted += forecast.share_at(point.from_s + (i + 0.5) * step_s / per_step) / per_step;
    if (!seen.fault_at_s || point.from_s < -*seen.fault_at_s || point.from_s + step_s > seen.end_s) continue;
    double lost_s = 0;
    for (const DisturbedRequest& one : seen.disturbed) {
      if (one.sent_s >= point.from_s + step_s) break;
      // A client that waits for its answer is disturbed all that time.
      const double length_s =
          std::max(1e-6, std::min(one.until_s - one.sent_s, one.lost_s * seen.sampling.clients));
      const double inside_s =
          std::min(one.sent_s + length_s, point.from_s + step_s) - std::max(one.sent_s, point.from_s);
      lost_s += one.lost_s * std::max(0.0, inside_s) / length_s;
    }
    point.observed = std::min(1.0, lost_s / step_s);
  }
  return all;
}

analysis::Table curves_sheet(const std::vector<SharePoint>& curves) {
  analysis::Table sheet{.key = "curves",
                        .title = "Share of requests that fail or wait",
                        .method = "by send time; the prediction is the mean of all simulation runs",
                        .columns = {{"from_s", "seconds after the fault", "s"},
                                    {"predicted", "predicted", "1"},
                                    {"observed", "observed", "1"}},
                        .rows = {},
                        .shown = curves.size(),
                        .notes = {}};
  const auto share = [](std::optional<double> value) {
    return analysis::Cell{value ? fmt::format("{:.0f} %", 100 * *value) : "-", value};
  };
  for (const SharePoint& one : curves)
    sheet.rows.push_back(
        {{fmt::format("{:.1f}", one.from_s), one.from_s}, share(one.predicted), share(one.observed)});
  return sheet;
}

analysis::Table drill_figures(const Expected& expected, const Observation& seen) {
  const auto row = [&](const char* name, const ExpectedTime& time, double observed_s) {
    return std::vector<analysis::Cell>{
        {name},
        drill_cell(time.median_s),
        drill_cell(time.low_s),
        drill_cell(time.high_s),
        drill_cell(seen.fault_at_s ? std::optional(observed_s) : std::nullopt)};
  };
  return {.key = "figures",
          .title = {},
          .method = "the median and the 95 % range of the simulated logs, widened by 15 % plus one second",
          .columns = {{"figure", "", ""},
                      {"predicted", "", "s"},
                      {"low", "", "s"},
                      {"high", "", "s"},
                      {"observed", "", "s"}},
          .rows = {row("recovery", expected.recovery, seen.figures.recovery_s),
                   row("lost_time", expected.lost, seen.figures.lost_s)},
          .notes = {}};
}

DrillAnswer with_forecast(const std::string& title, const DrillForecast& forecast, const Expected& expected,
                          const Observation& seen) {
  DrillAnswer all{
      .book = {},
      .curves = curves_of(forecast, seen, std::max(expected.recovery.high_s, seen.figures.recovery_s)),
      .recovery = expected.recovery};
  all.book.title = all.book.answer.title = title;
  analysis::Table& table = all.book.answer.table = analysis::answer_table({"", "Recovery", "Lost time"});
  table.rows.push_back({"Predicted", expected_said(expected.recovery), expected_said(expected.lost)});
  table.notes = {
      fmt::format("Lost time is the share of requests that fail or wait, multiplied by how long "
                  "that lasts. The ranges allow for {}, random election times and model error.",
                  analysis::number_of(seen.sampling.clients, "client", "clients"))};
  all.book.sheets = {curves_sheet(all.curves), drill_figures(expected, seen)};
  return all;
}

// "client: {options: {request.timeout.ms: 30s}}"
std::string scenario_line(const FittedSetting& setting) {
  std::string line = fmt::format("{}: {:g}s", setting.path, setting.value_s);
  for (auto levels = std::min<std::ptrdiff_t>(2, std::ranges::count(setting.path, '.')); levels > 0; --levels)
    line.replace(line.find('.'), 1, ": {") += '}';
  return analysis::plain(line);
}

void add_fits(const Source& source, const Drill& drill, const DrillForecast& forecast,
              const Observation& seen, analysis::Book& book) {
  if (seen.is_cut_short) {
    book.answer.lines.push_back(
        {"Would fit", "unknown. To measure the clients' timer, keep logging until they have recovered"});
    return;
  }
  // Clients that stayed until the fault ended show only a lower limit.
  const double latest_s = drill.fault_s() - seen.sampling.quiet_s();
  if (seen.figures.recovery_s >= latest_s) {
    book.answer.lines.push_back({"Would fit", "a timer of at least " + analysis::time_said(latest_s) +
                                                  ", or a lost quorum. The clients did not recover during "
                                                  "the fault. Run a longer drill to measure the timer"});
    return;
  }
  analysis::Table sheet{
      .key = "fits",
      .title = {},
      .method = "found by bisection; each setting on its own makes the forecast agree with the log",
      .columns = {{"setting", "", ""}, {"value", "", "s"}, {"client_timer", "", "s"}, {"line", "", ""}},
      .rows = {},
      .notes = {}};
  const std::vector<FittedSetting> fits = fitting_settings(source, drill, seen);
  const std::string& path = source.scenario().clusters[drill.incident.cluster].path;
  std::vector<analysis::AnswerLine>& lines = book.answer.lines;
  if (fits.empty())
    lines.push_back({"Would fit",
                     "no single timer. Check which servers failed, which of them were leaders, and whether "
                     "any client was connected to them"});
  if (!fits.empty() && fits.front().timer_s > 0)
    lines.push_back(
        {"Would fit",
         fmt::format("clients that disconnect from the victim after up to {} (the scenario has {})",
                     analysis::time_said(fits.front().timer_s),
                     forecast.timer().most >= clients::forever
                         ? "no limit"
                         : analysis::time_said(seconds(forecast.timer().most)))});
  for (const FittedSetting& fit : fits) {
    lines.push_back({&fit == &fits.front() ? "Setting" : "Or", scenario_line(fit)});
    sheet.rows.push_back({{path + '.' + fit.path},
                          drill_cell(fit.value_s),
                          drill_cell(fit.timer_s > 0 ? std::optional(fit.timer_s) : std::nullopt),
                          {scenario_line(fit)}});
  }
  if (!fits.empty())
    lines.push_back({"Cause", "unknown. Check the real setting before you add such a line under '" +
                                  analysis::plain(path) + "'"});
  book.sheets.push_back(std::move(sheet));
}

std::string not_judged_said(const Drill& drill, const Observation& seen) {
  std::vector<std::string> all;
  if (!seen.has_shares)
    all.emplace_back("the lost time, which needs named clients that send without waiting for answers");
  const double judged_s = std::max(seen.figures.recovery_s, seen.has_shares ? drill.fault_s() : 0);
  const auto later = std::ranges::count_if(
      seen.disturbed, [&](const DisturbedRequest& one) { return one.sent_s > judged_s; });
  if (later > 0)
    all.push_back(analysis::number_of(static_cast<std::size_t>(later), "later request", "later requests") +
                  " that failed or waited");
  if (seen.end_s < drill.fault_s()) all.emplace_back("the rest of the fault, which is missing from the log");
  return fmt::to_string(fmt::join(all, "; "));
}

}  // namespace

DrillAnswer planned_drill(const Scenario& scenario, const Drill& drill, const DrillForecast& forecast,
                          const Sampling& sampling) {
  DrillAnswer all = with_forecast("Drill for " + drill_title(scenario, drill), forecast,
                                  forecast.expected(sampling), {.sampling = sampling});
  for (const std::string& danger : drill_dangers(scenario, drill, forecast))
    all.book.answer.alarms.emplace_back(danger);
  all.book.answer.sentences = {all.recovery.median_s > 0 ? "The clients should recover after " +
                                                               analysis::said(all.recovery.median_s) + " s."
                                                         : "The clients should not notice the fault."};
  if (clients_give_up(scenario, forecast))
    all.book.answer.sentences = {"The clients will not recover by themselves."};
  for (std::string& caveat : drill_caveats(drill, forecast, sampling))
    all.book.answer.sentences.push_back(std::move(caveat));
  return all;
}

DrillAnswer observed_drill(const Source& source, const Drill& drill, const DrillForecast& forecast,
                           const Observation& seen) {
  const DrillVerdict verdict = verdict_on(seen, forecast, drill);
  DrillAnswer all = with_forecast(drill_title(source.scenario(), drill), forecast, verdict.expected, seen);
  all.agreement = verdict.agreement;
  all.book.verdict = word(verdict.agreement);
  analysis::ShortAnswer& answer = all.book.answer;
  answer.sentences = {headline_of(verdict.agreement) + ' ' + verdict.reason};
  if (const std::string untested = untested_timer(drill, forecast);
      !untested.empty() && all.agreement == Agreement::agrees)
    answer.sentences.push_back(untested);
  if (all.agreement == Agreement::differs) add_fits(source, drill, forecast, seen, all.book);
  std::string log = fmt::format("{} requests, of which {} failed and {} waited over {:.2g} s",
                                analysis::grouped(seen.requests), analysis::grouped(seen.failed),
                                analysis::grouped(seen.late), seen.late_s);
  if (seen.fault_at_s) {
    log += fmt::format(". The fault begins at second {:.1f}", *seen.fault_at_s);
    const std::string limit = seen.is_cut_short ? "at least " : "";
    if (seen.doubt.empty() || all.agreement == Agreement::differs)
      answer.table.rows.push_back({"Observed", limit + analysis::said(seen.figures.recovery_s) + " s",
                                   limit + analysis::said(seen.figures.lost_s) + " s"});
  }
  answer.lines.push_back({"Log", log});
  if (const std::string rest = not_judged_said(drill, seen); !rest.empty() && seen.doubt.empty())
    answer.lines.push_back({"Not judged", rest});
  return all;
}

}  // namespace nines::scenarios
