#include "sim/sampling/episodes/episode_sums.hpp"

#include <gtest/gtest.h>

namespace nines::analysis {
namespace episode_sums_test {

constexpr Measure of_zone{Measure::Kind::client_down, 1, 2};

EpisodeSums one_replication(std::uint64_t stratum, double down_s) {
  EpisodeSums sums;
  sums.replications = 1;
  sums.plain[Measure{}.key()].add(down_s / 7);
  sums.strata[stratum].front().add({{Measure{}.key(), down_s}, {of_zone.key(), down_s / 4}}, 0.5);
  return sums;
}

std::string bytes_of(const EpisodeSums& sums) {
  ByteWriter out;
  sums.write(out);
  return out.take();
}

TEST(EpisodeSums, MergeToTheSameBytesInAnyOrder) {
  EpisodeSums forward, backward;
  for (const double down_s : {0.1, 1e7, 3.3}) forward.merge(one_replication(1, down_s));
  for (const double down_s : {3.3, 0.1, 1e7}) backward.merge(one_replication(1, down_s));
  EXPECT_EQ(bytes_of(forward), bytes_of(backward));
  EXPECT_NEAR(forward.strata.at(1).front().mean(of_zone), (1e7 + 3.4) / 4 * 0.5 / 3, 1e-5);
}

TEST(EpisodeSums, AreReadWholeOrNotAtAll) {
  const std::string bytes = bytes_of(one_replication(1, 12.5));
  for (std::size_t size = 0; size <= bytes.size(); ++size) {
    ByteReader in(std::string_view(bytes).substr(0, size));
    EpisodeSums sums;
    sums.read(in);
    EXPECT_EQ(in.finished() && bytes_of(sums) == bytes, size == bytes.size());
  }
}

// Their plain parts leave out different outages.
TEST(EpisodeSums, WithOtherStrataDoNotMerge) {
  EpisodeSums sums = one_replication(1, 10);
  sums.merge(one_replication(2, 10));
  EXPECT_EQ(sums.replications, 0U);
}

}  // namespace episode_sums_test
}  // namespace nines::analysis
