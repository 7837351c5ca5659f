#include "models/world/procedures/healing.hpp"

#include <tuple>

namespace nines::world {

Lineup healed(const Healing& healing, Lineup intended, MemberSet present, const Health& health, std::span<const ZoneId> zones) {
  const MemberSet spares = healing.copies ? all_of(zones.size()) - intended.members : MemberSet{};
  const MemberSet may_vote = (healing.promotes ? intended.members : intended.voters) | spares;
  MemberSet left = (may_vote & (present | health.stable)) - health.to_remove, voters;
  const auto rank = [&](raft::Member m) {
    int beside = 0;
    for (raft::Member other = 0; other < zones.size(); ++other) beside += has(voters, other) && zones[other] == zones[m] ? 1 : 0;
    const bool is_other = !has(intended.voters, m);
    return std::tuple(has(health.to_replace, m), is_other && !healing.by_zones, beside, !has(present, m), is_other, has(spares, m));
  };
  while (left != 0 && count(voters) < count(intended.voters)) {
    raft::Member best = raft::nobody;
    for (raft::Member m = 0; m < zones.size(); ++m)
      if (has(left, m) && (best == raft::nobody || rank(m) < rank(best))) best = m;
    voters.insert(best);
    left.erase(best);
  }
  const MemberSet learners = intended.members - health.to_remove - (healing.copies ? intended.voters : MemberSet{});
  return {voters | learners, voters};
}

}  // namespace nines::world
