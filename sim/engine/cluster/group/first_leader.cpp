#include "sim/engine/cluster/group/first_leader.hpp"

#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {
namespace {

// The uses of the stream of the initial state. Each is the first word of a slot.
constexpr std::uint32_t lost_member_draw = 0, heartbeat_phase_draw = 1, drift_draw = 2;

raft::Member highest_priority(const GroupPlan& group, MemberSet members) {
  raft::Member best = raft::nobody;
  for (raft::Member m = 0; m < group.members; ++m)
    if (has(members, m) && (best == raft::nobody || group.priorities[m] > group.priorities[best])) best = m;
  return best;
}

raft::Member random_member(MemberSet members, double uniform) {
  auto skipped = static_cast<int>(uniform * static_cast<double>(count(members)));
  raft::Member drawn = 0;
  while (!has(members, drawn) || skipped-- > 0) ++drawn;
  return drawn;
}

raft::Member usual_leader(const Context& c, MemberSet candidates, const Stream& stream) {
  const auto has_loss = [&](std::uint64_t round) { return stream.uniform({drift_draw, round}) < c.group.drift; };
  const auto lost_in = [&](std::uint64_t round) { return random_member(candidates, stream.uniform({lost_member_draw, round})); };
  raft::Member leader = highest_priority(c.group, candidates);
  if (!c.profile.priority_election) {
    // With a single partition, any leader is a balanced placement.
    const Options& options = c.plan.options;
    const bool starts_balanced = options.starts_balanced && (c.cluster().partitions.size() > 1 || options.starts_with_preferred_leader);
    const bool is_rebalanced = c.profile.rebalance != raft::Rebalance::none && !has_loss(0);
    return starts_balanced || is_rebalanced ? leader : lost_in(0);
  }
  constexpr std::uint64_t most_rounds = 16;  // By then the first leader no longer matters.
  for (std::uint64_t round = 1; round <= most_rounds && count(candidates) > 1 && has_loss(round); ++round)
    if (lost_in(round) == leader) leader = highest_priority(c.group, candidates - only(leader));
  return leader;
}

}  // namespace

FirstLeader first_leader(const Context& c, const Environment& environment, const quorum::Configuration& configuration, const Draws& draws) {
  const Stream stream = draws.initial_state();
  const MemberSet candidates = c.group.first.voters - c.group.witnesses;
  MemberSet able;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(candidates, m) && reaches_quorum(environment, configuration, m)) able.insert(m);
  const raft::Member usual = usual_leader(c, candidates, stream);
  const double phase_ns = stream.uniform({heartbeat_phase_draw, 0}) * static_cast<double>(c.profile.heartbeat.count());
  return {has(able, usual) ? usual : highest_priority(c.group, able), Instant{} - Duration{static_cast<std::int64_t>(phase_ns)}};
}

}  // namespace nines::world::parts
