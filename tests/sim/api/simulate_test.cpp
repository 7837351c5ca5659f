#include "scenarios/api/simulate.hpp"

#include <gmock/gmock.h>

namespace nines::api {
namespace simulate_test {

using namespace std::chrono_literals;
using testing::HasSubstr;

// Stops one element from the first hour to the second. It can be moved, but not copied.
class OneStop {
 public:
  OneStop(failure::Element element, std::uint16_t mode) : element_(element), mode_(mode) {}

  failure::Change next(Instant /*now*/) {
    const int step = ++*steps_;
    return {.at = step > 2 ? never : Instant{step * 1h}, .element = element_, .stage = step == 1 ? failure::Stage::begin : failure::Stage::end, .mode = mode_};
  }

 private:
  failure::Element element_;
  std::uint16_t mode_;
  std::unique_ptr<int> steps_ = std::make_unique<int>(0);
};

failure::Mode blackout() {
  failure::Mode mode;
  mode.name = "blackout";
  mode.scope = failure::Scope::region;
  mode.up_time = Law::fixed(9h);
  mode.duration = Law::fixed(1h);
  return mode;
}

Result<Plan> planned(const PlanOptions& options) {
  return plan(open("camunda-three-zones").value().with({{"catalogs.faults", "none"}}).value(), options);
}

template <class Value>
std::string error_of(const Result<Value>& result) {
  return result ? "no error" : result.error().front().what;
}

TEST(OwnFailures, OccurOnlyWhenTheSourceReportsThem) {
  const Plan ten_hours = planned({.modes = {blackout()}, .horizon = 10h}).value();
  const std::uint16_t mode = ten_hours.mode("blackout").value();
  const failure::Element region = ten_hours.element({"us-east-1"}).value();
  const world::Record record = world::simulate(ten_hours, 1, 0, OneStop(region, mode));
  EXPECT_EQ(record.faults, 1U);
  ASSERT_EQ(record.quorum_losses.size(), 3U);
  EXPECT_EQ(record.quorum_losses.front().mode, mode);

  const auto source = [&](std::uint64_t, std::uint64_t) { return OneStop(region, mode); };
  const Evaluation answer = evaluate(ten_hours, {.count = 4, .source = source}, {.jobs = 2}).value();
  EXPECT_NEAR(answer.figure("quorum_loss.fraction").value.value(), 0.1, 1e-9);
}

TEST(OwnFailures, AWrongPlanIsAnError) {
  EXPECT_THAT(error_of(planned({.horizon = 0s})), HasSubstr("horizon"));
  EXPECT_THAT(error_of(planned({.modes = {blackout(), blackout()}})), HasSubstr("a name of its own"));
  failure::Mode timeless = blackout();
  timeless.up_time = Law::fixed(0s);
  EXPECT_THAT(error_of(planned({.modes = {timeless}})), HasSubstr("up-time"));
}

TEST(OwnFailures, AnUnknownNameOrAMissingSourceIsAnError) {
  const Plan plain = planned({}).value();
  EXPECT_THAT(error_of(plain.mode("blackout")), HasSubstr("no failure mode 'blackout'"));
  EXPECT_THAT(error_of(plain.element({"mars"})), HasSubstr("no element 'mars'"));
  EXPECT_THAT(error_of(plain.element({})), HasSubstr("one name"));
  EXPECT_THAT(error_of(evaluate(plain, Replications{})), HasSubstr("source"));
}

}  // namespace simulate_test
}  // namespace nines::api
