// Compares the calculated part of the failed requests that costs money with raw simulated years, in which each failure has its hour of the week.
#include <algorithm>
#include <cmath>
#include <iostream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "models/failure/timeline.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/evaluation.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios::charged_time_against_years_test {

struct Case {
  const char *name, *scenario;
  std::vector<Setting> settings;

  friend std::ostream& operator<<(std::ostream& out, const Case& one) { return out << one.name; }
};

// Samples the period at least every ten minutes.
double share_within(const failure::Shift& hours, Duration begins, Duration length) {
  const std::int64_t steps = length / 10min + 1;
  double open = 0;
  for (std::int64_t i = 0; i < steps; ++i)
    if (failure::wait_for(hours, (begins + length / (2 * steps) * (2 * i + 1)) % failure::week) == 0ns) ++open;
  return open / static_cast<double>(steps);
}

// The mean charged hours of a year, and its standard error. With a maintenance window, the years have no planned work.
std::pair<double, double> simulated_hours(world::Options world, const Operations& operations) {
  constexpr std::uint64_t seed = 1, replications = 150;
  for (failure::Mode& mode : world.modes)
    if (operations.has_maintenance_window && traits(mode.effect).planned) mode.up_time = Law::exponential(200 * year);
  const auto plan = std::make_shared<const world::Plan>(world);
  double sum = 0, squares = 0;
  for (std::uint64_t number = 0; number < replications; ++number) {
    const Duration monday = failure::hour_of_start(Streams(seed, number));
    double hours = 0;
    for (const world::FailedCommands& some : world::simulate(plan, seed, number).failed_commands)
      hours += some.failed_s / 3600 * share_within(operations.business_hours, monday + (some.start - Instant{}), some.end - some.start);
    sum += hours;
    squares += hours * hours;
  }
  const double mean = sum / replications;
  return {mean, std::sqrt((squares / replications - mean * mean) / (replications - 1))};
}

class ChargedTimeAgainstYears : public testing::TestWithParam<Case> {};

// The tolerance is four standard errors, so a false alarm has a probability of about 1e-4, plus 5 % for the approximation.
TEST_P(ChargedTimeAgainstYears, AgreeWithinTheNoise) {
  std::vector<Setting> settings{
      {"catalogs.faults", "none"}, {"operations.downtimeCost", "1 USD/h"}, {"operations.coverage", "8x5"}, {"operations.businessHours", "8x5"}};
  settings.insert(settings.end(), GetParam().settings.begin(), GetParam().settings.end());
  const Evaluation design = Evaluator().evaluate(library(GetParam().scenario, settings), {.method = Request::Method::exact});
  ASSERT_TRUE(design.refusal().empty());
  const double calculated = design.metric(0, "cost.failures_year").value().value.value();
  const auto [simulated, error] = simulated_hours(design.world(), design.scenario().operations.value());
  std::cout << "charged hours a year: " << calculated << " calculated, " << simulated << " ± " << error << " simulated\n";
  EXPECT_LT(error, 0.08 * simulated);
  EXPECT_NEAR(calculated, simulated, 4 * error + 0.05 * simulated);
}

std::vector<Case> cases() {
  const Setting mistakes{"faults.mistake", "{scope: cluster, effect: stop, rate: 4/year, duration: 1h, repair: people}"};
  const Setting patches{"faults.patch", "{scope: node, effect: planned-stop, rate: 12/year, duration: 1h}"};
  const Setting outages{"faults.outage", "{scope: region, effect: stop, rate: 6/year, duration: 3h}"};
  const Setting window{"operations.maintenanceWindow", "true"}, alone{"members", "1"};
  return {
      {"NobodyIsNeeded", "etcd-three-zones", {outages}},
      {"RepairsWait", "etcd-three-zones", {mistakes}},
      {"BusinessOutlastsTheShift", "etcd-three-zones", {mistakes, {"operations.businessHours", "Mon-Sat 7-20"}}},
      {"RestoresWait",
       "etcd-three-zones",
       {{"faults.wipe", "{scope: cluster, effect: replace, rate: 2/year, duration: 10min}"}, {"operations.backup.every", "1h"}}},
      {"FailoversWait", "camunda-two-regions-failover", {{"faults.outage", "{scope: region, effect: stop, rate: 1/year, duration: 30h}"}}},
      {"DisksFill", "camunda-three-zones", {{"faults.stuck", "{scope: cluster, effect: export-stop, rate: 3/year, duration: 4h, repair: people}"}}},
      {"PatchesHaveAWindow", "etcd-three-zones", {alone, mistakes, patches, window}},
      {"OnlyTheWindowIsFree", "etcd-three-zones", {alone, outages, patches, window, {"operations.businessHours", "24x7"}}}};
}

INSTANTIATE_TEST_SUITE_P(Cases, ChargedTimeAgainstYears, testing::ValuesIn(cases()), [](const auto& one) { return std::string(one.param.name); });

}  // namespace nines::scenarios::charged_time_against_years_test
