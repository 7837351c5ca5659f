// A region is lost for a cluster while none of its brokers there runs and reaches, both ways, a running one elsewhere. Nobody fails over if a single
// broker is left in the region, or if brokers are lost in several places: no procedure says what to remove then. Where two regions are cut from each
// other, the one with fewer running brokers is given up; of two equal ones the later in the topology.
#include "sim/engine/cluster/procedures/procedure_failover.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "models/base/check.hpp"

namespace nines::world {
namespace {

// Absent if no region is lost, or if no broker runs elsewhere.
std::optional<RegionId> lost_region(const Controls& world, std::uint16_t cluster) {
  const std::vector<std::uint32_t>& all = world.brokers_of(cluster);
  const auto region = [&](std::uint32_t b) { return region_of(world.options(), BrokerId{b}); };
  const auto reaches_another_region = [&](std::uint32_t b) {
    return world.runs(b) && std::any_of(all.begin(), all.end(), [&](std::uint32_t other) {
             return region(other) != region(b) && world.runs(other) && world.are_connected(b, other);
           });
  };
  std::set<RegionId> running_in;
  for (const std::uint32_t b : all)
    if (world.runs(b)) running_in.insert(region(b));
  if (running_in.size() > 2 && std::none_of(all.begin(), all.end(), reaches_another_region)) return {};  // The remaining regions are cut apart too.
  std::optional<RegionId> lost;
  std::size_t fewest = all.size();
  for (std::uint32_t r = 0; r < world.options().topology.regions.size(); ++r) {
    std::size_t running = 0, running_elsewhere = 0;
    bool is_used = false, reaches = false;
    for (const std::uint32_t b : all) {
      const bool is_here = region(b) == RegionId{r};
      (is_here ? running : running_elsewhere) += world.runs(b) ? 1u : 0u;
      is_used = is_used || is_here;
      reaches = reaches || (is_here && reaches_another_region(b));
    }
    if (!is_used || reaches || running_elsewhere == 0 || running > fewest) continue;
    fewest = running;
    lost = RegionId{r};
  }
  return lost;
}

MemberSet members_outside(const Options& options, const GroupPlan& group, RegionId region) {
  MemberSet outside;
  for (raft::Member m = 0; m < group.members; ++m)
    if (region_of(options, group.brokers[m]) != region) outside.insert(m);
  return outside;
}

// The lost region, if a quorum is lost too and every group has a voter elsewhere. Members that came back empty do not vote yet.
std::optional<RegionId> region_to_give_up(const Controls& world, std::uint16_t cluster) {
  const std::optional<RegionId> region = lost_region(world, cluster);
  if (!region) return {};
  bool lacks_quorum = false;
  for (const GroupPlan& group : world.groups_of(cluster)) {
    const Group& state = world.state_of(group);
    if ((state.configuration().voters() & members_outside(world.options(), group, *region)) == 0) return {};
    lacks_quorum = lacks_quorum || !quorum_among(state.around(), state.around().alive, state.configuration());
  }
  return lacks_quorum ? region : std::nullopt;
}

}  // namespace

Duration FailoverProcedure::time_of(const Controls& world, Draw step) const {
  const RegionFailover& failover = world.options().failovers[index_];
  const Law* laws[] = {&failover.detection, &failover.decision, &failover.reroute, &failover.removal, &failover.redeploy, &failover.restore};
  const auto number = static_cast<std::uint64_t>(step);
  return laws[number]->sample(world.stream("failover", cluster_).uniform({team_.episode, number}));
}

void FailoverProcedure::watch(Controls& world, Instant at, std::uint16_t mode) {
  using enum Operators::State;
  for (const GroupPlan& group : world.groups_of(cluster_))
    if (world.state_of(group).changes_members() && !world.state_of(group).forced()) world.advance(group, at);
  switch (team_.state) {
    case reacting:
      if (region_to_give_up(world, cluster_) == team_.procedures.back().region) return;
      stand_down(at);
      [[fallthrough]];  // Groups that were not yet whole go on joining, and another region may be the lost one now.
    case joining:
      for (const GroupPlan& group : world.groups_of(cluster_))
        if (world.state_of(group).forced()) world.advance(group, at);
      note_whole(world);
      [[fallthrough]];
    case watching:
      if (world.is_recovering(cluster_)) return;
      if (const auto region = region_to_give_up(world, cluster_)) begin(world, *region, at, mode);
      return;
    case holding:
      if (!is_back(world)) return;
      team_.state = redeploying;
      team_.procedures.back().returned = at;
      team_.due = after(after(world.staffed(world.options().failovers[index_].shift, at), time_of(world, Draw::redeploy)), time_of(world, Draw::restore));
      return;
    case redeploying:
      if (is_back(world)) return;
      team_.state = holding;  // People start again when the region is back once more.
      team_.procedures.back().returned = never;
      team_.due = never;
      return;
  }
}

void FailoverProcedure::begin(const Controls& world, RegionId region, Instant at, std::uint16_t mode) {
  team_.state = Operators::State::reacting;
  ++team_.episode;
  Procedure procedure{.cluster = cluster_, .mode = mode, .region = region, .lost = at};
  procedure.detected = after(at, time_of(world, Draw::detection));
  procedure.decided = after(world.staffed(world.options().failovers[index_].shift, procedure.detected), time_of(world, Draw::decision));
  procedure.rerouted = after(procedure.decided, time_of(world, Draw::reroute));
  team_.due = after(procedure.rerouted, time_of(world, Draw::removal));
  team_.procedures.push_back(procedure);
}

void FailoverProcedure::stand_down(Instant at) {
  Procedure& procedure = team_.procedures.back();
  procedure.stood_down = at;
  for (Instant* step : {&procedure.detected, &procedure.decided, &procedure.rerouted})
    if (*step >= at) *step = never;
  team_.due = never;
  team_.state = Operators::State::joining;
}

void FailoverProcedure::act(Controls& world, Instant at) {
  team_.due = never;
  if (team_.state == Operators::State::reacting) return remove_region(world, at);
  team_.procedures.back().rejoined = at;
  team_.state = Operators::State::joining;
  release_brokers(world, at);
}

void FailoverProcedure::remove_region(Controls& world, Instant at) {
  Procedure& procedure = team_.procedures.back();
  SIM_CHECK(lost_region(world, cluster_) == procedure.region, "a failover has missed the return of its region");
  for (const std::uint32_t b : world.brokers_of(cluster_))
    if (region_of(world.options(), BrokerId{b}) == procedure.region) team_.removed.push_back(b);
  procedure.forced = at;
  team_.state = Operators::State::holding;
  for (const GroupPlan& group : world.groups_of(cluster_)) {
    const MemberSet kept = members_outside(world.options(), group, procedure.region);
    if (world.state_of(group).configuration().voters() - kept != 0) world.force(group, at, kept, procedure.mode);
  }
  for (const std::uint32_t b : team_.removed) world.hold(b, at, procedure.mode);
  world.tell(cluster_, Notice::members_removed, at);
  watch(world, at, procedure.mode);
}

// Whether only this procedure keeps the removed brokers down, and they would reach all others.
bool FailoverProcedure::is_back(const Controls& world) const {
  const std::vector<std::uint32_t>& all = world.brokers_of(cluster_);
  return std::all_of(team_.removed.begin(), team_.removed.end(), [&](std::uint32_t b) {
    return world.stops(b) == 1 && std::all_of(all.begin(), all.end(), [&](std::uint32_t other) { return world.are_connected(b, other); });
  });
}

void FailoverProcedure::release_brokers(Controls& world, Instant at) {
  for (const std::uint32_t b : team_.removed) world.release(b, at, team_.procedures.back().mode);
  team_.removed.clear();
}

void FailoverProcedure::hear(Controls& world, Notice notice, Instant at) {
  if (notice != Notice::restore_begins) return;
  release_brokers(world, at);
  team_.state = Operators::State::watching;
  team_.due = never;
}

// Ends the procedure if all groups have all of their members again.
void FailoverProcedure::note_whole(const Controls& world) {
  if (team_.state != Operators::State::joining) return;
  Procedure& procedure = team_.procedures.back();
  Instant whole = procedure.rejoined;
  for (const GroupPlan& group : world.groups_of(cluster_)) {
    const Group& state = world.state_of(group);
    if (state.forced()) return;
    if (state.whole_at() != never) whole = std::max(whole, state.whole_at());
  }
  if (procedure.rejoined != never) procedure.whole = whole;
  team_.state = Operators::State::watching;
}

void FailoverProcedure::report(const Controls& world, Record& record) {
  note_whole(world);
  const Instant horizon = Instant{} + record.horizon;
  for (Procedure procedure : team_.procedures) {
    for (Instant* step : {&procedure.detected, &procedure.decided, &procedure.rerouted})
      if (*step >= horizon) *step = never;
    const Instant last = end_of_outages(world.plan(), record, cluster_, procedure.lost, std::min({procedure.forced, procedure.stood_down, horizon}));
    if (last < horizon) procedure.writable = last;
    const LostWrites writes = lost_writes(world.plan(), record, cluster_, procedure.forced, last);
    procedure.lost_entries = writes.entries;
    procedure.lost_time = writes.time;
    record.procedures.push_back(procedure);
    using enum Step::What;
    add_steps({.cluster = cluster_, .procedure = Step::Of::failover, .region = procedure.region},
              {{lost, procedure.lost},
               {detected, procedure.detected},
               {decided, procedure.decided},
               {rerouted, procedure.rerouted},
               {stood_down, procedure.stood_down},
               {forced, procedure.forced},
               {writable, procedure.writable},
               {returned, procedure.returned},
               {rejoined, procedure.rejoined},
               {whole, procedure.whole}},
              record);
  }
}

}  // namespace nines::world
