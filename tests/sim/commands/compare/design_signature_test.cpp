// Tests which sources of random failures two designs have in common.
#include "sim/commands/compare/detail/design_signature.hpp"

#include <gtest/gtest.h>

#include <string>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace design_signature_test {

DesignSignature signature(const std::vector<Setting>& settings, const std::string& zones = "[a, b, c]") {
  static const Catalogs catalogs = *read_catalogs(embedded_files("catalog"));
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: x}\ncatalogs: {faults: none, prices: aws}\n"
      "topology:\n  regions: [{name: us-east-1, zones: " +
      zones +
      "}]\n"
      "  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}\n"
      "cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: {appends: 10/s}}\n"
      "faults:\n  zone-out: {scope: zone, effect: stop, rate: 1/year, duration: 1h}\n  region-out: {scope: region, effect: stop, rate: 1/year, "
      "duration: 5h}\n";
  const auto scenario = read_scenario(text, "x.yaml", catalogs, settings);
  EXPECT_TRUE(scenario) << render(scenario.error(), text);
  return signature_of(*scenario, to_world(*scenario));
}

TEST(DesignSignature, AreKeyedByTheNamesOfWhatTheyHit) {
  const DesignSignature abc = signature({});
  EXPECT_EQ(abc.sources.size(), 4u);
  EXPECT_EQ(common_sources(abc, abc), 4u);
  EXPECT_EQ(common_sources(abc, signature({}, "[d, e, f]")), 1u);  // Only the region has the same name.
  EXPECT_EQ(common_sources(abc, signature({}, "[a, b, f]")), 3u);
  // The rate of a failure mode is not part of its key.
  const DesignSignature often = signature({{"faults.zone-out.rate", "5/year"}});
  EXPECT_EQ(common_sources(abc, often), 4u);
  EXPECT_FALSE(is_one_world(abc, often));
  EXPECT_GE(abc.longest_s, 5 * 3600);
}

TEST(DesignSignature, DoNotChangeWithPrices) {
  const DesignSignature own = signature({}), dear = signature({{"costs.purchase", "reserved-1y"}});
  EXPECT_TRUE(is_one_world(own, dear));
  EXPECT_EQ(own.load, dear.load);
  // A larger machine has the same failures, but a higher throughput and other times for a start.
  const DesignSignature larger = signature({{"topology.nodePools.pool.type", "m6i.xlarge"}});
  EXPECT_EQ(own.sources, larger.sources);
  EXPECT_NE(own.load, larger.load);
}

TEST(DesignSignature, OfAnUnknownWorldAreNoOnes) { EXPECT_FALSE(is_one_world(DesignSignature{}, DesignSignature{})); }

}  // namespace design_signature_test
}  // namespace nines::scenarios
