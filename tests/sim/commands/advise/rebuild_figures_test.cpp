// How the advice for Kafka sizes a cluster, so that a broker can copy its data again within a working day.
#include "sim/commands/advise/plan/rebuild.hpp"

#include <algorithm>

#include <gmock/gmock.h>

#include "sim/commands/advise/layouts.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::rebuild_test {

using testing::HasSubstr;

Needs kafka(double bytes_per_s, Duration retention, const char* region = "us-east-1") {
  Needs needs{.region = region, .profile = "kafka-4", .per_s = bytes_per_s / (16 << 10)};
  needs.business.retention = retention;
  needs.only = {"tiered=no"};
  return needs;
}

Advice advice_for(const Needs& needs, Adviser::Detail detail = Adviser::Detail::reasons) {
  return Adviser::of(needs, embedded_catalogs(), 2, detail).value()->advise(detail);
}

Evaluation evaluated(const std::string& text) { return Evaluator().evaluate(Source::of({.scenario = {"design.yaml", text}}).value()); }

TEST(Rebuild, TheAdviceEndsItWithinAWorkingDayAndPricesTheAlternatives) {
  Needs needs = kafka(50e6, 72h);
  const Advice advice = advice_for(needs);
  const Candidate& choice = advice.choice.value();
  EXPECT_LE(50e6 / choice.design.partitions, most_partition_bytes_per_s);
  EXPECT_LE(rebuild_time(evaluated(advice.scenario), 0), working_day);
  EXPECT_THAT(advice.scenario, HasSubstr("rebuild.duration <= 8h"));
  EXPECT_THAT(rebuild_line(advice).words, HasSubstr("Meeting the default rebuild limit of 8 h adds"));

  const Reason slower = slower_rebuild_reason(advice);
  ASSERT_EQ(slower.options, " --rebuild 6days");
  needs.rebuild = 6 * 24h;
  EXPECT_NEAR(advice_for(needs, Adviser::Detail::choice).choice.value().figures.cost, slower.cost.value_or(0), 0.5);
  EXPECT_LT(slower.cost.value_or(0), choice.figures.cost);
}

TEST(TieredStorage, IsAdvisedIfItIsCheaperAndTheDesignWithoutItIsShown) {
  for (Needs needs : {kafka(50e6, 72h), kafka(20e6, 168h, "westeurope"), kafka(2e6, 720h, "europe-west1")}) {
    const double plain = advice_for(needs, Adviser::Detail::choice).choice.value().figures.cost;
    needs.only.clear();
    const Advice advice = advice_for(needs);
    const Candidate& choice = advice.choice.value();
    EXPECT_TRUE(advice.fits);
    EXPECT_EQ(choice.design.local_retention, working_day);
    EXPECT_LT(choice.figures.cost, plain);

    const Evaluation own = evaluated(advice.scenario);
    EXPECT_LE(rebuild_time(own, 0), working_day);
    EXPECT_NEAR(own.price().value_or(0), choice.figures.cost, 0.5);

    const auto other = std::ranges::find(advice.alternatives, Alternative::Kind::storage, &Alternative::kind);
    ASSERT_NE(other, advice.alternatives.end());
    EXPECT_EQ(other->options, " --only tiered=no");
    EXPECT_NEAR(other->candidate.figures.cost, plain, 0.5);
  }
}

TEST(TieredStorage, MeetsABudgetThatDisksAloneExceed) {
  Needs needs = kafka(50e6, 72h);
  needs.budget = cost::Money{13'000'000'000, "USD"};
  EXPECT_FALSE(advice_for(needs, Adviser::Detail::choice).fits);
  needs.only.clear();
  EXPECT_TRUE(advice_for(needs, Adviser::Detail::choice).fits);
}

TEST(TieredStorage, IsNotSearchedForAShortRetention) {
  EXPECT_EQ(searched_local_retention(kafka(1e6, 12h), embedded_catalogs()), std::nullopt);
  EXPECT_EQ(searched_local_retention(kafka(1e6, 16h), embedded_catalogs()), working_day);
}

TEST(Rebuild, AQuickOneNeedsNoLineAndNoOption) {
  const Advice advice = advice_for(kafka(1e6, 6h));
  EXPECT_EQ(rebuild_line(advice).words, "");
  EXPECT_EQ(tiered_storage_line(advice).words, "");
}

TEST(Rebuild, TheAssumedLimitIsDroppedAloudIfNoDesignMeetsIt) {
  Needs needs = kafka(50e6, 72h);
  needs.only.emplace_back("brokers=3");
  const Advice advice = advice_for(needs, Adviser::Detail::choice);
  EXPECT_TRUE(advice.fits);
  EXPECT_THAT(rebuild_line(advice).words, HasSubstr("None of the searched designs can do it within 8 h"));

  needs.rebuild = working_day;
  EXPECT_FALSE(advice_for(needs, Adviser::Detail::choice).fits);
}

TEST(Rebuild, ASlowerOneIsAWayToMeetTheBudget) {
  Needs needs = kafka(50e6, 72h);
  needs.budget = cost::Money{13'000'000'000, "USD"};
  const Advice advice = advice_for(needs);
  EXPECT_FALSE(advice.fits);
  EXPECT_THAT(advice.ways_out, testing::Contains(testing::Field(&Reason::options, " --rebuild 6days")));
}

TEST(Rebuild, OtherProductsRefuseALimit) {
  Needs needs{.region = "us-east-1", .profile = "etcd-3.6"};
  needs.rebuild = working_day;
  EXPECT_FALSE(Adviser::of(needs, embedded_catalogs(), 2).has_value());
}

// The search skips designs by arithmetic. A design that it skips must miss the limit, or have throughput that its machine cannot use.
TEST(Rebuild, NoDesignIsSkippedWithoutReason) {
  std::size_t skipped = 0;
  for (Needs needs : {kafka(50e6, 168h), kafka(20e6, 72h, "westeurope"), kafka(100e6, 24h, "europe-west1"), kafka(8e6, 720h)}) {
    const Offer offer = offer_of(embedded_catalogs(), needs).value();
    settle_product(needs, embedded_catalogs());
    const Choices choices = choices_for(needs, offer, embedded_catalogs()).value();
    for (std::uint64_t design = 0; design < choices.designs(); design += 97) {
      if (!choices.has_supported_disk(design) || !choices.rebuilds_too_slowly(design)) continue;
      const Result<Scenario> scenario = scenario_of(needs, offer, choices.design(design), embedded_catalogs());
      if (!scenario || !design_warnings(*scenario).empty()) continue;
      ++skipped;
      EXPECT_GT(rebuild_time(Evaluator().evaluate(*scenario), 0), working_day) << scenario_text(needs, offer, choices.design(design));
    }
  }
  EXPECT_GT(skipped, 50U);
}

}  // namespace nines::scenarios::rebuild_test
