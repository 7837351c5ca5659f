// Tests how a scenario writes network cuts that block only one direction.
#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace one_way_schema_test {

constexpr const char* warning = "'raft-paper' has neither pre-votes nor vote leases";

std::ptrdiff_t warnings_of(const std::string& profile) {
  std::string text = three_zones("faults: {half: {scope: zone, effect: cut-one-way, rate: 1/year, duration: 1h}}\n");
  text.replace(text.find("zeebe-8.9"), 9, profile);
  const auto scenario = read_scenario(text, "one_way.yaml", catalogs());
  if (!scenario) return -1;
  EXPECT_EQ(scenario->faults.back().effect, failure::Effect::cut_one_way);
  return std::count_if(scenario->warnings.begin(), scenario->warnings.end(), [](const auto& each) { return each.what.text.starts_with(warning); });
}

TEST(OneWayCutInAScenario, IsWarnedOfWhereItMayBringOneElectionAfterTheOther) {
  EXPECT_EQ(warnings_of("raft-paper"), 1);
  for (const char* profile : {"zeebe-8.9", "etcd-3.4", "kafka-kraft-4"}) EXPECT_EQ(warnings_of(profile), 0) << profile;
}

}  // namespace one_way_schema_test
}  // namespace nines::scenarios
