// The shares of the causes in the solved downtime.
#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/exact_answer.hpp"

namespace nines::scenarios::exact_causes_figures_test {

// Pauses cost only elections, and those are sampled.
TEST(SolvedCauses, HaveIntervalsThatMeetThoseOfOtherSeeds) {
  const Scenario scenario = library("camunda-three-zones", {});
  std::vector<analysis::Metric> shares;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    Question question{.scenario = &scenario, .world = to_world(scenario), .provenance = {}};
    question.provenance.seed = seed;
    const analysis::Report report = exact_answer(question)->report;
    const analysis::Metric* share = analysis::find(report.metrics, "downtime.share.process-pause");
    ASSERT_NE(share, nullptr);
    shares.push_back(*share);
  }
  for (const analysis::Metric& one : shares)
    for (const analysis::Metric& other : shares) EXPECT_LT(one.low.value_or(1), other.high.value_or(0));
}

}  // namespace nines::scenarios::exact_causes_figures_test
