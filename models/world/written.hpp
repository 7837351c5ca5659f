// How far a log had been written at some instant, where disks flush later and nobody waits for them. Followers write just after the leader, so its appends stand
// for all members.
#pragma once

#include <cstdint>
#include <vector>

#include "models/base/time.hpp"
#include "models/raft/types.hpp"

namespace nines::world {

class Written {
 public:
  // Appends in a row: `count` times, `interval` apart from `first` on, of `entries` entries each.
  struct Appends {
    Instant first;
    Duration interval{0};
    std::uint64_t count = 1;
    raft::Index index = 0;  // The last one's.
    std::uint32_t entries = 1;
  };

  bool empty() const { return appends_.empty(); }
  raft::Index last() const { return appends_.back().index; }
  // The newest appends; what was overtaken before `old` is forgotten.
  void add(const Appends& next, Instant old);
  raft::Index by(Instant t) const;

 private:
  std::vector<Appends> appends_;  // The newest last.
};

}  // namespace nines::world
