// What `nines advise` chooses is the cheapest design that meets the requirements. Every design of three small spaces is answered on its own here.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/alarms.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/judge.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/figures/withheld.hpp"
#include "tests/support/exact_answer.hpp"

namespace nines::scenarios::advice_test {

const Catalogs& catalogs() {
  static const Catalogs all = *read_catalogs(embedded_files("catalog"));
  return all;
}

// A design space that is small enough to answer each of its designs.
struct Small {
  Choices choices;
  std::string text;
  std::optional<Space> space;
  std::vector<Figures> figures;
};

Small small(const Needs& needs, const std::vector<std::string>& machines, const std::vector<Arrangement>& layouts) {
  const Offer offer = *offer_of(catalogs(), needs.cloud, needs.region);
  Small out{.choices = *choices_for(needs, offer, catalogs()), .text = {}, .space = {}, .figures = {}};
  out.choices.machines = machines;
  out.choices.disks.resize(1);
  out.choices.layouts = layouts;
  out.text = sweep_text(needs, offer, out.choices);
  const Scenario scenario = *read_scenario(out.text, "small.yaml", catalogs());
  out.space = *Space::of({.text = out.text, .file = "small.yaml", .sweep = *scenario.sweep}, catalogs());
  out.figures = figures_of(*out.space, 2);
  return out;
}

// Whether the design carries its load often enough, without the shortcuts of the search.
bool is_enough(const Scenario& scenario, const Aim& aim) {
  Question question{.scenario = &scenario, .world = to_world(scenario), .provenance = {}, .replications = 300, .jobs = 2};
  question.provenance.seed = scenario.simulation.seed;
  const analysis::Report report = question.world.failovers.empty() ? exact_answer(question)->report : answer(question).report;
  const analysis::Metrics& metrics = metrics_without_problems(report);
  const analysis::Metric* met = analysis::find(metrics, analysis::named::demand_met);
  if (aim.excludes_obstacles && analysis::is_often_overloaded(analysis::find(metrics, analysis::named::uptime_all), met)) return false;
  return met != nullptr && met->value >= aim.uptime;
}

std::optional<std::uint64_t> by_brute_force(const Small& small, const Aim& aim) {
  std::optional<std::uint64_t> best;
  for (std::uint64_t design = 0; design < small.figures.size(); ++design) {
    const Figures& figures = small.figures[design];
    if (figures.cost > aim.cost || figures.healthy < aim.peak_per_s || (best && figures.cost >= small.figures[*best].cost)) continue;
    if (is_enough(**small.space->scenario(design), aim)) best = design;
  }
  return best;
}

std::optional<std::uint64_t> by_search(const Small& small, const Aim& aim) {
  Judge judge(small.choices, *small.space, small.figures, {}, 2);
  return judge.cheapest(aim, [](std::uint64_t) { return true; });
}

const Needs frankfurt{.region = "eu-central-1", .per_s = 200};

TEST(Advice, IsTheCheapestOfThreeMachineTypes) {
  const Small space = small(frankfurt, {"m7g.large", "m6i.large", "m6i.xlarge"}, {{0, 3, 3, 3, 64}, {2, 3, 3, 3, 64}, {2, 3, 6, 3, 64}, {2, 6, 6, 3, 64}});
  for (const double uptime : {0.999, 0.9998}) {
    const Aim aim{.per_s = 200, .peak_per_s = 250, .uptime = uptime};
    const auto expected = by_brute_force(space, aim);
    ASSERT_TRUE(expected);
    EXPECT_EQ(by_search(space, aim), expected) << uptime;
  }
}

// Three brokers miss this load whenever one of them leads two partitions.
TEST(Advice, IsNotOverloadedForLongerThanItIsDown) {
  const Small space = small({.region = "eu-central-1", .per_s = 170}, {"m6g.large"}, {{2, 3, 3, 3, 64}, {2, 6, 6, 3, 64}});
  Aim aim{.per_s = 170, .uptime = 0.1};
  EXPECT_EQ(by_search(space, aim), 0u);
  aim.excludes_obstacles = true;
  EXPECT_EQ(by_search(space, aim), 1u);
  EXPECT_EQ(by_brute_force(space, aim), 1u);
}

TEST(Advice, IsTheCheapestWithASecondRegion) {
  // The cheaper designs in one region have a single replica, so only those in two regions are available enough.
  const Small space = small(frankfurt, {"m7g.large", "m6i.xlarge"}, {{2, 3, 3, 1, 64}, {3, 4, 4, 4, 64}});
  const Aim aim{.per_s = 200, .peak_per_s = 250, .uptime = 0.99985};
  const auto expected = by_brute_force(space, aim);
  ASSERT_TRUE(expected);
  EXPECT_EQ(space.choices.site_of(*expected).regions.size(), 2u);
  EXPECT_EQ(by_search(space, aim), expected);
}

TEST(Advice, IsNoneWhereNothingIsEnough) {
  const Small space = small(frankfurt, {"m7g.large", "m6i.xlarge"}, {{0, 3, 3, 3, 64}, {1, 3, 3, 3, 64}, {2, 3, 3, 3, 64}});
  const Aim aim{.per_s = 200, .peak_per_s = 250, .uptime = 0.99993};
  EXPECT_EQ(by_brute_force(space, aim), std::nullopt);
  EXPECT_EQ(by_search(space, aim), std::nullopt);
}

// The storage and the other programs follow from rules, so only the brokers' machines and layouts differ.
TEST(Advice, IsTheCheapestWholeInstallation) {
  const Needs needs{.region = "eu-central-1", .per_s = 20, .business = {.tasks = 10, .retention = 24h}, .low_end = 0.65};
  Choices all = *choices_for(needs, *offer_of(catalogs(), needs), catalogs());
  all.keep([](const Arrangement& layout) { return layout.site == 2 && layout.copies == 3 && layout.partitions <= 6; });
  const Small space = small(needs, {"m6g.large", "m6i.xlarge"}, all.layouts);
  const Aim aim{.per_s = 20, .peak_per_s = needs.least_capacity(), .uptime = 0.9995};
  const auto expected = by_brute_force(space, aim);
  ASSERT_TRUE(expected);
  EXPECT_EQ(by_search(space, aim), expected);
}

// A larger budget never gives a worse design, and a lower uptime never a dearer one.
TEST(Advice, IsMonotonicInBudgetAndUptime) {
  const Small space =
      small(frankfurt, {"m7g.large", "m6i.large", "m6i.xlarge", "c7i.xlarge"}, {{0, 1, 3, 1, 64}, {0, 3, 3, 3, 64}, {2, 3, 3, 3, 64}, {2, 6, 6, 5, 64}});
  Judge judge(space.choices, *space.space, space.figures, {}, 2);
  const auto every = [](std::uint64_t) { return true; };
  const std::vector<double> uptimes{0.9, 0.999, 0.9995, 0.9997, 0.99975, 0.9998, 0.99984, 0.9999};
  std::vector<double> budgets{100, 200};
  for (const Figures& figures : space.figures) budgets.push_back(figures.cost + 0.5);
  std::sort(budgets.begin(), budgets.end());
  for (const double budget : budgets) {
    double cheapest = 0;
    for (const double uptime : uptimes) {
      const auto choice = judge.cheapest({.per_s = 200, .peak_per_s = 250, .uptime = uptime, .cost = budget}, every);
      const double cost = choice ? space.figures[*choice].cost : std::numeric_limits<double>::infinity();
      EXPECT_GE(cost, cheapest) << uptime << " for " << budget;
      cheapest = cost;
    }
  }
  double best = 0;
  for (const double budget : budgets) {
    const auto choice = judge.most_available({.per_s = 200, .peak_per_s = 250, .cost = budget}, every);
    const double up = choice ? judge.availability(*choice).up : 0;
    EXPECT_GE(up, best) << budget;
    best = up;
  }
  EXPECT_GT(best, 0.999);
}

}  // namespace nines::scenarios::advice_test
