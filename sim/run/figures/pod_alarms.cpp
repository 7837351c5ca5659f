#include "sim/run/figures/pod_alarms.hpp"

#include <algorithm>
#include <string>

#include "analysis/report/layout.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/starts.hpp"

namespace nines::scenarios {

bool updates_too_fast(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const world::Cluster& own = world.clusters[cluster];
  if (own.start.readiness.when == failure::Readiness::When::joined || own.partitions.front().size() < 3) return false;
  const failure::StartSteps steps = world::slowest_start(world, cluster);
  return std::ranges::any_of(scenario.faults, [&](const failure::Mode& mode) {
    if (!mode.rollout || mode.rollout->wait_for != failure::Rollout::WaitFor::ready) return false;
    const double waits_s = seconds(own.start.readiness.delay + mode.rollout->pause + failure::notice);
    const double needs_s = traits(mode.effect).ends_holder ? world::refill_s(world, cluster) : steps.until_joined_s() + steps.connect_s;
    return waits_s < needs_s;
  });
}

bool lacks_volumes(const Scenario& scenario, const Cluster& cluster) {
  return std::ranges::any_of(scenario.topology.pools, [&](const NodePool& pool) {
    const bool ends_early = pool.disk.lifetime.value_or(failure::Holder::volume) < failure::Holder::node;
    return ends_early && pool.disk.type != "memory" && std::ranges::count(cluster.pools, pool.name) > 0;
  });
}

std::vector<analysis::Alarm> pod_alarms(const Scenario& scenario, const world::Options& world) {
  std::vector<analysis::Alarm> alarms;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const auto add = [&](const char* subject, const Wording& words) {
      const std::string prefix = scenario.clusters.size() > 1 ? analysis::plain(cluster.name) + ": " : "";
      alarms.push_back({analysis::Alarm::Kind::self_defeating, cluster.name, prefix + words, {subject}});
    };
    if (lacks_volumes(scenario, cluster))
      add("lifetime", "The data is not on persistent volumes, so it is lost if all pods are replaced at once." +
                          as_detail(" Give the pods volumes" + as_hint(" (disk.lifetime)") + "."));
    if (updates_too_fast(scenario, world, c))
      add("readiness", "A rolling update stops the next pod before the previous one has rejoined, so updates can lose the quorum." +
                           as_detail(" Add a readiness probe that waits for Raft, or minReadySeconds" + as_hint(" (cluster.start.readyAfter)") + "."));
  }
  return alarms;
}

}  // namespace nines::scenarios
