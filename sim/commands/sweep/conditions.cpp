#include "sim/commands/sweep/conditions.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

namespace nines::scenarios {
namespace {

// Returns a path as ".cluster.load.", with the name of a cluster or node pool left out, so that such a name is never taken for a key.
std::string keys_in(std::string_view path) {
  std::string keys = '.' + std::string(path) + '.';
  for (const auto& [named, plain] : {std::pair<std::string_view, std::string_view>{".clusters.", ".cluster."}, {".topology.nodePools.", ".pool."}})
    if (keys.starts_with(named) && keys.size() > named.size()) keys.replace(0, keys.find('.', named.size()) + 1, plain);
  return keys;
}

bool sets_load(const AxisPath& path) {
  const std::string keys = keys_in(path.path);
  return keys.starts_with(".cluster.load.") || keys == ".load." || keys == ".tasks." || keys == ".batch.size.";
}

bool sets_condition(const AxisPath& path) {
  constexpr std::array<std::string_view, 15> given{".faults.",
                                                   ".rtt.",
                                                   ".pool.faults.",
                                                   ".script.",
                                                   ".simulation.",
                                                   ".expect.",
                                                   ".topology.distances.",
                                                   ".topology.clients.",
                                                   ".catalogs.distances.",
                                                   ".cluster.service.",
                                                   ".cluster.compressionRatio.",
                                                   ".operations.downtimeCost.",
                                                   ".operations.businessHours.",
                                                   ".costs.exchange.",
                                                   ".costs.currency."};
  const std::string keys = keys_in(path.path);
  if (keys.find(".repair.") != std::string::npos) return false;  // Crews and spares are bought.
  return sets_load(path) || std::any_of(given.begin(), given.end(), [&](std::string_view start) { return keys.starts_with(start); });
}

}  // namespace

bool is_condition(const Axis& axis) {
  return std::any_of(axis.paths.begin(), axis.paths.end(), sets_load) || std::all_of(axis.paths.begin(), axis.paths.end(), sets_condition);
}

PointParts parts_of(const Space& space, std::uint64_t point) {
  PointParts parts;
  std::uint64_t stride = 1;
  for (auto dimension = space.dimensions().rbegin(); dimension != space.dimensions().rend(); ++dimension) {
    const std::uint64_t length = dimension->labels.size();
    (dimension->is_condition ? parts.conditions : parts.design) += point / stride % length * stride;
    stride *= length;
  }
  return parts;
}

std::vector<std::uint64_t> line_through(const Space& space, std::uint64_t anchor, std::size_t axis) {
  const std::vector<std::size_t> shape = space.shape();
  std::uint64_t stride = 1;
  for (std::size_t later = axis + 1; later < shape.size(); ++later) stride *= shape[later];
  const std::uint64_t first = anchor - space.coordinates(anchor)[axis] * stride;
  const std::size_t count = std::min(shape[axis], most_points_of_a_line);
  std::set<std::uint64_t> points{anchor};
  for (std::size_t i = 0; i < count; ++i) points.insert(first + i * (shape[axis] - 1) / std::max<std::size_t>(1, count - 1) * stride);
  return {points.begin(), points.end()};
}

std::vector<Setting> design_settings(const Space& space, std::uint64_t point) {
  const std::vector<Setting> all = space.settings(point);
  std::vector<Setting> chosen;
  // The last setting of a path is that of its axis: the settings of the whole sweep come first.
  const auto add = [&](const Dimension& path) {
    const auto found = std::find_if(all.rbegin(), all.rend(), [&](const Setting& setting) { return setting.path == path.name; });
    if (found != all.rend()) chosen.push_back(*found);
  };
  for (const Dimension& dimension : space.dimensions()) {
    if (dimension.is_condition) continue;
    if (dimension.also.empty()) add(dimension);
    std::for_each(dimension.also.begin(), dimension.also.end(), add);
  }
  return chosen;
}

}  // namespace nines::scenarios
