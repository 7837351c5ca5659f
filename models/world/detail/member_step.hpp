// A change of members that a script asks for, in every partition that has a place for the broker (procedures/procedure_member_steps.cpp).
#pragma once

#include <cstdint>

#include "sim/base/id.hpp"
#include "sim/base/time.hpp"

namespace nines::world {

struct MemberStep {
  enum class What : std::uint8_t { remove, add, add_learner, promote };
  Duration at{0};
  std::uint16_t cluster = 0;
  What what = What::remove;
  BrokerId broker;  // Counted over all clusters.
};

}  // namespace nines::world
