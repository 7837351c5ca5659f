#include "sim/cli/batch/fleet_pairs.hpp"

#include <gmock/gmock.h>

namespace nines::scenarios {
namespace {

ClusterFiles cluster_in_file(const char* path, std::vector<std::string> servers) { return {.paths = {path}, .servers = std::move(servers)}; }

TEST(FleetPairs, ACopyOfAClusterIsNew) {
  EXPECT_THAT(pair_clusters({cluster_in_file("b", {"keys"})}, {cluster_in_file("a", {"keys"}), cluster_in_file("b", {"keys"})}, {}),
              testing::ElementsAre(std::nullopt, 0U));
}

TEST(FleetPairs, ServersAreFollowedOnlyInsideTheirDirectory) {
  const std::vector<ClusterFiles> earlier{cluster_in_file("dev/a", {"keys"})};
  EXPECT_THAT(pair_clusters(earlier, {cluster_in_file("dev/b", {"keys"})}, {}), testing::ElementsAre(0U));
  const std::vector<ClusterFiles> moved{cluster_in_file("prod/b", {"keys"})};
  EXPECT_THAT(pair_clusters(earlier, moved, {}), testing::ElementsAre(std::nullopt));
  EXPECT_THAT(pair_clusters(earlier, moved, {{"prod/b", "dev/a"}}), testing::ElementsAre(0U));
}

TEST(FleetPairs, AFileKeepsItsClusterIfItsServersGetAnotherName) {
  EXPECT_THAT(pair_clusters({cluster_in_file("a", {"keys"})}, {cluster_in_file("a", {"locks"})}, {}), testing::ElementsAre(0U));
}

TEST(FleetPairs, NothingIsGuessed) {
  const std::vector<ClusterFiles> today{cluster_in_file("c", {"keys"})};
  EXPECT_THAT(pair_clusters({cluster_in_file("a", {"keys"}), cluster_in_file("b", {"keys"})}, today, {}), testing::ElementsAre(std::nullopt));
  EXPECT_THAT(pair_clusters({cluster_in_file("a", {"keys", "locks"})}, today, {}), testing::ElementsAre(std::nullopt));
}

}  // namespace
}  // namespace nines::scenarios
