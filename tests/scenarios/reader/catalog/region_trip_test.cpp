// Tests the rule that estimates round trips between regions from their coordinates, and computes its error.
#include "scenarios/reader/catalog/region_trip.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "models/cost/great_circle.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace region_trip_test {

using testing::HasSubstr;

struct Measured {
  double km, ms;
};

std::vector<Measured> measured_pairs() {
  std::vector<Measured> all;
  for (const Distances& distances : catalogs().distances)
    for (const Distances::Pair& pair : distances.pairs)
      if (!pair.source.starts_with("assumption"))
        all.push_back({cost::great_circle_km(*region_named(catalogs(), pair.a), *region_named(catalogs(), pair.b)), 1e3 * seconds(pair.trip.p50)});
  return all;
}

struct Line {
  double base_ms, ms_per_km;
};

// Least squares of the relative errors, so that near regions count as much as far ones.
Line fitted(const std::vector<Measured>& pairs) {
  double uu = 0, uv = 0, vv = 0, u = 0, v = 0;
  for (const auto& [km, ms] : pairs) {
    uu += 1 / (ms * ms);
    uv += km / (ms * ms);
    vv += km * km / (ms * ms);
    u += 1 / ms;
    v += km / ms;
  }
  const double determinant = uu * vv - uv * uv;
  return {(u * vv - v * uv) / determinant, (v * uu - u * uv) / determinant};
}

TEST(RegionTrip, TheRuleIsTheFitToTheListedPairsAndStatesItsError) {
  const std::vector<Measured> pairs = measured_pairs();
  std::vector<double> errors;
  for (std::size_t out = 0; out < pairs.size(); ++out) {
    std::vector<Measured> others = pairs;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(out));
    const Line line = fitted(others);
    errors.push_back(std::fabs((line.base_ms + line.ms_per_km * pairs[out].km) / pairs[out].ms - 1));
  }
  std::sort(errors.begin(), errors.end());
  const std::string stated = fmt::format("fitted to {} measured pairs of AWS and Azure: off by {:.0f} % in the median, by {:.0f} % at worst",
                                         pairs.size(), 100 * errors[errors.size() / 2], 100 * errors.back());
  const Line line = fitted(pairs);
  for (const Distances& distances : catalogs().distances) {
    ASSERT_TRUE(distances.by_distance);
    EXPECT_NEAR(1e3 * seconds(distances.by_distance->base), line.base_ms, 0.1);
    EXPECT_NEAR(1e3 * seconds(distances.by_distance->per_100_km), 100 * line.ms_per_km, 0.05);
    EXPECT_EQ(distances.by_distance->source, stated);
  }
}

Scenario in_regions(const std::string& a, const std::string& b, const std::string& distances = "[]") {
  const std::vector<Setting> settings{{"topology.regions", fmt::format("[{{name: {}, zones: [a]}}, {{name: {}, zones: [a]}}]", a, b)},
                                      {"topology.nodePools.brokers.zones", fmt::format("[{}/a, {}/a]", a, b)},
                                      {"topology.distances", distances}};
  return read_scenario(text_of(source_tree() / "scenarios/library/camunda-two-regions.yaml"), "two", catalogs(), settings).value();
}

// Tokyo and Osaka, Sydney and Melbourne, Frankfurt and Eemshaven. Listed pairs of such a distance have 8 to 21 ms.
TEST(RegionTrip, UnlistedNeighboursAreNearAndMarkedAsEstimated) {
  for (const auto& [a, b] : {std::pair{"ap-northeast-1", "ap-northeast-3"}, {"ap-southeast-2", "ap-southeast-4"}, {"europe-west3", "europe-west4"}}) {
    const Scenario scenario = in_regions(a, b);
    ASSERT_EQ(scenario.topology.between.size(), 1u) << a;
    const topology::LinkLaw& one_way = scenario.topology.between.front().law;
    EXPECT_NEAR(2e3 * seconds(one_way.minimum + one_way.jitter_median), 13, 4) << a;
    EXPECT_THAT(lines(scenario.warnings), HasSubstr(fmt::format("between {} and {} is estimated from", a, b)));
    EXPECT_THAT(scenario.explanations, testing::Contains(testing::Field(&Explanation::source, testing::StartsWith("estimated from"))));
  }
}

TEST(RegionTrip, MeasuredTripsWinAndOtherRegionsKeepTheFallback) {
  const Scenario own = in_regions("ap-northeast-1", "ap-northeast-3", "[{between: [ap-northeast-3, ap-northeast-1], rtt: {p50: 8ms}}]");
  ASSERT_EQ(own.topology.between.size(), 1u);
  EXPECT_EQ(own.topology.between.front().law.minimum, 4ms);
  EXPECT_THAT(lines(own.warnings), testing::Not(HasSubstr("estimated")));

  Distances aws = catalogs().distances.front();
  EXPECT_EQ(trip_between(catalogs(), aws, "us-east-2", "us-east-1").value().trip.p50, 13ms);
  EXPECT_FALSE(trip_between(catalogs(), aws, "us-east-1", "mars"));
  aws.by_distance.reset();  // As in a catalogue of an earlier release.
  EXPECT_FALSE(trip_between(catalogs(), aws, "ap-northeast-1", "ap-northeast-3"));
}

}  // namespace region_trip_test
}  // namespace nines::scenarios
