#include "sim/run/figures/writer_losses.hpp"

#include <vector>

#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::scenarios {

std::optional<services::WriterLoss> writer_loss_by(const world::Options& world, std::size_t cluster, const failure::Mode& mode) {
  using failure::Scope;
  const bool is_of_place = mode.scope == Scope::node || mode.scope == Scope::rack || mode.scope == Scope::zone || mode.scope == Scope::region;
  if (!is_of_place || !services::has_writers(world.services)) return std::nullopt;
  const failure::Site site = world::site_of(world);
  std::vector<failure::Element> places = failure::elements_of(site, mode);
  if (mode.escalation && mode.escalation->probability >= 1)
    for (failure::Element& place : places) place = failure::enclosing(site, place, mode.escalation->to);
  return services::writer_loss(world.services, cluster, places, mode.effect, from_seconds(world::mean_repair_s(mode)));
}

std::optional<services::WriterLoss> writer_loss_by(const world::Options& world, std::size_t cluster, const failure::ScriptedFault& fault) {
  if (!services::has_writers(world.services)) return std::nullopt;
  const failure::Element place = failure::find_element(world::site_of(world), fault.on).element;
  return services::writer_loss(world.services, cluster, {&place, 1}, effect_of(fault, world.modes), fault.duration);
}

}  // namespace nines::scenarios
