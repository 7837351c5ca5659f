#include "analysis/stats/text.hpp"

#include <gtest/gtest.h>

namespace nines::analysis {
namespace text_test {

TEST(Text, SignificantDigitsSurviveRounding) {
  EXPECT_EQ(significant(0.0123456, 3), "0.0123");
  EXPECT_EQ(significant(9.996, 3), "10");
  EXPECT_EQ(significant(12345.6, 3), "12,346");
  EXPECT_EQ(significant(1.234e-7, 3), "0.000000123");
  EXPECT_EQ(significant(-123456.7, 3), "-123,457");
  EXPECT_EQ(ungrouped(12345.6, 3), "12346");
  EXPECT_EQ(significant(0, 3), "0");
  EXPECT_EQ(significant(-2.5, 2), "-2.5");
}

TEST(Text, TimesTakeTheUnitTheyAreSpokenIn) {
  EXPECT_EQ(human_time(0.0502, 3), "50.2 ms");
  EXPECT_EQ(human_time(5.0, 3), "5 s");
  EXPECT_EQ(human_time(200, 3), "3.3 min");
  EXPECT_EQ(human_time(7200, 3), "2 h");
  EXPECT_EQ(human_time(86400 * 12, 3), "12 days");
  EXPECT_EQ(human_time(0, 3), "0 s");
}

TEST(Text, ThousandsAreGrouped) {
  EXPECT_EQ(grouped(999), "999");
  EXPECT_EQ(grouped(1204), "1,204");
  EXPECT_EQ(grouped(1234567), "1,234,567");
}

TEST(Text, OneOfAThingIsSingular) {
  EXPECT_EQ(counted(1, "outages"), "1 outage");
  EXPECT_EQ(counted(1, "quorum losses"), "1 quorum loss");
  EXPECT_EQ(counted(0, "outages"), "0 outages");
}

TEST(Text, ShortestReadsBackTheSame) {
  EXPECT_EQ(shortest(0.1), "0.1");
  EXPECT_EQ(std::stod(shortest(1.0 / 3)), 1.0 / 3);
}

TEST(Text, InCsvNumbersAndTextsStayAsTheyAre) {
  for (const char* text : {"", "-", "-1.5e-07", "+3", "-5%", "-0", "12", "a=1", "停电", "🔥", "a; b", "user@example.org"})
    EXPECT_EQ(csv_field(text), text);
  EXPECT_EQ(csv_field("a,\"b\""), "\"a,\"\"b\"\"\"");
}

// OWASP, "CSV Injection": spreadsheets run texts that begin with these characters.
TEST(Text, InCsvNoTextIsAFormula) {
  EXPECT_EQ(csv_field("=1+1"), "'=1+1");
  EXPECT_EQ(csv_field("@SUM(A1)"), "'@SUM(A1)");
  EXPECT_EQ(csv_field("-2+3+cmd|' /C calc'!A0"), "'-2+3+cmd|' /C calc'!A0");
  EXPECT_EQ(csv_field("+1-1"), "'+1-1");
  EXPECT_EQ(csv_field("\xef\xbc\x9d"
                      "1+1"),
            "'\xef\xbc\x9d"
            "1+1");
  EXPECT_EQ(csv_field("=HYPERLINK(\"x\",\"y\")"), "\"'=HYPERLINK(\"\"x\"\",\"\"y\"\")\"");
  EXPECT_EQ(csv_field("\t=1+1"), "' =1+1") << "white space does not hide it";
  EXPECT_EQ(csv_field("a;=1+1"), "a;'=1+1") << "where semicolons separate columns, this is a cell";
}

TEST(Text, InCsvHoldsNoControlCharacter) { EXPECT_EQ(csv_field("a\nb\x1b[1m\r\x7f"), "a b [1m  "); }

}  // namespace text_test
}  // namespace nines::analysis
