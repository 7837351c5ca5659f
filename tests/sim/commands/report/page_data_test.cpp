#include "sim/commands/report/page_data.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "sim/commands/report/evaluated.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace page_data_test {

using Json = nlohmann::json;

// The data of a page that shows one scenario of the library.
Json data_of(const std::string& name, const std::vector<Setting>& settings = {}) {
  const Source source = Source::open(name, settings).value();
  const Request request;
  Outcome outcome;
  const Evaluation evaluation = Evaluator().evaluate(source, request);
  const std::vector<Findings> answers{findings_of(source, evaluation, request, std::nullopt, outcome)};
  return Json::parse(page_data(answers, nullptr)).at("answers").at(0);
}

const Json& three_zones() {
  static const Json data = data_of("camunda-three-zones");
  return data;
}

TEST(PageData, APlaceHasItsBrokersAndWhatTheClusterCarriesWithoutIt) {
  const Json places = three_zones().at("clusters").at(0).at("places");
  ASSERT_EQ(places.at("brokers").size(), 3U);
  EXPECT_EQ(places.at("brokers").at(1).at("zone"), "us-east-1/b");
  EXPECT_EQ(places.at("partitions"), Json::parse("[[0, 1, 2], [1, 2, 0], [2, 0, 1]]"));  // The primary first.
  EXPECT_EQ(places.at("quorums").at("3"), "00010111");
  EXPECT_GT(places.at("carries_without").at("us-east-1/b"), 0);
  EXPECT_EQ(places.at("carries_without").at("us-east-1"), 0);
  EXPECT_GT(places.at("outages").at("node").at("per_year"), places.at("outages").at("zone").at("per_year"));
}

TEST(PageData, TheIncidentCountsEveryCommandOnce) {
  const Json incident = three_zones().at("incident");
  const Json& total = incident.at("total");
  std::uint64_t done = 0, undone = 0;
  for (const Json& count : incident.at("done")) done += count.get<std::uint64_t>();
  for (const Json& count : incident.at("undone")) undone += count.get<std::uint64_t>();
  EXPECT_EQ(done, total.at("completed"));
  EXPECT_EQ(undone, total.at("rejected").get<std::uint64_t>() + total.at("failed").get<std::uint64_t>() + total.at("timed_out").get<std::uint64_t>());
}

TEST(PageData, EveryClusterIsThere) {
  const std::string one = "{profile: camunda-8.9, nodePool: orders, brokers: 1, replication: 1, load: {processInstances: 1/s}}";
  const Json answer = data_of("camunda-management-three", {{"clusters", "{orders: " + one + ", claims: " + one + ", tests: " + one + '}'},
                                                           {"catalogs.faults", "none"},
                                                           {"faults", "{crash: {scope: node, effect: stop, rate: 4/year, duration: 1h}}"},
                                                           {"simulation.replications", "2"}});
  ASSERT_EQ(answer.at("clusters").size(), 3U);
  EXPECT_EQ(answer.at("clusters").at(0).at("prefix"), answer.at("clusters").at(0).at("name").get<std::string>() + ".");
  for (const Json& cluster : answer.at("clusters")) EXPECT_TRUE(answer.at("causes").contains("attribution." + cluster.at("name").get<std::string>()));
}

TEST(PageData, WithoutPricesThereIsNoBill) {
  const std::vector<Setting> unpriced{{"catalogs.prices", "none"}, {"catalogs.faults", "none"}, {"cluster.load", "{processInstances: 1/s}"}};
  EXPECT_TRUE(data_of("camunda-three-zones", unpriced).at("bill").is_null());
}

}  // namespace page_data_test
}  // namespace nines::scenarios
