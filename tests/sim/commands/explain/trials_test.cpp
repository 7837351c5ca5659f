// What speaks against a change to a design.
#include "sim/commands/explain/trials.hpp"

#include <vector>

#include <gtest/gtest.h>

#include "sim/run/source/source.hpp"

namespace nines::scenarios::trials_test {

Variants variants_of(const std::vector<Setting>& settings) {
  const Source source = Source::open("camunda-three-zones", settings).value();
  return {Evaluator().evaluate(source), {}, source};
}

TEST(Trials, LeaveOutInvalidChangesAndPriceTheOthers) {
  const Variants variants = variants_of({});
  const std::vector<Improvement> changes{{.what = "nonsense", .settings = {{"cluster.replication", "99"}}},
                                         {.what = "larger", .settings = {{"machine", "m6i.4xlarge"}}}};
  const std::vector<Trial> trials = try_changes(variants, 0, changes);
  ASSERT_EQ(trials.size(), 1U);
  EXPECT_EQ(trials.front().change.what, "larger");
  EXPECT_GT(trials.front().extra_price(), 0);
  EXPECT_FALSE(trials.front().lacks_price() || trials.front().does_harm() || trials.front().adds_warning());
}

TEST(Trials, LoseOnlyALoadThatTheBaseSustains) {
  const Improvement throttled{.what = "throttle", .settings = {{"cluster.resources.cpu", "0.5"}}};
  const Variants sustained = variants_of({}), overloaded = variants_of({{"load", "900/s"}});
  EXPECT_TRUE(try_change(sustained, 0, throttled).value().loses_load());
  const Trial still_overloaded = try_change(overloaded, 0, throttled).value();
  EXPECT_TRUE(still_overloaded.misses_load());
  EXPECT_FALSE(still_overloaded.loses_load());
}

TEST(Trials, BreakOnlyARequirementThatTheBaseMeets) {
  const Improvement larger{.what = "larger", .settings = {{"machine", "m6i.4xlarge"}}};
  const Variants within = variants_of({{"expect", "[cost.month <= 1500 USD]"}}), beyond = variants_of({{"expect", "[cost.month <= 10 USD]"}});
  EXPECT_TRUE(try_change(within, 0, larger).value().breaks_requirement());
  EXPECT_FALSE(try_change(beyond, 0, larger).value().breaks_requirement());
}

}  // namespace nines::scenarios::trials_test
