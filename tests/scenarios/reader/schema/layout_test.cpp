// Tests the warning about layouts that waste zones, and the settings that it proposes.
#include "scenarios/reader/schema/layout.hpp"

#include <string>

#include <gtest/gtest.h>

#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace layout_test {

Scenario sized(const std::string& name, int brokers, const std::vector<Setting>& more = {}) {
  const std::string count = std::to_string(brokers);
  std::vector<Setting> settings{{"cluster.brokers", count}, {"cluster.partitions", count}, {"topology.nodePools.brokers.nodes", count}};
  settings.insert(settings.end(), more.begin(), more.end());
  const auto scenario = read_scenario(text_of(source_tree() / "scenarios/library" / (name + ".yaml")), name, catalogs(), settings);
  EXPECT_TRUE(scenario.has_value());
  return scenario.value_or(Scenario{});
}

std::string warnings_of(const Scenario& scenario) {
  std::string all;
  for (const Error& warning : scenario.warnings) all += warning.what + '\n';
  return all;
}

TEST(Layout, ANumberOfBrokersThatFillsZonesUnevenlyIsWarnedOfWithTheNextOnesThatDoNot) {
  EXPECT_EQ(warnings_of(sized("camunda-two-regions", 8)),
            "3 of 8 partitions stop if a single zone fails, because too many of their replicas are in the same zone. "
            "To fix this, write 'brokers: 6' or 'brokers: 10'\n");
  EXPECT_NE(warnings_of(sized("camunda-three-zones", 5)).find("write 'brokers: 3' or 'brokers: 6'"), std::string::npos);
  EXPECT_NE(warnings_of(sized("camunda-three-zones", 7)).find("write 'brokers: 6' or 'brokers: 9'"), std::string::npos);
  EXPECT_EQ(warnings_of(sized("camunda-two-regions", 6)), "");
  EXPECT_EQ(warnings_of(sized("camunda-three-zones", 6)), "");
}

TEST(Layout, BrokersKeptApartByNodeAreToldToBeKeptApartByZone) {
  EXPECT_NE(warnings_of(sized("camunda-three-zones", 6, {{"cluster.spread", "node"}})).find("write 'spread: zone'"), std::string::npos);
}

// With four brokers in a region of three zones, the first and the fourth one run in zone a, and both hold a replica of the same partition.
TEST(Layout, AZoneAwarePlacementMayWasteZonesToo) {
  const std::vector<Setting> shares{
      {"cluster.profile", "camunda-8.10"},
      {"cluster.placement", "{zoneAware: [{zone: eu-west-2, replicas: 2, priority: 2}, {zone: eu-west-3, replicas: 2, priority: 1}]}"}};
  EXPECT_NE(warnings_of(sized("camunda-two-regions", 8, shares)).find("partitions stop if a single zone fails"), std::string::npos);
  EXPECT_EQ(warnings_of(sized("camunda-two-regions", 6, shares)), "");
}

TEST(Layout, ABetterOneIsWrittenAsSettingsThatLeadToIt) {
  const Scenario eight = sized("camunda-two-regions", 8);
  const auto better = better_layouts(eight, 0);
  ASSERT_EQ(better.size(), 2u);
  std::string lines;
  for (const Setting& setting : settings_of(better.front(), eight, 0)) lines += setting.path + ": " + setting.value + '\n';
  EXPECT_EQ(lines, "cluster.brokers: 6\ncluster.partitions: 6\ntopology.nodePools.brokers.nodes: 6\n");
  EXPECT_EQ(partitions_wasting_zones(with_layout(eight, 0, better.front()), 0), 0);
}

TEST(Layout, ZonesOfEqualPriorityAreWarnedOfWhereZeebeSurprises) {
  const auto warnings = [](const char* profile, int brokers, const std::string& last_priority) {
    const std::string shares =
        "{zoneAware: [{zone: us-east-1/a, replicas: 1, priority: 5}, {zone: us-east-1/b, replicas: 1, priority: 5}, "
        "{zone: us-east-1/c, replicas: 1, priority: " +
        last_priority + "}]}";
    return warnings_of(sized(profile == std::string("redpanda-24") ? "redpanda-three-zones" : "camunda-three-zones", brokers,
                             {{"cluster.profile", profile}, {"cluster.placement", shares}}));
  };
  EXPECT_NE(warnings("camunda-8.10", 3, "1").find("Zeebe puts all preferred leaders into us-east-1/a"), std::string::npos);
  EXPECT_NE(warnings("camunda-8.10", 5, "5").find("Zeebe uses round robin. As a result, 2 of 5 partitions"), std::string::npos);
  EXPECT_EQ(warnings("camunda-8.10", 6, "5"), "");
  EXPECT_EQ(warnings("redpanda-24", 5, "5"), "");
}

}  // namespace layout_test
}  // namespace nines::scenarios
