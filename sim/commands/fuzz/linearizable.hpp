// Checks whether a history of register operations is linearizable. It uses the algorithm of Wing and Gong (1993) with Lowe's cache of visited states
// (2017), separately for each register (P-compositionality: Horn and Kroening 2015). It is independent of Raft.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "models/base/time.hpp"

namespace nines::fuzz {

struct Operation {
  enum class Kind : std::uint8_t { write, read };
  Kind kind = Kind::write;
  std::uint32_t which_register = 0;
  // The value that was written or read. A register holds 0 before its first write. All writes have different values, and none of them is 0.
  std::uint64_t value = 0;
  Instant called;
  Instant returned = never;  // never: the outcome is unknown. The operation can take effect at any time after its call, or not at all.
};

enum class Verdict : std::uint8_t { linearizable, broken, undecided };

// `bound` is the number of states that may be visited for one register. If it is exceeded, the result is `undecided`. If the history is not
// linearizable, `what` explains why.
Verdict check_registers(std::span<const Operation> history, std::size_t bound, std::string& what);

}  // namespace nines::fuzz
