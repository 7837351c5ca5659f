#include "sim/commands/incident/observed/disturbance.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios::disturbance_test {

// One client sends twice a second to its servers in turn. The first server fails from second 60 to 100.
RequestLog log_of_one_client(std::uint32_t servers, double end_s) {
  RequestLog log{.clients = 1};
  for (std::uint32_t turn = 0; 0.5 * turn < end_s; ++turn) {
    const double sent_s = 0.5 * turn;
    const bool fails = turn % servers == 0 && sent_s >= 60 && sent_s < 100;
    log.requests.push_back({sent_s, fails ? 5 : 0.01, 0, fails});
  }
  return log;
}

TEST(ObservedRequests, OfOneClientWithRoundRobinAreOneDisturbance) {
  for (std::uint32_t servers = 1; servers <= 15; ++servers) {
    const Observation seen = observation_of(log_of_one_client(servers, 200), 120, {}, {.servers = servers});
    EXPECT_EQ(seen.doubt, "") << servers;
    EXPECT_NEAR(seen.figures.recovery_s, 40, servers) << servers;
    EXPECT_NEAR(seen.figures.lost_s, 40.0 / servers, 0.5) << servers;
  }
}

TEST(ObservedRequests, ThatEndEarlyGiveLowerLimits) {
  for (const double end_s : {70.0, 85.0, 99.0}) {
    const Observation seen = observation_of(log_of_one_client(1, end_s), 120, {}, {});
    EXPECT_TRUE(seen.is_cut_short);
    EXPECT_NEAR(seen.figures.recovery_s, end_s - 60, 0.5);
  }
  EXPECT_FALSE(observation_of(log_of_one_client(1, 200), 120, {}, {}).is_cut_short);
  EXPECT_FALSE(observation_of(log_of_one_client(1, 85), 120, 20, {}).is_cut_short);  // No fault at that time.
}

}  // namespace nines::scenarios::disturbance_test
