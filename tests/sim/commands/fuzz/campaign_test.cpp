// Many seeds on several threads. This file also runs under the thread sanitizer.
#include "sim/commands/fuzz/campaign.hpp"

#include <gtest/gtest.h>

#include "tests/sim/commands/fuzz/swarm.hpp"
#include "tests/support/seeds.hpp"

namespace nines::fuzz::campaign_test {

TEST(Swarm, WhatIsFoundAndCoveredDoesNotDependOnTheThreads) {
  const auto seeds = static_cast<std::uint64_t>(testing_worlds::takes_whole_samples() ? 200 : 20);
  EXPECT_EQ(run(swarm::campaign(seeds, 1)).coverage, run(swarm::campaign(seeds, 4)).coverage);
}

}  // namespace nines::fuzz::campaign_test
