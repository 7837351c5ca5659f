// The kinds of loss that the second half of a scorecard lists. Each has the metrics loss.KEY.seconds, .share, .data and .per_year.
#pragma once

#include <array>
#include <cstdint>
#include <string>

namespace nines::analysis {

enum class LossKind : std::uint8_t {
  broker,
  node,
  disk,
  zone,
  zone_destroyed,
  link,
  region,
  region_destroyed,
  regions_destroyed,
  deletion,
  systemic,  // Operator errors and bugs that stop the whole cluster, but keep its data.
};

// In the order of LossKind.
inline constexpr std::array loss_keys{
    "broker", "node", "disk", "zone", "zone_destroyed", "link", "region", "region_destroyed", "regions_destroyed", "deletion", "systemic"};

// "loss.zone.share" for the figure "share".
inline std::string loss_metric(LossKind kind, const char* figure) {
  return std::string("loss.") + loss_keys.at(static_cast<std::size_t>(kind)) + '.' + figure;
}

}  // namespace nines::analysis
