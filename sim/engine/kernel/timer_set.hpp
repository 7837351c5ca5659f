// A fixed number of timers that are set, moved and cancelled often. Only a copy allocates.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/base/time.hpp"
#include "sim/engine/kernel/key.hpp"

namespace nines::sim {

// The timers are numbered from 0. Among timers that are due at the same instant, the lowest number is first.
class TimerSet {
 public:
  struct Timer {
    Instant due;
    std::uint32_t number = 0;
  };

  // No timer is set at first.
  explicit TimerSet(std::size_t timers) : tree_(2 * std::bit_ceil(std::max<std::size_t>(1, timers)), make_key(never, 0, 0)) {}

  // The next timer. It is due `never` if none is set.
  Timer first() const { return {time_of(tree_[1]), slot_of(tree_[1])}; }

  // `due` is not before Instant{}, and `never` cancels the timer. The cost is logarithmic in the number of timers.
  void set(std::uint32_t number, Instant due) {
    std::size_t node = tree_.size() / 2 + number;
    if (time_of(tree_[node]) == due) return;
    Key first = make_key(due, 0, number);
    tree_[node] = first;
    for (; node > 1; node /= 2) {
      first = std::min(first, tree_[node ^ 1U]);
      tree_[node / 2] = first;
    }
  }

 private:
  // A tournament tree. Its second half holds the timers in order, and each node from 1 on holds the first of
  // its two children.
  std::vector<Key> tree_;
};

}  // namespace nines::sim
