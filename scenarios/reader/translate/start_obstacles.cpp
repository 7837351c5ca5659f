#include "scenarios/reader/translate/start_obstacles.hpp"

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/starts.hpp"

namespace nines::scenarios {

bool probe_kills_every_start(const Cluster& cluster, const world::Options& world, std::size_t index) {
  if (cluster.start.probe <= 0ns) return false;
  return seconds(cluster.start.costs.process) + world::slowest_start(world, index).open_s > seconds(cluster.start.probe);
}

bool can_be_overtaken(const Cluster& cluster) {
  const auto& start = cluster.start;
  return start.is_state_given && !start.costs.keeps_log && cluster.replication > 1 && start.costs.is_added;
}

std::optional<Wording> too_short_probe(const Cluster& cluster, const world::Options& world, std::size_t index) {
  if (cluster.start.probe <= 0ns) return std::nullopt;
  const failure::StartSteps steps = world::slowest_start(world, index);
  const double allowed_s = seconds(cluster.start.probe), least_s = seconds(cluster.start.costs.process) + steps.open_s;
  const bool kills_all = probe_kills_every_start(cluster, world, index);
  if (!kills_all && least_s + steps.snapshot_s <= allowed_s) return std::nullopt;
  return fmt::format("The probe allows {}, but a broker {}needs {} to start{}.", analysis::time_said(allowed_s), kills_all ? "" : "that receives a snapshot ",
                     analysis::time_said(kills_all ? least_s : least_s + steps.snapshot_s), cluster.start.is_state_given ? "" : " with the assumed state") +
         as_detail(fmt::format(" {} it repeatedly.", kills_all ? "The probe kills" : "A probe that waits for the snapshot kills")) +
         as_hint(" Raise " + cluster.path + ".start.probe.");
}

std::optional<Wording> endless_catch_up(const Cluster& cluster, const world::Options& world, std::size_t index) {
  if (!can_be_overtaken(cluster)) return std::nullopt;
  const failure::StartSteps steps = world::slowest_start(world, index);
  if (!steps.is_overtaken()) return std::nullopt;
  return fmt::format(
      "A follower that falls behind never catches up under this load. A snapshot takes {} to arrive, but the leader deletes its log every {}.",
      analysis::time_said(steps.snapshot_s), analysis::time_said(steps.period_s));
}

}  // namespace nines::scenarios
