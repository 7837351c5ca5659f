#include "analysis/exact/clients/failures.hpp"

#include <algorithm>
#include <vector>

#include "analysis/exact/clients/ways.hpp"
#include "analysis/exact/model.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/stats/replication.hpp"

namespace nines::analysis {
namespace {

// `margins` is how many of the solver's margins of error are taken off.
double failures_by_solver(const world::Options& world, const world::Options& solvable, std::size_t cluster, double margins) {
  const Model model = model_of(solvable).value();
  const QuorumAnswer lost = QuorumSolver(model, cluster).solve(laws_of(model));
  const clients::Rules& rules = world.services.clients[cluster].rules;
  const std::vector failover_s(world.modes.size(), seconds(RepairTimes(world).election()));
  const double on_ways = lost_on_ways(world, cluster, failover_s).failed_s;
  // The last commands of each loss may only wait.
  const double grace_s = seconds(clients::grace(rules, clients::Disruption::Kind::no_quorum));
  const auto failing = [&](const Recurring& losses) { return std::max(0.0, losses.fraction - margins * losses.off - losses.per_s * grace_s); };
  return clients::failing_share(rules.free_share, failing(lost.every), failing(lost.mean)) + (1 - ways_off) * on_ways;
}

// The mechanisms that are listed here only add outages.
bool may_shorten_outages(const Omitted& omitted) {
  switch (omitted.what) {
    case Mechanism::script:
    case Mechanism::waiting_repairs:
    case Mechanism::no_replacement:
    case Mechanism::rejoining:
    case Mechanism::in_sync: return false;
    default: return omitted.how == Omitted::How::needs_simulation;
  }
}

}  // namespace

double estimated_failures(const world::Options& world, std::size_t cluster) { return failures_by_solver(world, reduce(world).solvable, cluster, 0); }

double least_failures(const world::Options& world, std::size_t cluster) {
  world::Options sure = world;
  // In-sync replicas, and clusters that heal themselves, can recover lost disks sooner than the solver does.
  const world::Cluster& own = world.clusters[cluster];
  if (!own.writes.is_majority() || own.members.healing.acts())
    std::erase_if(sure.modes, [](const failure::Mode& mode) { return traits(mode.effect).damages_disks(); });
  const Reduced reduced = reduce(sure);
  if (std::ranges::any_of(reduced.omitted, may_shorten_outages)) return 0;
  return failures_by_solver(sure, reduced.solvable, cluster, 1);
}

}  // namespace nines::analysis
