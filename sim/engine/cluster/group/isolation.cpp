#include "sim/engine/cluster/group/isolation.hpp"

#include <algorithm>
#include <array>

namespace nines::world::parts {
namespace {

// One member that tries to be elected, while `leader` leads the others.
class Campaigner {
 public:
  Campaigner(const Context& c, const View& view, raft::Member member, raft::Member leader)
      : profile_(c.profile), view_(view), environment_(view.environment), core_(view.cores[member]), self_(member), leader_(leader) {}

  bool is_isolated() const {
    const bool has_leader = leader_ != raft::nobody;
    if (view_.membership.is_forced() || view_.connections.is_lossy()) return false;
    if (has_leader && reaches(leader_, self_)) return false;
    if (core_.role() == raft::Role::leader) return has_leader && is_unheard_old_leader();
    // A follower that still believes in its leader may send it fetch requests.
    if (has_leader && reaches(self_, leader_) && core_.leader() != raft::nobody) return false;
    if (profile_.pre_vote == raft::PreVote::off) return has_leader && are_votes_ignored();
    return (core_.role() == raft::Role::follower || core_.role() == raft::Role::pre_candidate) && do_pre_votes_fail();
  }

  // After this time at the latest, the member is in the same state again, except for its instants and its number of
  // attempts. 0 if its state does not repeat.
  Duration round() const {
    MemberSet refusing = answers().refused;
    for (raft::Member other = 0; other < view_.cores.size(); ++other)
      if (other != self_ && has(environment_.running(), other) && environment_.both_ways(self_, other) && refuses(other)) refusing.insert(other);
    // A round may end early once enough members have refused. That depends on the delays, which must be simulated.
    const bool is_lost = quorum::vote_result(0, refusing, core_.configuration()) == quorum::Vote::lost;
    if (profile_.candidate_yields && is_lost) return 0ns;
    return core_.polls_at_random() ? profile_.election_timeout_max + profile_.pre_vote_timeout : core_.polls_every();
  }

 private:
  struct Answers {
    MemberSet granted, refused;
  };

  bool reaches(raft::Member from, raft::Member to) const { return has(environment_.reaches[from], to); }

  // The answers that the member has, or will get from messages that are under way. They count even if the voter is gone.
  Answers answers() const {
    Answers all{only(self_) | core_.granted(), core_.refused()};
    for (const Pending event : view_.queue.loop().pending()) {
      if (event.kind() != Event::arrival) continue;
      const raft::Brief& m = view_.queue.mail().brief(event.index());
      if (m.kind == raft::Kind::vote_reply && m.to == self_) (m.reject ? all.refused : all.granted).insert(m.from);
      const bool is_request = m.kind == raft::Kind::vote && m.from == self_;
      if (is_request && has(environment_.running(), m.to) && reaches(m.to, self_)) (refuses(m.to) ? all.refused : all.granted).insert(m.to);
    }
    return all;
  }

  // Whether `voter` refuses every vote: because the member lacks entries, or because `voter` still follows its leader.
  bool refuses(raft::Member voter) const {
    if (!view_.cores[voter].log().up_to_date(core_.log().last_index(), core_.log().last_term())) return true;
    const bool trusts_leaders = profile_.pre_vote == raft::PreVote::freshness || profile_.vote_lease == raft::VoteLease::ignore;
    return trusts_leaders && leader_ != raft::nobody && view_.cores[voter].leader() == leader_;
  }

  // Whether the member is a replaced leader that only sends heartbeats which nobody gets.
  bool is_unheard_old_leader() const {
    for (raft::Member other = 0; other < view_.cores.size(); ++other)
      if (other != self_ && has(environment_.alive, other) && (reaches(self_, other) || reaches(other, self_))) return false;
    return self_ != view_.newest_leader() && core_.polls_every() > 0ns;
  }

  bool do_pre_votes_fail() const {
    MemberSet may_grant = answers().granted;
    for (raft::Member other = 0; other < view_.cores.size(); ++other) {
      if (other == self_ || !has(environment_.running(), other) || !reaches(other, self_)) continue;
      if (view_.cores[other].term() != core_.term()) return false;  // Its messages would change a term.
      if (reaches(self_, other) && !refuses(other)) may_grant.insert(other);
    }
    return !quorum::has_quorum(may_grant, core_.configuration());
  }

  // Without pre-votes, each campaign begins a new term. It has no effect if the leader and all its followers ignore it,
  // and the other members are too few to elect anybody. These may adopt the new terms, because they are isolated too.
  bool are_votes_ignored() const {
    MemberSet may_grant = answers().granted;
    for (raft::Member other = 0; other < view_.cores.size(); ++other) {
      if (other == self_ || !has(environment_.alive, other) || !reaches(self_, other)) continue;
      if (other != leader_ && !reaches(leader_, other)) {
        may_grant.insert(other);
        continue;
      }
      if (has(environment_.paused, other) || profile_.vote_lease != raft::VoteLease::ignore) return false;
      if (view_.cores[other].leader() != leader_ || view_.cores[other].term() > core_.term()) return false;
    }
    return !quorum::has_quorum(may_grant, core_.configuration());
  }

  const raft::Profile& profile_;
  const View& view_;
  const Environment& environment_;
  const raft::Core& core_;
  raft::Member self_, leader_;
};

bool campaigns_alone(const View& view, raft::Member member) {
  const Environment& environment = view.environment;
  if (!view.cores[member].repeats_campaigns()) return false;
  for (raft::Member other = 0; other < view.cores.size(); ++other) {
    const bool is_linked = has(environment.reaches[member], other) || has(environment.reaches[other], member);
    if (other != member && has(environment.alive, other) && is_linked) return false;
  }
  return !has(environment.hung, member) && !view.gossip.is_pending(environment, view.cores, member);
}

bool may_skip_campaigns(const Context& c, const View& view, const Quiet& bounds, MemberSet members, Instant to) {
  // The write of a round must end before the next round.
  if (members == 0 || bounds.lag >= c.profile.election_timeout - c.profile.tick) return false;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(members, m) && !campaigns_alone(view, m)) return false;
  for (const Pending event : view.queue.loop().pending()) {
    if (event.kind() == Event::alarm || (event.kind() == Event::proposal && event.at() >= to)) continue;
    if (event.kind() != Event::durable) return false;
    const raft::Member writer = view.queue.mail().write(event.index()).writer;
    if (!has(members, writer) || event.at() >= view.cores[writer].deadline()) return false;
  }
  return view.connections.is_settled(c, view.environment, members, view.now());
}

}  // namespace

bool is_isolated(const Context& c, const View& view, raft::Member member, raft::Member leader) {
  return Campaigner(c, view, member, leader).is_isolated();
}

bool are_all_isolated(const Context& c, const View& view) {
  const Environment& environment = view.environment;
  if (view.observer.writer() != raft::nobody || environment.hung != 0 || view.recovery.waiting() != 0) return false;
  if (!view.connections.is_settled(c, environment, environment.running(), view.now())) return false;
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(environment.running(), m)) continue;
    const Campaigner member(c, view, m, raft::nobody);
    if (view.gossip.is_pending(environment, view.cores, m) || !member.is_isolated() || member.round() == 0ns) return false;
  }
  // Any other message or write that is still under way may change the state of a member.
  for (const Pending event : view.queue.loop().pending()) {
    if (event.kind() == Event::durable || event.kind() == Event::serve) return false;
    if (event.kind() == Event::arrival && !is_pre_vote(view.queue.mail().brief(event.index()))) return false;
  }
  return true;
}

void skip_rounds(const Context& c, const View& view, const Quiet& bounds, MemberSet isolated, raft::Member leader, Instant to,
                 std::span<raft::Core> cores, EventQueue& queue) {
  std::array<Duration, raft::max_members> rounds{};
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(isolated - view.environment.paused, m)) rounds[m] = Campaigner(c, view, m, leader).round();
  const Duration longest = *std::max_element(rounds.begin(), rounds.end());
  const Duration skipped = to - longest - 2 * bounds.lag - queue.now();
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (rounds[m] == 0ns || skipped < rounds[m]) continue;
    const std::int64_t count = skipped / rounds[m];
    if (cores[m].polls_at_random())
      cores[m].skip_polls(queue.now() + skipped);
    else
      cores[m].jump_as_outsider(count * rounds[m], static_cast<std::uint64_t>(count));
    queue.cancel_alarm(m);
    queue.set_alarm(m, cores[m].deadline());
  }
}

void skip_campaigns(const Context& c, const View& view, const Quiet& bounds, MemberSet members, Instant to, std::span<raft::Core> cores, const EventQueue& queue) {
  const Duration longest_round = std::max(2 * c.profile.election_timeout, c.profile.election_timeout_max);
  const Instant limit = to - longest_round - bounds.lag;
  if (limit <= queue.now() || !may_skip_campaigns(c, view, bounds, members, to)) return;
  c.plan.throw_if_stopped();
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(members, m)) continue;
    if (cores[m].deadline() < queue.now()) cores[m].skip_campaign(queue.now());
    cores[m].skip_polls(limit);  // Its alarm in the queue is now too early, and will set itself again.
  }
}

}  // namespace nines::world::parts
