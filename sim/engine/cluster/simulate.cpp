#include "sim/engine/cluster/simulate.hpp"

#include <algorithm>
#include <utility>

#include "models/world/clients/read_outages.hpp"
#include "models/world/clients/requests.hpp"
#include "models/world/full_disks.hpp"

namespace nines::world {

namespace {

std::vector<services::Barrier> add_capability_outages(const Plan& plan, const std::vector<failure::Change>& changes,
                                                      const std::vector<failure::Change>& own, Record& record) {
  std::vector<services::PartitionDown> downs;
  // No capability of a single cluster with in-sync replicas needs its writes.
  if (!plan.raft || plan.options.clusters.size() > 1) {
    downs.reserve(record.outages.size());
    for (const Outage& outage : record.outages) downs.push_back({outage.partition.value, outage.start, outage.end, outage.mode});
  }
  std::vector<services::ClusterDown> lockouts;
  lockouts.reserve(record.lockouts.size());
  for (const Lockout& lockout : record.lockouts) lockouts.push_back({lockout.cluster, lockout.start, lockout.end, lockout.mode});
  std::vector<services::Barrier> barriers;
  record.capability_outages = plan.watch->outages(changes, own, downs, Instant{} + record.horizon, lockouts, &barriers);
  put_read_outages(plan.options, *plan.watch, changes, lockouts, record, record.capability_outages);
  return barriers;
}

}  // namespace

void look_at_services(const Plan& plan, const Streams& streams, const std::vector<failure::Change>& changes, Record& record) {
  const auto drawn = [&](const std::vector<failure::Mode>& modes) {
    return failure::changes_until(Instant{} + record.horizon, modes, plan.site, streams);
  };
  look_at_services(plan, changes, drawn(plan.options.services.modes), drawn(plan.options.services.exporter_modes), record);
}

void look_at_services(const Plan& plan, const std::vector<failure::Change>& changes, const std::vector<failure::Change>& of_programs,
                      const std::vector<failure::Change>& of_exporters, Record& record) {
  if (!plan.options.services.exporters.empty()) {
    std::vector<failure::Change> joined = changes;
    joined.insert(joined.end(), of_programs.begin(), of_programs.end());
    joined.insert(joined.end(), of_exporters.begin(), of_exporters.end());
    add_full_disks(plan, joined, record);
  }
  if (!needs_changes(plan)) return;
  // A broker that is kept down after a failover is down whatever the faults say.
  std::vector<failure::Change> all = changes;
  all.insert(all.end(), record.fences.begin(), record.fences.end());
  const auto is_earlier = [](const failure::Change& a, const failure::Change& b) { return a.at < b.at; };
  if (!std::is_sorted(all.begin(), all.end(), is_earlier)) std::stable_sort(all.begin(), all.end(), is_earlier);
  const std::vector<services::Barrier> barriers = plan.watch ? add_capability_outages(plan, all, of_programs, record) : std::vector<services::Barrier>{};
  put_commands(plan, all, barriers, record);
}

Record simulate(const std::shared_ptr<const Plan>& plan, std::uint64_t seed, std::uint64_t replication) {
  const Streams streams(seed, replication);
  const Options& options = plan->options;
  failure::Timeline timeline(options.modes, options.script, plan->site, streams, options.trace);
  World world(plan, streams, timeline.active());
  Told told(timeline, timeline.active(), needs_changes(*plan));
  const Instant horizon = Instant{} + options.horizon;
  world.defer_changes();
  run(world, told, horizon);
  Record record = world.finish(horizon, timeline.faults());
  look_at_services(*plan, streams, told.changes(), record);
  return record;
}

Record simulate(const Options& options, std::uint64_t seed, std::uint64_t replication) {
  return simulate(std::make_shared<const Plan>(options), seed, replication);
}

}  // namespace nines::world
