// Tests failure modes that state an availability, such as a provider's 99.95 %, instead of a rate or a duration.
#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::availability_test {

Result<Scenario> with(const std::string& fault) {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: x}\ntopology:\n  regions: [{name: r, zones: [a]}]\n"
      "  nodePools: {p: {zones: r/a, nodes: 1}}\ncluster: {profile: etcd-3.5, brokers: 1, replication: 1}\nfaults: {" +
      fault + "}\n";
  return read_scenario(text, "x.yaml", embedded_catalogs());
}

const failure::Mode& mode(const Scenario& scenario, const std::string& name) {
  return *std::find_if(scenario.faults.begin(), scenario.faults.end(), [&](const failure::Mode& one) { return one.name == name; });
}

double up(const failure::Mode& mode) { return mode.up_time.mean_s() / (mode.up_time.mean_s() + mode.duration.sample_mean_s()); }

TEST(Availability, StandsForTheRateOrTheDuration) {
  const auto by_duration = with("sla: {scope: node, effect: stop, availability: 99.95%, duration: 8h}");
  ASSERT_TRUE(by_duration);
  EXPECT_NEAR(up(mode(*by_duration, "sla")), 0.9995, 1e-12);
  EXPECT_DOUBLE_EQ(mode(*by_duration, "sla").duration.mean_s(), 8 * 3600);
  const auto by_rate = with("sla: {scope: node, effect: stop, availability: 99.95%, rate: 2/year}");
  ASSERT_TRUE(by_rate);
  EXPECT_NEAR(up(mode(*by_rate, "sla")), 0.9995, 1e-9);
  EXPECT_NEAR(mode(*by_rate, "sla").up_time.mean_s(), 0.5 * seconds_a_year, 1);
  const auto of_catalogue = with("zone-outage: {availability: 99.9%}");
  ASSERT_TRUE(of_catalogue);
  EXPECT_NEAR(up(mode(*of_catalogue, "zone-outage")), 0.999, 1e-12);
}

TEST(Availability, IsRefusedWhereItSaysTooMuchOrTooLittle) {
  EXPECT_NE(with("f: {scope: node, effect: stop, availability: 99%, rate: 1/year, duration: 1h}").error().front().what.text.find("Remove one of the three"),
            std::string::npos);
  EXPECT_NE(with("f: {scope: node, effect: stop, availability: 99%}").error().front().what.text.find("needs rate or duration"), std::string::npos);
  EXPECT_FALSE(with("zone-outage: {availability: 100%}"));
  EXPECT_FALSE(with("zone-outage: {availability: 0%}"));
}

}  // namespace nines::scenarios::availability_test
