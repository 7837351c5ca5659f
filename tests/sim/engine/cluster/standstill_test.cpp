// Members that stand still: from when on their quorum is lost.
#include <gtest/gtest.h>

#include "models/failure/standstill.hpp"
#include "tests/support/worlds.hpp"

namespace nines::world {
namespace standstill_test {

using testing_worlds::at;
using testing_worlds::cluster;
using testing_worlds::scripted;
using testing_worlds::seed_led_by;
using testing_worlds::zeebe;

Record run(const std::vector<failure::ScriptedFault>& script) {
  Options o = cluster(3, 3, 1, 3, zeebe());
  o.horizon = 3h;
  o.script = script;
  return simulate(o, seed_led_by(o, 0), 0);
}

TEST(Standstill, OfTwoOfThreeIsTheLossOfTheirQuorumWhateverHoldsThem) {
  for (const char* effect : {"stop", "pause", "hung-disk"}) {
    const Record record = run({scripted(10min, effect, {"b1"}, 1h), scripted(20min, effect, {"b2"}, 1h)});
    ASSERT_EQ(record.quorum_losses.size(), 1u) << effect;
    EXPECT_EQ(record.quorum_losses[0].start, at(20min)) << effect;
    EXPECT_EQ(record.quorum_losses[0].end, at(70min)) << effect;
    EXPECT_EQ(record.quorum_losses[0].mode, 1u) << effect;
    ASSERT_EQ(record.outages.size(), 1u) << effect;
    EXPECT_EQ(record.outages[0].start, at(20min)) << effect;
    EXPECT_EQ(record.outages[0].phase, Phase::quorum) << effect;
    EXPECT_TRUE(record.failovers.empty()) << effect;
  }
}

TEST(Standstill, ThatIsShortIsAPause) {
  for (const char* effect : {"pause", "hung-disk"}) {
    const Record record = run({scripted(10min, effect, {"b1"}, 1h), scripted(20min, effect, {"b2"}, failure::longest_pause)});
    EXPECT_TRUE(record.quorum_losses.empty()) << effect;
    ASSERT_FALSE(record.outages.empty()) << effect;
    EXPECT_NE(record.outages[0].phase, Phase::quorum) << effect;
  }
}

// One member stops while another stands still: the quorum is gone from then on, and until both are back.
TEST(Standstill, CountsTogetherWithStops) {
  const Record record = run({scripted(10min, "pause", {"b1"}, 1h), scripted(20min, "stop", {"b2"}, 1h), scripted(30min, "stop", {"b0"}, 10min)});
  ASSERT_EQ(record.quorum_losses.size(), 1u);
  EXPECT_EQ(record.quorum_losses[0].start, at(20min));
  EXPECT_EQ(record.quorum_losses[0].end, at(70min));
}

TEST(Standstill, AtTheEndOfTheHistoryCountsToo) {
  const Record record = run({scripted(2h, "pause", {"b1"}, 2h), scripted(2h, "pause", {"b2"}, 2h)});
  ASSERT_EQ(record.quorum_losses.size(), 1u);
  EXPECT_EQ(record.quorum_losses[0].end, at(3h));
  ASSERT_EQ(record.outages.size(), 1u);
  EXPECT_EQ(record.outages[0].phase, Phase::quorum);
}

}  // namespace standstill_test
}  // namespace nines::world
