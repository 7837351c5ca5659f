// The reducer reads only one of the partitions that have the same in-sync replicas.
#include <cstdint>
#include <tuple>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/stats/replication.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/support/in_sync_worlds.hpp"
#include "tests/support/seeds.hpp"

namespace nines::analysis {
namespace alike_partitions_test {

auto episodes_of(const world::Options& options, const world::Record& record) {
  Reducer reducer(options);
  const ClusterEpisodes& cluster = reducer.reduce(record).front();
  std::vector<std::vector<Episode>> lists = cluster.clients;
  lists.insert(lists.end(), {cluster.down, cluster.blackout, cluster.quorum_loss, cluster.failover});
  std::vector<std::tuple<std::int64_t, double, double, double, std::uint32_t, std::uint16_t>> all;
  for (const std::vector<Episode>& list : lists)
    for (const Episode& one : list)
      all.emplace_back(count_ns(one.start), seconds(one.length), seconds(one.summed), seconds(one.summed_without_quorum), one.parts, one.mode);
  return all;
}

TEST(AlikePartitions, GiveTheSameEpisodesAsIfEachWereRead) {
  for (std::uint64_t seed = 0; seed < testing_worlds::seeds(200); ++seed) {
    const world::Options options = testing_worlds::drawn_in_sync_world(seed, testing_worlds::Disks::may_fail);
    const world::Record record = world::simulate(options, seed, 0);
    world::Options unlike = options;  // Each partition has one more replica than the one before.
    std::vector<world::Replica> replicas;
    for (std::vector<world::Replica>& partition : unlike.clusters.front().partitions) {
      replicas.push_back(partition.front());
      partition = replicas;
    }
    ASSERT_EQ(episodes_of(options, record), episodes_of(unlike, record)) << "seed " << seed;
  }
}

}  // namespace alike_partitions_test
}  // namespace nines::analysis
