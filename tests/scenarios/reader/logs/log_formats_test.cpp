// Tests that a whole column decides its format, and that a copied log of outages loses nothing.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/logs/log_days.hpp"
#include "scenarios/reader/logs/log_numbers.hpp"
#include "scenarios/reader/logs/log_prefixes.hpp"
#include "tests/scenarios/copied_text.hpp"
#include "tests/scenarios/reader/schema/files.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace log_formats_test {

using namespace std::chrono_literals;
using copied_text::Change;
using testing::ContainsRegex;
using testing::HasSubstr;

std::string mark_of(std::initializer_list<const char*> cells, const MarkHints& hints = {}) {
  MarkEvidence column;
  for (const char* cell : cells) column.add(cell, 1);
  const auto mark = decimal_mark_of(column, hints);
  return mark ? Enum<DecimalMark>::word(*mark) : "open";
}

TEST(LogNumbers, OneCellDecidesTheMarkOfItsColumn) {
  for (const char* cell : {"4502.345", "0.217", "4.2 ms", "1,234.5", "1,234,567", "1.798E+12", "1 234.567"})
    EXPECT_EQ(mark_of({"4.217", cell}), "point") << cell;
  for (const char* cell : {"4,5", "1.234,5", "1.234.567", "0,217 s"}) EXPECT_EQ(mark_of({"4.217", cell}), "comma") << cell;
  for (const char* cell : {"12", "5000", "1,250", "31.12.2025", "2 hrs, 5 mins", ""}) EXPECT_EQ(mark_of({"4.217", cell}), "open") << cell;
}

TEST(LogNumbers, HintsDecideOnlyWhatTheCellsLeaveOpen) {
  using enum DecimalMark;
  EXPECT_EQ(mark_of({"4.217", "4.2"}, {comma, comma, comma}), "point");
  EXPECT_EQ(mark_of({"4.217"}, {comma, point, point}), "comma");
  EXPECT_EQ(mark_of({"4.217"}, {.beside = comma, .usual = point}), "comma");
  EXPECT_EQ(mark_of({"4.217", "4.2", "4,2"}, {.beside = point, .usual = point}), "open");
}

TEST(LogNumbers, ACellGetsADecimalPoint) {
  using enum DecimalMark;
  EXPECT_EQ(with_decimal_point("1.250 min", comma), "1250 min");
  EXPECT_EQ(with_decimal_point("1.250 min", point), "1.250 min");
  EXPECT_EQ(with_decimal_point("1.234,5", point), "1234.5");
  EXPECT_EQ(with_decimal_point("1'234.5", comma), "1234.5");
  EXPECT_EQ(with_decimal_point("1m2,5s", point), "1m2.5s");
  for (const char* other : {"31.12.2025", "4 5", "1,2,3", "open", ""}) EXPECT_EQ(with_decimal_point(other, comma), other);
}

TEST(LogPrefixes, OnlyWhatStandsBeforeEveryLineIsAPrefix) {
  EXPECT_EQ(without_line_prefixes("a-1 | 16:00:00 start,end\n\nb-10 | 16:00:01 1,2"), "start,end\n\n1,2");
  EXPECT_EQ(without_line_prefixes("a | start | end\na | 1 | 2\n"), "start | end\n1 | 2\n");
  for (const char* table : {"start | duration\n2026-10-07 | 1h\n", "start | duration\n", "start | duration (min, total)\n2026-10-07 | 5\n",
                            "host | start | end\na | 1 | 2\nhost | start | end\n", "Node name,start\nNode 1,2\n",
                            "start,end\n2026-10-07 09:12:00 ,1\n", "{\"start\": 1}\n{\"start\": 2}\n", "| start | end |\n| 1 | 2 |\n", "", "[\n"})
    EXPECT_EQ(without_line_prefixes(table), table);
}

// "element cause start length" in minutes for each record, or the errors.
std::string records(const std::string& text, const IncidentColumns& columns = {}) {
  const auto log = read_log(text, "log", columns, SettingStyle::option);
  if (!log) return lines(log.error());
  std::string out;
  for (const IncidentRecord& one : joined(log->records))
    out += fmt::format("{}{} {:g} {:g};", one.element, one.cause, seconds(one.start - log->records.front().start) / 60, seconds(one.end - one.start) / 60);
  return out;
}

TEST(LogLengths, AColumnHasOneDecimalMark) {
  const std::string log = "start;Downtime (min)\n2026-10-07 09:00;1.250\n2026-10-09 09:00;";
  EXPECT_EQ(records(log + "2.5\n"), " 0 1.25; 2880 2.5;");
  EXPECT_EQ(records(log + "2,5\n"), " 0 1250; 2880 2.5;");
  EXPECT_THAT(records(log + "3\n"), ContainsRegex("^2:1: 'Downtime .min.' has the number 1.250.*'--decimal point' for decimals"));
}

TEST(LogLengths, OnlyACapitalMCouldBeAMonth) {
  EXPECT_EQ(records("start,duration\n2026-10-07 09:00,38m\n2026-10-07 10:00,1.5 m\n"), " 0 38; 60 1.5;");
  EXPECT_THAT(records("start,duration\n2026-10-07 09:00,1M\n"), HasSubstr("M could mean minutes or months"));
}

TEST(LogDays, OutagesOfOneDayWithoutTimesDoNotOverlap) {
  const std::string head = "Date,Downtime (min)\n";
  EXPECT_EQ(records(head + "2026-11-03,38\n2026-11-03,90\n"), " 0 38; 48 90;");
  EXPECT_EQ(records(head + "2026-11-03 00:00,38\n2026-11-03 00:00,90\n2026-11-04 00:00,4\n"), " 0 38; 48 90; 1440 4;");
  EXPECT_EQ(records(head + "2026-11-03 00:00,38\n2026-11-03 00:00,90\n2026-11-04 00:01,4\n"), " 0 90; 1441 4;");
  EXPECT_EQ(records(head + "2026-11-03 00:30,38\n2026-11-03,90\n"), " 0 38; 48 90;");
  EXPECT_EQ(records("date,host,duration\n2026-11-03,\"n1, n2\",1h\n2026-11-03,n2,1h\n"), "n1 0 60;n2 0 60;n2 70 60;");
}

TEST(LogDays, AnOutageWaitsForTheEndOfALongOne) {
  std::vector<IncidentRecord> all{{24h, 25h, "a", "", 2, false, true}, {0h, 30h, "a", "", 3, false, true}};
  EXPECT_EQ(separate_outages_of_a_day(all), 2);
  EXPECT_EQ(all[0].start, 30h + time_between_outages_of_a_day);
  EXPECT_EQ(all[0].end - all[0].start, 1h);
  EXPECT_EQ(separate_outages_of_a_day(all), std::nullopt);
}

// A table in any style of numbers. The same seed draws the same outages.
std::string drawn_table(std::uint64_t seed, const copied_text::NumberStyle& style) {
  std::mt19937_64 random(seed);
  const int decimals = static_cast<int>(random() % 4);
  const std::uint64_t longest = random() % 2 == 0 ? 900'000 : 2'000'000, rows = 1 + random() % 8;
  const bool has_dates = random() % 2 == 0;
  const std::string unit = random() % 2 == 0 ? " min" : "";
  std::string text = fmt::format("host{0}start{0}Duration (min){0}cause\n", style.separator);
  for (std::uint64_t row = 0; row < rows; ++row) {
    const std::string start = has_dates ? fmt::format("2026-10-{} 09:12", 10 + 2 * row) : style.cell(std::to_string(1'798'831'622 + 200'000 * row));
    const std::string length = fmt::format("{:.{}f}", static_cast<double>(1000 + random() % longest) / 1000, decimals);
    text += fmt::format("n{1}{0}{2}{0}{3}{0}Human error\n", style.separator, row % 3, start, style.cell(length, unit));
  }
  return text;
}

TEST(LogFormats, EveryDecimalMarkAndSeparatorGivesTheSameOutagesOrAQuestion) {
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(1000); ++seed) {
    std::mt19937_64 random(~seed);
    const auto style = copied_text::NumberStyle::drawn(random);
    const std::string text = drawn_table(seed, style), expected = records(drawn_table(seed, {}));
    ASSERT_THAT(expected, HasSubstr("Human error"));
    IncidentColumns answered;
    answered.decimal = style.mark == '.' ? DecimalMark::point : DecimalMark::comma;
    ASSERT_EQ(records(text, answered), expected) << "seed " << seed << '\n' << text;
    const auto log = read_log(text, "log", {}, SettingStyle::option);
    const std::string messages = lines(log ? log->warnings : log.error());
    ASSERT_TRUE(records(text) == expected || messages.find("--decimal") != std::string::npos) << "seed " << seed << '\n' << text;
  }
}

TEST(LogFormats, ACopiedLogGivesTheSameOutagesOrNamesThePlaceAndTheCause) {
  const std::string list = R"({"incidents": [
{"name": "Slow", "started_at": "2024-06-01T10:00:00.000+02:00", "resolved_at": "2024-06-01T10:20:00.000+02:00", "cause": "Human error"},
{"name": "Down", "started_at": "2024-02-01T10:00:00.000+01:00", "resolved_at": "2024-02-01T11:00:00.000+01:00", "cause": "Disk"}]}
)";
  const std::string samples = R"([{"metric": {"pod": "zeebe-0"}, "values": [[1700000000, "1"], [1700000060, "0"], [1700000120, "1"]]}]
)";
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(300); ++seed) {
    std::mt19937_64 random(~seed);
    for (const std::string& text : {drawn_table(seed, {.separator = ",;\t"[seed % 3]}), list, samples}) {
      const std::string expected = records(text);
      if (expected.find("--decimal") != std::string::npos) continue;
      for (const Change change : copied_text::all_changes) {
        const std::string copy = copied_text::changed(text, change, random), found = records(copy);
        if (found == expected) continue;
        ASSERT_EQ(change, Change::wrapped) << "seed " << seed << '\n' << copy << found;
        ASSERT_THAT(found, ContainsRegex("^[1-9][0-9]*:[0-9]+: .*wrapped")) << "seed " << seed << '\n' << copy;
      }
    }
  }
}

}  // namespace log_formats_test
}  // namespace nines::scenarios
