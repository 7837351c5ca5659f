#include "sim/run/reconcile.hpp"

#include <gmock/gmock.h>

namespace nines::scenarios {
namespace reconcile_test {

// The report of 100 simulated years with so many losses, after the solver has given its rate.
analysis::Report reconciled(double losses, double solved_per_year) {
  analysis::Metric metric{.name = "orders.data_loss.per_year", .value = losses / 100, .low = {}, .high = {}, .unit = "1/year", .method = {}};
  analysis::Report report;
  report.metrics = {metric};
  metric.value = metric.low = metric.high = solved_per_year;
  metric.exact = true;
  reconcile({metric}, 100, report);
  return report;
}

TEST(Reconcile, ASolvedRateReplacesACountThatChanceExplains) {
  for (const double losses : {0, 2, 6}) {
    const analysis::Report report = reconciled(losses, 0.02);
    EXPECT_EQ(report.metrics.front().value, 0.02);
    EXPECT_THAT(report.alarms, testing::IsEmpty());
  }
}

TEST(Reconcile, ADisagreementInEitherDirectionRaisesAnAlarm) {
  for (const double solved : {3.0, 1e-5}) {
    const analysis::Report report = reconciled(4, solved);
    EXPECT_EQ(report.metrics.front().value, 0.04);
    ASSERT_EQ(report.alarms.size(), 1u);
    EXPECT_EQ(report.alarms.front().kind, analysis::Alarm::Kind::methods_disagree);
    EXPECT_EQ(report.alarms.front().cluster, "orders");
  }
}

}  // namespace reconcile_test
}  // namespace nines::scenarios
