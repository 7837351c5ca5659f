#include "scenarios/reader/catalog/region_trip.hpp"

#include <cmath>

#include "models/cost/great_circle.hpp"

namespace nines::scenarios {

const cost::Region* region_named(const Catalogs& catalogs, std::string_view name) {
  for (const auto& cloud : catalogs.prices)
    if (const cost::Region* region = cost::find_region(*cloud, name)) return region;
  return nullptr;
}

std::optional<RegionTrip> trip_between(const Catalogs& catalogs, const Distances& distances, std::string_view a, std::string_view b) {
  for (const Distances::Pair& pair : distances.pairs)
    if ((pair.a == a && pair.b == b) || (pair.a == b && pair.b == a)) return RegionTrip{pair.trip, pair.source};
  const cost::Region *from = region_named(catalogs, a), *to = region_named(catalogs, b);
  const auto is_located = [](const cost::Region* region) { return region != nullptr && (region->latitude != 0 || region->longitude != 0); };
  if (!distances.by_distance || !is_located(from) || !is_located(to)) return std::nullopt;
  const Distances::Rule& rule = *distances.by_distance;
  const double km = std::round(cost::great_circle_km(*from, *to) / 10) * 10;
  // It scatters as much as the round trip to an unknown region, in proportion.
  RoundTrip trip = distances.other_region;
  const Duration p50 = rule.base + from_seconds(seconds(rule.per_100_km) * km / 100);
  const auto scaled = [&](Duration time) { return trip.p50 > Duration{0} ? from_seconds(seconds(time) / seconds(trip.p50) * seconds(p50)) : p50; };
  trip.max = scaled(trip.max);
  trip.p99 = scaled(trip.p99);
  trip.p50 = scaled(trip.p50);
  return RegionTrip{trip, "estimated from " + number_text(km) + " km; " + rule.source, km};
}

}  // namespace nines::scenarios
