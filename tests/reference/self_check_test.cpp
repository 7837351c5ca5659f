// Simulation against solution, on the library's scenarios with the whole catalogue; and mistakes in the solution, which must be noticed.
// NINES_SELF_CHECK_LONG=1: all scenarios, seeds 1, 2 and 3, and more years.
#include <cmath>
#include <cstdlib>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "analysis/exact/combine.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "sim/run/tally.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::analysis {
namespace self_check_test {

scenarios::Scenario library_scenario(const std::string& name, const std::string& more = {}) {
  const scenarios::SourceFile file = scenarios::library_file(name).value();
  return scenarios::read_scenario(file.text + more, file.name, scenarios::embedded_catalogs()).value();
}

Summary simulated(const world::Options& options, std::uint64_t seed, std::uint64_t replications) {
  const auto plan = std::make_shared<const world::Plan>(options);
  Summary summary(options);
  for (std::uint64_t r = 0; r < replications; ++r) summary.add(world::simulate(plan, seed, r));
  return summary;
}

MeasuredGaps measured(const world::Options& options, std::uint64_t seed, std::uint64_t lives) {
  const GapSampler sampler(std::make_shared<const world::Plan>(options), seed);
  const std::vector<std::uint32_t> few(sampler.modes(), least_faults);
  GapSum pilot(sampler, 0, few);
  for (std::uint64_t life = 0; life < 8; ++life) pilot.add(sampler.life(1'000'000 + life, few));
  const std::vector<std::uint32_t> times = allocate(pilot, sampler.modes(), 40);
  GapSum sum(sampler, 0, times);
  for (std::uint64_t life = 0; life < lives; ++life) sum.add(sampler.life(life, times));
  return {sum.some().value, sum.some().error, 0};
}

QuorumAnswer solved(const Model& model) { return QuorumSolver(model, 0).solve(laws_of(model)); }

class SelfCheckOf : public testing::TestWithParam<std::string> {};

TEST_P(SelfCheckOf, SimulationAndSolutionAgree) {
  const bool all = std::getenv("NINES_SELF_CHECK_LONG") != nullptr;
  const scenarios::Scenario scenario = library_scenario(GetParam());
  const scenarios::Question question{.scenario = &scenario, .world = scenarios::to_world(scenario), .provenance = {}};
  const auto solutions = scenarios::Solutions::of(question.world);
  if (!solutions) GTEST_SKIP() << "it is only simulated";
  scenarios::GapLives lives(question, std::chrono::steady_clock::now());
  ASSERT_TRUE(lives.run(all ? lives.least() : 12));
  for (std::uint64_t seed = 1; seed <= (all ? 3U : 1U); ++seed)
    for (const SelfCheck& check : solutions->check(simulated(question.world, seed, all ? 100 : 20), &lives)) {
      EXPECT_TRUE(all || (check.quorum && check.gaps)) << "not informative: " << check.quorum_over << "; " << check.gaps_over;
      EXPECT_FALSE(check.flagged()) << "seed " << seed << ": " << check.quorum_over << "; " << check.gaps_over;
    }
}

// The catalogue has outages of days, so the sum of all lengths says nothing. The number of losses is right: lost disks cost a quorum in any case.
TEST(SelfCheckOfLengths, ASolverThatOmitsRestoresRaisesTheAlarm) {
  const scenarios::Scenario scenario = library_scenario(
      "etcd-three-zones",
      "operations: {backup: {every: 1h, download: 10h}}\nfaults: {bug: {scope: cluster, effect: replace, rate: 1/year, duration: 10min}}\n");
  const world::Options world = scenarios::to_world(scenario);
  world::Options without_restores = world;
  without_restores.restores.clear();
  scenarios::Tally tally(scenario, world, {});
  const auto plan = std::make_shared<const world::Plan>(world);
  for (std::uint64_t number = 0; number < 30; ++number) tally.add(world::simulate(plan, 1, number));
  EXPECT_TRUE(tally.report(scenarios::Known(scenario, world), {}).alarms.empty());

  const Report report = tally.report(scenarios::Known(scenario, without_restores), {});
  ASSERT_FALSE(report.alarms.empty());
  EXPECT_EQ(report.alarms.front().kind, Alarm::Kind::methods_disagree);
  EXPECT_NE(report.alarms.front().text.text.find("bug"), std::string::npos);
  EXPECT_EQ(find(report.metrics, named::downtime)->value, find(report.metrics, named::downtime_simulated)->value);
}

std::string test_name(const testing::TestParamInfo<std::string>& info) {
  std::string name = info.param;
  for (char& c : name)
    if (c == '-') c = '_';
  return name;
}

// One layout of each kind in every run, all of the library with NINES_SELF_CHECK_LONG.
std::vector<std::string> checked() {
  if (std::getenv("NINES_SELF_CHECK_LONG") != nullptr) return scenarios::library_names();
  return {"camunda-single-node", "camunda-single-zone", "camunda-three-zones", "camunda-two-regions", "etcd-five-nodes", "etcd-three-zones"};
}
INSTANTIATE_TEST_SUITE_P(Library, SelfCheckOf, testing::ValuesIn(checked()), test_name);

// One simulation, held against a sound solution and three that are wrong. Each mistake moves the unavailability by at least five standard errors.
class PlantedMistake : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    options_ = std::make_unique<world::Options>(scenarios::to_world(library_scenario("camunda-three-zones")));
    summary_ = std::make_unique<Summary>(simulated(*options_, 1, 120));
    gaps_ = measured(*options_, 1, 60);
  }
  static void TearDownTestSuite() {
    options_.reset();
    summary_.reset();
  }
  static SelfCheck check(const QuorumAnswer& quorum, const MeasuredGaps& gaps) {
    return self_check(quorum, variance_of_losses(*model_of(*options_), 0, options_->modes), *summary_, 0, "cluster", gaps);
  }
  static double gap_error(const MeasuredGaps& gaps) {
    return std::hypot(gaps.error, std::sqrt(summary_->excess_time(0).variance) / summary_->exposure_s());
  }

  static std::unique_ptr<world::Options> options_;
  static std::unique_ptr<Summary> summary_;
  static MeasuredGaps gaps_;
};
std::unique_ptr<world::Options> PlantedMistake::options_;
std::unique_ptr<Summary> PlantedMistake::summary_;
MeasuredGaps PlantedMistake::gaps_;

TEST_F(PlantedMistake, NoneIsSeenWhereThereIsNone) { EXPECT_FALSE(check(solved(*model_of(*options_)), gaps_).flagged()); }

// A quorum of two of two: what one of the three holds is not counted.
TEST_F(PlantedMistake, InTheQuorumRuleIsSeen) {
  Model model = *model_of(*options_);
  const QuorumAnswer right = solved(model);
  for (auto& voters : model.clusters[0].partitions) voters.pop_back();
  const QuorumAnswer wrong = solved(model);
  const double counted = std::sqrt(right.some.per_s * summary_->exposure_s());
  ASSERT_GT((wrong.some.per_s - right.some.per_s) * summary_->exposure_s(), 5 * counted);
  EXPECT_TRUE(check(wrong, gaps_).flagged());
}

// Every leader on one broker.
TEST_F(PlantedMistake, InTheLeadersPlacesIsSeen) {
  world::Options together = *options_;
  together.horizon = 24h;  // Before faults have moved them.
  for (auto& replicas : together.clusters[0].partitions)
    for (world::Replica& replica : replicas) replica.priority = 3 - static_cast<int>(replica.broker.value);
  const MeasuredGaps wrong = measured(together, 1, 60);
  ASSERT_GT(std::abs(wrong.value - gaps_.value), 5 * gap_error(wrong));
  EXPECT_TRUE(check(solved(*model_of(*options_)), wrong).flagged());
}

// Elections that take half as long again.
TEST_F(PlantedMistake, InTheGapsIsSeen) {
  world::Options slow = *options_;
  raft::Profile& profile = slow.clusters[0].profile;
  profile.election_timeout = profile.election_timeout * 3 / 2;
  profile.election_timeout_max = profile.election_timeout_max * 3 / 2;
  const MeasuredGaps wrong = measured(slow, 1, 60);
  ASSERT_GT(std::abs(wrong.value - gaps_.value), 5 * gap_error(wrong));
  EXPECT_TRUE(check(solved(*model_of(*options_)), wrong).flagged());
}

}  // namespace self_check_test
}  // namespace nines::analysis
