// A simulation ends when its plan says so.
#include <gtest/gtest.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace stop_test {

std::shared_ptr<Plan> awake_for(Duration horizon) {
  Options options = testing_worlds::cluster(3, 3, 3, 3, testing_worlds::zeebe());
  options.fidelity = Fidelity::full;
  options.horizon = horizon;
  return std::make_shared<Plan>(options);
}

TEST(Stop, EndsAReplicationOfBillionsOfEvents) {
  const auto plan = awake_for(10 * year);
  int polls = 0;
  plan->stopped = [&] { return ++polls == 3; };
  EXPECT_THROW(simulate(plan, 1, 0), Stopped);
  EXPECT_EQ(polls, 3);
}

TEST(Stop, IsPolledEveryFewThousandEventsAndChangesNothing) {
  const auto plan = awake_for(1h);
  const Record plain = simulate(plan, 1, 0);
  std::uint64_t polls = 0;
  plan->stopped = [&] { return ++polls == 0; };
  EXPECT_EQ(simulate(plan, 1, 0).trace, plain.trace);
  EXPECT_GT(polls, plain.events / 5000);
  EXPECT_LT(polls, plain.events / 1000);
}

}  // namespace stop_test
}  // namespace nines::world
