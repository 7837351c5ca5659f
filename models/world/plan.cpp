#include "models/world/plan.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "models/base/check.hpp"
#include "models/base/hash.hpp"
#include "models/world/in_sync/layout.hpp"
#include "models/world/starts.hpp"

namespace nines::world {

Quantiles Quantiles::fixed(Duration value) {
  Quantiles q;
  q.least_ = q.most_ = value;
  return q;
}

namespace {

constexpr double end_of_table = 1.0 - 1e-4;  // Beyond, the table ends at the law's truncation.

}  // namespace

Quantiles Quantiles::of(const Law& law) {
  if (law.kind == Law::Kind::fixed) return fixed(law.sample(0.5));
  Quantiles q;
  for (std::size_t i = 0; i <= steps; ++i) {
    const double u = std::min(end_of_table, std::max(1e-9, static_cast<double>(i) / steps));
    q.points_.push_back(count_ns(law.sample(u)));
  }
  if (law.maximum != Duration::max()) q.points_.back() = law.maximum.count();
  q.least_ = Duration{q.points_.front()};
  q.most_ = Duration{q.points_.back()};
  return q.least_ == q.most_ ? fixed(q.least_) : q;
}

Quantiles Quantiles::of(const topology::LinkLaw& law) {
  if (law.jitter_median <= 0ns || law.jitter_sigma <= 0) return fixed(law.minimum + law.jitter_median);
  const Duration room = law.maximum > law.minimum ? law.maximum - law.minimum : Duration::max();
  Quantiles q = of(Law::lognormal(law.jitter_median, law.jitter_sigma).truncated(0ns, room));
  for (std::int64_t& point : q.points_) point += law.minimum.count();
  q.least_ += law.minimum;
  q.most_ += law.minimum;
  return q;
}

Duration Quantiles::at(double u) const {
  if (points_.empty()) return least_;
  const double place = u * steps;
  const auto i = static_cast<std::size_t>(place);
  const double part = place - static_cast<double>(i);
  const std::int64_t low = points_[i], high = points_[std::min(i + 1, steps)];
  return Duration{low + static_cast<std::int64_t>(part * static_cast<double>(high - low))};
}

Duration Quantiles::at_bits(std::uint32_t bits) const {
  if (points_.empty()) return least_;
  constexpr std::uint32_t per_step = 65536 / steps;
  const std::size_t i = bits / per_step;
  const std::int64_t low = points_[i], high = points_[i + 1];
  return Duration{low + (high - low) * (2 * static_cast<std::int64_t>(bits % per_step) + 1) / (2 * per_step)};
}

namespace {

// Proposals come so far apart that an append's answer is back before the window could fill: then the log is a function of time.
void plan_load(const Plan& plan, const Cluster& cluster, GroupPlan& group) {
  if (cluster.load.appends_per_second <= 0) return;
  Duration slowest{0}, farthest{0}, flush{0};
  const std::int64_t batch = cluster.profile.append_batch_bytes;
  Duration no_sooner{0};  // What is more than a link takes is sent a batch at a time.
  for (const std::uint16_t index : group.links) {
    const Link& link = plan.links[index];
    slowest = std::max(slowest, link.delay.most() + link.transmission(batch));
    farthest = std::max(farthest, link.delay.most());
    const bool overloaded = cluster.load.appends_per_second * static_cast<double>(cluster.load.bytes) >= link.bytes_per_s;
    if (overloaded) no_sooner = std::max(no_sooner, link.transmission(batch) + 1ns);
  }
  for (const std::uint16_t f : group.flushes) flush = std::max(flush, plan.flushes[f].most());
  const int room = std::max(1, cluster.profile.append_window - 1);
  Duration least = (2 * slowest + flush) / room + 1ns;
  const Duration wanted = from_seconds(1.0 / cluster.load.appends_per_second);
  if (const int count = exchanges(cluster.profile); count > 1) {
    // So far apart that what one brings on is over before the next, as a calm group needs it; where links are narrow it may not suffice.
    const Duration apart = wanted + count * (2 * farthest + flush);
    const auto bytes =
        static_cast<std::int64_t>(cluster.load.appends_per_second * seconds(apart) * static_cast<double>(cluster.load.bytes)) + cluster.load.bytes;
    Duration takes{0};
    for (const std::uint16_t index : group.links) takes = std::max(takes, plan.links[index].transmission(bytes));
    least = std::max(least, count * (2 * (farthest + takes) + flush));
  }
  group.arrival_interval = std::max({wanted, least, flush + 1ns, cluster.load.together, no_sooner});  // Group commit: what comes within one flush goes together.
  const double entries = cluster.load.appends_per_second * seconds(group.arrival_interval);
  group.arrival_entries = std::max<std::uint32_t>(1, static_cast<std::uint32_t>(std::llround(entries)));
  // One proposal is one append: what exceeds a batch would follow right behind it and resets the same timers.
  group.arrival_bytes = std::min(cluster.load.bytes, batch / static_cast<std::int64_t>(group.arrival_entries));
  const double phase = to_unit(stream_key("arrivals", cluster.name, group.partition.value));
  group.arrival_phase = Duration{static_cast<std::int64_t>(phase * static_cast<double>(group.arrival_interval.count()))};
}

void plan_lineup(const Cluster& cluster, std::size_t partition, GroupPlan& group) {
  const std::vector<Replica>& voters = cluster.partitions[partition];
  const std::vector<BrokerId>& witnesses = cluster.members.witnesses;
  const std::size_t learners = cluster.members.learners.empty() ? 0 : cluster.members.learners[partition].size();
  group.first = {quorum::first_members(static_cast<int>(voters.size() + learners)), quorum::first_members(static_cast<int>(voters.size()))};
  group.top_priority = voters.front().priority;
  for (std::size_t m = 0; m < voters.size(); ++m) {
    group.top_priority = std::max(group.top_priority, voters[m].priority);
    if (std::find(witnesses.begin(), witnesses.end(), voters[m].broker) != witnesses.end()) group.witnesses.insert(m);
  }
  SIM_CHECK(group.first.voters - group.witnesses != 0, "a partition has only witnesses");
}

// The plan of the Raft groups keeps the whole plan's clusters, so that a fault of a cluster hits all of its brokers.
void plan_in_sync_clusters(Plan& plan) {
  const std::vector<Cluster>& clusters = plan.options.clusters;
  if (std::ranges::none_of(clusters, [](const Cluster& cluster) { return cluster.in_sync.has_value(); })) return;
  auto raft = std::make_shared<Plan>(in_sync::with_controllers_only(plan.options));
  raft->brokers_of = plan.brokers_of;
  raft->site = plan.site;
  plan.raft = std::move(raft);
  plan.twins = std::make_shared<const Twins>(twins_of(plan.options));
  std::uint32_t raft_groups = 0;
  for (std::size_t c = 0; c < clusters.size(); ++c) {
    const bool is_raft = !clusters[c].in_sync;
    plan.layouts.push_back(is_raft ? nullptr : std::make_shared<const in_sync::Layout>(plan.options, c));
    for (std::size_t p = 0; p < clusters[c].partitions.size(); ++p) plan.raft_groups.push_back(is_raft ? raft_groups++ : Plan::no_raft_group);
    if (!is_raft) ++raft_groups;
  }
}

}  // namespace

// Raft groups draw their own timeouts, so only partitions with in-sync replicas can be alike.
Twins twins_of(const Options& options) {
  Twins twins;
  for (std::size_t c = 0; c < options.clusters.size(); ++c) {
    const std::vector<std::uint32_t> kinds = options.clusters[c].in_sync ? in_sync::Layout(options, c).of_partition : std::vector<std::uint32_t>{};
    std::map<std::uint32_t, std::uint32_t> first_of_kind;
    for (std::size_t p = 0; p < options.clusters[c].partitions.size(); ++p) {
      const auto own = static_cast<std::uint32_t>(twins.first.size());
      twins.first.push_back(kinds.empty() ? own : first_of_kind.try_emplace(kinds[p], own).first->second);
    }
  }
  twins.copies.resize(twins.first.size());
  for (const std::uint32_t first : twins.first) ++twins.copies[first];
  return twins;
}

std::vector<BrokerId> brokers_in(const Cluster& cluster) {
  std::vector<BrokerId> all(cluster.controllers().begin(), cluster.controllers().end());
  for (std::size_t p = 0; p < cluster.partitions.size(); ++p)
    for (const Replica& replica : seats_of(cluster, p)) all.push_back(replica.broker);
  for (const std::vector<Replica>& replicas : cluster.offsets)
    for (const Replica& replica : replicas) all.push_back(replica.broker);
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

BrokersOf::BrokersOf(const Options& options)
    : broker(options.brokers.size()),
      node(options.topology.nodes.size()),
      rack(options.topology.racks.size()),
      zone(options.topology.zones.size()),
      region(options.topology.regions.size()),
      cluster(options.clusters.size()) {
  for (std::uint32_t b = 0; b < options.brokers.size(); ++b) {
    const NodeId on = options.brokers[b].node;
    const topology::Node& machine = options.topology.nodes[on.index()];
    all.push_back(b);
    broker[b].push_back(b);
    node[on.index()].push_back(b);
    if (machine.rack.exists()) rack[machine.rack.index()].push_back(b);
    zone[machine.zone.index()].push_back(b);
    region[options.topology.zones[machine.zone.index()].region.index()].push_back(b);
  }
  for (std::size_t c = 0; c < options.clusters.size(); ++c)
    for (const BrokerId one : brokers_in(options.clusters[c])) cluster[c].push_back(one.value);
}

const std::vector<std::uint32_t>& Plan::brokers_at(failure::Scope scope, std::uint32_t index) const {
  using failure::Scope;
  switch (scope) {
    case Scope::broker:
    case Scope::broker_pair: return brokers_of.broker[index];
    case Scope::node: return brokers_of.node[index];
    case Scope::rack: return brokers_of.rack[index];
    case Scope::zone:
    case Scope::zone_pair: return brokers_of.zone[index];
    case Scope::region:
    case Scope::region_pair: return brokers_of.region[index];
    case Scope::cluster: return brokers_of.cluster[index];
    case Scope::pool_in_zone: return brokers_of_pool_zone[index];
    case Scope::spot_in_region: return spot_brokers[index];
    case Scope::backbone: return brokers_of.all;
    case Scope::component:
    case Scope::external: SIM_CHECK(false, "what runs beside the brokers is no part of their world"); break;
  }
  return brokers_of.broker[index];
}

void Plan::throw_if_stopped() const {
  if (stopped && stopped()) throw Stopped{};
}

Plan::Plan(Options given) : options(std::move(given)), brokers_of(options), site(site_of(options)) {
  site.starts = start_table_of(options, site);
  brokers_of_pool_zone.resize(site.pool_zones.size());
  for (std::uint32_t b = 0; b < options.brokers.size(); ++b) brokers_of_pool_zone[site.node_pool_zone[options.brokers[b].node.index()]].push_back(b);
  spot_brokers = brokers_of.region;
  for (std::vector<std::uint32_t>& brokers : spot_brokers)
    std::erase_if(brokers, [&](std::uint32_t b) { return !options.topology.nodes[site.broker_node[b]].is_spot; });
  if (!options.services.capabilities.empty()) {
    std::vector<std::uint32_t> first{0};
    for (const Cluster& cluster : options.clusters) first.push_back(first.back() + static_cast<std::uint32_t>(cluster.partitions.size()));
    watch = std::make_shared<const services::Watch>(options.services, site, std::move(first), options.modes.size() + options.script.size());
  }
  std::map<std::pair<NodeId, NodeId>, std::uint16_t> known;  // Node pair to link.
  std::vector<topology::LinkLaw> laws;
  const auto link_index = [&](NodeId from, NodeId to) {
    const auto found = known.find({from, to});
    if (found != known.end()) return found->second;
    const topology::LinkLaw law = options.topology.link(from, to);
    auto same = std::find(laws.begin(), laws.end(), law);
    if (same == laws.end()) {
      laws.push_back(law);
      links.push_back(Link{Quantiles::of(law), law.loss, law.bandwidth_bytes_per_s});
      same = laws.end() - 1;
    }
    const auto index = static_cast<std::uint16_t>(same - laws.begin());
    known[{from, to}] = index;
    return index;
  };
  std::vector<Law> flush_laws;
  const auto flush_index = [&](const Law& law) {
    auto same = std::find(flush_laws.begin(), flush_laws.end(), law);
    if (same == flush_laws.end()) {
      flush_laws.push_back(law);
      flushes.push_back(Quantiles::of(law));
      same = flush_laws.end() - 1;
    }
    return static_cast<std::uint16_t>(same - flush_laws.begin());
  };
  groups_of_broker.resize(options.brokers.size());
  for (std::size_t c = 0; c < options.clusters.size(); ++c) {
    const Cluster& cluster = options.clusters[c];
    for (std::size_t p = 0; p < cluster.partitions.size(); ++p) {
      GroupPlan group;
      group.partition = PartitionId{groups.size()};
      group.cluster = static_cast<std::uint16_t>(c);
      group.key = stream_key("group", cluster.name, p);
      const std::vector<Replica> replicas = seats_of(cluster, p);
      SIM_CHECK(!cluster.partitions[p].empty() && replicas.size() <= raft::max_members, "a partition has between 1 and 15 replicas");
      group.members = static_cast<std::uint8_t>(replicas.size());
      plan_lineup(cluster, p, group);
      for (const Replica& replica : replicas) {
        group.brokers.push_back(replica.broker);
        group.priorities.push_back(replica.priority);
        group.flushes.push_back(flush_index(options.brokers[replica.broker.index()].flush));
        groups_of_broker[replica.broker.index()].push_back(static_cast<std::uint32_t>(groups.size()));
      }
      for (const Replica& from : replicas)
        for (const Replica& to : replicas)
          group.links.push_back(link_index(options.brokers[from.broker.index()].node, options.brokers[to.broker.index()].node));
      plan_load(*this, cluster, group);
      groups.push_back(std::move(group));
    }
  }
  plan_drift(*this);
  plan_in_sync_clusters(*this);
}

}  // namespace nines::world
