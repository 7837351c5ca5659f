// Whom a cluster wants as members while some stay away (Membership::healing). The simulation and the solver share this rule.
#pragma once

#include <span>

#include "models/world/around.hpp"
#include "models/world/plan.hpp"

namespace nines::world {

// Assumption: people attend planned work, and see to it that no member is given up during a stop of the usual length.
inline constexpr Duration attended_stop = 15min;

// How the members of one group are, by how long they have been away or back.
struct Health {
  MemberSet to_replace, to_remove;
  MemberSet stable;
};

// Whom a healing cluster wants in a group that has the voters `present`. `zones` is by member.
Lineup healed(const Healing& healing, Lineup intended, MemberSet present, const Health& health, std::span<const ZoneId> zones);

}  // namespace nines::world
