#include "models/world/quiet.hpp"

#include <algorithm>

namespace nines::world {

bool falls_silent_between_writes(const raft::Profile& profile, const GroupPlan& group) {
  return profile.quiesce_after > 0ns && profile.quiesce_after <= group.arrival_interval;
}

bool can_be_unseated(const raft::Profile& profile) { return profile.pre_vote == raft::PreVote::off && profile.vote_lease == raft::VoteLease::off; }

Quiet quiet_at(const Pace& pace, const raft::Profile& profile, const GroupPlan& group) {
  Quiet quiet;
  const Duration interval = group.arrival_interval;
  const bool loaded = interval > 0ns;
  quiet.most_delay = pace.most;
  const Duration lag = quiet.lag = 2 * pace.most + pace.flush;
  // A heartbeat that waits for an append in flight waits no longer than that append's answer takes; and the append was contact too.
  const Duration waits = loaded && profile.heartbeat_only_when_idle ? lag : 0ns;
  const Duration gap = profile.heartbeat + waits + (pace.most - pace.least) + profile.tick;
  // Everything that was on its way at the start has arrived, and the next contact and its answer have come on top of it.
  quiet.window = profile.heartbeat + waits + 2 * lag + 1ns;
  const bool pulls = profile.replication == raft::Replication::pull;
  const Duration patience = pulls ? profile.election_timeout / 2 : profile.election_timeout;  // Then a fetch is sent again.
  // Until a leader takes a follower for gone, or misses its quorum.
  Duration unheard = 2 * profile.election_timeout;
  if (profile.check_quorum.window > 0ns) unheard = std::min(unheard, profile.check_quorum.window);
  const bool in_time = patience > gap && unheard > gap + lag;
  quiet.late_contact = patience - gap - 1ns;
  quiet.late_answer = (pulls ? 1 : 2) * profile.election_timeout - profile.heartbeat - waits - lag - profile.tick - 1ns;
  quiet.late_for_quorum = unheard - profile.heartbeat - waits - lag - profile.tick - 1ns;
  quiet.slack = std::min(patience - profile.tick - gap, unheard - gap - lag);  // Who stood still has lost the count of one tick more.
  // Nor must its leader fall silent between two proposals, nor where some were lost on it while it stood still.
  const bool falls_silent = falls_silent_between_writes(profile, group);
  if (loaded && profile.quiesce_after > 0ns) quiet.slack = std::min(quiet.slack, profile.quiesce_after - 2 * interval);
  const bool window_never_fills = !loaded || lag < interval * std::max(1, profile.append_window - 1);
  if (pulls && lag >= profile.heartbeat) return quiet;  // When a fetch goes out is then no function of time.
  if (loaded && exchanges(profile) > 1) {
    // What one proposal brings on has to be over before the next one: else an empty append holds up what comes after it, whose later answer brings
    // on the next, without end.
    if (exchanges(profile) * lag > interval) return quiet;
    quiet.window += 3 * lag;  // A heartbeat behind such an append is answered later, which brings on another one.
  }
  quiet.lasts = window_never_fills && in_time && !falls_silent;
  return quiet;
}

Pace pace_of(const Plan& plan, const GroupPlan& group, const Around& around) {
  Pace pace;
  pace.least = Duration::max();
  for (raft::Member from = 0; from < group.members; ++from) {
    pace.flush = std::max(pace.flush, plan.flushes[group.flushes[from]].most() + (around.slow_disks.empty() ? 0ns : around.slow_disks[from]));
    for (raft::Member to = 0; to < group.members; ++to) {
      if (from == to) continue;
      const Link& link = plan.link(group, from, to);
      const Duration extra = around.quality.empty() ? 0ns : around.quality[static_cast<std::size_t>(from) * group.members + to].extra_delay;
      const Duration takes = link.transmission(group.arrival_entries * group.arrival_bytes);
      pace.least = std::min(pace.least, link.delay.least() + extra);
      pace.most = std::max(pace.most, link.delay.most() + takes + extra);
      pace.links_keep_up = pace.links_keep_up && takes <= group.arrival_interval;
    }
  }
  if (group.members == 1) pace.least = 0ns;
  return pace;
}

}  // namespace nines::world
