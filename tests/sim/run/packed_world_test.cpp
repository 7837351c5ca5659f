// Tests that a packed world gives back what it was given, and that worlds with equal texts take little memory.
#include "sim/run/packed_world.hpp"

#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace packed_world_test {

constexpr std::size_t modes = 14, metrics = 35, plenty = 1 << 20;

SolvedWorld world_with(double number, const std::string& method) {
  SolvedWorld world;
  for (std::size_t i = 0; i < metrics; ++i) {
    const double own = number + static_cast<double>(i);
    world.report.metrics.push_back({.name = "figure." + std::to_string(i), .value = own, .low = own / 2, .high = {}, .unit = "s", .method = method});
  }
  world.report.metrics.front().band_low = number / 3;
  world.report.metrics.front().band_high = 3 * number;
  world.durability.push_back({.name = "rpo", .value = {}, .low = {}, .high = number, .unit = "s", .method = method});
  world.report.warnings = {"A warning."};
  world.report.provenance.replications = 2;
  world.report.provenance.stop_reason = "a reason";
  world.election_s = number;
  analysis::GapSum& gaps = world.gaps.emplace_back(std::vector<double>(modes, number), 0, 1, std::vector<std::uint32_t>(modes, 1));
  for (const double gap_s : {1.0, 3.0}) gaps.add(std::vector<analysis::Excess>(modes, {.some_s = gap_s, .failover_times = {{gap_s, 1}}}));
  return world;
}

TEST(PackedWorld, GivesBackItsOwnNumbersAndTexts) {
  Memo<PackedWorld::Texts> known(plenty);
  const std::vector<SolvedWorld> worlds{world_with(1, "one way"), world_with(2, "one way"), world_with(2, "another way")};
  for (const SolvedWorld& world : worlds) {
    const SolvedWorld again = PackedWorld(world, known).unpack();
    EXPECT_EQ(again.report.metrics, world.report.metrics);
    EXPECT_EQ(again.durability, world.durability);
    EXPECT_EQ(again.report.warnings, world.report.warnings);
    EXPECT_EQ(again.report.provenance.replications, 2u);
    EXPECT_EQ(again.report.provenance.stop_reason, "a reason");
    EXPECT_EQ(again.election_s, world.election_s);
    EXPECT_EQ(again.gaps.at(0).some().value, world.gaps[0].some().value);
    EXPECT_EQ(again.first_gaps.at(0).some_of(1).error, world.gaps[0].some_of(1).error);
  }
  EXPECT_EQ(known.made(), 2u);
}

TEST(PackedWorld, OnlyTheFirstWorldPaysForTheTexts) {
  Memo<PackedWorld::Texts> known(plenty);
  EXPECT_GT(PackedWorld(world_with(1, "one way"), known).bytes(), metrics * sizeof(analysis::Metric));
  EXPECT_LT(PackedWorld(world_with(2, "one way"), known).bytes(), 3'000u);
}

TEST(PackedWorld, KeepsRepeatedNumbersOnce) {
  Memo<PackedWorld::Texts> known(plenty);
  SolvedWorld world = world_with(1, "one way");
  const std::size_t with_limits = PackedWorld(world, known).bytes();
  for (analysis::Metric& metric : world.report.metrics) metric.low = metric.value;
  const PackedWorld exact(world, known);
  EXPECT_EQ(exact.unpack().report.metrics, world.report.metrics);
  EXPECT_EQ(with_limits - exact.bytes(), metrics * sizeof(double));
}

TEST(PackedWorld, DigestsDifferInEveryBitOfTheKeyAndInItsLength) {
  const std::string key(41, '\0');
  std::set<std::string> digests{digest_of(key), digest_of(key), digest_of(key + '\0'), digest_of("")};
  for (std::size_t bit = 0; bit < 8 * key.size(); ++bit) {
    std::string other = key;
    other[bit / 8] = static_cast<char>(1 << bit % 8);
    digests.insert(digest_of(other));
  }
  EXPECT_EQ(digests.size(), 3 + 8 * key.size());
}

}  // namespace packed_world_test
}  // namespace nines::scenarios
