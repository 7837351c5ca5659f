// A fixed number of timers that are set, moved and cancelled often. Only a copy allocates.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/base/time.hpp"

namespace nines::sim {

// The timers are numbered from 0. Among timers that are due at the same instant, the lowest number is first.
class Timers {
 public:
  struct Timer {
    Instant due = never;
    std::uint32_t number = 0;

    bool operator==(const Timer&) const = default;
  };

  // No timer is set at first.
  explicit Timers(std::size_t timers) : tree_(2 * std::bit_ceil(std::max<std::size_t>(1, timers))) {}

  // The next timer. It is due `never` if none is set.
  Timer first() const { return tree_[1]; }

  // Setting a timer to `never` cancels it. The cost is logarithmic in the number of timers.
  void set(std::uint32_t number, Instant due) {
    std::size_t node = tree_.size() / 2 + number;
    if (tree_[node].due == due) return;
    Timer winner{due, number};
    tree_[node] = winner;
    for (; node > 1; node /= 2) {
      const Timer rival = tree_[node ^ 1U];
      const bool is_left_rival = node % 2 == 1;
      if (rival.due < winner.due || (is_left_rival && rival.due == winner.due)) winner = rival;
      if (tree_[node / 2] == winner) return;
      tree_[node / 2] = winner;
    }
  }

 private:
  // A tournament tree. Its second half holds the timers in order, and each node from 1 on holds the first of
  // its two children.
  std::vector<Timer> tree_;
};

}  // namespace nines::sim
