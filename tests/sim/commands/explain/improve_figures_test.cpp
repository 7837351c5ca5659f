#include "sim/commands/explain/improve.hpp"

#include <algorithm>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace improve_figures_test {

std::vector<Improvement> improvements(const std::string& name, const std::vector<Setting>& settings = {}) {
  const auto file = library_file(name);
  const Reread reread = [&](const std::vector<Setting>& more) {
    std::vector<Setting> all = settings;
    all.insert(all.end(), more.begin(), more.end());
    return read_scenario(file->text, file->name, embedded_catalogs(), all);
  };
  Variants variants(Evaluator().evaluate(reread({}).value()), {}, reread);
  return improvements_of(variants, 0, embedded_catalogs());
}

bool has(const std::vector<Improvement>& all, const std::string& words) {
  return std::any_of(all.begin(), all.end(), [&](const Improvement& one) { return one.what.find(words) != std::string::npos; });
}

TEST(Improve, OneZoneIsBetterAsThree) { EXPECT_TRUE(has(improvements("camunda-single-zone"), "three zones")); }

TEST(Improve, AFifthOfTheSimulatedYearsShowsALargeSaving) {
  const auto file = library_file("etcd-three-zones");
  const auto read = [&](const std::vector<Setting>& settings) { return read_scenario(file->text, file->name, embedded_catalogs(), settings).value(); };
  const auto early_saving = [&](std::uint64_t replications, const std::vector<Setting>& settings) {
    const Request request{.method = Request::Method::simulate, .replications = replications};
    Variants variants(Evaluator().evaluate(read({}), request), request);
    return variants.early_saving(variants.of(read(settings)), 0, "uptime.all");
  };
  EXPECT_EQ(early_saving(150, {}), 0.0);
  EXPECT_LT(early_saving(150, {{"faults.region-outage.rate", "1/year"}}).value_or(0), -100);
  EXPECT_FALSE(early_saving(40, {})) << "eight years show nothing";
}

TEST(Improve, TwoCopiesAreBetterAsThree) { EXPECT_TRUE(has(improvements("camunda-replication-two"), "three replicas")); }

// The cluster already uses three zones. Only several regions protect it from faults that stop all zones at once.
TEST(Improve, ThreeZonesAreBetterAsThreeRegionsIfTheReleaseSupportsThem) {
  EXPECT_FALSE(has(improvements("camunda-three-zones", {{"faults.region-outage.rate", "0.1/year"}}), "three regions"));
  const auto all = improvements("camunda-three-zones", {{"cluster.profile", "camunda-8.10"}, {"faults.region-outage.rate", "0.1/year"}});
  EXPECT_FALSE(has(all, "three zones"));
  ASSERT_TRUE(has(all, "three regions"));
  EXPECT_GT(all.back().minutes_a_year, 30);
  EXPECT_GT(all.back().per_month.value_or(0), 0);
}

// Cuts between regions cost no quorum there, but they separate gateways from leaders.
TEST(Improve, ProposesNothingThatLetsMoreRequestsFail) {
  const Setting release{"cluster.profile", "camunda-8.10"}, outages{"faults.region-outage.rate", "0.1/year"};
  EXPECT_FALSE(has(improvements("camunda-three-zones", {release, outages, {"faults.region-partition.rate", "4/year"}}), "three regions"));
}

// Fewer brokers that fill all zones evenly are cheaper and more available. They are not suggested if they cannot carry the load.
TEST(Improve, UnevenZonesAreBetterWithFewerBrokersAsLongAsTheyCarryTheLoad) {
  const auto fewer = improvements("camunda-five-brokers");
  ASSERT_TRUE(has(fewer, "use 3 brokers"));
  EXPECT_LT(*fewer.front().per_month, 0);
  const auto busy = improvements("camunda-five-brokers", {{.path = "cluster.load.processInstances", .value = "400/s"}});
  EXPECT_FALSE(has(busy, "use 3 brokers"));
  EXPECT_TRUE(has(busy, "use 6 brokers"));
}

// Of five replicas in two regions, the three in one region can commit alone.
TEST(Improve, NamesTheRiskOfFiveCopiesInTwoRegionsAndKeepsARequiredRpo) {
  const Setting tikv{"cluster", "{profile: tikv, brokers: 6, replication: 4, load: {appends: 1/s}, client: {way: leader}}"};
  EXPECT_TRUE(has(improvements("camunda-two-regions-failover", {tikv}), "a failover can then lose the last writes"));
  EXPECT_FALSE(has(improvements("camunda-two-regions-failover", {tikv, {"expect", "[rpo.site-loss <= 0s]"}}), "five replicas"));
  EXPECT_FALSE(has(improvements("camunda-two-regions-failover", {{"cluster.partitions", "1"}}), "five replicas")) << "Camunda supports only four";
}

TEST(Improve, SaysNothingWhereNothingFails) {
  EXPECT_TRUE(improvements("camunda-three-zones", {{.path = "catalogs.faults", .value = "none"}}).empty());
}

// No round trip from Osaka is listed.
TEST(Improve, FindsTheNearestRegionsByTheirCoordinates) {
  const auto all = improvements("camunda-three-zones", {{"cluster.profile", "camunda-8.10"},
                                                        {"faults.region-partition", "off"},
                                                        {"topology.regions", "[{name: ap-northeast-3, zones: [a, b, c]}]"},
                                                        {"topology.nodePools.brokers.zones", "ap-northeast-3/*"}});
  EXPECT_TRUE(has(all, "three regions by adding ap-northeast-1 and ap-northeast-2"));
}

TEST(Improve, DoesNotThrottleKafkaBySpreadingItOverRegions) {
  const auto all = improvements("kafka-three-zones", {{"faults.region-partition", "off"}});
  const auto spread = std::ranges::find_if(all, [](const Improvement& one) { return one.what.find("three regions") != std::string::npos; });
  ASSERT_NE(spread, all.end());
  for (const char* key : {"cluster.inSync.receiveBuffer", "cluster.inSync.sendBuffer"})
    EXPECT_EQ(std::ranges::count(spread->settings, std::string(key), &Setting::path), 1) << key;
}

}  // namespace improve_figures_test
}  // namespace nines::scenarios
