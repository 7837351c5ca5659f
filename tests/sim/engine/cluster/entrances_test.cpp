// Tests how lockouts of clients join the outages of a partition.
#include "models/world/detail/entrances.hpp"

#include <tuple>
#include <vector>

#include <gmock/gmock.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace entrances_test {

using Piece = std::tuple<int, int, Phase>;

Instant second(int number) { return Instant{} + std::chrono::seconds{number}; }
Outage election(int start, int end) { return {.partition = PartitionId{0U}, .start = second(start), .end = second(end)}; }
Lockout lockout(int start, int end, std::uint16_t cluster = 0) { return {.cluster = cluster, .start = second(start), .end = second(end)}; }

std::vector<Piece> joined(const std::vector<Outage>& own, const std::vector<Lockout>& lockouts) {
  std::vector<Outage> all;
  add_outages(GroupPlan{}, own, lockouts, all);
  std::vector<Piece> pieces;
  pieces.reserve(all.size());
  for (const Outage& outage : all) pieces.emplace_back((outage.start - Instant{}) / 1s, (outage.end - Instant{}) / 1s, outage.phase);
  return pieces;
}

TEST(Entrances, ALockoutFillsTheTimeBetweenOwnOutages) {
  EXPECT_THAT(joined({election(1, 2), election(8, 12), election(14, 15), election(19, 25), election(40, 41)}, {lockout(10, 20)}),
              testing::ElementsAre(Piece{1, 2, Phase::election}, Piece{8, 12, Phase::election}, Piece{12, 14, Phase::access}, Piece{14, 15, Phase::election},
                                   Piece{15, 19, Phase::access}, Piece{19, 25, Phase::election}, Piece{40, 41, Phase::election}));
}

TEST(Entrances, AnOutageThatCoversLockoutsCountsOnce) {
  EXPECT_THAT(joined({election(5, 35)}, {lockout(10, 20), lockout(30, 40)}), testing::ElementsAre(Piece{5, 35, Phase::election}, Piece{35, 40, Phase::access}));
}

TEST(Entrances, LockoutsThatOverlapCountOnce) {
  EXPECT_THAT(joined({}, {lockout(10, 20), lockout(12, 15), lockout(18, 25)}), testing::ElementsAre(Piece{10, 20, Phase::access}, Piece{20, 25, Phase::access}));
}

// hashicorp/nomad#17973: the leader's port was closed, and nobody was elected.
TEST(Entrances, AClosedBrokerCostsItsPartitionsForAsLongAsItLeadsThem) {
  using testing_worlds::scripted;
  Options options = testing_worlds::cluster(3, 3, 3, 3, testing_worlds::zeebe());
  options.horizon = 10min;
  options.starts_balanced = true;
  options.script = {scripted(60s, "cut-clients", {"b0"}, 300s), scripted(100s, "cut-clients", {"b0"}, 20s), scripted(200s, "stop", {"b0"}, 10s)};
  const Record record = simulate(options, 1, 0);
  ASSERT_EQ(record.outages.size(), 2U) << "after the restart, another broker leads";
  EXPECT_EQ(record.outages[0].partition, PartitionId{0U});
  EXPECT_EQ(std::tuple(record.outages[0].start, record.outages[0].end, record.outages[0].phase), std::tuple(second(60), second(200), Phase::access));
  EXPECT_EQ(record.outages[1].phase, Phase::election);
  EXPECT_EQ(record.client_outages.front().start, second(60)) << "clients inside a zone fail too";
  EXPECT_THAT(record.lockouts, testing::IsEmpty());
}

TEST(Entrances, TheLockoutOfAnotherClusterAddsNothing) { EXPECT_THAT(joined({}, {lockout(10, 20, 1)}), testing::IsEmpty()); }

}  // namespace entrances_test
}  // namespace nines::world
