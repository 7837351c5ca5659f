// Faults that stop nobody and yet may cost a quorum: machines that stand still and disks that hang.
#pragma once

#include "models/base/time.hpp"
#include "models/failure/mode.hpp"

namespace nines::failure {

// A replica that stands still for longer is lost to its quorum, from the beginning; a shorter standstill is a pause. So long does a client of Zeebe wait for its
// answer (15 s), and by then the followers of every profile of the catalogue have begun an election.
inline constexpr Duration longest_pause = std::chrono::seconds{15};

// The part of a mode's faults that lasts longer than that.
struct Standstills {
  double share = 0;   // Of all its faults.
  double mean_s = 0;  // How long these last.
  double up_s = 0;    // From the end of one of them to the next, of one element.
};
Standstills standstills_of(const Mode& mode);

// The same as a mode of its own, whose laws can be drawn from. If only some of the faults last that long, the intervals between them are exponential. There must
// be at least some.
Mode only_standstills(const Mode& mode);

}  // namespace nines::failure
