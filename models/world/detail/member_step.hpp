// A change of members that a script asks for (procedures/procedure_member_steps.cpp, procedure_scale.cpp).
#pragma once

#include <cstdint>
#include <vector>

#include "models/base/id.hpp"
#include "models/base/time.hpp"

namespace nines::world {

struct MemberStep {
  enum class What : std::uint8_t { remove, add, add_learner, promote, scale };
  struct Place {
    BrokerId broker;
    int priority = 1;
  };
  Duration at{0};
  std::uint16_t cluster = 0;
  What what = What::remove;
  BrokerId broker{};  // The step applies to every partition that has a place for it. A scenario counts within the cluster, a world over all.
  // Only for `scale`: the number of brokers before and after, and in a world the voters that each partition shall have.
  int from = 0, to = 0;
  std::vector<std::vector<Place>> placement{};
};

}  // namespace nines::world
