// Tests the reader of logs of requests: every usual form gives the same requests, or a message with the cause.
#include "sim/commands/incident/observed/request_log.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/commands/incident/observed/request_results.hpp"
#include "tests/scenarios/copied_text.hpp"
#include "tests/scenarios/reader/schema/files.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace request_log_test {

using copied_text::Change;
using testing::ContainsRegex;
using testing::HasSubstr;

// "sent latency_ms result client" for each request, or the errors.
std::string requests(const std::string& text, const IncidentColumns& columns = {}) {
  const auto log = read_requests_log(text, "log", columns);
  if (!log) return lines(log.error());
  std::string out;
  for (const LoggedRequest& one : log->requests)
    out += fmt::format("{:g} {:.7g} {} {};", one.sent_s, 1000 * one.latency_s,
                       one.has_failed ? "failed" : "ok", one.client);
  return out;
}

const std::string two_requests = "0 4.2 ok 0;1.5 2500 failed 0;";

TEST(RequestLog, TheUsualFormsOfTimesGiveTheSameRequests) {
  for (const char* log : {
           "time,latency_ms,result\n14:30:05.120,4.2,ok\n14:30:06.620,2500,late\n",
           "time,latency_ms,result\n00:00:00.620,2500,late\n23:59:59.120,4.2,ok\n",
           "time;latency_ms;result\n11:59:59,120 PM;4,2;ok\n12:00:00,620 AM;2500;late\n",
           "Date,Time,latency_ms,result\n2026-12-31,23:59:59.120,4.2,ok\n2027-01-01,00:00:00.620,2500,late\n",
           "Date,Time,latency_ms,result\n01/04/2027,23:59:59.120,4.2,ok\n01/05/2027,00:00:00.620,2500,late\n",
           "Datum;Uhrzeit;Dauer (ms);Ergebnis\n04.01.27;14:30:05;4,2;ok\n04.01.27;14:30:06,5;2.500;late\n",
           "time,latency_ms,result\n58.6s,4.2,ok\n1m0.1s,2500,late\n",
           "start,end,result\n10,10.0042,ok\n11.5,14,late\n",
           "start_ms,end_ms,result\n1798831622000,1798831622004.2,ok\n1798831623500,1798831626000,late\n",
           "start,end,result\n23:59:57,23:59:57.0042,ok\n23:59:58.5,00:00:01,late\n",
           "day,start,end,ok\n4.1.2027,23:59:57,23:59:57.0042,1\n4.1.2027,23:59:58.5,00:00:01,0\n",
       })
    EXPECT_EQ(requests(log), two_requests) << log;
  EXPECT_EQ(requests("start,end,code\n2026-12-31T23:59:57Z,2026-12-31T23:59:57.0042Z,0\n"
                     "2026-12-31T23:59:58.5Z,2027-01-01T00:00:01Z,14\n"),
            two_requests);
}

TEST(RequestLog, ALatencyMayHaveItsUnit) {
  for (const char* rows : {"0;4.2ms;ok\n1.5;2.5s;late\n", "0;4,2 ms;ok\n1,5;2.500 ms;late\n",
                           "0;4200µs;ok\n1.5;0m2.5s;late\n", "0;00:00:00.0042;ok\n1.5;PT2.5S;late\n"})
    EXPECT_EQ(requests(std::string("time;latency;result\n") + rows), two_requests) << rows;
  EXPECT_EQ(requests("time,latency_ms,result\n0,4.2,ok\n1.5,2.5s,late\n"), two_requests);
  EXPECT_THAT(requests("time,latency,result\n0,4.2ms,ok\n1.5,2.5,late\n"),
              HasSubstr("3:0: the latency has no unit"));
}

TEST(RequestLog, OneLatencyShowsTheDecimalMarkOfTheOthers) {
  const std::string head = "sent_s;latency_ms;result\n0;4.217;ok\n";
  EXPECT_EQ(requests(head + "1;4502.345;late\n"), "0 4.217 ok 0;1 4502.345 failed 0;");
  EXPECT_EQ(requests(head + "1;12,5;ok\n"), "0 4217 ok 0;1 12.5 ok 0;");
  EXPECT_EQ(requests(head + "1.5;5.000;ok\n"), "0 4.217 ok 0;1.5 5 ok 0;") << "the times show it";
  EXPECT_THAT(requests(head + "1;5.000;ok\n"),
              ContainsRegex("2:0: column 2 has the number 4.217.*--decimal point"));
  IncidentColumns columns;
  columns.decimal = DecimalMark::comma;
  EXPECT_EQ(requests(head + "1;5.000;ok\n", columns), "0 4217 ok 0;1 5000 ok 0;");
}

TEST(RequestLog, DayNumbersAreAQuestion) {
  const std::string log = "timestamp,latency_ms,result\n46367.5,4.2,ok\n46367.5000173611,2500,late\n";
  EXPECT_THAT(requests(log), HasSubstr("Use '--dates day-numbers' or '--dates seconds'"));
  IncidentColumns columns;
  columns.dates = Dates::day_numbers;
  EXPECT_EQ(requests(log, columns), two_requests);
  EXPECT_EQ(requests("timestamp,latency_ms,result\n46367.5,4.2,ok\n46369,2500,late\n"), two_requests)
      << "seconds since midnight";
}

TEST(RequestLog, WrongTimesNameTheirPlace) {
  EXPECT_THAT(requests("start,end,result\n2,1,ok\n"),
              HasSubstr("2:0: column 2: expected an end time within a day after the start time"));
  EXPECT_THAT(requests("start,end,result\n2,14:30:00,ok\n"),
              HasSubstr("in the same format as the start time"));
  EXPECT_THAT(requests("start,end,result\n1,,late\n2,,ok\n"), HasSubstr("3:0: column 2: expected a value"));
  EXPECT_THAT(requests("time,latency_s,result\n14:30:00,1,ok\n5,1,ok\n"), HasSubstr("3:0: column 1"));
  EXPECT_THAT(requests("time,latency_s,result\n1,1,ok\n,1,ok\n"), HasSubstr("3:0: column 1"));
}

// '+' for each success and '-' for each failure, or "?". The log begins with the first result.
std::string successes(const std::vector<std::string>& texts, const std::string& column = "status",
                      const std::vector<std::string>& named = {}) {
  std::vector<RequestResult> results;
  results.reserve(texts.size());
  for (const std::string& text : texts) results.push_back({text, results.empty() ? 10U : 0U});
  const auto all = successes_among(results, column, named);
  if (!all) return "?";
  std::string out;
  for (const bool is_success : *all) out += is_success ? '+' : '-';
  return out;
}

TEST(RequestResults, TheWholeColumnShowsWhatASuccessIs) {
  EXPECT_EQ(successes({"200 OK", "200.0", "200,0", "HTTP/1.1 204 No Content", "OK (200)", "304", "PASS"}),
            "+++++++");
  EXPECT_EQ(successes({"200", "0", "503 Service Unavailable", "404", "FAIL", "not ok", "300 ms timeout"}),
            "+------");
  EXPECT_EQ(successes({"0", "0.0", "14", "1", "UNAVAILABLE"}), "++---");
  EXPECT_EQ(successes({"1", "1.0", "0", "-1"}), "++--");
  EXPECT_EQ(successes({"0", "1"}, "success"), "-+");
  EXPECT_EQ(successes({"", "0", "None", "200", "late"}, "error"), "+++--");
}

TEST(RequestResults, TheUserMayNameTheSuccesses) {
  EXPECT_EQ(successes({"0", "1"}), "?");
  EXPECT_EQ(successes({"0", "1"}, "status", {"0"}), "+-");
  EXPECT_EQ(successes({"200 OK", "404 Not Found", "304", "Done"}, "status", {"200", "404", "done"}), "++-+");
}

// A log in any style of numbers. The same seed draws the same requests.
std::string drawn_log(std::uint64_t seed, const copied_text::NumberStyle& style) {
  std::mt19937_64 random(seed);
  const int time_decimals = static_cast<int>(random() % 4), decimals = static_cast<int>(random() % 5);
  const std::uint64_t longest_us = random() % 2 == 0 ? 900'000 : 9'000'000;
  const std::string unit = random() % 3 == 0 ? " ms" : "";
  std::string text = fmt::format("client{0}sent_s{0}latency_ms{0}result\n", style.separator);
  for (int row = 0; row < 40; ++row) {
    const double latency_ms = static_cast<double>(random() % (row % 8 == 7 ? longest_us : 20'000)) / 1000;
    text += fmt::format("c{1}{0}{2}{0}{3}{0}{4}\n", style.separator, random() % 12,
                        style.cell(fmt::format("{:.{}f}", 1.37 * (row + 1), time_decimals)),
                        style.cell(fmt::format("{:.{}f}", latency_ms, decimals), unit),
                        row % 8 == 7 ? "no answer" : "200 OK");
  }
  return text;
}

TEST(RequestLog, EveryDecimalMarkAndSeparatorGivesTheSameRequestsOrAQuestion) {
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(1000); ++seed) {
    std::mt19937_64 random(~seed);
    const auto style = copied_text::NumberStyle::drawn(random);
    const std::string text = drawn_log(seed, style), expected = requests(drawn_log(seed, {}));
    ASSERT_THAT(expected, HasSubstr("failed"));
    IncidentColumns answered;
    answered.decimal = style.mark == '.' ? DecimalMark::point : DecimalMark::comma;
    ASSERT_EQ(requests(text, answered), expected) << "seed " << seed << '\n' << text;
    const std::string found = requests(text);
    ASSERT_TRUE(found == expected || found.find("--decimal") != std::string::npos) << "seed " << seed << '\n'
                                                                                   << text;
  }
}

TEST(RequestLog, ACopiedLogGivesTheSameRequestsOrNamesThePlaceAndTheCause) {
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(300); ++seed) {
    std::mt19937_64 random(~seed);
    const std::string text = drawn_log(seed, {.separator = ",;\t"[seed % 3]}), expected = requests(text);
    if (expected.find("--decimal") != std::string::npos) continue;
    for (const Change change : copied_text::all_changes) {
      const std::string copy = copied_text::changed(text, change, random), found = requests(copy);
      if (found == expected) continue;
      ASSERT_EQ(change, Change::wrapped) << "seed " << seed << '\n' << copy << found;
      ASSERT_THAT(found, ContainsRegex("^[1-9][0-9]*:[0-9]+: .*(wrapped|the header needs)"))
          << "seed " << seed;
    }
  }
}

}  // namespace request_log_test
}  // namespace nines::scenarios
