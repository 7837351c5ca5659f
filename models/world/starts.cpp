#include "models/world/starts.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "models/failure/standstill.hpp"
#include "models/topology/delay.hpp"

namespace nines::world {
namespace {

// Bytes a second that one replica receives.
struct TransferRates {
  double log = infinity, snapshot = infinity;
};

// After each chunk of a snapshot but the last, the leader waits for the answer. These waits add up, so late and lost packets count.
TransferRates rates_over(const topology::LinkLaw& link, const Cluster& cluster) {
  const double rate = cluster.start.costs.transfer_rate(2 * seconds(link.minimum + link.jitter_median), link.bandwidth_bytes_per_s);
  const std::int64_t chunk = cluster.profile.snapshots.chunk_bytes, waits = chunk > 0 ? (cluster.state_bytes - 1) / chunk : 0;
  if (waits <= 0) return {rate, rate};
  const auto state = static_cast<double>(cluster.state_bytes);
  const double round_trip_s = 2 * (topology::mean_delay_s(link) + topology::mean_stall_s(link.loss, resend_timeout, 1));
  return {rate, state / (state / rate + static_cast<double>(waits) * round_trip_s)};
}

// What a broker holds, and the rates from the most distant replica that may lead.
struct HeldReplicas {
  int count = 0;
  TransferRates rates;
};

std::map<std::uint32_t, HeldReplicas> replicas_by_broker(const Options& options, const Cluster& cluster) {
  std::map<std::uint32_t, HeldReplicas> held;
  std::map<std::pair<NodeId, NodeId>, TransferRates> rates;
  const auto rates_between = [&](NodeId from, NodeId to) {
    const auto [known, fresh] = rates.try_emplace({from, to});
    if (fresh) known->second = rates_over(options.topology.link(from, to), cluster);
    return known->second;
  };
  const auto add = [&](std::size_t partition, BrokerId to, HeldReplicas& own) {
    ++own.count;
    for (const Replica& from : cluster.partitions[partition]) {
      if (from.broker == to) continue;
      const TransferRates link = rates_between(options.brokers[from.broker.index()].node, options.brokers[to.index()].node);
      own.rates = {std::min(own.rates.log, link.log), std::min(own.rates.snapshot, link.snapshot)};
    }
  };
  std::map<std::uint32_t, HeldReplicas> later;
  for (std::size_t p = 0; p < cluster.partitions.size(); ++p) {
    for (const Replica& to : holders_of(cluster, p)) add(p, to.broker, held[to.broker.value]);
    if (p >= cluster.members.spares.size()) continue;
    for (const Replica& to : cluster.members.spares[p]) add(p, to.broker, later[to.broker.value]);
  }
  held.merge(later);  // A broker that holds nothing at first starts as if it held all that it may get.
  return held;
}

failure::StartSteps steps_for(const Cluster& cluster, const HeldReplicas& held) {
  const StartOptions& start = cluster.start;
  const auto time_for = [](double bytes, double bytes_per_s) { return bytes_per_s > 0 ? bytes / bytes_per_s : 0; };
  const double replicas = held.count, state = static_cast<double>(cluster.state_bytes), per_s = cluster.load.appends_per_second;
  failure::StartSteps steps{.open_s = time_for(replicas * state, start.costs.open_bytes_per_s) + replicas * start.scan_s,
                            .sealed_s = seconds(start.costs.sealed_for(failure::Effect::stop)),
                            .connect_s = seconds(start.costs.connect)};
  if (per_s <= 0) return steps;  // Nothing is written, so nothing is missed or replayed.
  // The replicas receive at the same time, and share the disk and the network.
  const double most_per_s = start.write_bytes_per_s > 0 ? start.write_bytes_per_s / replicas : infinity;
  steps.log_share = time_for(per_s * start.entry_bytes, std::min(held.rates.log, most_per_s)) + per_s * seconds(start.costs.transfer_entry);
  if (cluster.in_sync) steps.log_share = catch_up_share(steps.log_share);
  const raft::Snapshots& snapshots = cluster.profile.snapshots;
  if (cluster.in_sync || (snapshots.period <= 0ns && snapshots.entries == 0)) return steps;
  steps.period_s = snapshots.period > 0ns ? seconds(snapshots.period)
                                          : std::max(static_cast<double>(snapshots.entries) / per_s, seconds(start.costs.least_interval));
  steps.replay_s = steps.period_s * per_s * seconds(start.costs.replay) * (start.cores > 0 ? std::max(1.0, replicas / start.cores) : 1);
  if (start.costs.sends_missed) {
    steps.kept_s = infinity;
    return steps;
  }
  steps.kept_s = static_cast<double>(snapshots.prefer > 0 ? std::min(snapshots.keep, snapshots.prefer) : snapshots.keep) / per_s;
  steps.snapshot_s = time_for(state, std::min(held.rates.snapshot, most_per_s)) + time_for(state, start.costs.restore_bytes_per_s);
  return steps;
}

// A snapshot that never ends takes a year, which is the longest step of a start.
failure::StartSteps unless_overtaken(failure::StartSteps steps, const StartOptions& start) {
  if (start.can_be_overtaken && steps.is_overtaken()) steps.snapshot_s = seconds(year);
  return steps;
}

failure::StartSteps unless_killed(failure::StartSteps steps, const StartOptions& start) {
  if (start.probe_s > 0 && steps.open_s + steps.snapshot_s > start.probe_s) steps.snapshot_s = seconds(year);
  return steps;
}

bool starts_faster(const failure::StartSteps& a, const failure::StartSteps& b) {
  const auto longest = [](const failure::StartSteps& steps) {
    return std::pair(steps.until_joined_s() + steps.connect_s + steps.snapshot_s + steps.replay_s, steps.log_share);
  };
  return longest(a) < longest(b);
}

// Fills the entries of one scope. `steps` is by broker.
void add_start_entries(failure::Scope scope, const failure::Site& site, const std::vector<failure::StartSteps>& steps,
                       const failure::StartTable& table, std::vector<failure::StartTable::Entry>& entries) {
  entries.resize(failure::names_of(site, scope).size());
  std::vector<std::uint32_t> place(steps.size(), failure::Site::nowhere);
  for (std::uint32_t b = 0; b < steps.size(); ++b) {
    if (table.of_broker[b].empty()) continue;
    const failure::Element broker{failure::Scope::broker, b, 0};
    const failure::Element whole = scope == broker.scope ? broker : failure::enclosing(site, broker, scope);
    if (whole.scope != scope) continue;
    place[b] = whole.a;
    entries[whole.a].brokers.push_back(b);
    if (starts_faster(entries[whole.a].steps, steps[b])) entries[whole.a].steps = steps[b];
  }
  for (std::size_t p = 0; p < table.partitions.size(); ++p) {
    const std::vector<std::uint32_t>& brokers = table.partitions[p];
    for (const std::uint32_t b : brokers) {
      if (place[b] == failure::Site::nowhere) continue;
      const auto inside = std::count_if(brokers.begin(), brokers.end(), [&](std::uint32_t other) { return place[other] == place[b]; });
      if (brokers.size() - static_cast<std::size_t>(inside) < table.needed_in(p)) entries[place[b]].steps.takes_quorum = true;
    }
  }
}

failure::StartTable::Entries entries_of(const failure::Site& site, const std::vector<failure::StartSteps>& steps, const failure::StartTable& table) {
  failure::StartTable::Entries entries;
  using enum failure::Scope;
  for (const failure::Scope scope : {broker, node, pool_in_zone, spot_in_region, rack, zone, region, cluster})
    add_start_entries(scope, site, steps, table, entries[static_cast<std::size_t>(scope)]);
  return entries;
}

// `entries` are those after a crash. The log that a follower missed comes while it works on, and a short pause misses too little for a snapshot.
failure::StartTable::Entries only_snapshots(failure::StartTable::Entries entries) {
  for (std::vector<failure::StartTable::Entry>& of_scope : entries)
    for (failure::StartTable::Entry& entry : of_scope) {
      const failure::StartSteps& all = entry.steps;
      if (all.takes_quorum || all.period_s <= 0 || all.kept_s >= infinity) entry.brokers.clear();
      entry.steps = {.period_s = all.period_s, .kept_s = std::max(all.kept_s, seconds(failure::longest_pause)), .snapshot_s = all.snapshot_s};
    }
  return entries;
}

// `steps` are those after a crash, by broker.
std::optional<failure::StartTable::Seals> seals_of(const Options& options, const failure::Site& site, std::vector<failure::StartSteps> steps,
                                                   const failure::StartTable& table) {
  const auto sealed = std::find_if(options.clusters.begin(), options.clusters.end(), [](const Cluster& one) { return one.start.costs.is_sealed(); });
  if (sealed == options.clusters.end()) return std::nullopt;
  std::vector<failure::StartSteps> only_seals(steps.size());
  for (std::size_t b = 0; b < steps.size(); ++b) {
    if (steps[b].sealed_s <= 0) continue;
    only_seals[b].sealed_s = steps[b].sealed_s;
    steps[b].sealed_s = seconds(options.clusters[site.broker_cluster[b]].start.costs.sealed_for(failure::Effect::planned_stop));
  }
  std::vector<bool> waits(options.modes.size());
  std::transform(options.modes.begin(), options.modes.end(), waits.begin(), failure::waits_to_be_unsealed);
  return {{entries_of(site, steps, table), entries_of(site, only_seals, table), sealed->start.key_holders, std::move(waits)}};
}

}  // namespace

std::shared_ptr<const failure::StartTable> start_table_of(const Options& options, const failure::Site& site) {
  failure::StartTable table;
  table.of_broker.resize(options.brokers.size());
  std::vector<failure::StartSteps> steps(options.brokers.size());
  std::vector<failure::StartSteps> without_scans = steps, without_probes = steps;
  for (const Cluster& cluster : options.clusters) {
    if (!cluster.start.costs.is_added) continue;
    table.begins_with_snapshot = table.begins_with_snapshot || cluster.start.begins_with_snapshot;
    for (const auto& [broker, held] : replicas_by_broker(options, cluster)) {
      without_probes[broker] = unless_overtaken(steps_for(cluster, held), cluster.start);
      steps[broker] = without_scans[broker] = unless_killed(without_probes[broker], cluster.start);
      without_scans[broker].open_s -= held.count * cluster.start.scan_s;
    }
    const auto first = static_cast<std::uint32_t>(table.partitions.size());
    for (std::uint32_t p = 0; p < cluster.partitions.size(); ++p) {
      std::vector<std::uint32_t>& voters = table.partitions.emplace_back();
      for (const Replica& replica : cluster.partitions[p]) voters.push_back(replica.broker.value);
      table.writes.push_back(cluster.writes_to(cluster.partitions[p].front()));
      for (const Replica& replica : holders_of(cluster, p)) table.of_broker[replica.broker.index()].push_back(first + p);
    }
    for (std::uint32_t p = 0; p < cluster.members.spares.size(); ++p)
      for (const Replica& spare : cluster.members.spares[p])
        if (std::vector<std::uint32_t>& own = table.of_broker[spare.broker.index()]; own.empty()) own.push_back(first + p);
  }
  if (table.partitions.empty()) return nullptr;
  table.entries = entries_of(site, steps, table);
  if (without_scans != steps) table.clean = entries_of(site, without_scans, table);
  // A follower that was cut off or paused does not start again, so no probe waits for its snapshot.
  table.behind = only_snapshots(without_probes == steps ? table.entries : entries_of(site, without_probes, table));
  table.seals = seals_of(options, site, std::move(steps), table);
  return std::make_shared<const failure::StartTable>(std::move(table));
}

failure::StartSteps slowest_start(const Options& options, std::size_t cluster) {
  failure::StartSteps slowest;
  for (const auto& [broker, held] : replicas_by_broker(options, options.clusters[cluster]))
    slowest = std::max(slowest, steps_for(options.clusters[cluster], held), starts_faster);
  return slowest;
}

double slowest_transfer_rate(const Options& options, std::size_t cluster) {
  double rate = options.clusters[cluster].start.costs.transfer_bytes_per_s;
  for (const auto& [broker, held] : replicas_by_broker(options, options.clusters[cluster])) rate = std::min(rate, held.rates.snapshot);
  return rate;
}

}  // namespace nines::world
