// Tests the downtime outside quorum losses (the excess) in every scenario of the library.
#include <string>

#include <gtest/gtest.h>

#include "analysis/stats/summary.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace library_figures_test {

// A partition without a quorum cannot be written. Quorum losses therefore lie within outages, and uptime, quorum losses and excess add up to 1.
// Full disks are a fourth part, which may overlap with the others.
TEST(Excess, WithTheQuorumLossesItIsTheDowntimeOfEveryScenarioOfTheLibrary) {
  for (const std::string& name : library_names()) {
    const world::Options options = to_world(library(name));
    analysis::Summary summary(options);
    for (std::uint64_t replication = 0; replication < 4; ++replication) summary.add(world::simulate(options, 1, replication));
    const analysis::Metrics metrics = summary.metrics();
    const auto value = [&](const std::string& metric) { return analysis::find(metrics, metric)->value.value_or(0); };
    for (std::size_t cluster = 0; cluster < options.clusters.size(); ++cluster) {
      const std::string at = options.clusters.size() > 1 ? options.clusters[cluster].name + "." : "";
      const analysis::Summary::Excess excess = summary.excess(cluster);
      ASSERT_TRUE(excess.all.value && excess.mean.value) << name;
      EXPECT_GT(*excess.all.value, 0) << name;
      const analysis::Metric* disks = analysis::find(metrics, at + "downtime.share.full-disk");
      const double full = disks == nullptr ? 0 : disks->value.value_or(0) * (1 - value(at + "uptime.all"));
      EXPECT_NEAR(*excess.all.value + full, 1 - value(at + "uptime.all") - value(at + "quorum_loss.cluster.fraction"), 1e-12 + 0.02 * full) << name;
      EXPECT_NEAR(*excess.mean.value + full, 1 - value(at + "uptime.mean") - value(at + "quorum_loss.fraction"), 1e-12 + 0.02 * full) << name;
    }
  }
}

}  // namespace library_figures_test
}  // namespace nines::scenarios
