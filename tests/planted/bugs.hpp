// Which of the known mistakes is planted. core.patch adds them to a copy of the core, and one at a time can be switched on.
#pragma once

#include "tests/planted/known_bugs.hpp"

namespace nines::raft {

inline Bug planted_bug = Bug::none;  // In every core of this process.
inline bool planted(Bug bug) { return bug == planted_bug; }

}  // namespace nines::raft
