// Two roads to one number: the bottleneck law, and every command simulated at saturation. One resource is scarce in each deployment, and the others have
// half as much again: where two are nearly full, waiting for one leaves the other idle at times, and less than either limit gets through.
#include <cmath>

#include <gtest/gtest.h>

#include "tests/models/workload/loads.hpp"
#include "tests/support/seeds.hpp"

namespace nines::workload {
namespace agreement_figures_test {

// How many deployments are drawn for each resource. Up to two may be left out, because a second resource is scarce in them.
std::uint64_t deployments() { return testing_worlds::takes_whole_samples() ? 12 : 4; }

void expect_agreement(Dice& dice, Resource scarce, const Deployment& d, std::uint64_t seed, std::uint64_t& compared) {
  const Capacity law = capacity(d, healthy(d), Routing::even);
  if (law.binding.resource != scarce || law.next.per_s < 1.5 * law.per_s) return;
  const int clients = dice.between(200, 400) * static_cast<int>(d.partitions.size());
  const Timeline t = saturated(d, law.per_s, seed, clients);
  const Interval& all = t.intervals[0];
  EXPECT_NEAR(all.per_s(all.counts.completed), law.per_s, 0.03 * law.per_s) << name(scarce) << ", seed " << seed;
  EXPECT_EQ(t.busiest()->resource, scarce) << name(*t.busiest(), d) << ", seed " << seed;
  ++compared;
}

// Three to six brokers, nothing scarce.
Deployment ordinary(Dice& dice) {
  const int brokers = dice.between(3, 6);
  Deployment d = cluster(brokers, brokers * dice.between(1, 2), 3, Duration{dice.between(50'000, 300'000)});
  d.service.rounds = dice.between(1, 3);
  d.service.bytes = 1024 * d.service.rounds;
  d.service.processing_s = 20e-6;
  d.service.leader_s = 10e-6;
  d.service.follower_s = 5e-6;
  d.service.gateway_s = 5e-6;
  d.replication.window = dice.between(4, 6);
  d.replication.batch_bytes = 1024 * dice.between(8, 32);
  d.replication.leader_flush = static_cast<LeaderFlush>(dice.below(3));
  d.entrance = static_cast<Entrance>(dice.below(2));
  for (Machine& machine : d.machines) {
    machine.cores = 16;
    machine.flush = dice.happens(0.5) ? Law::fixed(300us) : Law::exponential(200us);
  }
  return d;
}

TEST(Agreement, WhereTheThreadIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    d.service.processing_s = 1e-4 * dice.between(2, 10);
    d.service.idle_cores = 0.5;
    expect_agreement(dice, Resource::partition_thread, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

TEST(Agreement, WhereTheCpuIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    const int cores = dice.between(1, 2);
    for (Machine& machine : d.machines) machine.cores = cores;
    d.service.leader_s = 1e-4 * dice.between(2, 10);
    d.service.follower_s = d.service.leader_s / 4;
    d.service.idle_cores = 0.2;
    d.service.exporter_s = dice.happens(0.5) ? 50e-6 : 0;
    expect_agreement(dice, Resource::cpu, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

// Followers do not wait behind the commands on their machine, so they keep up on a slow one too, as the law assumes.
TEST(Agreement, WhereOneMachineIsSlowerThanTheOthers) {
  Dice dice(1);
  Deployment d = ordinary(dice);
  for (Machine& machine : d.machines) machine.cores = 2;
  d.machines[0].cores = 1;
  d.service.leader_s = 500e-6;
  d.service.follower_s = 250e-6;
  const Capacity law = capacity(d, healthy(d), Routing::even);
  ASSERT_EQ(law.binding.resource, Resource::cpu);
  const Timeline t = saturated(d, law.per_s, 1, 3'000);
  EXPECT_NEAR(t.intervals[0].per_s(t.intervals[0].counts.completed), law.per_s, 0.03 * law.per_s);
  EXPECT_EQ(name(*t.busiest(), d), "CPU of node-0");
}

TEST(Agreement, WhereTheWindowIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    d.replication.window = dice.between(1, 6);
    d.replication.batch_bytes = 1024 * dice.between(1, 8);
    const Duration delay = dice.between(5, 50) * 1ms;
    for (auto& link : d.links) link.minimum = link.maximum = delay;
    expect_agreement(dice, Resource::replication_window, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

TEST(Agreement, WhereFsyncsPerSecondAreScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    d.replication.batch_bytes = 1024 * dice.between(1, 4);
    // Beside its followers a leader takes fewer slots than they do, which the law does not count: up to 7 % more get through.
    if (d.replication.leader_flush == LeaderFlush::beside) d.replication.leader_flush = LeaderFlush::after;
    const double rate = dice.between(100, 400);
    for (Machine& machine : d.machines) machine.flushes_per_s = rate;
    expect_agreement(dice, Resource::flush_rate, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

TEST(Agreement, WhereTheDiskIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    const double rate = 1e6 * dice.between(2, 10);
    for (Machine& machine : d.machines) machine.disk_bytes_per_s = rate;
    expect_agreement(dice, Resource::disk_bytes, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

TEST(Agreement, WhereTheNetworkIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    const double rate = 1e6 * dice.between(2, 10);
    for (Machine& machine : d.machines) machine.network_bytes_per_s = rate;
    expect_agreement(dice, Resource::network_bytes, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

// A leader whose batches cost CPU writes the next one when its own fsync of the last is done.
TEST(Agreement, WhereTheLeadersFsyncIsScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    d.service.leader_batch_s = 1e-5 * dice.between(2, 20);
    d.replication.leader_flush = LeaderFlush::beside;
    d.replication.batch_bytes = 1024 * dice.between(1, 4);
    d.replication.window = 8;
    for (Machine& machine : d.machines) machine.flush = Law::fixed(2ms);
    expect_agreement(dice, Resource::flush, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

TEST(Agreement, WhereWorkersAreScarce) {
  std::uint64_t compared = 0;
  for (std::uint64_t seed = 1; seed <= deployments(); ++seed) {
    Dice dice(seed);
    Deployment d = ordinary(dice);
    d.workers_per_s = 100 * dice.between(5, 50);
    expect_agreement(dice, Resource::workers, d, seed, compared);
  }
  EXPECT_GE(compared, deployments() - 2);
}

}  // namespace agreement_figures_test
}  // namespace nines::workload
