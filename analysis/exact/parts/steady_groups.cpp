#include "analysis/exact/parts/steady_groups.hpp"

#include <algorithm>
#include <cmath>

#include "models/world/quiet.hpp"

namespace nines::analysis {

std::optional<world::Plan> with_steady_groups(const world::Plan& plan, double when) {
  const auto alternates = [&](const world::GroupPlan& group) { return world::falls_silent_between_writes(plan.profile(group), group); };
  if (std::ranges::none_of(plan.groups, alternates)) return std::nullopt;
  world::Plan steady = plan;
  for (world::GroupPlan& group : steady.groups) {
    if (!alternates(group)) continue;
    const raft::Profile& profile = plan.profile(group);
    const double interval_s = seconds(group.arrival_interval);
    const double since_write_s = std::fmod(when * interval_s + seconds(group.arrival_phase), interval_s);
    // A leader falls silent with its next heartbeat.
    const bool stays_awake = since_write_s < seconds(profile.quiesce_after + profile.heartbeat / 2);
    group.arrival_interval = stays_awake ? profile.quiesce_after / 4 : 0ns;
    group.arrival_phase = stays_awake ? group.arrival_phase % group.arrival_interval : 0ns;
  }
  return steady;
}

}  // namespace nines::analysis
