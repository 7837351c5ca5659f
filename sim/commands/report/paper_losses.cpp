#include "sim/commands/report/paper_losses.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/recovery.hpp"
#include "models/world/consequences.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/figures/survived.hpp"

namespace nines::scenarios {
namespace {

using failure::DiskDamage;

std::array<std::pair<failure::Scope, const char*>, 3> kinds_of_places(const analysis::PlaceWords& places) {
  return {{{failure::Scope::node, "node"}, {failure::Scope::zone, places.zone}, {failure::Scope::region, places.region}}};
}

std::string mode_frequency_said(const failure::Mode& mode) {
  const double per_year = seconds(year) / mode.up_time.mean_s();
  return per_year < 0.5 ? analysis::once_in(per_year) : analysis::said(per_year) + " times per year";
}

}  // namespace

analysis::Cell log_in_cell(const world::Options& world, std::size_t cluster) {
  const std::vector<services::Capability>& all = world.services.capabilities;
  const auto log_in = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.name == "log-in" && one.cluster == cluster; });
  const failure::Mode* mode = usual_fault(world, cluster, failure::Scope::zone, DiskDamage::none);
  if (log_in == all.end() || mode == nullptr) return {};
  const ZoneEffect effect = zone_effects(world, *mode)[static_cast<std::size_t>(log_in - all.begin())];
  if (effect.longest == 0ns) return {"none fail"};
  return {effect.is_final ? "fail until it is back" : "fail for " + analysis::time_said(seconds(effect.longest))};
}

std::string failure_rates_said(const world::Options& world, std::size_t cluster, const analysis::PlaceWords& places) {
  std::string words;
  for (const auto& [scope, name] : kinds_of_places(places)) {
    std::vector<std::string> faults;
    for (const auto& [damage, verb] :
         {std::pair{DiskDamage::none, "fails "}, {DiskDamage::all, scope == failure::Scope::node ? "loses its disk " : "is destroyed "}})
      if (const failure::Mode* mode = usual_fault(world, cluster, scope, damage); mode != nullptr && std::isfinite(mode->up_time.mean_s()))
        faults.push_back(verb + mode_frequency_said(*mode));
    if (!faults.empty()) words += fmt::format("{} {} {}", words.empty() ? "a" : ". A", name, analysis::listed(faults));
  }
  return words;
}

}  // namespace nines::scenarios
