#include "analysis/stats/known_metrics.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "tests/support/source_path.hpp"

namespace nines::analysis {
namespace known_metrics_test {

TEST(KnownMetrics, EachHasATitleAMeaningAndASection) {
  std::set<std::string_view> names;
  for (const KnownMetric& metric : known_metrics()) {
    EXPECT_TRUE(names.insert(metric.name).second) << metric.name;
    EXPECT_FALSE(metric.title.empty()) << metric.name;
    EXPECT_TRUE(metric.meaning.ends_with('.')) << metric.name;
    const auto sections = metric_sections();
    EXPECT_TRUE(std::any_of(sections.begin(), sections.end(), [&](const MetricSection& one) { return one.key == metric.section; })) << metric.name;
  }
}

TEST(KnownMetrics, EachPatternIsFoundByItsNames) {
  for (const KnownMetric& metric : known_metrics()) {
    std::string name(metric.name);
    std::replace(name.begin(), name.end(), '*', 'x');
    EXPECT_EQ(known_metric(name), &metric) << name;
  }
  EXPECT_EQ(known_metric("client..uptime"), nullptr);
}

TEST(KnownMetrics, AreFoundWithAndWithoutTheClustersName) {
  ASSERT_NE(known_metric("uptime.all"), nullptr);
  EXPECT_EQ(known_metric("orders.uptime.all"), known_metric("uptime.all"));
  EXPECT_EQ(known_metric("orders.demand_met"), known_metric("demand_met"));
  EXPECT_EQ(known_metric("client.us-east-1/a.uptime")->name, "client.*.uptime");
  EXPECT_EQ(known_metric("rto.region-outage.p95")->name, "rto.*.p95");
  EXPECT_EQ(known_metric("rto.backup.p95")->name, "rto.backup.p95");
  EXPECT_EQ(known_metric("uptime.none"), nullptr);
  EXPECT_EQ(known_metric(""), nullptr);
}

// A cluster may have the name of a metric or of a group of metrics.
TEST(KnownMetrics, AClusterCalledNinesKeepsItsMetrics) {
  EXPECT_EQ(without_cluster("nines.uptime.all"), "uptime.all");
  EXPECT_EQ(without_cluster("nines"), "nines");
  EXPECT_EQ(without_cluster("client.r/a.uptime"), "client.r/a.uptime");
}

// The unit that result files give for a metric.
std::string unit_of(const KnownMetric& metric) {
  switch (metric.quantity) {
    case Quantity::uptime:
    case Quantity::level:
    case Quantity::share:
    case Quantity::count:
    case Quantity::chance: return "1";
    case Quantity::nines: return "nines";
    case Quantity::duration: return "s";
    case Quantity::per_year: return "1/year";
    case Quantity::minutes_per_year: return "min/year";
    case Quantity::rate: return "1/s";
    case Quantity::byte_rate: return "B/s";
    case Quantity::money: return "USD/" + money_period(metric.name);
  }
  return "";
}

// The table in scenarios/guide/metrics.md explains every metric. To rewrite it, run this test with NINES_GOLDEN=1.
TEST(KnownMetrics, AreAllExplainedOnThePage) {
  std::string table = "| metric | unit | meaning |\n|---|---|---|\n";
  for (const MetricSection& section : metric_sections()) {
    table += "| **" + std::string(section.title) + "** | | |\n";
    for (const KnownMetric& metric : known_metrics())
      if (metric.section == section.key)
        table += "| `" + std::string(metric.name) + "` | " + unit_of(metric) + " | " + std::string(metric.meaning) + " |\n";
  }
  const std::string path = source_path("scenarios/guide/metrics.md");
  std::ostringstream read;
  read << std::ifstream(path).rdbuf();
  const std::string page = read.str(), first = "<!-- known_metrics_test.cpp -->\n", last = "<!-- end -->";
  ASSERT_NE(page.find(first), std::string::npos);
  const std::size_t begin = page.find(first) + first.size(), end = page.find(last, begin);
  ASSERT_NE(end, std::string::npos);
  if (std::getenv("NINES_GOLDEN") != nullptr) std::ofstream(path) << page.substr(0, begin) + table + page.substr(end);
  EXPECT_EQ(page.substr(begin, end - begin), table) << "NINES_GOLDEN=1 and this test write the table anew";
}

}  // namespace known_metrics_test
}  // namespace nines::analysis
