#include "sim/engine/cluster/group/missed_log.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "models/failure/detail/starting.hpp"
#include "models/failure/timeline.hpp"

namespace nines::world::parts {
namespace {

// The scripted faults are numbered after the modes.
bool is_fault_of_links(const Plan& plan, std::size_t cause) {
  const Options& options = plan.options;
  if (cause < options.modes.size()) return failure::is_link(options.modes[cause].scope);
  const std::size_t line = cause - options.modes.size();
  return line < options.script.size() && failure::is_link(failure::find_element(plan.site, options.script[line].on).element.scope);
}

bool needs_snapshot(const Context& c, const View& view, raft::Member member, raft::Index missed_entries) {
  const failure::StartTable& table = *c.plan.site.starts;
  const failure::StartSteps& steps = table.behind[static_cast<std::size_t>(failure::Scope::broker)][c.group.brokers[member].index()].steps;
  if (steps.period_s <= 0) return false;
  const double missed_s = static_cast<double>(missed_entries) * seconds(c.group.arrival_interval) / c.group.arrival_entries;
  const double phase = table.begins_with_snapshot ? 0 : view.draws.snapshot_phase();
  const double age_s = std::fmod(std::max(0.0, seconds(view.now() - Instant{}) - missed_s) + phase * steps.period_s, steps.period_s);
  return steps.after(age_s, missed_s, failure::Replays::no).needs_snapshot;
}

}  // namespace

MemberSet cut_off_by(const Context& c, std::uint16_t cause, const Environment& before, const Environment& next) {
  MemberSet members;
  if (!c.plan.site.starts || !c.is_loaded() || !is_fault_of_links(c.plan, cause)) return members;
  for (raft::Member m = 0; m < c.group.members; ++m)
    for (raft::Member other = 0; other < c.group.members; ++other)
      if (before.both_ways(m, other) && !next.both_ways(m, other)) members.insert(m);
  return members;
}

MemberSet with_missing_links(const Context& c, const Environment& environment) {
  MemberSet members;
  for (raft::Member m = 0; m < c.group.members; ++m)
    for (raft::Member other = 0; other < c.group.members; ++other)
      if (!environment.both_ways(m, other)) members.insert(m);
  return members;
}

MemberSet outrun_by(const Context& c, const View& view, raft::Member leader, MemberSet members) {
  const MemberSet followers = (members & view.environment.running() & view.cores[leader].configuration().members()) - view.recovery.behind();
  const raft::Index commit = view.cores[leader].commit();
  MemberSet outrun;
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(followers, m) || !view.environment.both_ways(leader, m)) continue;
    const raft::Index last = view.cores[m].log().last_index();
    if (last < commit && needs_snapshot(c, view, m, commit - last)) outrun.insert(m);
  }
  return outrun;
}

}  // namespace nines::world::parts
