// Which failure modes are systemic.
#include <set>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios::fault_kinds_test {

std::set<std::string> systemic_modes(const std::vector<Setting>& settings = {}) {
  std::set<std::string> names;
  for (const failure::Mode& mode : to_world(library("camunda-three-zones", settings)).modes)
    if (is_systemic(mode)) names.insert(mode.name);
  return names;
}

Setting own_fault(const std::string& keys) { return {"faults.own", "{rate: 1/year, duration: 1h, " + keys + '}'}; }

TEST(FaultKinds, TheCatalogueHasFourSystemicModes) {
  EXPECT_THAT(systemic_modes(), testing::ElementsAre("common-software", "data-deletion", "operator-error", "operator-slip"));
}

TEST(FaultKinds, AnOwnFaultOfTheWholeClusterIsSystemicUnlessItSaysOtherwise) {
  EXPECT_TRUE(systemic_modes({own_fault("scope: cluster, effect: stop")}).contains("own"));
  EXPECT_FALSE(systemic_modes({own_fault("scope: cluster, effect: stop, kind: infrastructure")}).contains("own"));
  EXPECT_FALSE(systemic_modes({own_fault("scope: region, effect: stop")}).contains("own"));
}

TEST(FaultKinds, AFaultOfOnePlaceCannotBeSystemic) {
  const auto file = library_file("camunda-three-zones");
  const auto read = read_scenario(file.value().text, file.value().name, embedded_catalogs(), {own_fault("scope: zone, effect: stop, kind: systemic")});
  ASSERT_FALSE(read);
  EXPECT_THAT(read.error().front().what, testing::HasSubstr("needs 'scope: cluster'"));
}

}  // namespace nines::scenarios::fault_kinds_test
