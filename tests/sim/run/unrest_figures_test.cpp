// Tests how often three members of etcd 3.5 change their leader because of slow disks: half of the writes take more than 60 ms, and one in 100 takes
// half a second.
#include <gtest/gtest.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/answer.hpp"
#include "tests/support/exact_answer.hpp"

namespace nines::scenarios::unrest_figures_test {

TEST(UnrestFigures, StandFirstInTheAnswer) {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: disks}
catalogs: {faults: none, prices: none}
topology:
  regions: [{name: dc, zones: [a]}]
  nodePools: {masters: {zones: dc/*, nodes: 3, disk: {fsync: {lognormal: {median: 60ms, sigma: 0.9}}}}}
cluster: {profile: etcd-3.5, brokers: 3, replication: 3, load: {appends: 30/s, size: 1KiB}}
)";
  const Scenario slow = *read_scenario(text, "disks.yaml", *read_catalogs(embedded_files("catalog")));
  Question question{.scenario = &slow, .world = to_world(slow), .provenance = {}, .replications = 3};
  question.world.horizon = std::chrono::hours{24};
  question.provenance.seed = 1;
  const Answer simulated = answer(question);
  ASSERT_FALSE(simulated.report.alarms.empty());
  EXPECT_NE(simulated.report.alarms.front().text.text.find("The cluster is unstable"), std::string::npos);
  // A simulation of 0.03 years with another seed found 4,567 leader changes a year, with a 95 % interval of 3,807 to 5,430.
  for (const analysis::Metric& metric : simulated.report.metrics) {
    if (metric.name != "failover.per_year") continue;
    EXPECT_LT(*metric.low, 5430);
    EXPECT_GT(*metric.high, 3807);
  }
  const auto solved = exact_answer(question);
  ASSERT_FALSE(solved) << "single faults are weighed in a cluster at rest, and this one never rests";
  EXPECT_NE(solved.error().front().what.text.find("unstable"), std::string::npos);
}

}  // namespace nines::scenarios::unrest_figures_test
