#include "models/workload/storage.hpp"

#include <gtest/gtest.h>

namespace nines::workload {
namespace storage_test {

using StorageNode = SecondaryStorage::Node;

// Takes 600 records a second. Each node has a host of its own.
SecondaryStorage in_zones(const std::vector<std::uint32_t>& zones) {
  SecondaryStorage storage{.records_per_s = 600};
  for (const std::uint32_t zone : zones) storage.nodes.push_back({.host = static_cast<std::uint32_t>(storage.nodes.size()), .zone = zone});
  return storage;
}

TEST(StorageLoss, AMinorityTakesItsShareOfTheRate) {
  const SecondaryStorage storage = in_zones({0, 1, 2});
  EXPECT_DOUBLE_EQ(without_nodes_at(storage, &StorageNode::zone, 1).records_per_s, 400);
  EXPECT_DOUBLE_EQ(without_a_host(storage).records_per_s, 400);
  EXPECT_EQ(without_nodes_at(storage, &StorageNode::zone, 3), storage);
  EXPECT_FALSE(can_stop_with(storage, &StorageNode::zone));
}

TEST(StorageLoss, WithoutAMajorityTheStorageNoLongerLimitsTheBrokers) {
  for (const SecondaryStorage& storage : {in_zones({0}), in_zones({0, 1}), in_zones({0, 1, 0})}) {
    EXPECT_EQ(without_nodes_at(storage, &StorageNode::zone, 0), SecondaryStorage{});
    EXPECT_TRUE(can_stop_with(storage, &StorageNode::zone));
  }
  EXPECT_FALSE(can_stop_with(in_zones({0, 1, 0}), &StorageNode::host));
  EXPECT_FALSE(can_stop_with(in_zones({}), &StorageNode::zone));
  EXPECT_EQ(without_a_host(in_zones({0})), in_zones({0})) << "the loss of another host leaves less";
}

TEST(StorageLoss, AfterItsRegionIsLostTheTwinInTheOtherRegionIsTheLimit) {
  EXPECT_DOUBLE_EQ(without_nodes_at(in_zones({0, 1, 2}), &StorageNode::region, 0).records_per_s, 600);
}

}  // namespace storage_test
}  // namespace nines::workload
