// How members and whole groups return after they have lost data. A member is sent again what it has lost. What a quorum
// has lost stays lost, and is counted. parts::Recovery has the states of a member and the rules of the products.
#include <algorithm>

#include "sim/engine/cluster/group.hpp"
#include "sim/engine/cluster/group/missed_log.hpp"

namespace nines::world {

MemberSet Group::voters_with_data() const { return view().voters_with_data(); }

void Group::start_without_data(const Context& c, raft::Member member) {
  recovery_.expect_loss();
  const bool is_forced_out = membership_.is_forced_out(member);
  if (!is_forced_out && has(view().unstarted(), member)) return start_empty(c, member);
  const bool founds_cluster = configuration().members() == only(member);
  if (!is_forced_out && !founds_cluster && !c.cluster().members.replaces_empty) {
    recovery_.mark_invalid(member);
    return expel(c, member);
  }
  if (!is_forced_out && c.profile.match_may_fall) {
    start_empty(c, member);
    if (configuration().voters() - recovery_.emptied() == 0) membership_.forget_terms();
    return;
  }
  recovery_.mark_waiting(member);
  environment_.alive = environment_.alive - only(member);
  environment_.paused = environment_.paused - only(member);
}

void Group::start_empty(const Context& c, raft::Member member) {
  losses_.note_commits(cores_, only(member) & view().with_valid_log());
  recovery_.mark_emptied(member);
  environment_.alive = environment_.alive | only(member);
  draws_.renew(cores_);
  restart(c, member, raft::Disk::empty);
  // A new member has a new ID, so late messages of its predecessor must not count for it.
  const bool is_new_member = !c.profile.match_may_fall;
  if (is_new_member) queue_.lose_messages_from(member);
  for (raft::Member leader = 0; leader < c.group.members; ++leader) {
    if (!has(environment_.alive, leader) || cores_[leader].role() != raft::Role::leader) continue;
    if (is_new_member) cores_[leader].readmit(now(), member);
    // A real log has long dropped the entries that an empty member lacks.
    if (has(environment_.running(), leader)) step(c, leader, raft::TakeSnapshot{c.cluster().state_bytes});
  }
}

void Group::wipe(const Context& c, raft::Member member) {
  if (has(membership_.outside(), member)) return;
  if (!has(environment_.alive, member)) return recovery_.mark_invalid(member);
  crash(c, member);
  start_empty(c, member);
}

// One heartbeat proposes the removal of the old members, and a later one finds it committed.
void Group::admit_waiting(const Context& c, raft::Member leader) {
  const raft::Core& core = cores_[leader];
  const MemberSet waiting = recovery_.waiting() & configuration().members();
  if (core.role() != raft::Role::leader || waiting == 0) return;
  if (!recovery_.is_removal_proposed(leader, core.term(), waiting)) {
    const raft::Index last = core.log().last_index();
    step(c, leader, raft::Propose{1, 0});
    if (core.log().last_index() > last) recovery_.note_removal(leader, core.term(), core.log().last_index(), waiting);
    return;
  }
  if (!recovery_.finish_removal(core.commit())) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(waiting & recovery_.available(), m) && environment_.both_ways(leader, m)) start_empty(c, m);
  observe(c);
}

// People's procedures keep the empty brokers down, so this runs only where there is no procedure, or no replica is left.
void Group::recover_majority(const Context& c) {
  if (membership_.is_forced()) {
    const MemberSet survivors = voters_with_data();
    if (c.profile.match_may_fall || quorum::has_quorum(survivors, configuration())) return;
    if (survivors != 0) {
      if ((recovery_.waiting() & configuration().voters()) == 0) return;  // People force it again when a lost voter is back.
      recovery_.forget_removal();
      membership_.force(c.group, survivors);
      for (raft::Member m = 0; m < c.group.members; ++m)
        if (has(survivors & environment_.alive, m)) step(c, m, membership_.take_forced(m));
      return;
    }
    if (!quorum::has_quorum(membership_.ready(), intended().voters)) return;
    reset_members(c);
    for (raft::Member m = 0; m < c.group.members; ++m)
      if (!has(recovery_.waiting(), m)) wipe(c, m);
  }
  // The group begins again from its best disk, as soon as a quorum of machines runs.
  const MemberSet voters = (configuration().voters() & view().with_valid_log()) - recovery_.without_data(c.profile, environment_);
  if (quorum::has_quorum(voters, configuration()) || !quorum::has_quorum(recovery_.available(), configuration())) return;
  const MemberSet survivors = voters - recovery_.emptied();
  const raft::Member best = view().best_log_of(survivors & environment_.running());
  if (survivors != 0 && best == raft::nobody) return;  // People wait for a member that still has data.
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(recovery_.waiting() & recovery_.available(), m)) continue;
    start_empty(c, m);
    if (best == raft::nobody) continue;
    cores_[m].restore_from(cores_[best]);
    recovery_.mark_complete(m);
    restart(c, m);
  }
}

// Terms begin anew, as on an empty disk, and the log begins with the backup. The lost entries are estimated from the
// load. That counts too many if the group was down meanwhile, and too few if it ran on until people stopped it.
void Group::restore_backup(const Plan& plan, Instant t, Duration since_backup, std::uint16_t cause, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  advance(plan, t, scratch);
  observer_.note_cause(cause);
  const auto proposals = static_cast<raft::Index>(c.is_loaded() ? since_backup / c.group.arrival_interval : 0);
  const raft::Index written = std::max<raft::Index>(1, proposals * c.group.arrival_entries);  // At least a leader's own entry.
  const raft::Index lost = std::min(losses_.committed(), written);
  count_loss(lost);
  reset_members(c);
  losses_.note_restore(lost);
  recovery_.forget_removal();
  draws_.renew(cores_);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (has(membership_.outside(), m)) continue;
    if (has(recovery_.waiting(), m)) start_empty(c, m);
    recovery_.mark_complete(m);
    cores_[m].begin_with_snapshot(losses_.committed(), 0, configuration());
    restart(c, m);
  }
  observe(c);
}

void Group::reach_cut_off(const Context& c, raft::Member leader) {
  if (leader == raft::nobody || recovery_.cut_off() == 0) return;
  const MemberSet outrun = parts::outrun_by(c, view(), leader, recovery_.cut_off());
  recovery_.set_cut_off(recovery_.cut_off() & parts::with_missing_links(c, environment_));
  if (outrun == 0) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(outrun, m)) recovery_.mark_outrun(m);
  step(c, leader, raft::TakeSnapshot{c.cluster().state_bytes});
}

void Group::check_leader(const Context& c, raft::Member leader, Office before) {
  const raft::Core& core = cores_[leader];
  if (core.role() != raft::Role::leader) return;
  if (!before.led) storage_.note_elected(leader);
  storage_.note_appended(c, leader, core.log().last_index(), now());
  if (!before.led) reach_cut_off(c, leader);
  if (!recovery_.has_seen_loss()) return;
  // A replaced leader may hear late that it has committed. It rightly lacks what its successor has committed.
  if (!before.had_committed && core.committed_in_term() && view().has_highest_term(leader)) {
    losses_.note_commits(cores_, view().with_valid_log() - only(leader));
    const parts::DataLossDetector::Loss loss = losses_.check(c, core.log());
    count_loss(loss.entries);
    for (raft::Member m = 0; loss.last_kept && m < c.group.members; ++m) {
      const bool has_lost_entries = std::max(cores_[m].commit(), cores_[m].log().base()) > *loss.last_kept;
      if (m != leader && has_lost_entries && !has(recovery_.waiting(), m)) wipe(c, m);
    }
    if (loss.last_kept) losses_.roll_back(core.log(), *loss.last_kept);
    if (core.configuration() != configuration()) membership_.expect_change();  // Changes of members can be lost too.
  }
  if (!before.led) {
    recovery_.note_elected(leader);
    if (recovery_.needs_snapshot()) step(c, leader, raft::TakeSnapshot{c.cluster().state_bytes});
    observe(c);
  }
  const bool some_catch_up = (recovery_.behind() & environment_.alive) != 0 && core.committed_in_term();
  if (some_catch_up && recovery_.mark_caught_up(cores_, leader)) observe(c);
}

void Group::count_loss(std::uint64_t entries) {
  if (entries == 0) return;
  observer_.note_data_loss(now(), entries);
  membership_.discard_outside_data();
}

}  // namespace nines::world
