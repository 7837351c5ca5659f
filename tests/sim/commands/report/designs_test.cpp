#include "sim/commands/report/designs.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "analysis/choose/frontier.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/compare/compare.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/aims.hpp"

namespace nines::scenarios {
namespace designs_test {

Findings found(const std::string& name, double minutes, double cost) {
  Findings out;
  out.report.provenance.scenario = name;
  out.report.metrics = {{.name = analysis::named::downtime, .value = minutes, .low = {}, .high = {}, .unit = "min/year", .method = "exact"},
                        {.name = analysis::named::cost_month, .value = cost, .low = {}, .high = {}, .unit = "USD/month", .method = "exact"}};
  return out;
}

TEST(Designs, OneIsBeatenByAnotherThatCostsLessAndIsDownLess) {
  const Designs designs = designs_of({found("good", 50, 300), found("dear", 60, 400), found("cheap", 90, 200)});
  ASSERT_EQ(designs.all.size(), 3U);
  EXPECT_FALSE(designs.all[0].is_beaten);
  EXPECT_TRUE(designs.all[1].is_beaten);
  EXPECT_FALSE(designs.all[2].is_beaten);
  EXPECT_EQ(designs.all[1].values, std::vector<std::string>{"dear"});
}

TEST(Designs, TheMostRelevantRowsIncludeTheWholeFrontier) {
  std::vector<analysis::Aims> aims(2001);
  for (std::size_t i = 0; i < aims.size(); ++i) aims[i] = aims_of(found("", i == 1777 ? 1 : 60, 100 + static_cast<double>(i)).report.metrics);
  const std::vector<bool> kept = sample_for_page(aims, {analysis::pareto_frontier(aims), std::vector<bool>(aims.size(), true)});
  EXPECT_EQ(static_cast<std::uint64_t>(std::count(kept.begin(), kept.end(), true)), most_designs);
  EXPECT_TRUE(kept[0] && kept[1777]);
}

TEST(Designs, AComparisonIsReadFromItsResult) {
  const auto designs = compared_designs(R"({"tool": "nines", "title": "Compared: a, b", "answer": ["a is down less.", "99.9 % a: 60 min down"],
    "answer_parts": {"alarms": [], "sentences": ["a is down less."], "lines": [{"figure": "99.9 %", "words": "a: 60 min down"}]},
    "availability": {"rows": [{"scenario": "a", "downtime": 60}, {"scenario": "b", "downtime": null}]},
    "load": {"rows": []}, "price": {"units": {"cost": "EUR/month"}, "rows": [{"scenario": "a", "cost": 5}]}})");
  ASSERT_TRUE(designs);
  ASSERT_EQ(designs->all.size(), 2U);
  EXPECT_EQ(designs->answer.sentences, std::vector<Wording>{"a is down less."});
  ASSERT_EQ(designs->answer.lines.size(), 1U);
  EXPECT_EQ(designs->answer.lines[0].figure, "99.9 %");
  EXPECT_EQ(find(designs->all[0].metrics, analysis::named::cost_month)->unit, "EUR/month");
  EXPECT_TRUE(designs->all[1].metrics.empty());
}

TEST(Designs, AComparisonKeepsItsTable) {
  const auto side = [](const char* name, double downtime) {
    const auto exactly = [](const char* metric, double value, const char* unit) {
      return analysis::Metric{.name = metric, .value = value, .low = value, .high = value, .unit = unit, .method = "exact", .exact = true};
    };
    return Side{{name, {exactly(analysis::named::downtime, downtime, "min/year"), exactly(analysis::named::throughput_healthy, 300, "1/s")}}, name};
  };
  analysis::Book book = comparison({side("a", 60), side("b", 90)});
  book.version = "1";
  const auto designs = compared_designs(json(book));
  ASSERT_TRUE(designs);
  EXPECT_EQ(sentences(designs->answer.table), sentences(book.answer.table));
  EXPECT_EQ(std::ranges::count(sentences(designs->answer.table), "Throughput: a 300/s; b 300/s"), 1);
}

TEST(Designs, OtherTextsAreNoComparison) {
  for (const char* text : {"", "[]", "{}", "{", R"({"tool": "nines", "availability": 1, "price": 2})"}) EXPECT_FALSE(compared_designs(text)) << text;
}

}  // namespace designs_test
}  // namespace nines::scenarios
