// Tests the overview of a sweep with invented numbers.
#include "sim/commands/sweep/overview.hpp"

#include <gtest/gtest.h>

#include <string>

#include "scenarios/reader/schema/standalone.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace overview_test {

Space space_of(const std::string& axes) {
  const std::string text = three_zones("sweep: {axes: {" + axes + "}}\n");
  const Scenario scenario = *read_scenario(text, "file.yaml", catalogs(), {});
  return std::move(*Space::of({.text = text, .file = "file.yaml", .sweep = *scenario.sweep}, catalogs()));
}

const Space& four_points() {
  static const Space space = space_of("cluster.partitions: [1, 2, 3, 4]");
  return space;
}

Row row(std::uint64_t point, double cost, double minutes, double off, const std::string& fingerprint) {
  Row out;
  out.point = point;
  out.replications = 100;
  out.fingerprint = fingerprint;
  out.metrics = {{.name = "downtime.minutes_per_year", .value = minutes, .low = minutes - off, .high = minutes + off, .unit = "min/year", .method = ""},
                 {.name = "cost.month", .value = cost, .low = cost, .high = cost, .unit = "USD/month", .method = "", .exact = true}};
  return out;
}

std::string cell(const analysis::Table& sheet, std::size_t at, const std::string& key) {
  for (std::size_t i = 0; i < sheet.columns.size(); ++i)
    if (sheet.columns[i].key == key) return sheet.rows.at(at)[i].text;
  return "no column " + key;
}

// If two equal designs differ in price, their downtimes differ only by simulation noise, so an avoided minute has no price.
TEST(Overview, GivesNoPriceToPointsThatAreNotToldApart) {
  Overview overview(four_points());
  overview.add(row(0, 400, 500, 50, "a"));
  overview.add(row(1, 900, 490, 50, "b"));
  overview.add(row(2, 1000, 100, 50, "c"));
  overview.add(row(3, 1100, 110, 50, "d"));
  const analysis::Table front = overview.book("x").sheets.front();
  ASSERT_EQ(front.key, "front");
  ASSERT_EQ(front.rows.size(), 3u);
  EXPECT_EQ(cell(front, 0, "per_minute"), "-");
  EXPECT_EQ(cell(front, 1, "per_minute"), "not distinguishable");
  EXPECT_EQ(cell(front, 2, "per_minute"), "18 USD");  // Compared with the first point.
  EXPECT_EQ(cell(front, 2, "per_minute_limits"), "14.4 to 24 USD");
  ASSERT_EQ(front.notes.size(), 2u);
  EXPECT_EQ(front.notes[0], "1 further design may also belong here, because the 95 % interval overlaps that of a better design.");
  EXPECT_EQ(front.notes[1], "1 design above may not be worth the extra cost, because the 95 % interval of the difference in downtime includes zero.");
}

TEST(Overview, TakesOneHistoryForEqual) {
  Overview overview(four_points());
  overview.add(row(0, 400, 500, 50, "a"));
  overview.add(row(1, 900, 500, 50, "a"));
  const analysis::Table front = overview.book("x").sheets.front();
  EXPECT_EQ(front.rows.size(), 1u);
  EXPECT_TRUE(front.notes.empty());
}

// A row for each of a million conditions took 700 MB.
TEST(Overview, ListsThePricesUnderTheFirstConditionsOfALargeSweep) {
  const Space space = space_of("simulation.seed: {from: 1, to: 400, values: 400}, cluster.partitions: [1, 2, 3]");
  Overview overview(space);
  for (std::uint64_t point = 0; point < space.points(); ++point) {
    const auto size = static_cast<double>(1 + point % 3);
    overview.add(row(point, 400 * size, 600 / size, 1, "a"));
  }
  const analysis::Table front = overview.book("x").sheets.front();
  EXPECT_EQ(front.rows.size(), 1002U);  // No set of conditions is cut in the middle.
  ASSERT_EQ(front.notes.size(), 1U);
  EXPECT_EQ(front.notes[0],
            "Only the first conditions are listed, with 1,002 of 1,200 designs. To see all of them, write a .h5, .csv or .jsonl file with -o.");
}

}  // namespace overview_test
}  // namespace nines::scenarios
