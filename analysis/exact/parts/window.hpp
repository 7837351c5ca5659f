// A window is a few neighbouring nodes of a large cluster, with all partitions that have a replica on them, as a small world of its own.
//
// A *narrow* fault hits one broker or one node. It moves only the partitions there, so a window that holds the node gives its exact cost, whatever
// the size of the cluster. A *wide* fault, such as the outage of a zone, hits partitions everywhere. Each partition belongs to one window, and
// those of a random window are a sample of all. That gives sums over the partitions, but not the time in which any or all of them are down: the
// longest of many gaps is longer than the longest of a few. This difference is measured in the whole cluster, but only in one run of many.
// Together that is a two-level Monte Carlo estimate without bias (Giles 2008, Operations Research 56, 607).
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "analysis/exact/excess.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {

// Do the faults of this mode hit one broker or one node, unless they escalate?
bool is_narrow(const failure::Mode& mode);

// Where a fault is looked at, and for how long.
struct Observed {
  const world::Record& record;
  Instant since;
  Thinning thinning;
};

// `part` is the cost of a fault for one part of a cluster, which has this `share` of its partitions and counts so many `times`. Returns the sums for
// the whole cluster. The times in which any or all partitions are down stay those of the part.
Excess for_all_parts(const Excess& part, double times, double share);

// The functions that return an Excess estimate the mean cost of a fault for the whole cluster.
class Window {
 public:
  // `share`: the probability that this window is chosen.
  Window(const world::Plan& whole, std::span<const std::uint32_t> nodes, double share);

  const std::shared_ptr<const world::Plan>& plan() const { return plan_; }
  double share() const { return share_; }
  // The elements of a narrow mode that lie in the window, as the whole cluster numbers them.
  const std::vector<failure::Element>& elements(std::size_t mode) const { return elements_[mode]; }
  // The window's number for an element of the whole cluster. Absent if the window has nothing of it.
  std::optional<failure::Element> find(const failure::Element& element) const;

  // `seen` is from the window's world.
  Excess of_narrow_fault(const Observed& seen, std::size_t mode) const;
  Excess of_wide_fault(const Observed& seen) const;
  // Of an update that takes one broker at a time. `stopped`: for each broker of the window's world, when its step began.
  Excess of_update(const Observed& seen, const std::vector<Instant>& stopped) const;
  // `seen` is from the whole cluster. Returns what of_wide_fault() misses.
  Excess missed_of_wide_fault(const Observed& seen) const;

 private:
  Excess of_all_its_partitions(const Observed& seen) const;

  std::shared_ptr<const world::Plan> plan_;
  double share_;
  std::uint32_t whole_partitions_;
  // Each list has the whole cluster's numbers of what the window's world holds.
  std::vector<std::uint32_t> partitions_, nodes_, brokers_, pool_zones_;
  std::uint32_t own_ = 0;                                // The first so many partitions belong to this window.
  std::vector<std::uint32_t> inner_brokers_;             // Those on the window's own nodes, by their numbers in its world.
  std::vector<std::vector<failure::Element>> elements_;  // By mode.
  std::vector<double> mode_shares_;                      // By mode: the share of its elements that lie in the window.
};

struct Windows {
  std::vector<Window> all;
  std::uint64_t whole_every = 1;  // One run of so many also simulates the whole cluster.

  const Window& chosen_by(double u) const;  // `u`: uniform in (0, 1).
};

// Null if the cluster is too small to gain by windows, or if they would be wrong for it. `rates`: faults per second, by mode.
std::shared_ptr<const Windows> windows_of(const world::Plan& plan, const std::vector<double>& rates);

}  // namespace nines::analysis
