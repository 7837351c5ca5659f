// Tests the report that compares several answers.
#include "sim/commands/compare/compare.hpp"

#include <gtest/gtest.h>

#include "models/workload/capacity.hpp"

namespace nines::scenarios {
namespace compare_test {

analysis::Metric metric(const std::string& name, double value, const std::string& unit) {
  return {.name = name,
          .value = value,
          .low = value,
          .high = value,
          .unit = unit,
          .method = "bottleneck law",
          .exact = true,
          .binding = analysis::Bottleneck{workload::Resource::cpu, "n-0"}};
}

Side answer(const std::string& name, double cost, double minutes, const std::string& currency = "USD", const std::string& at = "") {
  return {{name,
           {metric(at + "nines", 4, "nines"), metric(at + "downtime.minutes_per_year", minutes, "min/year"),
            metric(at + "throughput.healthy", 100, "1/s"), metric("cost.month", cost, currency + "/month")}},
          name};
}

const analysis::Table& sheet(const analysis::Book& book, const std::string& key) {
  for (const analysis::Table& one : book.sheets)
    if (one.key == key) return one;
  throw std::runtime_error(key);
}

constexpr std::size_t against = 7;  // A column of the sheet "price".

TEST(Compare, SaysWhatAMinuteAvoidedCosts) {
  const analysis::Book book = comparison({answer("large", 1000, 100), answer("small", 400, 500), answer("waste", 1200, 200)});
  const analysis::Table& price = sheet(book, "price");
  ASSERT_EQ(price.rows.size(), 3u);
  EXPECT_EQ(price.rows[0][0].text, "small");
  EXPECT_EQ(price.rows[0][against].text, "the cheapest");
  EXPECT_EQ(price.rows[1][0].text, "large");
  EXPECT_DOUBLE_EQ(*price.rows[1][3].value, 12 * 600 / 400.0);
  EXPECT_EQ(price.rows[1][against].text, "small");
  EXPECT_EQ(price.rows[1][4].text, "exact");
  EXPECT_EQ(price.rows[2][against].text, "beaten by large");
  EXPECT_EQ(price.columns[3].unit, "USD/min");
  EXPECT_EQ(sheet(book, "load").rows[0][2].text, "CPU");
}

// If two equal designs differ in price, their downtimes differ only by simulation noise. The report must not compute a price for avoided minutes from
// that.
TEST(Compare, GivesNoPriceToWhatChanceMayHaveAvoided) {
  const auto about = [](Side side, double low, double high) {
    for (analysis::Metric& one : side.metrics)
      if (one.name == "downtime.minutes_per_year") one.low = low, one.high = high, one.exact = false;
    return side;
  };
  const Side small = about(answer("small", 400, 500), 450, 550);
  const analysis::Table doubtful = sheet(comparison({small, about(answer("dear", 900, 490), 440, 540)}), "price");
  EXPECT_FALSE(doubtful.rows[1][3].value);
  EXPECT_EQ(doubtful.rows[1][3].text, "-");
  EXPECT_EQ(doubtful.rows[1][against].text, "not distinguishable from small");
  const analysis::Table unlucky = sheet(comparison({small, about(answer("dear", 900, 510), 460, 560)}), "price");
  EXPECT_EQ(unlucky.rows[1][against].text, "beaten by small, within the uncertainty");
  EXPECT_EQ(sheet(comparison({small, about(answer("dear", 900, 700), 600, 800)}), "price").rows[1][against].text, "beaten by small");
  // The next design is compared with the last one that is certainly worth its price.
  const analysis::Table three =
      sheet(comparison({small, about(answer("dear", 900, 490), 440, 540), about(answer("large", 1000, 100), 50, 150)}), "price");
  EXPECT_EQ(three.rows[2][against].text, "small");
  EXPECT_DOUBLE_EQ(*three.rows[2][3].value, 12 * 600 / 400.0);
  EXPECT_DOUBLE_EQ(*three.rows[2][5].value, 12 * 600 / 500.0);
  EXPECT_DOUBLE_EQ(*three.rows[2][6].value, 12 * 600 / 300.0);
  EXPECT_EQ(three.rows[2][4].text, "14.4 to 24 USD");
}

TEST(Compare, DoesNotMixCurrencies) {
  const analysis::Table price = sheet(comparison({answer("a", 1, 1), answer("b", 2, 0.5, "EUR")}), "price");
  EXPECT_FALSE(price.rows[0][3].value);
  EXPECT_FALSE(price.rows[1][3].value);
  ASSERT_EQ(price.notes.size(), 1u);
  EXPECT_NE(price.notes[0].find("different currencies"), std::string::npos);
}

TEST(Compare, SaysWhatHasNoBill) {
  Side free = answer("free", 1, 1);
  free.metrics.pop_back();
  const analysis::Table price = sheet(comparison({free, answer("b", 2, 0.5)}), "price");
  EXPECT_NE(price.notes.at(0).find("free has no bill"), std::string::npos);
}

TEST(Compare, HasARowForEachCluster) {
  Side two = answer("two", 5, 10, "USD", "orders.");
  const Side other = answer("two", 5, 20, "USD", "billing.");
  two.metrics.insert(two.metrics.end() - 1, other.metrics.begin(), other.metrics.end() - 1);
  const analysis::Table availability = sheet(comparison({two, answer("one", 1, 1)}), "availability");
  ASSERT_EQ(availability.rows.size(), 3u);
  EXPECT_EQ(availability.rows[0][0].text, "two orders");
  EXPECT_EQ(availability.rows[1][0].text, "two billing");
  EXPECT_EQ(availability.rows[1][2].text, "20 min a year");
}

}  // namespace compare_test
}  // namespace nines::scenarios
