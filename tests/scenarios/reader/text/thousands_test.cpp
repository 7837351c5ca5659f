#include "scenarios/reader/text/thousands.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <utility>

namespace nines::scenarios {
namespace thousands_test {

using testing::ElementsAre;
using testing::HasSubstr;
using Value = std::pair<const char*, const char*>;

TEST(Thousands, AWarningSaysBothReadings) {
  EXPECT_THAT(thousands_warnings("load", "20.000/s"), ElementsAre("20.000/s is read as 20/s. If the point separates thousands, write 20000/s"));
  EXPECT_THAT(thousands_warnings("budget", "2.499 EUR"),
              ElementsAre("2.499 EUR is read as a decimal number. If the point separates thousands, write 2499 EUR"));
  EXPECT_THAT(thousands_warnings("load", "1.500/s,2/s,30.000/s"), ElementsAre(HasSubstr("write 1500/s"), HasSubstr("write 30000/s")));
}

TEST(Thousands, LoadsCountsMoneyAndRoundNumbersAreQuestioned) {
  for (const auto& [key, text] : {Value{"cluster.load.appends", "5.125/year"},
                                  {"rate", "12.345/day"},
                                  {"peak", "1.234 tasks/s"},
                                  {"running", "123.456"},
                                  {"downtimeCost", "1.234 USD/h"},
                                  {"expect", "cost.month <= 1.234 USD"},
                                  {"expect", "throughput.healthy>=20.000/s"},
                                  {"size", "1.000GiB"},
                                  {"electionTimeout", "2.500ms"},
                                  {"years", "1.000"},
                                  {"machines", "{small: {price: 1.200 EUR/month}}"}})
    EXPECT_EQ(thousands_warnings(key, text).size(), 1U) << text;
}

TEST(Thousands, PlainDecimalsAndWhatNinesWritesAreNot) {
  for (const auto& [key, text] : {Value{"load", "0.125/s"},
                                  {"load", "1.25/s"},
                                  {"load", "1.2340/s"},
                                  {"load", "1234.500/s"},
                                  {"load", "1.250M/year"},
                                  {"load", "1.500e3/s"},
                                  {"load", "20,000/s"},
                                  {"expect", "uptime.all >= 99.900%"},
                                  {"uptime", "99.990 %"},
                                  {"expect", "throughput.healthy >= 5.341/s"},
                                  {"base", "1.266/year"},
                                  {"p50", "1.553ms"},
                                  {"profile", "etcd-3.500"},
                                  {"on", "10.100.200.1"}})
    EXPECT_THAT(thousands_warnings(key, text), ElementsAre()) << text;
}

TEST(Thousands, AFileHasThemAtTheirValuesButNotInProse) {
  const auto root = parse_yaml("metadata: {question: It needs 20.000/s}\naxes:\n  load: [1/s, 20.000/s]\n", "file.yaml");
  ASSERT_TRUE(root);
  const Errors warnings = thousands_warnings(*root);
  ASSERT_EQ(warnings.size(), 1U);
  EXPECT_EQ(std::pair(warnings[0].place.line, warnings[0].place.column), std::pair(3, 15));
}

}  // namespace thousands_test
}  // namespace nines::scenarios
