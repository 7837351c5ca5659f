// When a disk is so slow that a member's clients wait for its own writes (see Load::state_fsyncs).
#pragma once

#include "models/base/time.hpp"

namespace nines::workload {

// `fsync` is the mean time of an fsync, whatever makes it slow. Returns it if clients wait for it, and otherwise 0.
// etcd asks for fsyncs below 10 ms (its FAQ). Such a disk is rarely busy with the state, which is committed every 100 ms.
constexpr Duration awaited_fsync(Duration fsync) { return fsync >= 10ms ? fsync : 0ns; }

}  // namespace nines::workload
