// Tests that `expect:` accepts every metric that a simulation reports, under the name that is printed.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/stats/summary.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios {
namespace library_test {

world::Options library_world(const std::string& name, const Catalogs& catalogs) {
  const auto file = library_file(name);
  EXPECT_TRUE(file.has_value()) << name;
  auto scenario = read_scenario(file->text, file->name, catalogs);
  EXPECT_TRUE(scenario.has_value()) << (scenario ? "" : render(scenario.error(), file->text));
  return scenario ? to_world(*scenario) : world::Options{};
}

TEST(Expect, KnowsEveryMetricThatARunPrints) {
  const auto catalogs = read_catalogs(embedded_files("catalog"));
  ASSERT_TRUE(catalogs.has_value());
  for (const char* name : {"camunda-three-zones", "camunda-two-regions", "etcd-five-nodes"}) {
    const auto file = library_file(name);
    const world::Options options = library_world(name, *catalogs);
    analysis::Summary summary(options);
    summary.add(world::simulate(options, 1, 0));
    for (const analysis::Metric& metric : summary.metrics()) {
      const std::string value = metric.unit == "1" ? "50%" : metric.unit == "s" ? "1s" : "1";
      const auto scenario = read_scenario(file->text, file->name, *catalogs, {{"expect", "[" + metric.name + " >= " + value + "]"}});
      EXPECT_TRUE(scenario.has_value()) << name << ": " << (scenario ? "" : scenario.error().front().what);
    }
  }
}

}  // namespace library_test
}  // namespace nines::scenarios
