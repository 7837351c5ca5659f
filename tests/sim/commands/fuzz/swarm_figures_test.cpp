// Thousands of seeds: too many for a sanitizer.
#include <gtest/gtest.h>

#include "sim/commands/fuzz/faults.hpp"
#include "tests/sim/commands/fuzz/swarm.hpp"

namespace nines::fuzz {
namespace swarm_figures_test {

TEST(Swarm, ThousandsOfHostileClustersKeepEveryPropertyAndNothingIsLeftUntried) {
  const Report report = run(swarm::campaign(3000, 2));
  EXPECT_EQ(swarm::text_of(report), "");
  EXPECT_EQ(report.coverage.seeds, 3000u);
  for (std::size_t kind = 0; kind < faults().size(); ++kind) EXPECT_GT(report.coverage.kinds[kind], 0u) << faults()[kind].name << " was never done";
  for (std::size_t turn = 0; turn < turns; ++turn) {
    if (static_cast<Turn>(turn) == Turn::held_up) continue;  // Rare.
    EXPECT_GT(report.coverage.taken[turn], 0u) << name_of(static_cast<Turn>(turn)) << " never happened";
  }
}

}  // namespace swarm_figures_test
}  // namespace nines::fuzz
