// Predicts what a cut in the network does to partitions with in-sync replicas. The active controller fences the brokers that it no longer
// hears. Any other leader stays, even if it reaches too few followers. Replication decides the same by acting.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "models/failure/timeline.hpp"
#include "models/world/consequences.hpp"

namespace nines::world::in_sync {

// Whether a cut only takes the brokers of one node away, as a crash does. There are many such cuts, and they need no NetworkCut.
bool isolates_one_node(const Options& options, std::size_t cluster, const Consequence& cut);

// It refers to the options and the site.
class NetworkCut {
 public:
  // The cluster must have Cluster::in_sync.
  NetworkCut(const Options& options, const failure::Site& site, std::size_t cluster, const failure::Element& element);

  // The active controller in the worst case, which of() describes. It does not exist if they have no quorum.
  BrokerId controller() const { return controller_; }

  struct Outcome {
    const Replica* leader = nullptr;  // Null if the partition takes no writes until the cut ends.
    bool loses_replicas = false;      // Some are fenced, or cut from the preferred leader.
  };
  Outcome of(std::span<const Replica> replicas) const { return with(controller_, replicas); }

 private:
  bool are_apart(BrokerId a, BrokerId b) const;
  int reached_by(BrokerId broker, std::span<const BrokerId> others) const;
  Outcome with(BrokerId controller, std::span<const Replica> replicas) const;

  const Options& options_;
  const failure::Site& site_;
  const Cluster& cluster_;
  failure::Element element_;
  std::vector<BrokerId> hidden_;  // Ascending. Most clients cannot reach them.
  BrokerId controller_;
};

}  // namespace nines::world::in_sync
