#include "sim/engine/cluster/history.hpp"

#include <algorithm>
#include <utility>

#include "sim/engine/cluster/simulate.hpp"

namespace nines::world {
namespace {

// Keep-alives, tokens and the backlog of exports depend on earlier faults. A branch assumes that they have forgotten those older than this.
constexpr Duration memory_of_services = failure::week;

// The length of the longest prefix of `changes` whose faults have all ended before `t`.
std::ptrdiff_t ended_before(const std::vector<failure::Change>& changes, Instant t) {
  std::ptrdiff_t ended = 0, seen = 0;
  int open = 0;
  for (const failure::Change& change : changes) {
    if (change.at >= t) break;
    ++seen;
    if (change.stage == failure::Stage::begin) ++open;
    if (change.stage == failure::Stage::end && --open == 0) ended = seen;
  }
  return ended;
}

bool takes_nodes(const failure::Change& change) {
  using enum failure::Scope;
  const failure::Scope scope = change.element.scope;
  return services::takes_away(change.effect) &&
         (scope == node || scope == rack || scope == pool_in_zone || scope == spot_in_region || scope == zone || scope == region);
}

}  // namespace

const std::vector<failure::Mode>& modes_in(const Options& options, ModeList list) {
  switch (list) {
    case ModeList::programs: return options.services.modes;
    case ModeList::exporters: return options.services.exporter_modes;
    case ModeList::machines: break;
  }
  return options.modes;
}

History::Track::Track(failure::Timeline source) : timeline(std::move(source)), changes(timeline.active()) {}

History::Track::Track(const std::vector<failure::Mode>& modes, const Plan& plan, const Streams& streams)
    : Track(failure::Timeline(modes, {}, plan.site, streams)) {}

void History::Track::draw_until(Instant t) {
  for (failure::Change change = timeline.next_before(t); change.at != never; change = timeline.next_before(t)) changes.push_back(change);
}

History::History(const std::shared_ptr<const Plan>& plan, const Streams& streams)
    : tracks_{Track(failure::Timeline(plan->options.modes, plan->options.script, plan->site, streams, plan->options.trace)),
              Track(modes_in(plan->options, ModeList::programs), *plan, streams), Track(modes_in(plan->options, ModeList::exporters), *plan, streams)},
      world_(plan, streams, changes(ModeList::machines)),
      applied_(changes(ModeList::machines).size()) {
  world_.defer_changes();
}

void History::run_until(Instant t) {
  for (Track& one : tracks_) one.draw_until(t);
  const std::vector<failure::Change>& all = changes(ModeList::machines);
  for (; applied_ < all.size() && all[applied_].at < t; ++applied_) world_.apply(all[applied_]);
  now_ = t;
}

History History::branch() const {
  History copy = *this;
  copy.world_.forget_books();
  // A single program that has moved to another node stays there, so its place depends on all earlier faults of nodes.
  const bool programs_move = std::ranges::any_of(world_.plan().options.services.processes, [](const auto& one) { return !one.others.empty(); });
  const auto is_needless = [&](const failure::Change& change) { return !programs_move || !takes_nodes(change); };
  for (Track& one : copy.tracks_) {
    const auto recent = one.changes.begin() + ended_before(one.changes, now_ - memory_of_services);
    one.changes.erase(std::remove_if(one.changes.begin(), recent, is_needless), recent);
  }
  copy.applied_ -= changes(ModeList::machines).size() - copy.changes(ModeList::machines).size();
  return copy;
}

std::optional<Instant> History::force(ModeList list, const failure::ForcedFault& fault, Instant limit) {
  Track& own = track(list);
  const std::optional<failure::Element> hit = own.timeline.force(fault, now_);
  if (!hit) return std::nullopt;
  for (failure::Change change = own.timeline.next_before(limit); change.at != never; change = own.timeline.next_before(limit)) {
    own.changes.push_back(change);
    if (change.stage == failure::Stage::end && change.mode == fault.mode && change.element == *hit) return change.at;
  }
  return limit;
}

Instant History::next_step_after(Instant t) {
  run_until(t);
  world_.advance(t);
  return world_.next_procedure();
}

Record History::finish(Instant horizon) {
  run_until(horizon);
  Track& machines = track(ModeList::machines);
  machines.changes.push_back(machines.timeline.next(horizon));  // simulate() also draws one change beyond the horizon.
  Record record = world_.finish(horizon, machines.timeline.faults());
  look_at_services(world_.plan(), machines.changes, changes(ModeList::programs), changes(ModeList::exporters), record);
  machines.changes.pop_back();
  return record;
}

std::uint64_t History::events() const { return world_.events(); }

}  // namespace nines::world
