#include "sim/commands/report/paper.hpp"

#include <deque>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/compare/compare.hpp"
#include "sim/commands/report/paper_json.hpp"
#include "sim/commands/report/stored_advice.hpp"
#include "sim/run/source/source.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class ComparisonPaper : public testing::Test {
 protected:
  // Adds a design with these figures. `more` are further lines of its scenario.
  Side& add(const std::string& name, double cost, double down_minutes, const std::string& more = "") {
    const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: design}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 32Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 1, replication: 3, load: none}
)" + more;
    scenarios_.push_back(read_scenario(text, name, embedded_catalogs()).value());
    const auto exact = [](const char* metric, double value, const char* unit) {
      return analysis::Metric{.name = metric, .value = value, .low = value, .high = value, .unit = unit, .method = "exact", .exact = true};
    };
    Side& side =
        sides_.emplace_back(Side{{name,
                                  {exact(analysis::named::cost_month, cost, "USD/month"), exact(analysis::named::downtime, down_minutes, "min/year"),
                                   exact(analysis::named::uptime_all, 1 - down_minutes / 525'960, "1")}},
                                 name});
    side.scenario = &scenarios_.back();
    return side;
  }
  Paper paper() const { return comparison_paper(sides_, {}); }
  Paper paper_with_answer() const { return comparison_paper(sides_, comparison(sides_).answer); }

  const std::string four_nines = "expect: [uptime.all >= 99.99%]";

 private:
  std::deque<Scenario> scenarios_;
  std::vector<Side> sides_;
};

TEST_F(ComparisonPaper, RecommendsTheCheapestDesignThatMeetsItsExpectations) {
  add("weak", 100, 500, four_nines);
  add("best", 900, 10, four_nines);
  add("enough", 300, 40, four_nines);
  const Paper made = paper();
  EXPECT_EQ(made.headline, "Recommended: enough, for 300 USD a month");
  EXPECT_THAT(made.options, ElementsAre("enough", "best", "weak"));
  EXPECT_EQ(made.first, 2U);
  EXPECT_THAT(made.figures.front().back().note, HasSubstr("misses an availability of at least 99.99 % by 7.5 h a year"));
}

TEST_F(ComparisonPaper, KeepsAQuotedNameOfAnAlarmAndPrintsNoHint) {
  const Wording words = "St. Gallen is full; the pool 'fast' stops." + as_detail(" That doubles its costs.") + as_hint(" Buy disks.");
  add("full", 100, 40, four_nines).alarms = {analysis::Alarm{analysis::Alarm::Kind::cannot_work, "main", words}};
  add("fine", 300, 40, four_nines);
  const Paper made = paper_with_answer();
  EXPECT_THAT(made.alarms, testing::Contains("full: " + words.fact));
  EXPECT_EQ(made.figures.front().back().note, "St. Gallen is full; the pool 'fast' stops.");
  EXPECT_THAT(markdown(document_of(made)), testing::Not(HasSubstr("Buy disks")));
}

TEST_F(ComparisonPaper, JudgesADesignWithoutExpectationsByThoseOfAnother) {
  add("silent", 100, 500);
  add("strict", 300, 40, four_nines);
  EXPECT_EQ(paper().headline, "Recommended: strict, for 300 USD a month");
  EXPECT_THAT(paper().notes, ElementsAre("The requirements of strict are also applied to silent."));
}

TEST_F(ComparisonPaper, RecommendsNoDesignThatIsTooSmall) {
  add("small", 100, 10, four_nines).alarms.push_back({analysis::Alarm::Kind::too_small, "", "It is too small."});
  add("large", 300, 40, four_nines);
  EXPECT_EQ(paper().headline, "Recommended: large, for 300 USD a month");
}

TEST_F(ComparisonPaper, RecommendsNothingIfAllDesignsMiss) {
  add("worse", 100, 500, four_nines);
  add("bad", 300, 400, four_nines);
  EXPECT_EQ(paper().headline, "No design meets every requirement");
  EXPECT_EQ(paper().options.front(), "bad");
}

TEST_F(ComparisonPaper, LeavesATradeOffToTheReaderIfNothingIsExpected) {
  add("cheap", 100, 500);
  add("good", 300, 40);
  EXPECT_EQ(paper().headline, "Cheapest: cheap, for 100 USD a month");
  EXPECT_EQ(paper().sentences.back(), "The rest of this paper describes good, which has the least downtime.");
  add("both", 50, 30);
  EXPECT_EQ(paper().headline, "Cheapest: both, for 50 USD a month");
}

TEST_F(ComparisonPaper, RecommendsNothingIfOneBillCoversLess) {
  add("bare", 100, 40);
  add("complete", 300, 40, "costs: {services: {load-balancer: 1}}");
  EXPECT_EQ(paper().headline, "The bills cover different items");
  EXPECT_THAT(paper().sentences, testing::Contains(HasSubstr("The bill of bare leaves out cloud services")));
}

TEST_F(ComparisonPaper, NamesTheDesignsThatGetNoColumn) {
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) add(name, 100, 40);
  EXPECT_EQ(paper().options.size(), most_paper_options);
  EXPECT_THAT(paper().notes, ElementsAre(HasSubstr("not shown in the tables: f.")));
}

TEST_F(ComparisonPaper, IsStoredWithAnAdviceAndAbsentInEarlierResults) {
  add("kept", 100, 40, "operations: {backup: {every: 6h}}");
  StoredAdvice advice{.answer = analysis::ShortAnswer{}};
  const StoredAdvice earlier = read_advice(stored_text(advice));
  EXPECT_TRUE(earlier.answer);
  EXPECT_EQ(earlier.paper, nullptr);
  advice.paper = std::make_shared<const Paper>(paper());
  const std::string again = paper_json(*read_advice(stored_text(advice)).paper);
  EXPECT_EQ(again, paper_json(*advice.paper));
  EXPECT_THAT(again, HasSubstr("Failed requests and data loss"));
  EXPECT_EQ(paper_from("{}").losses_title, "Mean time to recover, and data lost");
}

}  // namespace
}  // namespace nines::scenarios
