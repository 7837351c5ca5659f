// Tests the times of logs: one log, written in every way that spreadsheets and people use, has the same outages, or is refused with the reason.
#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/logs/log_times.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdio>
#include <functional>

#include "scenarios/reader/logs/incidents.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace log_times_test {

namespace calendar = std::chrono;
using namespace std::chrono_literals;

// Thirty outages in a year, of 10 min to 3 days. Some days are above 12 and some are not.
struct Outage {
  std::int64_t start, end;  // Seconds since 1970.
  std::string element, cause;
};

std::vector<Outage> thirty_outages(std::int64_t first_day) {
  std::vector<Outage> all;
  for (std::int64_t i = 0; i < 30; ++i) {
    const std::int64_t start = (first_day + i * 12) * 86400 + (i * 5 % 24) * 3600 + (i * 7 % 60) * 60;
    all.push_back({start, start + 600 + i * i * 300, "node-" + std::to_string(i % 5), i % 3 == 0 ? "Disk" : "Power"});
  }
  return all;
}

struct Parts {
  int year, month, day, hour, minute;
};
Parts parts_of(std::int64_t time) {
  const calendar::sys_seconds at{calendar::seconds{time}};
  const auto day = calendar::floor<calendar::days>(at);
  const calendar::year_month_day date{day};
  const auto minutes = static_cast<int>((at - day) / 60s);
  return {static_cast<int>(date.year()), static_cast<int>(static_cast<unsigned>(date.month())), static_cast<int>(static_cast<unsigned>(date.day())),
          minutes / 60, minutes % 60};
}

template <class... Values>
std::string format(const char* pattern, Values... values) {
  char text[80];
  std::snprintf(text, sizeof text, pattern, values...);
  return text;
}

using Write = std::function<std::string(std::int64_t)>;

std::string written(const std::vector<Outage>& outages, const std::string& separator, const Write& write) {
  std::string text = "start" + separator + "end" + separator + "element" + separator + "cause\n";
  for (const Outage& one : outages)
    for (const std::string& cell : {write(one.start), separator, write(one.end), separator, one.element, separator, one.cause, std::string("\n")})
      text += cell;
  return text;
}

IncidentColumns with(Dates dates) {
  IncidentColumns columns;
  columns.dates = dates;
  return columns;
}
IncidentColumns with_duration(const char* column) {
  IncidentColumns columns;
  columns.duration = column;
  return columns;
}
IncidentColumns with_open_until(const char* time) {
  IncidentColumns columns;
  columns.open_until = time;
  return columns;
}

// "OK" if the log has these outages, otherwise what is wrong.
std::string outcome(const std::string& text, const std::vector<Outage>& outages, const IncidentColumns& columns = {}) {
  const auto log = read_log(text, "log.csv", columns, SettingStyle::option);
  if (!log) return log.error().front().what;
  const std::vector<IncidentRecord>& read = log->records;
  if (read.size() != outages.size()) return "wrong number";
  for (std::size_t i = 0; i < outages.size(); ++i) {
    const IncidentRecord& record = read[i];
    if (record.start - read.front().start != calendar::seconds{outages[i].start - outages.front().start})
      return "wrong start in line " + std::to_string(record.line);
    if (record.end - record.start != calendar::seconds{outages[i].end - outages[i].start})
      return "wrong length in line " + std::to_string(record.line);
    if (record.element != outages[i].element || record.cause != outages[i].cause) return "wrong names";
  }
  return "OK";
}

const Write iso = [](std::int64_t t) {
  const Parts p = parts_of(t);
  return format("%04d-%02d-%02d %02d:%02d", p.year, p.month, p.day, p.hour, p.minute);
};
const Write german = [](std::int64_t t) {
  const Parts p = parts_of(t);
  return format("%02d.%02d.%04d %02d:%02d", p.day, p.month, p.year, p.hour, p.minute);
};
const Write british = [](std::int64_t t) {
  const Parts p = parts_of(t);
  return format("%02d/%02d/%04d %02d:%02d", p.day, p.month, p.year, p.hour, p.minute);
};
const Write american = [](std::int64_t t) {
  const Parts p = parts_of(t);
  return format("%d/%d/%04d %d:%02d %s", p.month, p.day, p.year, (p.hour + 11) % 12 + 1, p.minute, p.hour < 12 ? "AM" : "PM");
};
const Write short_american = [](std::int64_t t) {
  const Parts p = parts_of(t);
  return format("%d/%d/%02d %d:%02d", p.month, p.day, p.year % 100, p.hour, p.minute);
};
const Write named_month = [](std::int64_t t) {
  static const char* const months[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
  const Parts p = parts_of(t);
  return format("%02d-%s-%02d %02d:%02d", p.day, months[p.month - 1], p.year % 100, p.hour, p.minute);
};
const Write berlin = [](std::int64_t t) {
  const Parts p = parts_of(t + 3600);
  return format("%04d-%02d-%02dT%02d:%02d:00+01:00", p.year, p.month, p.day, p.hour, p.minute);
};
Write day_number(char point) {
  return [point](std::int64_t t) {
    std::string text = format("%.10f", static_cast<double>(t) / 86400 + 25569);
    text[text.find('.')] = point;
    return text;
  };
}
const Write epoch = [](std::int64_t t) { return std::to_string(t); };

TEST(LogTimes, OneLogHasTheSameOutagesInEveryFormat) {
  const std::vector<Outage> year_2024 = thirty_outages(19'723);  // From 2024-01-01.
  for (const char* separator : {",", ";", "\t", "|"})
    for (const Write& write : {iso, german, british, american, named_month, berlin, epoch}) {
      const std::string text = written(year_2024, separator, write);
      EXPECT_EQ(outcome(text, year_2024), "OK") << text.substr(0, 200);
    }
  EXPECT_EQ(outcome(written(year_2024, ",", short_american), year_2024), "OK");
  EXPECT_EQ(outcome(written(year_2024, ",", day_number('.')), year_2024, with(Dates::day_numbers)), "OK");
  EXPECT_EQ(outcome(written(year_2024, ";", day_number(',')), year_2024, with(Dates::day_numbers)), "OK");
  EXPECT_EQ(outcome(written(year_2024, ";", day_number(',')), year_2024),
            "'start' is '45292,0000000000': is this the day 2024-01-01, as spreadsheets number days, or a number of seconds? Use '--dates "
            "day-numbers' or '--dates "
            "seconds'");
}

// All days of these outages are below 13, so that the log doesn't show which number is the day.
TEST(LogTimes, AmbiguousDatesAreAQuestion) {
  std::vector<Outage> early = thirty_outages(19'723);
  std::erase_if(early, [](const Outage& one) { return parts_of(one.start).day > 12 || parts_of(one.end).day > 12; });
  ASSERT_GT(early.size(), 5u);
  EXPECT_EQ(outcome(written(early, ",", german), early), "OK") << "dates with dots begin with the day";
  for (const auto& [write, dates] : {std::pair(british, Dates::day_first), std::pair(american, Dates::month_first)}) {
    const std::string text = written(early, ",", write);
    const std::string question = outcome(text, early);
    EXPECT_NE(question.find("day or month first? Use '--dates day-first' or '--dates month-first'"), std::string::npos) << question;
    EXPECT_EQ(outcome(text, early, with(dates)), "OK");
  }
  const std::string two_digits = outcome(written(early, ",", [](std::int64_t t) { return german(t).erase(6, 2); }), early);
  EXPECT_NE(two_digits.find("or the year? Use"), std::string::npos) << two_digits;
}

TEST(LogTimes, ATitleEmptyRowsAndOtherLettersChangeNothing) {
  const std::vector<Outage> outages = thirty_outages(19'723);
  std::string text = written(outages, ";", german);
  text.replace(0, 23, "Start ;END;Element;Cause;;");
  std::string rows =
      "\xef\xbb\xbf"
      "Outages of \"prod\", 2024;;;;;\r\n;;;;;\r\n\r\n";
  for (const char c : text) rows += c == '\n' ? ";;\r\n;;;;;\r\n" : std::string(1, c);
  EXPECT_EQ(outcome(rows, outages), "OK") << rows.substr(0, 300);
  EXPECT_EQ(outcome("sep=;\n" + written(outages, ";", german), outages), "OK");
}

TEST(LogTimes, ALengthMayReplaceTheEnd) {
  const std::string head = "start,duration,element\n";
  const std::vector<Outage> one{{0, 16'200, "a", ""}};
  for (const char* length :
       {"4h 30m", "4.5h", "\"4,5 h\"", "4:30:00", "4 hours 30 minutes", "270min", "270m", "PT4H30M", "4h30m0s", "\"4 hrs, 30 mins\""})
    EXPECT_EQ(outcome(head + "2024-01-05 10:00," + length + ",a\n", one), "OK") << length;
  EXPECT_EQ(outcome(head + "2024-01-05 10:00,1d 2h,a\n", {{0, 93'600, "a", ""}}), "OK");
  EXPECT_EQ(outcome("start;Duration (min);element\n05.01.2024 10:00;270;a\n", one, with_duration("Duration (min)")), "OK");
  EXPECT_EQ(outcome("start;downtime_hours;element\n05.01.2024 10:00;4,5;a\n", one, with_duration("downtime_hours")), "OK");
  EXPECT_NE(outcome("start;Duration (min);element\n05.01.2024 10:00;1.250;a\n", one, with_duration("duration (min)")), "OK") << "1,250 or 1.25?";
  EXPECT_NE(outcome("start;end;element\n05.01.2024 10:00;14:30:00;a\n", one), "OK") << "a time of day is no length";
  EXPECT_EQ(outcome("start;end;element\n05.01.2024 10:00;4h 30m;a\n", one), "OK");
  EXPECT_NE(outcome(head + "2024-01-05 10:00,4:30,a\n", one).find("hours and minutes, or minutes and seconds?"), std::string::npos);
  EXPECT_NE(outcome(head + "2024-01-05 10:00,\"1,250 min\",a\n", one).find("decimals or thousands?"), std::string::npos);
  for (const char* unclear : {"270", "4h 5h", "half an hour"})
    EXPECT_NE(outcome(head + "2024-01-05 10:00," + unclear + ",a\n", one).find("expected a length with its unit"), std::string::npos) << unclear;
}

TEST(LogTimes, AnOpenOutageNeedsAnEnd) {
  const std::string log = "start,end,element\n01.01.2024 00:00,01.01.2024 01:00,a\n03.01.2024 00:00,,b\n";
  const std::vector<Outage> outages{{0, 3600, "a", ""}, {172'800, 5 * 86400, "b", ""}};
  EXPECT_EQ(outcome(log, outages), "'end' is ''; if the outage was still open, say until when it counts: '--open-until 2025-12-31'");
  for (const char* until : {"2024-01-06", "06.01.2024"}) EXPECT_EQ(outcome(log, outages, with_open_until(until)), "OK") << until;
  const std::string abroad = "start,end,element\n2024-01-01T00:00-08:00,,a\n";
  const std::vector<Outage> day{{0, 86400, "a", ""}};
  EXPECT_NE(outcome(abroad, day, with_open_until("2024-01-02")).find("needs one too"), std::string::npos);
  EXPECT_EQ(outcome(abroad, day, with_open_until("2024-01-02T00:00-08:00")), "OK");
}

TEST(LogTimes, ALengthReplacesAMissingEnd) {
  const std::string log = "start,end,duration,element\n2024-01-01 00:00,2024-01-01 01:00,1h,a\n2024-01-03 00:00,,3h,b\n";
  EXPECT_EQ(outcome(log, {{0, 3600, "a", ""}, {172'800, 183'600, "b", ""}}), "OK");
}

TEST(LogTimes, WhatCouldBeAnotherTimeIsRefused) {
  const auto refusal = [](const std::string& rows) { return outcome("start;end;element\n" + rows, {{0, 1, "a", ""}}); };
  const auto names = [](const std::string& text, const char* cause) { EXPECT_NE(text.find(cause), std::string::npos) << text; };
  names(refusal("20240105;20240107;a\n"), "is this the day 2024-01-05, or a number of seconds? Use '--dates year-first' or '--dates seconds'");
  names(refusal("2023;2024;a\n"), "a year alone is not the time of an outage");
  names(refusal("13/01/2024;01/14/2024;a\n"), "'start' is '13/01/2024', with its day first, but 'end' in line 2 is '01/14/2024'");
  names(refusal("03.04.2024;12/31/2024;a\n"), "write all dates in the same way");
  names(refusal("45.296;45.297;a\n"), "decimals or thousands");
  names(refusal("30.02.2024;01.03.2024;a\n"), "this day does not exist");
  names(refusal("2024-01-05T10:00+01:00;2024-01-05T10:30;a\n"), "without an offset from UTC");
  names(refusal("2024-01-05 10:00 CET;2024-01-05 11:00 CET;a\n"), "expected a time such as");
  names(refusal("2024-01-05 13:00 PM;2024-01-05 14:00 PM;a\n"), "expected a time such as");
}

}  // namespace log_times_test
}  // namespace nines::scenarios
