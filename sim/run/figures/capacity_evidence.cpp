#include "sim/run/figures/capacity_evidence.hpp"

#include <algorithm>

#include "scenarios/reader/translate/deployment_at.hpp"

namespace nines::scenarios {

std::optional<workload::Deployment> fastest_deployment(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const auto is_uncertain = [&](const NodePool& pool) { return has_uncertain_speed(scenario.clusters[cluster], pool); };
  if (std::none_of(scenario.topology.pools.begin(), scenario.topology.pools.end(), is_uncertain)) return std::nullopt;
  return deployment_at(SpeedEnd::highest, scenario, world, cluster);
}

double most_measured_per_s(const Cluster& cluster) {
  const MeasuredThroughput& tests = cluster.measured;
  const double each = cluster.exports() ? tests.per_broker : std::max(tests.per_broker, tests.per_broker_without_exporting);
  double appends = each > 0 ? std::min(tests.total, each * cluster.brokers) : tests.total;
  if (tests.bytes_per_s > 0 && cluster.load.bytes > 0) appends = std::min(appends, tests.bytes_per_s / static_cast<double>(cluster.load.bytes));
  const double commands = cluster.load.kind == Load::Kind::process_instances ? appends / cluster.load.appends_per_instance : appends;
  return std::max(commands, cluster.calibration ? cluster.calibration->most_per_s : 0);
}

}  // namespace nines::scenarios
