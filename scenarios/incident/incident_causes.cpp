#include "scenarios/incident/incident_causes.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "models/world/requests.hpp"

namespace nines::scenarios {
namespace {

using analysis::FailureCause;

// The faults that are active at an instant, as the simulation of commands sees them.
class ActiveFaults {
 public:
  explicit ActiveFaults(const Played& played) : played_(played) {}

  // Instants must not decrease.
  void advance_to(Instant at) {
    const std::vector<workload::Change>& changes = played_.options.changes;
    for (; next_ < changes.size() && changes[next_].at <= at; ++next_) apply(changes[next_]);
    now_ = at;
  }

  bool has_no_entrance() const {
    const auto gateways = static_cast<std::size_t>(played_.options.load.standalone_gateways);
    return gateways > 0 ? gateways_down_.size() == gateways : brokers_down_.size() == played_.deployment.brokers();
  }
  bool has_cut_between_brokers() const { return !cut_links_.empty(); }

  // That of the clients' way to the partitions. The worst comes first.
  std::optional<FailureCause> barrier() const { return access_ ? access_ : has_no_entrance() ? std::optional(FailureCause::program) : std::nullopt; }
  std::optional<FailureCause> obstacle() const {
    using enum FailureCause;
    if (now_ < patient_until_) return keep_alive;
    if (!cut_links_.empty() || cut_entrances_ > 0) return cut_link;
    if (!stalled_.empty()) return stall;
    return slow_.empty() ? std::nullopt : std::optional(slowness);
  }

 private:
  void apply(const workload::Change& change) {
    using enum workload::Change::Kind;
    const std::pair link{change.broker, change.to};
    const auto fall_silent = [&] {
      const workload::Load& load = played_.options.load;
      patient_until_ = change.at + std::max(load.keep_alive.most, load.timeout);
    };
    switch (change.kind) {
      case broker_vanishes: fall_silent(); [[fallthrough]];
      case broker_stops: brokers_down_.insert(change.broker); break;
      case broker_returns: brokers_down_.erase(change.broker); break;
      case gateway_vanishes:
      case gateway_pauses: fall_silent(); [[fallthrough]];
      case gateway_stops: gateways_down_.insert(change.broker); break;
      case gateway_returns: gateways_down_.erase(change.broker); break;
      case broker_hidden: fall_silent(); [[fallthrough]];
      case gateway_link_cut: ++cut_entrances_; break;
      case broker_seen:
      case gateway_link_heals: --cut_entrances_; break;
      case link_cut: cut_links_.insert(link); break;
      case link_heals: cut_links_.erase(link); break;
      case broker_pauses:
      case disk_hangs: stalled_.insert(change.broker); break;
      case broker_resumes:
      case disk_recovers: stalled_.erase(change.broker); break;
      case link_quality:
      case disk_speed:
        slow_.erase(link);
        if (change.extra_delay > 0ns || change.loss > 0) slow_.insert(link);
        break;
      case access_lost: access_ = change.extra_delay > 0ns || access_ == FailureCause::tokens ? FailureCause::tokens : FailureCause::program; break;
      case access_returns: access_.reset(); break;
      default: break;
    }
  }

  const Played& played_;
  std::size_t next_ = 0;
  Instant now_{}, patient_until_{};
  std::set<std::uint16_t> brokers_down_, gateways_down_, stalled_;
  std::set<std::pair<std::uint16_t, std::uint16_t>> cut_links_, slow_;
  int cut_entrances_ = 0;
  std::optional<FailureCause> access_;
};

// What people do to end an outage that lacks a quorum.
FailureCause way_back_from(const Played& played, const world::Outage& outage) {
  for (const world::Step& step : played.record.steps) {
    if (step.cluster != played.incident.cluster || step.at < outage.start || step.at > outage.end) continue;
    if (step.what == world::Step::What::restored) return FailureCause::restore;
    if (step.what == world::Step::What::forced)
      return step.procedure == world::Step::Of::failover ? FailureCause::failover : FailureCause::forced_restart;
  }
  const auto loses_data = [&](const world::DataLoss& loss) {
    return loss.partition == outage.partition && loss.at >= outage.start && loss.at <= outage.end;
  };
  const auto empties_disks = [&](const failure::ScriptedFault& fault) { return traits(failure::effect_of(fault, played.world.modes)).damages_disks(); };
  return std::ranges::any_of(played.record.data_losses, loses_data) && std::ranges::any_of(played.incident.script, empties_disks) ? FailureCause::rebuild
                                                                                                                                  : FailureCause::no_quorum;
}

// Of the partitions that cannot be written at an instant. An election is the mildest cause.
std::optional<FailureCause> outage_cause_at(const Played& played, Instant at) {
  const std::size_t first = world::first_partition_of(played.world, played.incident.cluster);
  std::optional<FailureCause> cause;
  for (const world::Outage& outage : played.record.outages) {
    const std::size_t index = outage.partition.index();
    if (index < first || index >= first + played.deployment.partitions.size() || at < outage.start || at >= outage.end) continue;
    const bool is_brief = outage.phase == world::Phase::election || outage.phase == world::Phase::pause;
    if (is_brief && played.world.clusters[played.incident.cluster].in_sync) {
      cause = FailureCause::in_sync_set;
      continue;
    }
    switch (outage.phase) {
      case world::Phase::election: cause = FailureCause::election; break;
      case world::Phase::quorum:
      case world::Phase::recovery: return way_back_from(played, outage);
      case world::Phase::pause: return FailureCause::stall;
      case world::Phase::access: return FailureCause::lockout;
      case world::Phase::full_disk: return FailureCause::full_disks;
    }
  }
  return cause;
}

// Absent unless the brokers reject most of the commands that fail at this instant.
std::optional<FailureCause> rejection_cause_at(const workload::Timeline& timeline, Instant at) {
  const auto interval = std::ranges::upper_bound(timeline.intervals, at, {}, &workload::Interval::to);
  if (interval == timeline.intervals.end()) return std::nullopt;
  const workload::Counts& counts = interval->counts;
  const auto rejected = [&](workload::Rejected why) { return counts.rejected[static_cast<std::size_t>(why)]; };
  const std::uint64_t all = counts.rejected_in_all() + counts.failed + counts.timed_out;
  if (2 * rejected(workload::Rejected::disk_full) > all) return FailureCause::full_disks;
  if (2 * (rejected(workload::Rejected::request_limit) + rejected(workload::Rejected::write_limit)) > all) return FailureCause::overload;
  return std::nullopt;
}

}  // namespace

FailureCause cause_in(const Played& played, const Period& period) {
  constexpr int samples = 200;
  ActiveFaults faults(played);
  std::map<FailureCause, int> counts;
  for (int i = 0; i < samples; ++i) {
    const Instant at = period.from + period.length() / (2 * samples) * (2 * i + 1);
    faults.advance_to(at);
    const std::optional<FailureCause> outage = outage_cause_at(played, at), obstacle = faults.obstacle();
    const bool is_slow = obstacle == FailureCause::slowness || obstacle == FailureCause::stall;
    for (const auto& cause : {outage != FailureCause::election ? outage : std::nullopt, faults.barrier(), outage,
                              is_slow ? obstacle : rejection_cause_at(played.timeline, at), obstacle, std::optional(FailureCause::overload)}) {
      if (!cause) continue;
      ++counts[*cause];
      break;
    }
  }
  return std::ranges::max_element(counts, {}, &std::pair<const FailureCause, int>::second)->first;
}

std::vector<std::string> unmodelled_effects(const Played& played, const Cluster& cluster) {
  bool loses_entrances = false, cuts_brokers = false, loses_storage_node = false;
  ActiveFaults faults(played);
  for (const workload::Change& change : played.options.changes) {
    faults.advance_to(change.at);
    loses_entrances = loses_entrances || faults.has_no_entrance();
    cuts_brokers = cuts_brokers || faults.has_cut_between_brokers();
    loses_storage_node = loses_storage_node || (change.kind == workload::Change::Kind::storage_speed && change.loss > 0);
  }
  for (const Incident::ComponentStop& stop : played.incident.component_stops)
    loses_storage_node = loses_storage_node || (stop.component == "secondaryStorage" && stop.process);
  std::vector<std::string> all;
  const auto closes_broker = [&](const failure::ScriptedFault& fault) {
    const auto is_named = [&](const world::Broker& broker) { return broker.name == fault.on.front(); };
    return failure::effect_of(fault, played.world.modes) == failure::Effect::cut_clients && std::ranges::any_of(played.world.brokers, is_named);
  };
  if (std::ranges::any_of(played.incident.script, closes_broker))
    all.emplace_back("the server is assumed to refuse calls; if it drops them silently, its own clients also wait for their keep-alive");
  if (cluster.load.kind != Load::Kind::process_instances) return all;
  // camunda/camunda#55366.
  if (loses_storage_node)
    all.emplace_back("every index of the secondary storage is assumed to have a replica; without one, imports such as Optimize's stall");
  // Camunda's chaos days of 2022-02-15.
  if (loses_entrances) all.emplace_back("job workers back off without a gateway, so the full rate may return only minutes later");
  // Camunda's chaos days of 2022-08-02 and 2022-08-31.
  if (cuts_brokers && played.deployment.partitions.size() > 1)
    all.emplace_back("messages and deployments travel between the leaders of partitions, and wait while these are cut off from each other");
  return all;
}

}  // namespace nines::scenarios
