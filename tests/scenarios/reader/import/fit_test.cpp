// Tests the rates and durations that are derived from a log of incidents, their limits, and the resulting scenario.
#include "scenarios/reader/import/fit/fit.hpp"

#include <gtest/gtest.h>

#include <cmath>

#include "tests/scenarios/incidents.hpp"

namespace nines::scenarios {
namespace fit_test {

using namespace std::chrono_literals;

// Ten elements are observed for two years and are down for 4 h in total. That gives 3 faults in 19.99954 years of uptime. Garwood's limits for 3
// events are 0.6187 and 8.7673.
TEST(Fit, CountsFaultsPerYearOfUpTimeWithExactLimits) {
  const auto modes = fit({record(0h, 1h, "a", "Disk"), record(9h, 1h, "a", "Disk"), record(20h, 2h, "b", "Disk"), record(1h, 0h, "c", "")}, ten_for_two_years);
  ASSERT_EQ(modes.size(), 2u);
  const double up = 20 - 4 / 8766.0;
  EXPECT_EQ(modes[0].name, "disk");
  EXPECT_EQ(modes[0].faults, 3u);
  EXPECT_NEAR(modes[0].rate, 3 / up, 1e-12);
  EXPECT_NEAR(modes[0].rate_low, 0.61867 / up, 1e-5);
  EXPECT_NEAR(modes[0].rate_high, 8.76727 / up, 1e-5);
  EXPECT_EQ(modes[1].name, "outage") << "its cause is unknown";
  EXPECT_EQ(modes[1].without_length, 1u);
  EXPECT_EQ(modes[1].median_s, 0);
}

// Three restarts of a minute and three outages of two days last 24 h on average. The lognormal law with the mean and the variance of their logarithms has a
// mean of more than a year.
TEST(Fit, AFewLongOutagesAmongShortOnesKeepTheirMean) {
  std::vector<IncidentRecord> records;
  for (int i = 0; i < 6; ++i) {
    const Duration start = i * 30 * 24h;
    records.push_back({.start = start, .end = start + (i < 3 ? Duration{1min} : Duration{48h}), .element = "n" + std::to_string(i), .cause = "crash"});
  }
  const auto modes = fit(records, {.log = "log.csv", .elements = 6, .window = year});
  ASSERT_EQ(modes.size(), 2u);
  EXPECT_EQ(modes[1].name, "crash-long");
  for (const FittedMode& mode : modes) {
    EXPECT_EQ(mode.faults, 3u);
    EXPECT_EQ(mode.sigma, 0);
  }
  EXPECT_NEAR((modes[0].median_s + modes[1].median_s) / 2, 24.0 * 3600 + 30, 1);
}

// The logarithms are 0 and 2 ln 2, so their mean is ln 2 and their standard deviation is sqrt(2) ln 2. Student's t with one degree of freedom is
// 12.706. The limits of the mean reach around the log's mean, 2.5 h, and Cox's estimate, 2 h times exp(variance / 2).
TEST(Fit, DurationsAreLognormalWithTheMeanOfTheLog) {
  const auto modes = fit({record(0h, 1h, "a", "x"), record(9h, 4h, "a", "x")}, ten_for_two_years);
  EXPECT_NEAR(modes[0].median_s, 7200, 1e-6);
  EXPECT_NEAR(modes[0].median_s * std::exp(modes[0].sigma * modes[0].sigma / 2), 2.5 * 3600, 1e-6);
  const double v = 2 * std::log(2.0) * std::log(2.0), reach = 12.7062 * std::sqrt(v / 2 + v * v / 2);
  EXPECT_NEAR(std::log(modes[0].mean_high), reach + std::log(2 * std::exp(v / 2) / 2.5), 1e-4);
  EXPECT_NEAR(std::log(modes[0].mean_low), -reach, 1e-4);
}

TEST(Fit, CausesKeepTheirNamesInEveryScript) {
  const auto name_of = [](const std::string& cause) { return fit({record(0h, 1h, "a", cause.c_str())}, ten_for_two_years)[0].name; };
  for (const char* name : {"停电", "Überlast", "Отключение", "🔥"}) EXPECT_EQ(name_of(name), name);
  EXPECT_EQ(name_of("Отключение  питания!"), "Отключение-питания");
  EXPECT_EQ(name_of("404"), "cause-404") << "YAML would read a number";
  const std::string sentence(200, 'x');
  EXPECT_LE(name_of(sentence).size(), 100u);
  EXPECT_NE(name_of(sentence + "y"), name_of(sentence + "z"));
}

TEST(Fit, OverlappingRecordsAreOneFault) {
  const auto modes = fit({record(0h, 4h, "a", "x"), record(1h, 1h, "a", "y"), record(1h, 1h, "b", "y")}, ten_for_two_years);
  ASSERT_EQ(modes.size(), 2u);
  EXPECT_EQ(modes[0].faults, 1u);
  EXPECT_EQ(modes[1].faults, 1u);
}

}  // namespace fit_test
}  // namespace nines::scenarios
