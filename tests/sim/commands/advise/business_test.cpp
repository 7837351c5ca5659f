#include "sim/commands/advise/detail/business.hpp"

#include <gtest/gtest.h>

#include "sim/commands/advise/requirement_words.hpp"

namespace nines::scenarios::business_test {

double per_s(const char* text, const Business& business = {}) { return instances_per_s(read_load(text).value(), business); }

TEST(Business, ReadsLoadsAsPeopleWriteThem) {
  for (const char* text :
       {"20000/day", "20,000/day", "20 000/day", "20k/day", "20K a day", "0.02M per day", "20,000 process instances a day", "140k/week"})
    EXPECT_DOUBLE_EQ(per_s(text), 20'000.0 / 86'400) << text;
  EXPECT_DOUBLE_EQ(per_s("3.6k an hour"), 1);
  EXPECT_DOUBLE_EQ(per_s("100 tasks/s", {.tasks = 20}), 5);
}

TEST(Business, RepeatsThePayloadInItsOwnUnit) {
  const auto said = [](std::int64_t bytes) { return business_lines({.business = {.tasks = 3, .payload_bytes = bytes}}).back().words; };
  EXPECT_EQ(said(4000), "3 tasks and 4 KB of data");
  EXPECT_EQ(said(512), "3 tasks and 0.5 KiB of data");
}

TEST(Business, RefusesALoadThatCouldMeanTwoThings) {
  for (const char* text : {"1,5M/year", "0,500/s", "20,00/day", "1.000,5/s", "200", "k/day", "20m/day", "20k/fortnight", "/s", "1e999/s"})
    EXPECT_FALSE(read_load(text)) << text;
}

TEST(Business, ALoadIsReadAgainFromItsOwnText) {
  for (const char* text : {"5M/year", "1.5 tasks per second", "7k/month"})
    EXPECT_DOUBLE_EQ(per_s(read_load(text).value().text().c_str()), per_s(text)) << text;
}

// The example of camunda-docs, sizing-your-environment.md.
TEST(Business, SizesForTheBusyHoursOfTheBusiestDay) {
  Business business{.load = read_load("5M/year"), .whole = true};
  EXPECT_DOUBLE_EQ(profile_of(business, 0).per_day, 20'000);
  EXPECT_DOUBLE_EQ(profile_of(business, 0).busy_per_s, 20'000.0 / (8 * 3600));
  business.busiest_day = 150'000;
  EXPECT_NEAR(profile_of(business, 0).busy_per_s, 5.2, 0.01);
  EXPECT_DOUBLE_EQ(profile_of(business, 0).mean_per_s(), 5e6 / seconds(year));
  business.runs_for = 5 * 24h;
  EXPECT_DOUBLE_EQ(running_instances(business, profile_of(business, 0)), 150'000);  // Those of the busiest day; 100,000 on usual days.
}

TEST(Business, ALoadForBrokersAloneIsConstant) {
  EXPECT_DOUBLE_EQ(profile_of({.load = read_load("86400/day")}, 0).busy_per_s, 1);
  EXPECT_DOUBLE_EQ(profile_of({.load = read_load("86400/day"), .busy_hours = 12}, 0).busy_per_s, 2);
  EXPECT_DOUBLE_EQ(profile_of({.load = read_load("2/s"), .whole = true}, 0).per_day, 2 * 86'400);
}

}  // namespace nines::scenarios::business_test
