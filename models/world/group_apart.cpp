// How a group sleeps although some of its members are apart. A member is apart if it is paused, or if it reaches no leader and its elections fail
// again and again. A jump over quiet time first moves the other members. Then the same core simulates the members that are apart over the same time;
// polls that only repeat themselves are counted, not simulated.
//
// If a link works in one direction only, the other members can sleep in these cases:
// * A member hears its leader but is not heard: yes, once the leader considers it gone.
// * A member is heard by its leader but does not hear it, with pre-votes: yes. Its pre-votes fail.
// * The same without pre-votes, but with a vote lease (etcd 3.4): yes. The campaigns of this member are simulated, and the others ignore them.
// * The same with neither (Raft as published): no. Each campaign unseats the leader.
// * Nobody hears the leader: its followers elect another one, which the old leader hears. This is then the first case.
// * The leader hears nobody: it steps down, and its pre-votes fail. Without check-quorum it stays leader and sleeps, and nobody can write.
//
// Without check-quorum, an old leader is apart too if it is cut off from all members.
#include <algorithm>
#include <utility>

#include "models/world/group.hpp"

namespace nines::world {

// Returns whether `member` is apart for as long as nothing around the group changes: it cannot win a vote, and no other member can win one because of
// it. `leader` is the leader of the other members, or nobody.
bool Group::stands_apart(const Context& c, raft::Member member, raft::Member leader) const {
  const raft::Core& core = cores_[member];
  if (forced_.on || lossy_) return false;
  if (leader != raft::nobody && has(around_.reaches[leader], member)) return false;
  if (core.role() == raft::Role::leader) return leader != raft::nobody && leads_in_vain(member);
  // A follower that still believes in its leader may send it fetch requests.
  if (leader != raft::nobody && has(around_.reaches[member], leader) && core.leader() != raft::nobody) return false;
  if (c.profile.pre_vote == raft::PreVote::off) return leader != raft::nobody && campaigns_in_vain(c, member, leader);
  if (core.role() != raft::Role::follower && core.role() != raft::Role::pre_candidate) return false;
  MemberSet may_grant = votes_so_far(c, member, leader).granted;
  for (raft::Member other = 0; other < c.group.members; ++other) {
    if (other == member || !has(around_.alive, other)) continue;
    const bool there = has(around_.reaches[member], other), back = has(around_.reaches[other], member);
    if (!there && !back) continue;
    if (has(around_.paused, other)) continue;                       // A paused member does not answer.
    if (back && cores_[other].term() != core.term()) return false;  // Its answer may carry this other term.
    if (there && back && !refuses(c, other, member, leader)) may_grant.insert(other);
  }
  return !quorum::has_quorum(may_grant, cores_[member].configuration());
}

// Returns the answers that `member` has, or will get from messages that are already under way. They count even if the voter is gone by now.
Group::Votes Group::votes_so_far(const Context& c, raft::Member member, raft::Member leader) const {
  Votes votes{only(member) | cores_[member].granted(), cores_[member].refused()};
  for (const Pending event : loop_.pending()) {
    if (event.kind() != Event::arrival) continue;
    const raft::Brief& m = mail_.brief(event.index());
    if (m.kind == raft::Kind::vote_reply && m.to == member) (m.reject ? votes.refused : votes.granted).insert(m.from);
    const bool is_answered = m.kind == raft::Kind::vote && m.from == member && has(around_.running(), m.to) && has(around_.reaches[m.to], member);
    if (is_answered) (refuses(c, m.to, member, leader) ? votes.refused : votes.granted).insert(m.to);
  }
  return votes;
}

// Returns whether `member` is a replaced leader that only sends heartbeats which nobody gets.
bool Group::leads_in_vain(raft::Member member) const {
  for (raft::Member other = 0; other < cores_.size(); ++other)
    if (other != member && has(around_.alive, other) && (has(around_.reaches[member], other) || has(around_.reaches[other], member))) return false;
  return member != proposer() && cores_[member].polls_every() > 0ns;
}

// Without pre-votes, `member` begins a new term with each campaign. Returns whether its campaigns have no effect: `leader` and all its followers
// ignore them, and the other members are too few to elect it. These others may adopt the new terms, because they are apart too.
bool Group::campaigns_in_vain(const Context& c, raft::Member member, raft::Member leader) const {
  MemberSet may_grant = votes_so_far(c, member, leader).granted;
  for (raft::Member other = 0; other < c.group.members; ++other) {
    if (other == member || !has(around_.alive, other) || !has(around_.reaches[member], other)) continue;
    if (other != leader && !has(around_.reaches[leader], other)) {
      may_grant.insert(other);
      continue;
    }
    if (has(around_.paused, other) || c.profile.vote_lease != raft::VoteLease::ignore) return false;
    if (cores_[other].leader() != leader || cores_[other].term() > cores_[member].term()) return false;
  }
  return !quorum::has_quorum(may_grant, cores_[member].configuration());
}

// Returns whether `voter` refuses every vote for `member`: because `member` lacks log entries, or because `voter` still follows its leader.
bool Group::refuses(const Context& c, raft::Member voter, raft::Member member, raft::Member leader) const {
  const raft::Log& log = cores_[member].log();
  if (!cores_[voter].log().up_to_date(log.last_index(), log.last_term())) return true;
  const bool by_trust = c.profile.pre_vote == raft::PreVote::freshness || c.profile.vote_lease == raft::VoteLease::ignore;
  return by_trust && leader != raft::nobody && cores_[voter].leader() == leader;
}

// After this time at the latest, a member that is apart is in the same state again, except for its instants and its number of attempts. 0: its state
// does not repeat itself.
Duration Group::round_of(const Context& c, raft::Member member, raft::Member leader) const {
  MemberSet refusing = votes_so_far(c, member, leader).refused;
  for (raft::Member other = 0; other < c.group.members; ++other)
    if (other != member && has(around_.running(), other) && around_.both_ways(member, other) && refuses(c, other, member, leader))
      refusing.insert(other);
  // A poll may end early once enough members have refused. That depends on the delay of their answers, which have to be simulated.
  if (c.profile.candidate_yields && quorum::vote_result(0, refusing, cores_[member].configuration()) == quorum::Vote::lost) return 0ns;
  return cores_[member].polls_at_random() ? c.profile.election_timeout_max : cores_[member].polls_every();
}

// Moves members that are apart forward by whole rounds. Each arrives at a different instant, early enough to poll once more before `to` and to get
// the answers.
void Group::skip_rounds(const Context& c, MemberSet apart, raft::Member leader, Instant to) {
  std::array<Duration, raft::max_members> rounds{};
  Duration longest{0};
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(apart, m) && !has(around_.paused, m)) longest = std::max(longest, rounds[m] = round_of(c, m, leader));
  const Duration left = to - longest - 2 * quiet_.lag - now();
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (rounds[m] == 0ns || left < rounds[m]) continue;
    if (const std::int64_t count = left / rounds[m]; cores_[m].polls_at_random())
      cores_[m].skip_polls(now() + left);
    else
      cores_[m].jump_as_outsider(count * rounds[m], static_cast<std::uint64_t>(count));
    seats_[m].alarm.forget();
    arm(m, cores_[m].deadline());
  }
}

// If there is no leader and no running member can win a vote, skips the polls up to `t`. Without pre-votes nothing can be skipped, because every poll
// begins a new term and terms are part of the history.
void Group::jump_in_vain(const Context& c, Instant t) {
  if (writer_ != raft::nobody || now() < in_vain_until_ || around_.hung != 0 || disks_.waiting != 0) return;
  if (!links_settled(c, raft::nobody, around_.running())) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(around_.running(), m) && (awaits_news(m) || !stands_apart(c, m, raft::nobody) || round_of(c, m, raft::nobody) == 0ns)) return;
  // Any other message or write that is still under way may change the state of a member.
  for (const Pending event : loop_.pending()) {
    if (event.kind() == Event::durable || event.kind() == Event::serve) return;
    if (event.kind() == Event::arrival && !is_poll(mail_.brief(event.index()))) return;
  }
  in_vain_until_ = t;  // Until `t` the members are at different instants, so there is no second jump.
  skip_rounds(c, around_.running(), raft::nobody, t);
}

// The sleeping members have already been moved to now(). Simulates the members that are apart up to the same instant. After each poll, skips the
// polls that would only repeat it.
void Group::catch_up(const Context& c, raft::Member leader) {
  const Instant to = now();
  in_vain_ = false;
  loop_.run_before(to, [&](Pending event) {
    execute(c, event);
    // Skips the polls of this member only, because others may already have been moved forward.
    if (std::exchange(in_vain_, false)) skip_rounds(c, only(static_cast<raft::Member>(event.index())), leader, to);
    return true;
  });
  loop_.set_now(to);
  beat_ = false;
}

// Removes all events from the queue that concern no member of `kept`, except for the chunks that are on their way to `receivers`.
void Group::clear_queue_but_for(MemberSet kept, MemberSet receivers) {
  loop_.remove_if([&](Pending event) {
    const std::uint32_t index = event.index();
    switch (event.kind()) {
      case Event::arrival:
        if (has(kept, mail_.brief(index).from) || has(kept, mail_.brief(index).to)) return false;
        if (mail_.brief(index).kind == raft::Kind::snapshot && has(receivers, mail_.brief(index).to)) return false;
        mail_.discard(index);
        return true;
      case Event::durable:
        if (has(kept, mail_.write(index).writer)) return false;
        discard_write(index);
        return true;
      case Event::alarm:
      case Event::gossip: return !has(kept, static_cast<raft::Member>(index));
      case Event::proposal:
      case Event::serve: return true;
    }
    return true;
  });
}

}  // namespace nines::world
