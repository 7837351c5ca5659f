#include "sim/commands/incident/incident_changes.hpp"

#include <algorithm>
#include <optional>

#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_programs.hpp"
#include "sim/commands/incident/incident_slowdowns.hpp"

namespace nines::scenarios {
namespace {

using workload::Change;
using ChangeKind = workload::Change::Kind;
using What = world::BrokerChange::What;

class Translation {
 public:
  Translation(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record)
      : scenario_(scenario), incident_(incident), world_(world), record_(record), cluster_(scenario.clusters[incident.cluster]) {
    first_ = first_broker(scenario, incident.cluster);
    for (std::size_t c = 0; c < incident.cluster; ++c) first_partition_ += world.clusters[c].partitions.size();
  }

  // At the same instant, changes of brokers, links and disks come before changes of leaders.
  std::vector<Change> all() {
    brokers();
    scalings();
    links();
    add(slowdown_changes(world_, record_, first_, static_cast<std::uint16_t>(cluster_.brokers)));
    add(full_disk_changes(record_, first_, cluster_));
    add(program_changes(scenario_, incident_, world_, record_));
    members();
    for (std::size_t p = 0; p < world_.clusters[incident_.cluster].partitions.size(); ++p) leaders(p);
    const Instant end = Instant{} + record_.horizon;
    std::erase_if(changes_, [&](const Change& change) { return change.at >= end; });
    std::stable_sort(changes_.begin(), changes_.end(), [](const Change& a, const Change& b) { return a.at < b.at; });
    return std::move(changes_);
  }

 private:
  bool is_ours(BrokerId broker) const { return broker.index() >= first_ && broker.index() < first_ + static_cast<std::size_t>(cluster_.brokers); }
  std::uint16_t ours(BrokerId broker) const { return static_cast<std::uint16_t>(broker.index() - first_); }
  void add(Instant at, ChangeKind kind, std::size_t broker = 0, std::size_t to = 0, std::size_t partition = 0) {
    changes_.push_back({at, kind, static_cast<std::uint16_t>(broker), static_cast<std::uint16_t>(to), static_cast<std::uint16_t>(partition)});
  }
  void add(const std::vector<Change>& more) { changes_.insert(changes_.end(), more.begin(), more.end()); }

  void brokers() {
    for (const world::BrokerChange& change : record_.broker_changes) {
      if (!is_ours(change.broker)) continue;
      switch (change.what) {
        case What::stopped: add(change.at, change.closes ? ChangeKind::broker_stops : ChangeKind::broker_vanishes, ours(change.broker)); break;
        case What::started:
          add(change.at, ChangeKind::broker_returns, ours(change.broker));
          changes_.back().has_caught_up = world_.clusters[incident_.cluster].start.costs.is_added;
          break;
        case What::paused: add(change.at, ChangeKind::broker_pauses, ours(change.broker)); break;
        case What::resumed: add(change.at, ChangeKind::broker_resumes, ours(change.broker)); break;
      }
    }
  }

  // A connection needs both directions: without the way back, nothing is acknowledged.
  void links() {
    const auto n = static_cast<std::size_t>(cluster_.brokers);
    std::vector<std::uint8_t> passes(n * n, 1);
    for (const world::LinkChange& change : record_.link_changes) {
      if (!is_ours(change.from) || !is_ours(change.to)) continue;
      const std::size_t from = ours(change.from), to = ours(change.to);
      const auto both = [&] { return passes[from * n + to] != 0 && passes[to * n + from] != 0; };
      const bool before = both();
      passes[from * n + to] = change.passes ? 1 : 0;
      if (both() != before) add(change.at, before ? ChangeKind::link_cut : ChangeKind::link_heals, std::min(from, to), std::max(from, to));
    }
  }

  // A replica that people removed by force is down, so only its vote matters.
  void members() {
    const world::Membership& planned = world_.clusters[incident_.cluster].members;
    const bool only_votes = planned.learners.empty() && planned.spares.empty();
    const std::vector<MembersFrom> all = members_of(world_, incident_.cluster, record_);
    for (std::size_t i = 1; i < all.size(); ++i) {
      const MembersFrom &before = all[i - 1], &now = all[i];
      if (before.partition != now.partition) continue;
      for (const std::uint16_t broker : now.voters)
        if (!before.voters.contains(broker)) add(now.at, ChangeKind::replica_joins, broker, 0, now.partition);
      for (const std::uint16_t broker : now.learners)
        if (!before.learners.contains(broker) && !only_votes) add(now.at, ChangeKind::replica_learns, broker, 0, now.partition);
      for (const auto* some : {&before.voters, &before.learners})
        for (const std::uint16_t broker : *some) {
          if (now.voters.contains(broker) || (only_votes ? some != &before.voters : now.learners.contains(broker))) continue;
          add(now.at, only_votes ? ChangeKind::replica_removed : ChangeKind::replica_leaves, broker, 0, now.partition);
        }
    }
  }

  // Brokers take clients only from when a scaling has started them until one has emptied them.
  void scalings() {
    const std::vector<Scaling> all = scalings_of(world_, incident_.cluster, record_);
    if (all.empty()) return;
    const auto size_at = [&](Instant at) {
      int size = all.front().from;
      for (const Scaling& one : all) size = (one.to > one.from ? one.ready : one.done) <= at ? one.to : size;
      return size;
    };
    std::erase_if(changes_, [&](const Change& change) { return change.broker >= size_at(change.at); });
    for (int b = all.front().from; b < cluster_.brokers; ++b) add(Instant{}, ChangeKind::broker_stops, static_cast<std::size_t>(b));
    for (const Scaling& one : all) {
      for (int b = one.to; b < one.from; ++b) add(one.done, ChangeKind::broker_stops, static_cast<std::size_t>(b));
      for (auto b = static_cast<std::size_t>(one.from); b < static_cast<std::size_t>(one.to); ++b)
        if (!absence(BrokerId{first_ + b}, one.ready, one.ready)) add(one.ready, ChangeKind::broker_returns, b);
    }
  }

  struct Absence {
    Instant from;
    bool told;
  };
  // Returns since when the broker was absent, if it was absent at some time within [from, to].
  std::optional<Absence> absence(BrokerId broker, Instant from, Instant to) const {
    std::optional<Absence> gone;
    for (const world::BrokerChange& change : record_.broker_changes) {
      if (change.at > to) break;
      if (change.broker != broker) continue;
      if (change.what == What::stopped) gone = Absence{change.at, change.closes};
      if (change.what == What::started && change.at <= from) gone.reset();
    }
    return gone;
  }
  bool is_paused(BrokerId broker, Instant at) const {
    bool paused = false;
    for (const world::BrokerChange& change : record_.broker_changes)
      if (change.at <= at && change.broker == broker && (change.what == What::paused || change.what == What::resumed))
        paused = change.what == What::paused;
    return paused;
  }

  // Returns when other processes learn that the leader of an outage no longer leads. `never`: they learn it only from the next
  // leader.
  Instant given_up(BrokerId leader, const world::Outage& outage) const {
    const raft::Profile& profile = cluster_.profile;
    const Instant start = outage.start;
    const auto gone = absence(leader, start, outage.end);
    Instant missed = never;
    if (gone) missed = gone->told ? gone->from : profile.leader_gone_after > 0ns ? std::max(start, gone->from + profile.leader_gone_after) : never;
    if (gone && gone->from <= start) return missed;
    if (is_paused(leader, start)) return gone ? missed : profile.leader_gone_after > 0ns ? start + profile.leader_gone_after : never;
    // A leader of in-sync replicas never steps down by itself. It waits for a follower, and refuses writes if too few are left.
    if (!world_.clusters[incident_.cluster].writes.is_majority()) return outage.phase == world::Phase::quorum ? start : missed;
    // The simulation of commands takes a broker that runs with an empty disk for a working one.
    const auto damages = [&](const failure::ScriptedFault& fault) { return traits(failure::effect_of(fault, world_.modes)).damages_disks(); };
    const bool may_need_empty = outage.phase == world::Phase::quorum && std::any_of(incident_.script.begin(), incident_.script.end(), damages);
    if (profile.check_quorum.window <= 0ns) return may_need_empty ? start : missed;
    const Instant steps_down = start + profile.check_quorum.window;
    return gone && gone->from <= steps_down ? missed : steps_down;
  }

  void leaders(std::size_t p) {
    const PartitionId partition{first_partition_ + p};
    std::vector<world::Leadership> leads;
    for (const world::Leadership& lead : record_.leaderships)
      if (lead.partition == partition) leads.push_back(lead);
    std::vector<world::Outage> outages;
    for (const world::Outage& outage : record_.outages)
      if (outage.partition == partition) outages.push_back(outage);

    const auto& replicas = world_.clusters[incident_.cluster].partitions[p];
    const auto primary =
        std::max_element(replicas.begin(), replicas.end(), [](const world::Replica& a, const world::Replica& b) { return a.priority < b.priority; });
    BrokerId leader = primary->broker;  // When the simulation of commands begins, the replica with the highest priority leads.
    bool leads_on = true;
    std::size_t next = 0;
    const auto serve = [&](Instant at, BrokerId by) {
      if (leads_on && by == leader) return;
      add(at, ChangeKind::leader_serves, ours(by), 0, p);
      leader = by;
      leads_on = true;
    };
    const auto until = [&](Instant at) {  // Adds the leaders that took over while the partition was writable.
      for (; next < leads.size() && leads[next].from < at; ++next) serve(std::max(Instant{}, leads[next].from), leads[next].leader);
    };
    for (const world::Outage& outage : outages) {
      until(outage.start);
      // To clients that are locked out, the partition is as if it had no leader.
      const Instant lost = outage.phase == world::Phase::access ? outage.start : given_up(leader, outage);
      if (lost < outage.end) {
        add(lost, ChangeKind::leader_lost, 0, 0, p);
        leads_on = false;
      }
      if (outage.end >= Instant{} + record_.horizon) return;
      if (absence(leader, outage.start, outage.end)) leads_on = false;  // Even if nobody noticed, it must take office again after its start.
      BrokerId by = leader;
      for (; next < leads.size() && leads[next].from <= outage.end; ++next) by = leads[next].leader;
      serve(outage.end, by);
    }
    until(never);
  }

  const Scenario& scenario_;
  const Incident& incident_;
  const world::Options& world_;
  const world::Record& record_;
  const Cluster& cluster_;
  std::size_t first_ = 0, first_partition_ = 0;
  std::vector<Change> changes_;
};

}  // namespace

bool holds(const world::Options& world, const std::string& name, std::size_t broker) {
  const world::Broker& of = world.brokers[broker];
  const topology::Node& node = world.topology.nodes[of.node.index()];
  const topology::Zone& zone = world.topology.zones[node.zone.index()];
  if (name == of.name || name == of.name.substr(0, of.name.find('/')) || name == node.name || name == zone.name) return true;
  if (name == world.topology.regions[zone.region.index()].name || name == node.pool + '/' + zone.name) return true;
  if (node.is_spot && name == "spot/" + world.topology.regions[zone.region.index()].name) return true;
  return node.rack.exists() && name == world.topology.racks[node.rack.index()].name;
}

std::vector<workload::Change> changes_of(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record) {
  return Translation(scenario, incident, world, record).all();
}

}  // namespace nines::scenarios
