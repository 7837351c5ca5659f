// Tests that a scenario accepts the output of `nines fit` as a part of it.
#include <cmath>

#include <gtest/gtest.h>

#include "models/base/law.hpp"
#include "scenarios/reader/import/fit/fit_text.hpp"
#include "tests/scenarios/incidents.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace fit_overlay_test {

using namespace std::chrono_literals;

TEST(FitOverlay, IsTakenByAScenario) {
  const auto modes = fit({record(0h, 1h, "a", "Disk \"full\""), record(9h, 5h, "a", "Disk \"full\""), record(50h, 90s, "a", "trace"),
                          record(60h, 0h, "a", ""), record(70h, 0h, "a", "Disk, full")},
                         ten_for_two_years);
  const std::string text = "faults:\n" + fitted_entries(modes, ten_for_two_years, {});
  const auto scenario = read_scenario(three_zones("catalogs: {faults: none}\n" + text), "file.yaml", catalogs());
  ASSERT_TRUE(scenario) << lines(scenario.error()) << text;
  ASSERT_EQ(scenario->faults.size(), 2u) << "one has no duration: " << text;
  const failure::Mode& disk = scenario->faults[0];
  EXPECT_EQ(disk.name, "disk-full");
  EXPECT_NEAR(disk.duration.quantile_s(0.5), std::sqrt(5.0) * 3600, 5);
  EXPECT_NEAR(seconds(year) / disk.up_time.mean_s(), 2 / (20 - 6 / 8766.0), 1e-3);
  EXPECT_LT(disk.rate_per_year.low, 0.05);
  EXPECT_EQ(disk.duration_factor.low, 1) << "two records do not bound a mean";
  EXPECT_NE(text.find("# There are too few records to bound the mean duration"), std::string::npos);
  EXPECT_EQ(disk.source, "fitted to log.csv: 2 faults of 10 elements in 2 years; excluding 1 record of zero length");
  EXPECT_EQ(scenario->faults[1].name, "trace-fault");
  EXPECT_EQ(scenario->faults[1].duration, Law::fixed(90s));
  EXPECT_NE(text.find("# outage: 1 record, all of zero length"), std::string::npos);
}

}  // namespace fit_overlay_test
}  // namespace nines::scenarios
