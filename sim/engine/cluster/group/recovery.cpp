#include "sim/engine/cluster/group/recovery.hpp"

namespace nines::world::parts {

MemberSet Recovery::without_data(const raft::Profile& profile, const Environment& environment) const {
  const MemberSet unusable = profile.match_may_fall ? Members{0} : environment.corrupt;
  return invalid_ | environment.lost | unusable;
}

void Recovery::hide_waiting(Environment& environment) {
  available_ = environment.running();
  paused_ = environment.paused;
  const MemberSet down_again = waiting_ - environment.alive;
  invalid_ |= down_again;
  waiting_ -= down_again;
  environment.alive = environment.alive - waiting_;
  environment.paused = environment.paused - waiting_;
}

Environment Recovery::with_waiting(Environment environment) const {
  environment.alive = environment.alive | waiting_;
  environment.paused = environment.paused | (paused_ & waiting_);
  return environment;
}

void Recovery::mark_waiting(raft::Member member) {
  invalid_.erase(member);
  waiting_.insert(member);
}

void Recovery::mark_behind(raft::Member member) {
  has_seen_loss_ = true;
  behind_.insert(member);
}

void Recovery::mark_emptied(raft::Member member) {
  mark_behind(member);
  emptied_.insert(member);
  waiting_.erase(member);
  invalid_.erase(member);
  removal_.members.erase(member);  // If it loses its disk again, it must be removed again.
}

void Recovery::mark_outrun(raft::Member member) {
  mark_behind(member);
  outrun_.insert(member);
}

void Recovery::mark_complete(raft::Member member) {
  behind_.erase(member);
  emptied_.erase(member);
  outrun_.erase(member);
}

bool Recovery::mark_caught_up(Cores cores, raft::Member leader) {
  const MemberSet before = behind_;
  const raft::Index commit = cores[leader].commit();
  for (raft::Member m = 0; m < cores.size(); ++m) {
    if (m == leader || !has(before, m)) continue;
    const raft::Progress& progress = cores[leader].progress(m);
    // The leader's `match` alone is not enough: it may still describe the log before the loss.
    if (progress.pending_snapshot == 0 && progress.match >= commit && cores[m].durable() >= commit) mark_complete(m);
  }
  return behind_ != before;
}

void Recovery::forget(raft::Member member) {
  for (MemberSet* members : {&available_, &waiting_, &behind_, &emptied_, &outrun_, &cut_off_, &invalid_, &removal_.members}) members->erase(member);
}

bool Recovery::is_removal_proposed(raft::Member leader, raft::Term term, MemberSet members) const {
  return removal_.leader == leader && removal_.term == term && members - removal_.members == 0;
}

void Recovery::note_removal(raft::Member leader, raft::Term term, raft::Index index, MemberSet members) { removal_ = {leader, term, index, members}; }

bool Recovery::finish_removal(raft::Index commit) {
  if (commit < removal_.index) return false;
  forget_removal();
  return true;
}

void Recovery::note_elected(raft::Member leader) {
  if (removal_.leader == leader) forget_removal();
  mark_complete(leader);  // Its log defines what is committed from now on.
}

void Recovery::add_to(Hash& hash) const {
  for (const Members members : {waiting_, behind_, emptied_, outrun_, cut_off_, invalid_}) hash.add(members);
}

}  // namespace nines::world::parts
