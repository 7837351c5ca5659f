#include "scenarios/api/nines.hpp"

#include <future>

#include <gmock/gmock.h>

namespace nines::api {
namespace nines_figures_test {

Design three_zones(const std::vector<std::pair<std::string, std::string>>& settings = {}) {
  return open("camunda-three-zones").value().with(settings).value();
}

TEST(Api, MistakesAreErrors) {
  EXPECT_THAT(open("camunda-three-zone").error().front().what, testing::HasSubstr("did you mean 'camunda-three-zones'"));
  EXPECT_THAT(three_zones().with({{"cluster.broker", "5"}}).error().front().what, testing::HasSubstr("brokers"));
  EXPECT_FALSE(advise({.region = "eu-central-1", .uptime = 99.95}));
}

TEST(Api, AlarmsAndBottlenecksAreValues) {
  const Evaluation overloaded = evaluate(three_zones({{"cluster.resources.cpu", "0.5"}})).value();
  ASSERT_EQ(overloaded.alarms.size(), 1u);
  EXPECT_EQ(overloaded.alarms.front().kind, "too_small");
  EXPECT_EQ(overloaded.figure("throughput.healthy").binding, "cpu");
  EXPECT_EQ(overloaded.figure("throughput.healthy").origin, "calculated");
  EXPECT_FALSE(overloaded.figure("no.such.figure").value);
}

TEST(Api, OnlyANamedMethodRefuses) {
  const Design scripted = three_zones({{"script", "[{at: 1day, fault: region-outage, on: us-east-1, for: 10h}]"}, {"simulation.replications", "4"}});
  EXPECT_FALSE(evaluate(scripted, {.method = Method::exact}));
  const Figure downtime = evaluate(scripted).value().figure("downtime.minutes_per_year");
  EXPECT_EQ(downtime.origin, "simulated");
  EXPECT_GT(downtime.band_low, 590);
}

TEST(Api, ADifferenceIsThatOfTheTwoEvaluations) {
  const Comparison both = compare(open("camunda-single-zone").value(), three_zones()).value();
  const char* name = "downtime.minutes_per_year";
  EXPECT_EQ(both.head.figure(name).value, evaluate(three_zones()).value().figure(name).value);
  EXPECT_NEAR(both.difference(name).value.value(), both.head.figure(name).value.value() - both.base.figure(name).value.value(), 1e-6);
  EXPECT_LT(both.difference(name).high.value(), 0);
}

TEST(Api, AnAdvisedDesignMeetsItsRequirements) {
  const Advice advice = advise({.region = "eu-central-1",
                                .machine = "m6i.xlarge",
                                .load_per_s = 20,
                                .uptime = 0.9995,
                                .budget = 2000,
                                .only = {"brokers=3", "partitions=3", "copies=3"}})
                            .value();
  EXPECT_TRUE(advice.fits);
  const Evaluation evaluation = evaluate(advice.design).value();
  EXPECT_EQ(evaluation.expectations, Verdict::passed);
  EXPECT_GT(evaluation.figure("uptime.all").low, 0.9995);
}

// With every message simulated, one replication of 100 years takes days. The test ends only if the token stops it.
TEST(Api, ATokenStopsAReplicationThatHasBegun) {
  const Design endless = three_zones({{"simulation.fidelity", "full"}, {"simulation.years", "100"}});
  const Options options{.method = Method::simulate, .jobs = 2};
  auto answer = std::async(std::launch::async, [&] { return evaluate(endless, options); });
  EXPECT_EQ(answer.wait_for(std::chrono::milliseconds(200)), std::future_status::timeout);
  options.stop.request_stop();
  EXPECT_FALSE(answer.get());
  EXPECT_FALSE(compare(endless, endless, options));
  EXPECT_FALSE(advise({.region = "eu-central-1"}, options));
}

}  // namespace nines_figures_test
}  // namespace nines::api
