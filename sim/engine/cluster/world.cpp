#include "sim/engine/cluster/world.hpp"

#include <algorithm>
#include <utility>

#include "models/base/check.hpp"
#include "models/world/slowdown.hpp"
#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

using failure::Change;
using failure::Effect;
using failure::Element;
using failure::Scope;
using failure::Stage;

namespace {

std::shared_ptr<const Plan> plan_of_raft_groups(const std::shared_ptr<const Plan>& whole) {
  if (!whole->raft) return whole;
  if (!whole->stopped) return whole->raft;
  auto stoppable = std::make_shared<Plan>(*whole->raft);
  stoppable->stopped = whole->stopped;
  return stoppable;
}

// A group whose writes overlap cannot sleep. So elections leave out the random faults that slow the disk of one broker by far less than an
// election timeout. They start no election, and delay one that meets them by two writes.
bool spares_elections(const Plan& plan, const Change& change) {
  constexpr int far_less = 8;
  if (change.effect != Effect::slow_disk || change.element.scope != Scope::broker || change.mode >= plan.options.modes.size()) return false;
  const auto is_patient = [&](std::uint32_t g) { return far_less * change.extra_delay <= plan.profile(plan.groups[g]).election_timeout; };
  return std::ranges::all_of(plan.groups_of_broker[change.element.a], is_patient);
}

}  // namespace

World::World(std::shared_ptr<const Plan> plan, const Streams& streams, const std::vector<Change>& active)
    : whole_(std::move(plan)),
      plan_(plan_of_raft_groups(whole_)),
      streams_(streams),
      network_(plan_->options.topology.zones.size()),
      procedures_(plan_->options) {
  const Options& options = plan_->options;
  rack_cut_in_.resize(options.topology.racks.size());
  rack_cut_out_.resize(options.topology.racks.size());
  for (std::uint32_t b = 0; b < options.brokers.size(); ++b) {
    BrokerState broker;
    broker.node = options.brokers[b].node;
    const topology::Node& node = options.topology.nodes[broker.node.index()];
    broker.zone = node.zone;
    broker.rack = node.rack;
    brokers_.push_back(broker);
  }
  stamp_.resize(plan_->groups.size());
  std::vector<std::uint16_t> cause(brokers_.size(), no_mode);
  for (const Change& change : active) {
    mark(change);
    if (change.effect == Effect::cut_clients || change.effect == Effect::export_stop) continue;
    for (const std::uint32_t b : brokers_of(change.element.scope, change.element.a)) cause[b] = change.mode;
  }
  for (BrokerChange& change : broker_changes_) change.at = Instant{};
  if (options.keeps_links) note_links(Instant{});
  std::vector<Group> groups;
  groups.reserve(plan_->groups.size());
  for (const GroupPlan& group : plan_->groups) {
    std::uint16_t why = no_mode;
    for (const BrokerId broker : group.brokers) why = cause[broker.index()] != no_mode ? cause[broker.index()] : why;
    groups.emplace_back(*plan_, group, streams_, around(group), why, scratch());
  }
  groups_ = Groups(std::move(groups));
  Change why;
  why.mode = no_mode;
  for (const Change& change : active)
    if (why.mode == no_mode || traits(change.effect).disk == failure::DiskDamage::all) why = change;
  why.at = Instant{};
  in_sync_.start(*this, why.mode);
  Controls controls(*this);
  procedures_.observe(controls, why);
}

bool World::inside(BrokerId broker, Scope scope, std::uint32_t index) const {
  const std::vector<std::uint32_t>& brokers = brokers_of(scope, index);
  return std::binary_search(brokers.begin(), brokers.end(), broker.value);
}

bool World::places_pass(BrokerId from, BrokerId to) const {
  const BrokerState& a = brokers_[from.index()];
  const BrokerState& b = brokers_[to.index()];
  if (a.node == b.node) return true;
  if (a.cut_out > 0 || b.cut_in > 0 || !network_.reaches(a.zone, b.zone)) return false;
  if (a.rack != b.rack) {
    if (a.rack.exists() && rack_cut_out_[a.rack.index()] > 0) return false;
    if (b.rack.exists() && rack_cut_in_[b.rack.index()] > 0) return false;
  }
  return true;
}

bool World::passes(BrokerId from, BrokerId to) const {
  if (!places_pass(from, to)) return false;
  if (brokers_[from.index()].node == brokers_[to.index()].node) return true;
  for (const Change& cut : pair_cuts_) {
    const bool back = cut.stage == Stage::widen;
    if (from.value == (back ? cut.element.b : cut.element.a) && to.value == (back ? cut.element.a : cut.element.b)) return false;
  }
  return true;
}

// Delays add up, and a packet has to survive every degradation on its way.
Quality World::quality(BrokerId from, BrokerId to) const {
  Quality quality;
  double survives = 1;
  for (const Change& fault : degradations_) {
    const Element& e = fault.element;
    const auto end_at = [&](BrokerId broker) {
      return LinkEnd{inside(broker, e.scope, e.a), failure::is_pair(e.scope) && inside(broker, e.scope, e.b), region_of(plan_->options, broker).index()};
    };
    if (!passes_through(e.scope, end_at(from), end_at(to))) continue;
    quality.extra_delay += fault.extra_delay;
    survives *= 1 - fault.loss;
  }
  quality.loss = 1 - survives;
  return quality;
}

// Gateways run beside the brokers.
bool World::runs_gateway(ZoneId zone, std::uint16_t cluster) const {
  const std::vector<std::uint32_t>& brokers = plan_->brokers_of.zone[zone.index()];
  return std::any_of(brokers.begin(), brokers.end(),
                     [&](std::uint32_t b) { return brokers_[b].stopped == 0 && inside(BrokerId{b}, Scope::cluster, cluster); });
}

// Is some cluster without a gateway in a zone that reaches all others, both ways? Through such a one all clients reach every member.
bool World::clients_may_miss() const {
  if (network_.whole()) return false;
  for (std::uint16_t cluster = 0; cluster < plan_->options.clusters.size(); ++cluster) {
    std::uint32_t zone = 0;
    while (zone < network_.zones() && !(network_.whole(ZoneId{zone}) && runs_gateway(ZoneId{zone}, cluster))) ++zone;
    if (zone == network_.zones()) return true;
  }
  return false;
}

// Per zone: whom its clients reach; empty where all reach everybody. A client asks a gateway in a zone it reaches, which must reach the member both ways.
std::vector<Members> World::clients_around(const GroupPlan& group) const {
  std::vector<ZoneId> gateways;
  for (std::uint32_t z = 0; z < network_.zones(); ++z) {
    if (!runs_gateway(ZoneId{z}, group.cluster)) continue;
    if (network_.whole(ZoneId{z})) return {};
    gateways.emplace_back(z);
  }
  std::vector<Members> clients(network_.zones());
  MemberSet least = all_of(group.members);
  for (std::uint32_t z = 0; z < clients.size(); ++z) {
    for (const ZoneId gateway : gateways) {
      if (!network_.connected(ZoneId{z}, gateway)) continue;
      for (raft::Member m = 0; m < group.members; ++m)
        if (network_.connected(gateway, brokers_[group.brokers[m].index()].zone)) clients[z] = clients[z] | only(m);
    }
    least &= clients[z];
  }
  return least == all_of(group.members) ? std::vector<Members>{} : clients;
}

void World::disks_around(const GroupPlan& group, Around& around) const {
  const bool delayed = plan_->profile(group).flush.delay > 0ns;
  for (raft::Member m = 0; m < group.members; ++m) {
    const BrokerState& broker = brokers_[group.brokers[m].index()];
    if (broker.lost) around.lost = around.lost | only(m);
    if (broker.corrupt && plan_->options.clusters[group.cluster].damaged_log != DamagedLog::intact) around.corrupt = around.corrupt | only(m);
    if (delayed && broker.dark > 0) around.dark = around.dark | only(m);
    if (broker.hung > 0) around.hung = around.hung | only(m);
  }
  if (disk_faults_ == 0) return;
  const auto slow = [&](BrokerId b) { return brokers_[b.index()].slow_disk; };
  if (std::none_of(group.brokers.begin(), group.brokers.end(), [&](BrokerId b) { return slow(b) > 0ns; })) return;
  for (const BrokerId b : group.brokers) around.slow_disks.push_back(slow(b));
}

Around World::around(const GroupPlan& group) const {
  Around around;
  const MemberSet everybody = all_of(group.members);
  for (raft::Member m = 0; m < group.members; ++m) {
    const BrokerState& broker = brokers_[group.brokers[m].index()];
    if (broker.stopped == 0) {
      around.alive = around.alive | only(m);
      if (broker.paused > 0) around.paused = around.paused | only(m);
    } else if (broker.dark == 0 && plan_->profile(group).short_wait.after_close) {
      around.closed = around.closed | only(m);
    }
    around.reaches[m] = everybody;
  }
  disks_around(group, around);
  if (cuts_ > 0) {
    for (raft::Member from = 0; from < group.members; ++from)
      for (raft::Member to = 0; to < group.members; ++to)
        if (!passes(group.brokers[from], group.brokers[to])) around.reaches[from] = around.reaches[from] - only(to);
    if (!network_.whole()) around.clients = clients_around(group);
  }
  if (!degradations_.empty()) {
    bool degraded = false;
    for (const BrokerId from : group.brokers)
      for (const BrokerId to : group.brokers) {
        around.quality.push_back(from == to ? Quality{} : quality(from, to));
        degraded = degraded || around.quality.back() != Quality{};
      }
    if (!degraded) around.quality.clear();
  }
  return around;
}

void World::cut_zones(ZoneId from, ZoneId to, int sign) {
  if (from == to) return;
  sign > 0 ? network_.cut(from, to) : network_.heal(from, to);
}

void World::cut(const Element& element, Way way, int sign) {
  cuts_ = static_cast<std::size_t>(static_cast<std::int64_t>(cuts_) + sign);
  const auto change_counter = [&](std::uint16_t& counter) { counter = static_cast<std::uint16_t>(counter + sign); };
  const auto zones = plan_->options.topology.zones.size();
  const auto in_region = [&](std::size_t zone, std::uint32_t region) { return plan_->options.topology.zones[zone].region.value == region; };
  switch (element.scope) {
    case Scope::broker:
    case Scope::node:
      for (const std::uint32_t b : brokers_of(element.scope, element.a)) change_counter(way == Way::out ? brokers_[b].cut_out : brokers_[b].cut_in);
      return;
    case Scope::rack: return change_counter(way == Way::out ? rack_cut_out_[element.a] : rack_cut_in_[element.a]);
    case Scope::zone:
      for (std::size_t z = 0; z < zones; ++z)
        way == Way::out ? cut_zones(ZoneId{element.a}, ZoneId{z}, sign) : cut_zones(ZoneId{z}, ZoneId{element.a}, sign);
      return;
    case Scope::region:
    case Scope::region_pair:
      for (std::size_t inner = 0; inner < zones; ++inner) {
        if (!in_region(inner, element.a)) continue;
        for (std::size_t outer = 0; outer < zones; ++outer) {
          const bool other = element.scope == Scope::region ? !in_region(outer, element.a) : in_region(outer, element.b);
          if (other) way == Way::out ? cut_zones(ZoneId{inner}, ZoneId{outer}, sign) : cut_zones(ZoneId{outer}, ZoneId{inner}, sign);
        }
      }
      return;
    case Scope::backbone:
      for (std::size_t first = 0; first < zones; ++first)
        for (std::size_t second = first + 1; second < zones; ++second)
          if (!in_region(first, plan_->options.topology.zones[second].region.value))
            way == Way::out ? cut_zones(ZoneId{first}, ZoneId{second}, sign) : cut_zones(ZoneId{second}, ZoneId{first}, sign);
      return;
    case Scope::zone_pair:
      return way == Way::out ? cut_zones(ZoneId{element.a}, ZoneId{element.b}, sign) : cut_zones(ZoneId{element.b}, ZoneId{element.a}, sign);
    case Scope::broker_pair: {
      Change entry;
      entry.element = element;
      entry.stage = way == Way::out ? Stage::begin : Stage::widen;
      if (sign > 0) return pair_cuts_.push_back(entry);
      const auto found =
          std::find_if(pair_cuts_.begin(), pair_cuts_.end(), [&](const Change& c) { return c.element == element && c.stage == entry.stage; });
      SIM_CHECK(found != pair_cuts_.end(), "a pair is healed that nobody cut");
      pair_cuts_.erase(found);
      return;
    }
    case Scope::cluster: SIM_CHECK(false, "a cluster cannot be cut from itself"); break;
    case Scope::spot_in_region:
    case Scope::pool_in_zone: SIM_CHECK(false, "a pool's nodes have no link of their own to the rest of their zone"); break;
    case Scope::component:
    case Scope::external: SIM_CHECK(false, "what runs beside the brokers is no part of their world");
  }
}

void World::stop(const Change& change, int sign) {
  const bool machine = failure::stops_machines(change.element.scope, change.effect);
  const failure::DiskDamage damage = traits(change.effect).disk;
  for (const std::uint32_t b : brokers_of(change.element.scope, change.element.a)) {
    if (sign > 0 && traits(change.effect).planned && in_sync_.postpone_stop(b, change.at)) continue;
    BrokerState& broker = brokers_[b];
    broker.stopped = static_cast<std::uint16_t>(broker.stopped + sign);
    if (broker.stopped == (sign > 0 ? 1 : 0))
      broker_changes_.push_back({change.at, BrokerId{b}, sign > 0 ? BrokerChange::What::stopped : BrokerChange::What::started, !machine});
    if (machine) broker.dark = static_cast<std::uint16_t>(broker.dark + sign);
    broker.lost = broker.stopped > 0 && (broker.lost || damage == failure::DiskDamage::all);
    broker.corrupt = broker.stopped > 0 && (broker.corrupt || damage == failure::DiskDamage::end_of_log);
  }
}

void World::note(Instant at, std::uint32_t broker, BrokerChange::What what) { broker_changes_.push_back({at, BrokerId{broker}, what}); }

void World::note_links(Instant at) {
  const std::size_t n = brokers_.size();
  if (passing_.empty()) passing_.assign(n * n, 1);
  for (std::size_t from = 0; from < n; ++from) {
    for (std::size_t to = 0; to < n; ++to) {
      const bool now = passes(BrokerId{from}, BrokerId{to});
      if (now == (passing_[from * n + to] != 0)) continue;
      passing_[from * n + to] = now ? 1 : 0;
      link_changes_.push_back({at, BrokerId{from}, BrokerId{to}, now});
    }
  }
}

void World::mark(const Change& change) {
  const int sign = change.stage == Stage::end ? -1 : 1;
  const auto same = [&](const Change& other) { return other.element == change.element && other.mode == change.mode; };
  if (traits(change.effect).slows || traits(change.effect).of_disks || change.effect == Effect::no_space) note_slowdown(*plan_, change, slowdowns_);
  if (spares_elections(*plan_, change)) return;
  switch (change.effect) {
    case Effect::stop:
    case Effect::planned_stop:
    case Effect::stop_empty:
    case Effect::planned_empty:
    case Effect::replace:
    case Effect::corrupt: return stop(change, sign);
    case Effect::pause:
      for (const std::uint32_t b : brokers_of(change.element.scope, change.element.a)) {
        brokers_[b].paused = static_cast<std::uint16_t>(brokers_[b].paused + sign);
        if (brokers_[b].paused == (sign > 0 ? 1 : 0)) note(change.at, b, sign > 0 ? BrokerChange::What::paused : BrokerChange::What::resumed);
      }
      return;
    case Effect::cut:
      cut(change.element, Way::out, sign);
      cut(change.element, Way::in, sign);
      return;
    case Effect::cut_clients: return entrances_.apply(*plan_, change);
    case Effect::slow_cpu:  // Only commands notice this and the next.
    case Effect::no_space:
    case Effect::export_stop:
    case Effect::full_disk: return;  // See full_disks.hpp.
    case Effect::cut_one_way: return cut(change.element, Way::out, sign);
    case Effect::cut_out:
      if (change.stage == Stage::widen) {
        widened_.push_back(change);
        return cut(change.element, Way::in, 1);
      }
      if (change.stage == Stage::end) {
        if (const auto wide = std::find_if(widened_.begin(), widened_.end(), same); wide != widened_.end()) {
          widened_.erase(wide);
          cut(change.element, Way::in, -1);
        }
      }
      return cut(change.element, Way::out, sign);
    case Effect::slow:
    case Effect::lossy:
      if (sign > 0) return degradations_.push_back(change);
      degradations_.erase(std::find_if(degradations_.begin(), degradations_.end(), same));
      return;
    case Effect::slow_disk:
    case Effect::hung_disk:
      disk_faults_ = static_cast<std::size_t>(static_cast<std::int64_t>(disk_faults_) + sign);
      for (const std::uint32_t b : brokers_of(change.element.scope, change.element.a)) {
        if (change.effect == Effect::hung_disk) brokers_[b].hung = static_cast<std::uint16_t>(brokers_[b].hung + sign);
        if (change.effect == Effect::slow_disk) brokers_[b].slow_disk += sign * change.extra_delay;
      }
      return;
  }
}

void World::touch(const std::vector<std::uint32_t>& brokers) {
  for (const std::uint32_t b : brokers) {
    for (const std::uint32_t g : plan_->groups_of_broker[b]) {
      if (stamp_[g] == stamps_) continue;
      stamp_[g] = stamps_;
      touched_.push_back(g);
    }
  }
}

void World::apply(const Change& change) {
  if (change.effect == Effect::export_stop) return;
  operate_before(change.at);
  if (may_defer_) defer_unless(traits(change.effect).damages_disks() || procedures_.has_recoveries());
  if (change.stage == Stage::end && traits(change.effect).planned) in_sync_.cut_stops_short(*this, change);
  take_effect(change);
  if (change.stage == Stage::announce || change.effect == Effect::cut_clients) return;
  Controls controls(*this);
  procedures_.observe(controls, change);
}

Instant World::next_action() const { return std::min(procedures_.due(), in_sync_.stop_due()); }

void World::operate_before(Instant t) {
  Controls controls(*this);
  for (Instant at = next_action(); at < t; at = next_action()) {
    if (at == in_sync_.stop_due())
      in_sync_.step_stop(*this);
    else
      procedures_.act(controls, at);
  }
}

void World::take_effect(const Change& change) {
  in_sync_.run_until(*this, change.at);
  change_groups(change);
  in_sync_.change(*this, change);
}

void World::change_groups(const Change& change) {
  faults_seen_.add(change.at);
  faults_seen_.add(static_cast<std::uint64_t>(change.mode) << 32 | static_cast<std::uint64_t>(change.stage) << 24 | change.element.a);
  touched_.clear();
  if (++stamps_ % 64 == 0) plan_->throw_if_stopped();  // Deferred faults cause no events.
  if (change.effect == Effect::cut_clients) return mark(change);
  const Element& element = change.element;
  touch(brokers_of(element.scope, element.a));
  if (change.stage == Stage::announce) {
    for (const std::uint32_t g : touched_) {
      const GroupPlan& group = plan_->groups[g];
      if (!plan_->profile(group).transfer_on_stop) continue;
      if (!waiting_.empty()) catch_up(g);
      for (raft::Member m = 0; m < group.members; ++m)
        if (inside(group.brokers[m], element.scope, element.a)) groups_.edit(g).hand_over(*plan_, change.at, m, change.mode, scratch());
    }
    return;
  }
  if (failure::is_pair(element.scope)) touch(brokers_of(element.scope, element.b));
  const bool missed = cuts_ > 0 && clients_may_miss();
  mark(change);
  if (plan_->options.keeps_links) note_links(change.at);
  // Then what stops or is cut anywhere may have been somebody's only way to a gateway.
  const auto bars_ways = [&] { return !traits(change.effect).pauses && !traits(change.effect).slows; };
  if (touched_.size() < groups_.size() && bars_ways() && (missed || clients_may_miss()))
    for (std::uint32_t g = 0; g < groups_.size(); ++g)
      if (stamp_[g] != stamps_) touched_.push_back(g);
  for (const std::uint32_t g : touched_) {
    surround(g, change.at, around(plan_->groups[g]), change.mode);
  }
}

void World::surround(std::uint32_t group, Instant at, Around next, std::uint16_t mode) {
  if (waiting_.empty()) {
    if (!groups_[group].surrounded_by(next)) groups_.edit(group).change(*plan_, at, next, mode, scratch());
    return;
  }
  std::vector<Waiting>& waiting = waiting_[group];
  if (!waiting.empty() && waiting.back().next == next) return;
  groups_.edit(group);  // Its marks no longer hold.
  waiting.push_back({at, mode, std::move(next), false});
  if (waiting.size() == together) catch_up(group);
}

void World::rebalance(std::uint32_t group, Instant at) {
  if ((waiting_.empty() || waiting_[group].empty()) && groups_[group].is_balanced(*plan_)) return groups_.mark_balanced(group);
  if (waiting_.empty()) return groups_.edit(group).rebalance(*plan_, at, scratch());
  waiting_[group].push_back({at, no_mode, around(plan_->groups[group]), true});
  if (waiting_[group].size() >= together) catch_up(group);
}

void World::defer_changes() {
  constexpr std::size_t fit_a_cache = 300;  // About 2 MB.
  may_defer_ = groups_.size() > fit_a_cache;
  if (may_defer_) defer_unless(procedures_.has_recoveries());
}

void World::defer_unless(bool groups_are_read) {
  for (std::uint32_t g = 0; g < waiting_.size() && groups_are_read; ++g) catch_up(g);
  waiting_.resize(groups_are_read ? 0 : groups_.size());
}

void World::catch_up(std::uint32_t group) {
  for (const Waiting& change : waiting_[group]) {
    if (change.rebalances) groups_.edit(group).rebalance(*plan_, change.at, scratch());
    if (!groups_[group].surrounded_by(change.next)) groups_.edit(group).change(*plan_, change.at, change.next, change.mode, scratch());
  }
  waiting_[group].clear();
}

void World::advance(Instant t) {
  operate_before(t);
  in_sync_.run_until(*this, t);
  for (std::uint32_t g = 0; g < groups_.size(); ++g) {
    if (!waiting_.empty()) catch_up(g);
    groups_.edit(g).advance(*plan_, t, scratch());
  }
}

void World::follow(Instant t) {
  operate_before(t);
  in_sync_.run_until(*this, t);
  for (std::uint32_t g = 0; g < groups_.size(); ++g) {
    if (!waiting_.empty()) catch_up(g);
    if (!groups_.rests(g)) groups_.edit(g).follow(*plan_, t, scratch());
  }
}

std::size_t World::bytes() const {
  std::size_t sum = sizeof(*this) + brokers_.size() * sizeof(BrokerState) + passing_.size();
  for (const Group& group : groups_) sum += group.bytes();
  return sum;
}

std::uint64_t World::events() const {
  std::uint64_t sum = in_sync_.events();
  for (const Group& group : groups_) sum += group.events();
  return sum;
}

std::uint64_t World::digest() const {
  Hash hash;
  for (const Group& group : groups_) hash.add(group.digest());
  return hash.value();
}

}  // namespace nines::world
