// A replication that is simulated in steps. At any instant it can branch, and a fault can be forced in the branch.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/engine/cluster/world.hpp"

namespace nines::world {

// A world has three lists of failure modes, whose faults are independent of each other.
enum class ModeList : std::uint8_t { machines, programs, exporters };
inline constexpr std::array mode_lists{ModeList::machines, ModeList::programs, ModeList::exporters};
const std::vector<failure::Mode>& modes_in(const Options& options, ModeList list);

class History {
 public:
  History(const std::shared_ptr<const Plan>& plan, const Streams& streams);

  // Applies the faults before `t`. Instants must not decrease. The steps do not change the record.
  void run_until(Instant t);
  // A copy that continues identically. Its record is complete only from the present instant on, so its cost does not grow with the past.
  History branch() const;
  // Begins the fault at the present instant. Returns its end, or `limit` if that is earlier. Absent if its element has such a fault already.
  std::optional<Instant> force(ModeList list, const failure::ForcedFault& fault, Instant limit);
  // Runs until `t`. Returns when people or a controller take the next step of a recovery, or never.
  Instant next_step_after(Instant t);
  // Ends the history. Without a branch, the record is that of simulate().
  Record finish(Instant horizon);

  const std::vector<failure::Change>& changes(ModeList list) const { return track(list).changes; }  // Sorted by instant.
  std::uint64_t events() const;                                                                     // As Record::events.

 private:
  struct Track {
    Track(const std::vector<failure::Mode>& modes, const Plan& plan, const Streams& streams);
    explicit Track(failure::Timeline source);
    void draw_until(Instant t);

    failure::Timeline timeline;
    std::vector<failure::Change> changes;  // All that the timeline has returned, except those that a branch has dropped.
  };
  Track& track(ModeList list) { return tracks_.at(static_cast<std::size_t>(list)); }
  const Track& track(ModeList list) const { return tracks_.at(static_cast<std::size_t>(list)); }

  std::array<Track, mode_lists.size()> tracks_;
  World world_;
  std::size_t applied_;  // How many changes of the machines the world has seen.
  Instant now_{};
};

}  // namespace nines::world
