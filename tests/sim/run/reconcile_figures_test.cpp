// Tests the comparison of simulated and solved capabilities.
#include <gmock/gmock.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/tally.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace reconcile_figures_test {

// One broker whose components crash so often.
Scenario crashing(const std::string& rate) { return library("camunda-local", {{"faults.component-crash.rate", rate}}); }

// The alarms of 100 simulated years of one scenario when the solver is given another one.
std::vector<analysis::Alarm> disagreements(const Scenario& simulated, const Scenario& solved) {
  const world::Options world = to_world(simulated), other = to_world(solved);
  const auto plan = std::make_shared<const world::Plan>(world);
  Tally tally(simulated, world, promised_levels(simulated, world));
  for (std::uint64_t r = 0; r < 100; ++r) tally.add(world::simulate(plan, 1, r));
  std::vector<analysis::Alarm> alarms = tally.report(Known(solved, other), {}).alarms;
  std::erase_if(alarms, [](const analysis::Alarm& alarm) { return alarm.kind != analysis::Alarm::Kind::methods_disagree; });
  return alarms;
}

// The brokers are the same, so the self-check of their quorums sees no difference. A false alarm has a chance of about 1 in 10,000.
TEST(ReconcileCapabilities, ADisagreementInEitherDirectionRaisesOneAlarm) {
  const Scenario seldom = crashing("50/year"), often = crashing("200/year");
  EXPECT_THAT(disagreements(seldom, seldom), testing::IsEmpty());
  for (const auto& alarms : {disagreements(seldom, often), disagreements(often, seldom)}) {
    ASSERT_EQ(alarms.size(), 1u);
    EXPECT_THAT(alarms.front().text, testing::HasSubstr("The simulation and the analytical method disagree on capability."));
  }
}

// Its processes move to other machines, which the solver approximates, and 100 years lack some of its rare faults.
TEST(ReconcileCapabilities, ApproximationsAndRareFaultsRaiseNoAlarm) {
  const Scenario scenario = library("camunda-separate-programs");
  EXPECT_THAT(disagreements(scenario, scenario), testing::IsEmpty());
}

}  // namespace reconcile_figures_test
}  // namespace nines::scenarios
