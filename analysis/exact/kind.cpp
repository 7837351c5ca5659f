#include "analysis/exact/kind.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/exact/content.hpp"
#include "analysis/exact/rates.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

class WorldContent : public Content<WorldContent> {
 public:
  using Content::put;

  void put(const topology::Region& region) {
    const auto& [name] = region;
    add(name);
  }
  void put(const topology::Zone& zone) {
    const auto& [name, region] = zone;
    add(name, region);
  }
  void put(const topology::Rack& rack) {
    const auto& [name, zone] = rack;
    add(name, zone);
  }
  void put(const topology::Node& node) {
    const auto& [name, zone, rack, pool, is_spot] = node;
    add(name, zone, rack, pool, is_spot);
  }
  void put(const topology::LinkBetween& between) {
    const auto& [from, to, law] = between;
    add(from, to, law);
  }
  void put(const topology::Topology& topology) {
    const auto& [regions, zones, racks, nodes, same_node, same_zone, same_region, other_region, between, has_own_sites] = topology;
    add(regions, zones, racks, nodes, same_node, same_zone, same_region, other_region, between);
    if (has_own_sites) add(has_own_sites);
  }
  void put(const world::Broker& broker) {
    const auto& [name, node, flush] = broker;
    add(name, node, flush);
  }
  void put(const world::Replica& replica) {
    const auto& [broker, priority, topic] = replica;
    add(broker, priority);
    if (topic > 0) add(topic);
  }
  void put(const world::TopicRules& rules) {
    const auto& [min_replicas, unclean_election, retention, weight] = rules;
    add(min_replicas, unclean_election, retention);
    if (weight != 1) add(weight);
  }
  void put(const world::NamedTopic& topic) {
    const auto& [name, first, partitions] = topic;
    add(name, first, partitions);
  }
  void put(const world::Load& load) {
    const auto& [appends_per_second, bytes, together] = load;
    add(appends_per_second, bytes, together);
  }
  void put(const raft::CheckQuorum& check) {
    const auto& [window, interval] = check;
    add(window, interval);
  }
  void put(const raft::Flush& flush) {
    const auto& [follower_before_ack, leader_before_commit, delay] = flush;
    add(follower_before_ack, leader_before_commit, delay);
  }
  void put(const raft::Snapshots& snapshots) {
    const auto& [period, entries, keep, prefer, on_demand, chunk_bytes, timeout] = snapshots;
    add(period, entries, keep, prefer, on_demand, chunk_bytes, timeout);
  }
  void put(const raft::Profile& profile) {
    const auto& [name, heartbeat, heartbeat_only_when_idle, election_timeout, election_timeout_max, timeout_law, redraw, tick, priority_election, pre_vote,
                 pre_vote_timeout, leader_grants_pre_votes, vote_lease, trust, answers_stale_votes, answers_stale_leaders, check_quorum, vote_timeout_min,
                 vote_timeout_max, vote_attempts, candidate_yields, append_window, append_batch_bytes, probe_after_election, heartbeat_checks_log,
                 match_may_fall, announce_commit, replication, transfer_on_stop, transfer_timeout, rebalance, membership, configuration_counts,
                 snapshots, reads, lease, quiesce_after, hung_disk_stops_heartbeats, leader_gone_after, flush, after_pause, gateway, client_timeout,
                 services_start, link_heartbeat, detector, short_wait, after_refusal, stale_leader_resets_timer, reconnect_after] = profile;
    add(name, heartbeat, heartbeat_only_when_idle, election_timeout, election_timeout_max, timeout_law, redraw, tick, priority_election, pre_vote);
    add(pre_vote_timeout, leader_grants_pre_votes, vote_lease, trust, answers_stale_votes, answers_stale_leaders, check_quorum, vote_timeout_min);
    add(vote_timeout_max, vote_attempts, candidate_yields, append_window, append_batch_bytes, probe_after_election, heartbeat_checks_log);
    add(match_may_fall, announce_commit, replication, transfer_on_stop, transfer_timeout, rebalance, membership, configuration_counts, snapshots);
    add(reads, lease, quiesce_after, hung_disk_stops_heartbeats, leader_gone_after, flush, after_pause, gateway, client_timeout, services_start, link_heartbeat);
    add(detector.interval, detector.silence, short_wait.min, short_wait.max, short_wait.after_close, short_wait.after_start);
    add(after_refusal, stale_leader_resets_timer, reconnect_after);
  }
  void put(const world::StartOptions& start) {
    const auto& [costs, entry_bytes, cores, write_bytes_per_s, begins_with_snapshot, key_holders, scan_s, readiness, probe_s, can_be_overtaken] = start;
    const auto& [is_added, process, open, replay, transfer, window, restore, keeps_log, least_interval, unseal, call_out, sends_missed, connect,
                 transfer_entry] = costs;
    add(is_added, process, open, replay, transfer, window, restore, keeps_log, least_interval, sends_missed, connect, transfer_entry);
    if (is_added) add(entry_bytes, cores, write_bytes_per_s, begins_with_snapshot);
    if (probe_s > 0 || can_be_overtaken) add(probe_s, can_be_overtaken);
    if (costs.is_sealed()) add(unseal, call_out, key_holders);
    if (scan_s > 0) add(scan_s);
    if (readiness.delay != failure::readiness_delay || readiness.when != failure::Readiness::When::joined) add(readiness.delay, readiness.when);
  }
  void put(const world::Membership& members) {
    const auto& [learners, spares, witnesses, healing, least_voters, most_learners, joins_as_voter, checks_health, keeps_data, replaces_empty,
                 log_copy, accepts] = members;
    const auto& [replaces_after, removes_after, shift, promotes, copies, by_zones, stable, rejoining] = healing;
    add(learners, spares, witnesses, least_voters, most_learners, joins_as_voter, checks_health, keeps_data, replaces_empty, log_copy);
    add(replaces_after, removes_after, shift, promotes, copies, by_zones, stable, rejoining);
    add(accepts.add_absent, accepts.promote_absent, accepts.remove_needed);
  }
  void put(const world::Rejoining& steps) {
    const auto& [takes, shift, is_by_people] = steps;
    add(takes, shift, is_by_people);
  }
  void put(const world::MemberStep& step) {
    const auto& [at, cluster, what, broker, from, to, placement] = step;
    add(at, cluster, what, broker, from, to, placement);
  }
  void put(const world::MemberStep::Place& place) {
    const auto& [broker, priority] = place;
    add(broker, priority);
  }
  void put(const world::MemberReplacement& steps) {
    const auto& [cluster, by, shift, takes, copy] = steps;
    add(cluster, by, shift, takes, copy);
  }
  void put(const world::InSync& in_sync) {
    const auto& [rules, controllers, retention, refill, named_topics] = in_sync;
    const auto& [acks, min_replicas, unclean_election, eligible_leaders, heartbeat, session, lag, balances_every, writeback, handover, admission,
                 rejoin, fetch_backoff, stop_timeout, consumer_timeout, metadata_age, group_session] = rules;
    add(acks, min_replicas, unclean_election, eligible_leaders, heartbeat, session, lag, balances_every, writeback, handover, admission, rejoin,
        fetch_backoff, stop_timeout, consumer_timeout, metadata_age, group_session);
    add(controllers, retention, refill);
    if (!named_topics.empty()) add(named_topics);
  }
  void put(const world::Cluster& cluster) {
    const auto& [name, profile, load, state_bytes, partitions, rebalancing, start, members, writes, in_sync, topics, offsets, damaged_log] = cluster;
    add(name, profile, load, state_bytes, partitions, rebalancing.after_work, rebalancing.every, start, members);
    if (in_sync || writes != quorum::WriteRule{}) add(writes.least, writes.waits_for_all, in_sync);
    if (!topics.empty() || !offsets.empty()) add(topics, offsets);
    if (damaged_log) add(*damaged_log);
  }
  void put(const world::RegionFailover& failover) {
    const auto& [cluster, shift, detection, decision, reroute, removal, redeploy, restore] = failover;
    add(cluster, shift, detection, decision, reroute, removal, redeploy, restore);
  }
  void put(const world::BackupRestore& restore) {
    const auto& [cluster, shift, every, takes, detection, decision, download, start, is_lost_with_region, standby, history, has_backups, kept, noticed] = restore;
    add(cluster, shift, every, takes, detection, decision, download, start, is_lost_with_region, standby.has_value(), history, has_backups);
    if (has_backups && !world::undoes_mistakes(restore)) add(kept, noticed);
    if (standby) add(standby->behind.value_or(Duration{-1}), standby->start);
  }
  void put(const world::LastReplica& steps) {
    const auto& [cluster, shift, detection, decision, force, is_improvised] = steps;
    add(cluster, shift, detection, decision, force, is_improvised);
  }
  void put(const failure::Shift& shift) {
    const auto& [days, from_hour, to_hour, first_day] = shift;
    add(days, 24 * first_day + from_hour, to_hour);
  }
  void put(const failure::Parts& parts) {
    const auto& [spares, delivery] = parts;
    add(spares, delivery);
  }
  void put(const failure::Repair& repair) {
    const auto& [people, shift, crew, crews, parts] = repair;
    add(people, shift, crew, crews, parts);
  }
  void put(const failure::Escalation& escalation) {
    const auto& [to, probability, range] = escalation;
    static_cast<void>(range);  // A bound.
    add(to, probability);
  }
  void put(const failure::Mode& mode) {
    const auto& [name, scope, pools, components, effect, up_time, duration, rate_per_year, duration_factor, escalation, repair, extra_delay, loss,
                 most_unavailable, within, recorded, source, evidence, rollout, replacement, deletes, is_duration_assumed, kind, ends] = mode;
    static_cast<void>(ends);           // The effect already says whether data are lost.
    static_cast<void>(rate_per_year);  // Bounds and words of the catalogue's.
    static_cast<void>(duration_factor);
    static_cast<void>(source);
    static_cast<void>(evidence);
    static_cast<void>(within);  // Who is not, has no such mode.
    add(name, scope, pools, components, effect, up_time, duration, escalation, repair, extra_delay, loss, most_unavailable, recorded);
    if (rollout || replacement) add(rollout, replacement);
    if (deletes) add(deletes);
    if (kind) add(*kind == failure::FaultKind::systemic);
  }
  void put(const failure::Rollout& rollout) {
    const auto& [by, wait_for, pause] = rollout;
    add(by, wait_for, pause);
  }
  void put(const failure::Replacement& steps) {
    const auto& [eviction, detach, spares, machine, attach, shortages_per_s, shortage] = steps;
    add(eviction, detach, spares, machine, attach, shortages_per_s, shortage);
  }
  void put(const failure::ScriptedFault& fault) {
    const auto& [at, mode, on, duration, most_unavailable, extra_delay, loss, is_of_full_disk] = fault;
    add(at, mode, on, duration, most_unavailable);
    if (extra_delay > 0ns || loss > 0 || is_of_full_disk) add(extra_delay, loss, is_of_full_disk);
  }
  void put(const services::Process& process) {
    const auto& [name, component, node, others, after_loss, after_drain, writer] = process;
    add(name, component, node, others, after_loss, after_drain);
    if (!writer) return;
    add(writer->zone, writer->region, writer->cut_links.size());
    for (const failure::Element& link : writer->cut_links) add(link.scope, link.a, link.b);
    for (const auto& failover : {writer->from_zone, writer->from_region}) {
      add(failover.has_value());
      if (failover) add(failover->by, failover->takes);
    }
  }
  void put(const services::Expression& expression) {
    const auto& [kind, index, k, parts, grace, fades] = expression;
    add(kind, index, k, parts, grace, fades);
  }
  void put(const services::Component& component) {
    const auto& [name, processes, brokers, needed, needs, region, storages, is_group, waits_for_disks, start_needs] = component;
    add(name, processes, brokers, needed, needs, region.value_or(RegionId{}), storages, is_group, waits_for_disks, start_needs);
  }
  void put(const services::Capability& capability) {
    const auto& [name, cluster, works, load_share, reads] = capability;
    add(name, cluster.has_value(), cluster.value_or(0), works, load_share, reads);
  }
  void put(const services::Clients& clients) {
    const auto& [rules, brokers, has_standalone_gateways, gateways, lags_after, snapshot_takes] = clients;
    if (snapshot_takes > 0ns) add(lags_after, snapshot_takes);
    const auto& [way, keep_alive, timeout, free_share, resends, retries, library, via] = rules;
    add(way, keep_alive.least, keep_alive.most, timeout, free_share, resends, retries, brokers, has_standalone_gateways, gateways);
    const auto& [tcp, unacknowledged, reconnect, dial_dead, dial_frozen, avoids, has_pool, worker_connections, poll, workers_notice, redial] = library;
    add(tcp, unacknowledged, reconnect, dial_dead, dial_frozen, avoids, has_pool, worker_connections, poll, workers_notice);
    const auto& [pause, growth, longest_pause, dial_timeout, addresses, rounds, restart] = redial;
    if (redial != clients::Redial{}) add(pause, growth, longest_pause, dial_timeout, addresses, rounds, restart);
    const auto& [kind, removes_after, closes_connections, finds_frozen, fails_over_after] = via;
    add(kind, removes_after, closes_connections, finds_frozen, fails_over_after);
  }
  void put(const services::Exporter& exporter) {
    const auto& [cluster, storage, fills_after, throttles_after, snapshot_every, spare_share, gives_up_regions] = exporter;
    add(cluster, storage.has_value(), storage.value_or(0), fills_after, throttles_after, snapshot_every, spare_share, gives_up_regions);
  }
  void put(const failure::Element& element) {
    const auto& [scope, a, b] = element;
    add(scope, a, b);
  }
  void put(const failure::RecordedFault& fault) {
    const auto& [begin, end, element, mode] = fault;
    add(begin, end, element, mode);
  }
};

bool has_a_scale(Law::Kind kind) {
  using enum Law::Kind;
  return kind != uniform && kind != empirical;
}

}  // namespace

Canonical canonical(const std::vector<failure::Mode>& modes, const std::vector<failure::Mode>& base) {
  Canonical result{.modes = modes};
  for (failure::Mode& mode : result.modes) {
    if (mode.effect == failure::Effect::full_disk) {  // It has no faults, so its laws make no other kind.
      mode.up_time = mode.duration = Law::fixed(year);
      continue;
    }
    const auto there = std::find_if(base.begin(), base.end(), [&](const failure::Mode& other) { return other.name == mode.name; });
    if (there == base.end() || there->up_time == mode.up_time) continue;
    const Law &own = mode.up_time, &law = there->up_time;
    const double times = own.a / law.a;
    if (own.kind != law.kind || !has_a_scale(law.kind) || own.b != law.b || own.minimum != law.minimum || own.maximum != law.maximum) continue;
    if (!(times > 0) || !std::isfinite(times)) continue;
    failure::Mode as_often = mode;
    as_often.up_time = law.stretched(std::exp2(std::round(std::log2(times))));
    if (comes_regularly(as_often) != comes_regularly(mode)) continue;
    result.differs = result.differs || as_often.up_time != own;
    mode.up_time = as_often.up_time;
  }
  return result;
}

std::string content_of(const world::Options& options, const std::vector<failure::Mode>& modes) {
  const auto& [topology, brokers, clusters, own_modes, script, trace, failovers, restores, services, horizon, fidelity, keeps_links, last_replicas,
               starts_balanced, member_steps, member_replacements, starts_with_preferred_leader] = options;
  static_cast<void>(own_modes);  // The others stand for them.
  WorldContent content;
  // Services move nothing in the world. Only these rules change what its record says of an outage.
  for (const services::Clients& clients : services.clients) content.add(clients.rules.resends, clients.rules.retries);
  content.add(topology, brokers, clusters, modes, script, trace != nullptr, failovers, restores, horizon, fidelity, keeps_links, starts_balanced);
  if (!last_replicas.empty()) content.add(last_replicas);
  content.add(member_steps, member_replacements);
  if (starts_with_preferred_leader) content.add(starts_with_preferred_leader);
  if (trace) content.add(trace->faults(), trace->length(), trace->rotation());
  return content.take();
}

std::string content_of(const services::Services& services) {
  const auto& [processes, components, capabilities, modes, exporters, exporter_modes, clients] = services;
  WorldContent content;
  content.add(processes, components, capabilities, modes, exporters, exporter_modes, clients);
  return content.take();
}

std::string bounds_of(const std::vector<failure::Mode>& modes) {
  WorldContent content;
  for (const failure::Mode& mode : modes) {
    for (const failure::Range& range : {mode.rate_per_year, mode.duration_factor}) content.add(range.low, range.high);
    if (mode.escalation) content.add(mode.escalation->range.low, mode.escalation->range.high);
  }
  return content.take();
}

}  // namespace nines::analysis
