// What the advice for Kafka does about large partitions, and about brokers that take days to copy their data.
#include "scenarios/advise/plan/rebuild.hpp"

#include <algorithm>

#include <gmock/gmock.h>

#include "scenarios/advise/layouts.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/run/source/source.hpp"

namespace nines::scenarios::rebuild_test {

using testing::HasSubstr;

Advice advice_for_kafka(double bytes_per_s, Duration retention) {
  Needs needs{.region = "us-east-1", .profile = "kafka-4", .per_s = bytes_per_s / (16 << 10)};
  needs.business.retention = retention;
  return Adviser::of(needs, embedded_catalogs(), 2).value()->advise();
}

TEST(Rebuild, ASlowOneIsNamedWithTwoWaysToFinishWithinAWorkingDay) {
  const Advice advice = advice_for_kafka(50e6, 72h);
  const Candidate& choice = advice.choice.value();
  EXPECT_LE(50e6 / choice.design.partitions, most_partition_bytes_per_s);
  EXPECT_GT(rebuild_time(*choice.evaluation, 0), working_day);
  EXPECT_THAT(rebuild_line(advice).words, HasSubstr("With tiered storage"));

  const auto tiered = std::ranges::find(advice.alternatives, Alternative::Kind::tiered, &Alternative::kind);
  ASSERT_NE(tiered, advice.alternatives.end());
  const Evaluation own = Evaluator().evaluate(Source::of({.scenario = {"tiered.yaml", tiered->scenario}}).value());
  EXPECT_LE(rebuild_time(own, 0), working_day);
  EXPECT_NEAR(own.price().value_or(0), tiered->candidate.figures.cost, 0.5);
  EXPECT_LT(tiered->candidate.figures.cost, choice.figures.cost);

  const auto larger = std::ranges::find(advice.reasons, "Faster rebuild?", &Reason::subject);
  ASSERT_NE(larger, advice.reasons.end());
  EXPECT_GT(larger->cost.value_or(0), choice.figures.cost);
}

TEST(Rebuild, AQuickOneNeedsNoLineAndNoOption) {
  const Advice advice = advice_for_kafka(1e6, 6h);
  EXPECT_EQ(rebuild_line(advice).words, "");
  EXPECT_EQ(tiered_storage_line(advice).words, "");
}

}  // namespace nines::scenarios::rebuild_test
