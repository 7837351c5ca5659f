#include "models/workload/carried.hpp"

#include <gtest/gtest.h>

#include "tests/models/workload/deployments.hpp"

namespace nines::workload {
namespace carried_test {

using testing_deployments::ring;

// Three machines of one core; a command costs its leader 1 ms and each follower nothing: 3,000 a second while each leads one partition.
Deployment three() {
  Deployment d = ring(3, 3, 3);
  d.service.leader_s = 1e-3;
  return d;
}

TEST(Carried, ADemandAboveTheWholeClustersCapacityNeverIs) { EXPECT_EQ(carried(three(), 3001), Carried::never); }

// One broker that leads all three partitions does all the work: 1,000 a second.
TEST(Carried, WhatOneLeaderOfAllPartitionsCarriesAlwaysIs) {
  double worst = 0;
  EXPECT_EQ(carried(three(), 999, &worst), Carried::always);
  EXPECT_NEAR(worst, 1000, 1e-6);
}

TEST(Carried, BetweenTheTwoItDependsOnWhoLeads) { EXPECT_EQ(carried(three(), 1500), Carried::sometimes); }

// The worst broker leads three partitions, so the cluster carries a third of what 150 balanced brokers do.
TEST(Carried, IsFoundForManyBrokersToo) {
  Deployment d = ring(150, 150, 3);
  d.service.leader_s = 1e-3;
  double worst = 0;
  EXPECT_EQ(carried(d, 49'000, &worst), Carried::always);
  EXPECT_NEAR(worst, 50'000, 1e-3);
  EXPECT_EQ(carried(d, 51'000), Carried::sometimes);
}

TEST(Carried, IsFoundIfMostBrokersHaveNoPartition) {
  Deployment d = ring(1000, 30, 3);
  d.service.leader_s = 1e-3;
  double worst = 0;
  EXPECT_EQ(carried(d, 9'000, &worst), Carried::always);
  EXPECT_NEAR(worst, 10'000, 1e-3);
}

}  // namespace carried_test
}  // namespace nines::workload
