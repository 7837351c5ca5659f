// For random logs in every form, the fitted modes give the log's downtime within 20 %, or a warning says by how much they do not. Their limits
// hold the truth as often as they say.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/base/random.hpp"
#include "tests/scenarios/fitted.hpp"

namespace nines::scenarios {
namespace fit_random_figures_test {

using namespace std::chrono_literals;
using fitted_logs::Fitted;
using fitted_logs::fitted;

// A random log. Its times are numbers of steps.
struct Row {
  int start, end, element, cause;
};
struct RandomLog {
  int elements = 1, steps = 0, step_s = 0;
  std::vector<Row> rows;
};
enum class Form : std::uint8_t { table, spreadsheet, one_system, pager_export, status_page, google, prometheus, opsgenie };
enum class Kind : std::uint8_t { ordinary, hard };

// An ordinary log has independent faults with lognormal durations. A hard one also has long tails, rows of no length, rows that touch or overlap, and
// elements that fail together.
RandomLog random_log(Form form, Kind kind, std::uint64_t seed) {
  const Stream stream(11, seed, static_cast<std::uint64_t>(form) * 2 + static_cast<std::uint64_t>(kind), Purpose::test);
  std::uint64_t draws = 0;
  const auto uniform = [&] { return stream.uniform({0, draws++}); };
  const auto below = [&](int end) { return static_cast<int>(uniform() * end); };
  const bool is_sampled = form == Form::prometheus,
             is_one = form == Form::one_system || form == Form::status_page || form == Form::google || form == Form::opsgenie;
  RandomLog log{.elements = is_one ? 1 : 3 + below(is_sampled ? 2 : 6), .steps = is_sampled ? 400 : 525'000, .step_s = 60, .rows = {}};
  const Law lengths = Law::lognormal(is_sampled ? 1s : 20s, kind == Kind::hard ? 4 * uniform() : uniform() * (is_sampled ? 0.5 : 1.5));
  for (int n = 1 + below(is_sampled && kind == Kind::ordinary ? 5 : 30); n > 0; --n) {
    const int length = static_cast<int>(std::min(std::ceil(lengths.quantile_s(uniform())), log.steps / 3.0)), start = below(log.steps - 2 * length - 2);
    const Row row{start, start + length, below(log.elements), below(3)};
    log.rows.push_back(row);
    const int twist = kind == Kind::hard ? below(8) : -1;
    if (twist == 0) log.rows.push_back({start / 2, start / 2, row.element, row.cause});
    if (twist == 1) log.rows.push_back({row.end - below(2), row.end + length, row.element, below(3)});
    for (int other = twist == 2 ? below(log.elements) : 0; other > 0; --other)
      log.rows.push_back({start + other % 2, row.end + other % 2, (row.element + other) % log.elements, row.cause});
  }
  return log;
}

std::string time_text(const RandomLog& log, int step, const char* pattern) {
  const int second = step * log.step_s;
  const std::chrono::year_month_day day{std::chrono::sys_days{std::chrono::days{19'723 + second / 86400}}};
  return fmt::format(fmt::runtime(pattern), static_cast<int>(day.year()), static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()),
                     second / 3600 % 24, second / 60 % 60);
}

bool is_down(const RandomLog& log, int element, int step) {
  return std::any_of(log.rows.begin(), log.rows.end(), [&](const Row& row) { return row.element == element && row.start <= step && step < row.end; });
}

std::string range_query_text(const RandomLog& log) {
  std::vector<std::string> series;
  for (int element = 0; element < log.elements; ++element) {
    std::string values;
    for (int step = 0; step <= log.steps; ++step)
      values += (step > 0 ? ",[" : "[") + std::to_string(1'700'000'000 + step * log.step_s) + (is_down(log, element, step) ? ",\"0\"]" : ",\"1\"]");
    series.push_back(fmt::format(R"({{"metric":{{"instance":"n{}"}},"values":[{}]}})", element, values));
  }
  return fmt::format(R"({{"status":"success","data":{{"resultType":"matrix","result":[{}]}}}})", fmt::join(series, ","));
}

std::string text_in_form(const RandomLog& log, Form form) {
  if (form == Form::prometheus) return range_query_text(log);
  // The text before the rows, a row, the text between two rows, and the text after them. A row gets start, end, element, cause and seconds.
  const std::map<Form, std::vector<const char*>> patterns{
      {Form::table, {"start,end,element,cause\n", "{0},{1},n{2},cause {3}", "\n", "\n"}},
      {Form::spreadsheet, {"\xef\xbb\xbfOutages;;;\rStart;End;Host;Cause\r", "{0};{1};n{2};cause {3}", "\r", ""}},
      {Form::one_system, {"start,end,cause\n", "{0},{1},cause {3}", "\n", "\n"}},
      {Form::pager_export, {"node,created_on,seconds_to_resolve\r\n", "n{2},{0},{4}", "\r\n", "\r\n"}},
      {Form::status_page, {R"({"incidents":[)", R"({{"started_at":"{0}","resolved_at":"{1}","components":[{{"name":"API"}}]}})", ",", "]}"}},
      {Form::opsgenie, {R"({"data":[)", R"({{"createdAt":"{0}","report":{{"closeTime":{4}e3}}}})", ",", "]}"}},
      {Form::google, {"[", R"({{"begin":"{0}","end":"{1}","severity":"high"}})", ",\n", "]"}}};
  const std::vector<const char*>& pattern = patterns.at(form);
  const char* time = form == Form::spreadsheet ? "{2:02}.{1:02}.{0} {3}:{4:02}" : "{}-{:02}-{:02}T{:02}:{:02}:00-07:00";
  std::vector<std::string> rows;
  rows.reserve(log.rows.size());
  for (const Row& row : log.rows)
    rows.push_back(fmt::format(fmt::runtime(pattern[1]), time_text(log, row.start, time), time_text(log, row.end, time), row.element, row.cause,
                               (row.end - row.start) * log.step_s));
  return fmt::format("{}{}{}", pattern[0], fmt::join(rows, pattern[2]), pattern[3]);
}

// The shares of time for which an element, and most elements, are down.
std::pair<double, double> true_shares(const RandomLog& log) {
  std::vector<int> cuts;
  for (const Row& row : log.rows) cuts.insert(cuts.end(), {row.start, row.end});
  std::sort(cuts.begin(), cuts.end());
  double elements = 0, majority = 0;
  for (std::size_t i = 0; i + 1 < cuts.size(); ++i) {
    int down = 0;
    for (int element = 0; element < log.elements; ++element) down += is_down(log, element, cuts[i]) ? 1 : 0;
    elements += down * (cuts[i + 1] - cuts[i]);
    majority += 2 * down > log.elements ? cuts[i + 1] - cuts[i] : 0;
  }
  return {elements / log.elements / log.steps, majority / log.steps};
}

// Checks that the ratio is within 20 % of 1, or that the warning which begins with these words states it.
void expect_close_or_stated(double ratio, const std::string& warnings, const char* words) {
  if (std::abs(ratio - 1) <= 0.2) return;
  const std::size_t at = warnings.find(words);
  ASSERT_NE(at, std::string::npos) << "the ratio is " << ratio << ", without a warning";
  char* rest = nullptr;
  const double number = std::strtod(&warnings[warnings.find('(', at) + 1], &rest);
  const bool is_factor = std::string_view(rest).starts_with(" times");
  const double stated = is_factor ? number : 1 + (std::string_view(rest).starts_with(" % more") ? number : -number) / 100;
  EXPECT_NEAR(stated, ratio, (is_factor ? 0.5 : 0.005) + 0.003 * ratio) << warnings;
}

constexpr std::uint64_t logs_of_each_form = 30, all_logs = 8 * logs_of_each_form;

// Returns the number of logs with a warning that the fitted modes do not match the downtime.
std::uint64_t check_random_logs(Kind kind) {
  std::uint64_t missed = 0;
  for (const Form form : {Form::table, Form::spreadsheet, Form::one_system, Form::pager_export, Form::status_page, Form::google, Form::prometheus, Form::opsgenie}) {
    for (std::uint64_t seed = 0; seed < logs_of_each_form; ++seed) {
      const RandomLog log = random_log(form, kind, seed);
      const Fitted fit = fitted(text_in_form(log, form), static_cast<std::uint64_t>(log.elements), std::chrono::seconds{log.steps * log.step_s});
      SCOPED_TRACE(fmt::format("form {}, seed {}\n{}", static_cast<int>(form), seed, fit.yaml));
      const auto [of_element, of_majority] = true_shares(log);
      expect_close_or_stated(fit.element_share / of_element, fit.warnings, "do not match the log's downtime");
      if (log.elements > 1 && of_majority > 0) expect_close_or_stated(fit.majority_share / of_majority, fit.warnings, "do not match the time with");
      missed += fit.warnings.find("the fitted modes do not match") != std::string::npos ? 1U : 0U;
    }
  }
  fmt::print("{} of {} logs have a warning\n", missed, all_logs);
  return missed;
}

TEST(FitRandom, OrdinaryRandomLogsGetTheirDowntimeBackAndRarelyAWarning) { EXPECT_LE(check_random_logs(Kind::ordinary), all_logs / 50); }

TEST(FitRandom, HardRandomLogsGetTheirDowntimeBackOrAWarningSaysByHowMuchNot) {
  const std::uint64_t missed = check_random_logs(Kind::hard);
  EXPECT_GT(missed, 0U) << "no log tests the warning";
  EXPECT_LE(missed, all_logs / 5);
}

// 2,000 logs of 20 elements are drawn from a known distribution, with about 30 faults each. In at least 93 % of the logs, the 95 % limits must
// contain the true rate; the same applies to the mean duration. If the limits are correct in exactly 95 % of all cases, this test fails for one seed
// in 20,000.
TEST(Fit, LimitsHoldTheTruthAsOftenAsTheySay) {
  const Law duration = Law::lognormal(1h, 1.4);
  const double rate = 0.75;
  int rates = 0, means = 0;
  const int logs = 2000;
  for (int log = 0; log < logs; ++log) {
    std::vector<IncidentRecord> records;
    for (std::uint64_t element = 0; element < 20; ++element) {
      const Stream stream(7, static_cast<std::uint64_t>(log), element, Purpose::test);
      Duration at{0};
      for (std::uint64_t i = 0;; ++i) {
        at += from_seconds(-std::log(stream.uniform({0, i})) * seconds(year) / rate);
        const Duration lasts = duration.sample(stream.uniform({1, i}));
        if (at + lasts >= 2 * year) break;
        records.push_back({.start = at, .end = at + lasts, .element = std::to_string(element), .cause = "x", .line = 0});
        at += lasts;
      }
    }
    const auto modes = fit(records, {.log = "", .elements = 20, .window = 2 * year});
    if (modes.size() > 1) continue;  // A log whose long tail became a mode of its own counts as a miss.
    const double mean = modes[0].median_s * std::exp(modes[0].sigma * modes[0].sigma / 2);
    rates += modes[0].rate_low <= rate && rate <= modes[0].rate_high ? 1 : 0;
    means += mean * modes[0].mean_low <= duration.mean_s() && duration.mean_s() <= mean * modes[0].mean_high ? 1 : 0;
  }
  std::printf("limits hold the rate in %.2f %%, the mean duration in %.2f %% of %d logs\n", 100.0 * rates / logs, 100.0 * means / logs, logs);
  EXPECT_GE(rates, logs * 93 / 100);
  EXPECT_GE(means, logs * 93 / 100);
}

}  // namespace fit_random_figures_test
}  // namespace nines::scenarios
