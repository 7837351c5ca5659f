// Laws of the choice between scorecards, over drawn designs.
#include <algorithm>
#include <cmath>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {
namespace scorecard_test {

using Kind = DesignVerdict::Kind;

Metric exact(std::string name, double value, const char* unit = "s") {
  return {.name = std::move(name), .value = value, .low = value, .high = value, .unit = unit, .method = {}, .exact = true};
}

struct Design {
  double cost = 100, down = 1e-4, zone_s = 60, lost_s = 0, tolerated = 1;
  Kind verdict = Kind::met;

  Metrics metrics() const {
    return {exact(named::cost_month, cost, "USD/month"),
            exact(named::uptime_all, 1 - down, "1"),
            exact(named::tolerated, tolerated, "1"),
            exact(loss_metric(LossKind::zone, "seconds"), zone_s),
            exact(loss_metric(LossKind::zone, "share"), 1, "1"),
            exact(loss_metric(LossKind::zone, "data"), lost_s)};
  }
  DesignStanding standing() const { return {metrics(), verdict}; }
};

// Few values, each far from the others, so that there are many ties and no near ones.
std::vector<Design> drawn_designs(std::mt19937_64& random) {
  const auto one_of = [&](std::initializer_list<double> values) { return *(values.begin() + random() % values.size()); };
  std::vector<Design> all(30);
  for (Design& one : all)
    one = {one_of({100, 200, 400}), one_of({1e-4, 1e-3}), one_of({60, 6000}),
           one_of({0, 3600}),       one_of({0, 1}),       random() % 4 == 0 ? Kind::missed : Kind::met};
  return all;
}

bool is_safer_in_something(const Design& one, const Design& other) {
  // Lost data rank before lost time.
  return std::pair(one.lost_s, one.zone_s) < std::pair(other.lost_s, other.zone_s) || one.tolerated > other.tolerated;
}

class DrawnScorecards : public testing::TestWithParam<int> {
 protected:
  std::mt19937_64 random_{static_cast<std::uint64_t>(GetParam())};
};

TEST_P(DrawnScorecards, ADesignGivesSomethingUpExactlyIfTheOtherIsSaferInSomething) {
  const std::vector<Design> all = drawn_designs(random_);
  for (const Design& one : all)
    for (const Design& other : all) EXPECT_EQ(given_up_said(one.standing(), other.standing()).empty(), !is_safer_in_something(other, one));
}

TEST_P(DrawnScorecards, TheShortlistHasThoseThatMeetTheirRequirementsAndAreNotBeaten) {
  const std::vector<Design> all = drawn_designs(random_);
  const auto is_ahead_in_something = [](const Design& one, const Design& other) {
    return one.cost < other.cost || one.down < other.down || is_safer_in_something(one, other);
  };
  Shortlist shortlist;
  std::vector<std::uint64_t> expected, found;
  for (std::size_t i = 0; i < all.size(); ++i) {
    shortlist.add(i, all[i].standing());
    const auto beats_it = [&](const Design& other) {
      return other.verdict == Kind::met && is_ahead_in_something(other, all[i]) && !is_ahead_in_something(all[i], other);
    };
    if (all[i].verdict == Kind::met && std::ranges::none_of(all, beats_it)) expected.push_back(i);
  }
  for (const Shortlist::Entry& entry : shortlist.entries()) found.insert(found.end(), entry.designs.begin(), entry.designs.end());
  std::ranges::sort(found);
  EXPECT_EQ(found, expected);
}

INSTANTIATE_TEST_SUITE_P(Seeds, DrawnScorecards, testing::Range(0, 4));

TEST(Scorecard, SmallDifferencesAndNoiseAreTies) {
  EXPECT_EQ(ahead(Design{}.standing(), Design{.cost = 100.4, .down = 1.01e-4, .zone_s = 65}.standing()), Ahead::neither);
  Metrics noisy = Design{.down = 2e-4}.metrics();
  EXPECT_EQ(ahead(Design{}.standing(), {noisy, Kind::met}), Ahead::first);
  noisy[1].high = 1 - 0.5e-4;
  EXPECT_EQ(ahead(Design{}.standing(), {noisy, Kind::met}), Ahead::neither);
}

TEST(Scorecard, AResultWithoutAFigureKeepsItsRowAndGetsNoTick) {
  const Metrics old{exact(named::uptime_all, 0.999, "1")};
  const Scorecard card = scorecard_of({&old});
  ASSERT_EQ(card.size(), score_rows().size());
  EXPECT_EQ(card.front().text, "not judged");
  EXPECT_EQ(std::ranges::count(card, not_recorded, &Score::text), std::ssize(card) - 2);
}

TEST(Scorecard, ARebuildInAResultOfAnEarlierReleaseIsStillARebuild) {
  const auto zone_row = [](const char* cause) {
    Metrics metrics = Design{}.metrics();
    std::ranges::find(metrics, loss_metric(LossKind::zone, "seconds"), &Metric::name)->detail = cause;
    std::string words;
    for (const Score& score : scorecard_of({&metrics})) words += score.words;
    return words;
  };
  EXPECT_EQ(zone_row("new start"), zone_row("rebuild"));
  EXPECT_NE(zone_row("election"), zone_row("rebuild"));
}

}  // namespace scorecard_test
}  // namespace nines::analysis
