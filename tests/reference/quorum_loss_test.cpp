// The time without a quorum has a closed form. A replica is down if its node or its zone is down, with probability u = 1 - (720/721)(8766/8770).
// Three replicas in three zones fail independently, so two or three of them are down with probability 3u^2 - 2u^3.
#include <cmath>
#include <cstdio>

#include <gtest/gtest.h>

#include "sim/engine/cluster/simulate.hpp"
#include "tests/reference/trial.hpp"
#include "tests/reference/trust.hpp"
#include "tests/support/worlds.hpp"

namespace nines::reference {
namespace quorum_loss_test {

// 9 nodes, distributed over 3 zones in turn, and 12 partitions. The brokers of a partition, i, i + 1 and i + 2 (mod 9), are in three different zones.
world::Options nine_nodes() {
  world::Options options = testing_worlds::cluster(9, 3, 12, 3, catalog_profile("zeebe-8.9"));
  options.modes.push_back(testing_worlds::exponential_mode("node-loss", failure::Scope::node, failure::Effect::stop, 720h, 1h));
  options.modes.push_back(testing_worlds::exponential_mode("zone-outage", failure::Scope::zone, failure::Effect::stop, year, 4h));
  options.horizon = 10 * year;
  return options;
}

// Each replication is one observation, so it does not matter how partitions and years of one world depend on each other. The interval uses Student's
// t with 399 degrees of freedom and misses the true value for one of 1,000 seeds.
TEST(QuorumLoss, OfThePartitionsOfNineNodesInThreeZonesAgreesWithItsClosedForm) {
  const double u = 1 - (720.0 / 721) * (8766.0 / 8770);
  const double expected = 3 * u * u - 2 * u * u * u;
  ASSERT_NEAR(expected, 1.017114e-5, 1e-11);
  const auto plan = std::make_shared<const world::Plan>(nine_nodes());
  const std::uint64_t replications = 400;
  std::vector<double> unavailability;
  std::uint64_t losses = 0;
  for (std::uint64_t k = 0; k < replications; ++k) {
    const world::Record record = world::simulate(plan, 5, k);
    Duration lost{0};
    for (const world::QuorumLoss& loss : record.quorum_losses) lost += loss.end - loss.start;
    losses += record.quorum_losses.size();
    unavailability.push_back(seconds(lost) / seconds(record.horizon) / 12);
  }
  const double mean = mean_of(unavailability), reach = 3.315 * standard_error_of(unavailability);
  std::printf("quorum unavailability of a partition: %.4g, 99.9 %% interval %.4g to %.4g, from %llu losses in %llu cluster-years; closed form %.7g\n",
              mean, mean - reach, mean + reach, static_cast<unsigned long long>(losses), static_cast<unsigned long long>(10 * replications), expected);
  EXPECT_LE(std::abs(mean - expected), reach);
  EXPECT_LT(reach, 0.15 * expected);  // The interval must be narrow enough to be a real check.
  Worst worst("unavailability");
  worst.see(mean / expected - 1, reach / expected, "three replicas in three zones");
  record_trust({"Time without a quorum", "the binomial formula"}, counted(10 * replications, "cluster-years"), {worst});
}

}  // namespace quorum_loss_test
}  // namespace nines::reference
