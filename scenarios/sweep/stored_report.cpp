#include "scenarios/sweep/stored_report.hpp"

#include <algorithm>

#include "analysis/stats/legend.hpp"

namespace nines::scenarios {
namespace {

world::Options world_with_modes_of(const analysis::Legend& legend, world::Options world) {
  const auto is_new = [&](const failure::Mode& mode) {
    return std::count(legend.modes.begin(), legend.modes.end(), mode.name) + std::count(legend.causes.begin(), legend.causes.end(), mode.name) == 0;
  };
  const auto is_new_full_disk = [&](const failure::Mode& mode) { return mode.effect == failure::Effect::full_disk && is_new(mode); };
  if (std::any_of(world.modes.begin(), world.modes.end(), is_new_full_disk)) {
    world.services.exporters.clear();
    world.services.exporter_modes.clear();
  }
  std::erase_if(world.modes, is_new);
  std::erase_if(world.services.modes, is_new);
  return world;
}

}  // namespace

analysis::Report report_of_stored(const Point& point, const Tally& tally, const analysis::Provenance& from) {
  const analysis::Legend legend = tally.summary().legend();
  if (point.world.trace == nullptr) {  // A trace refers to its modes by their positions, and has no solution.
    const world::Options world = world_with_modes_of(legend, point.world);
    Tally own(point.scenario, world, point.levels);
    if (own.summary().legend().modes.size() == legend.modes.size() && own.read_of_another_build(tally.bytes())) {
      analysis::Report report = own.report(Known(point.scenario, world), from);
      const auto is_contradiction = [](const analysis::Alarm& alarm) { return alarm.kind == analysis::Alarm::Kind::methods_disagree; };
      if (std::none_of(report.raised.begin(), report.raised.end(), is_contradiction)) return report;
    }
  }
  return tally.report(Known(point.scenario, point.world, Known::Solve::nothing), from);
}

}  // namespace nines::scenarios
