#include "sim/commands/incident/incident_causes.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "models/world/clients/history.hpp"
#include "sim/commands/incident/incident_sickness.hpp"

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
  }

  bool has_no_entrance() const {
    const auto gateways = static_cast<std::size_t>(played_.options.load.standalone_gateways);
    return gateways > 0 ? gateways_down_.size() == gateways : brokers_down_.size() == played_.deployment.brokers();
  }
  bool has_cut_between_brokers() const { return !cut_links_.empty(); }

  // What only the simulation of commands turns into failures.
  std::optional<FailureCause> slowdown() const {
    if (!stalled_.empty()) return FailureCause::stall;
    return slow_.empty() ? std::nullopt : std::optional(FailureCause::slowness);
  }

 private:
  void apply(const workload::Change& change) {
    using enum workload::Change::Kind;
    const std::pair link{change.broker, change.to};
    switch (change.kind) {
      case broker_vanishes:
      case broker_stops: brokers_down_.insert(change.broker); break;
      case broker_returns: brokers_down_.erase(change.broker); break;
      case gateway_vanishes:
      case gateway_pauses:
      case gateway_stops: gateways_down_.insert(change.broker); break;
      case gateway_returns: gateways_down_.erase(change.broker); break;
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
      default: break;
    }
  }

  const Played& played_;
  std::size_t next_ = 0;
  std::set<std::uint16_t> brokers_down_, gateways_down_, stalled_;
  std::set<std::pair<std::uint16_t, std::uint16_t>> cut_links_, slow_;
};

// Absent unless the brokers reject most of the commands that fail in this interval.
std::optional<FailureCause> rejection_cause(const workload::Counts& counts) {
  const auto rejected = [&](workload::Rejected why) { return counts.rejected[static_cast<std::size_t>(why)]; };
  const std::uint64_t all = counts.rejected_in_all() + counts.failed + counts.timed_out;
  if (2 * rejected(workload::Rejected::disk_full) > all) return FailureCause::full_disks;
  if (2 * (rejected(workload::Rejected::request_limit) + rejected(workload::Rejected::write_limit)) > all) return FailureCause::overload;
  return std::nullopt;
}

// Overload, full disks and slowness: the one that lasts longest in the period, and for how long.
std::pair<FailureCause, Duration> counted_cause(const Played& played, const Period& period) {
  ActiveFaults faults(played);
  std::map<FailureCause, Duration> times{{FailureCause::none, 0ns}};
  const std::vector<workload::Interval>& intervals = played.timeline.intervals;
  auto one = std::ranges::upper_bound(intervals, period.from, {}, &workload::Interval::to);
  for (; one != intervals.end() && one->from < period.to; ++one) {
    const Instant from = std::max(one->from, period.from), to = std::min(one->to, period.to);
    faults.advance_to(from + (to - from) / 2);
    if (const auto cause = faults.slowdown() ? faults.slowdown() : rejection_cause(one->counts)) times[*cause] += to - from;
  }
  return *std::ranges::max_element(times, {}, &std::pair<const FailureCause, Duration>::second);
}

}  // namespace

FailureCause cause_in(const Played& played, const Period& period) {
  const auto [counted, counted_time] = counted_cause(played, period);
  const FailureCause otherwise = counted != FailureCause::none ? counted : FailureCause::overload;
  if (!played.clients) return otherwise;
  const Duration disrupted = played.clients->disrupted_during(period.from, period.to);
  // The last commands of a disruption fail up to a timeout after it.
  const Duration timeout = played.options.load.timeout;
  const Duration rest = period.length() - disrupted;
  if (std::min(counted_time, rest) > disrupted || rest > disrupted + timeout) return otherwise;
  const FailureCause cause = played.clients->cause_during(disrupted > 0ns ? period.from : period.from - timeout, period.to);
  return cause != FailureCause::none ? cause : otherwise;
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
  std::vector<std::string> all = unmodelled_sickness(played, cluster);
  const auto closes_broker = [&](const failure::ScriptedFault& fault) {
    const auto is_named = [&](const world::Broker& broker) { return broker.name == fault.on.front(); };
    return failure::effect_of(fault, played.world.modes) == failure::Effect::cut_clients && std::ranges::any_of(played.world.brokers, is_named);
  };
  if (std::ranges::any_of(played.incident.script, closes_broker))
    all.emplace_back(
        "the model assumes that the server refuses requests. If it drops them silently, its clients also wait for their keep-alive timeout");
  if (cluster.load.kind != Load::Kind::process_instances) return all;
  // camunda/camunda#55366.
  const auto needs_all = [](const Component& one) { return one.spec.name == "secondaryStorage" && one.spec.needed == Enough::all; };
  if (loses_storage_node && cluster.storage.copies > 1 && std::ranges::none_of(cluster.components, needs_all))
    all.emplace_back("the model assumes that every index in the secondary storage has a replica. Without one, importers such as Optimize stall");
  // Camunda's chaos days of 2022-02-15.
  if (loses_entrances) all.emplace_back("job workers back off while no gateway is reachable, so full throughput may return only minutes later");
  // Camunda's chaos days of 2022-08-02 and 2022-08-31.
  if (cuts_brokers && played.deployment.partitions.size() > 1)
    all.emplace_back(
        "partition leaders forward messages and deployments to each other. These are delayed while the leaders are cut off from each other");
  return all;
}

}  // namespace nines::scenarios
