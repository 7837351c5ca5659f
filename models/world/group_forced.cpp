// A group whose quorum lies in a region that is gone: an operator removes the members there by force, those that are left decide alone, and who
// was removed is let in again later.
//
// What is removed must never decide anything any more: its brokers are kept from running in the same instant and come back empty (Camunda,
// "Dual-region operational procedure": the lost brokers are force-removed, and reinstalled before they join again). Who is left may lack what was
// committed, where a quorum did not need it; then that is lost, and counted when a leader of the new configuration commits for the first time.
//
// The way back is an ordinary change of members (group_members.cpp). The group is whole when they are as wanted again.
#include "models/world/group.hpp"

namespace nines::world {

MemberSet Group::voters_with_data() const {
  const MemberSet damaged = cores_.front().profile().match_may_fall ? Members{0} : around_.corrupt;
  return configuration().voters() - (damaged | around_.lost | disks_.contradict | disks_.waiting | disks_.emptied | roster_.outside);
}

void Group::force(const Plan& plan, Instant t, MemberSet kept, std::uint16_t cause, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  if (forgotten_by(t)) forget(c);
  tell(c);
  run_until(c, t);
  const MemberSet were_voters = configuration().voters();
  kept &= were_voters - roster_.outside;
  if (kept == 0) return;
  note_cause(cause);
  for (raft::Member m = 0; m < c.group.members; ++m) note_committed(m);
  disks_.failed = true;  // From now on leaders are asked whether they hold what was committed.
  disks_.removal = Removal{};
  forced_ = {.on = true, .untold = kept};
  roster_.configuration = configuration_of(c.group, {kept, kept});
  roster_.term = 0;  // All data may have been lost since the last time, and terms have begun anew.
  roster_.moves = true;
  // Learners may hold what the survivors lack, so they join again empty.
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(kept | roster_.outside, m) && !has(were_voters, m)) put_outside(c, m);
  roster_.intact = {};
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(kept, m) && has(around_.alive, m)) tell_forced(c, m);
  look(c);
}

void Group::tell_forced(const Context& c, raft::Member member) {
  forced_.untold.erase(member);
  step(c, member, raft::ForceConfiguration{roster_.configuration});
}

}  // namespace nines::world
