#include "sim/server/controls/places.hpp"

#include <algorithm>
#include <tuple>

#include <nlohmann/json.hpp>

#include "models/cost/great_circle.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/server/json_text.hpp"

namespace nines::scenarios::serve {
namespace {

std::vector<cost::Region> regions_by_city(const cost::PriceBook& cloud) {
  std::vector<cost::Region> all = cloud.regions;
  std::ranges::sort(all, {}, [](const cost::Region& one) {
    return std::tuple(lowered(one.city.empty() ? one.name : one.city), -std::ssize(one.zones), one.name);
  });
  return all;
}

std::string region_title(const cost::Region& region) {
  return region.city.empty() ? region.name : region.city + " (" + region.name + ')';
}

}  // namespace

std::vector<Choice> cloud_choices(const Catalogs& catalogs) {
  std::vector<Choice> all;
  for (const std::string& name : cloud_names())
    if (find_cloud(catalogs, name) != nullptr) all.push_back({name, cloud_title(name)});
  return all;
}

std::vector<Choice> region_choices(const cost::PriceBook& cloud) {
  std::vector<Choice> all;
  for (const cost::Region& region : regions_by_city(cloud))
    all.push_back({region.name, region_title(region)});
  return all;
}

std::string regions_json(const Catalogs& catalogs) {
  auto all = nlohmann::ordered_json::array();
  const std::vector<Choice> clouds = cloud_choices(catalogs);
  for (const Choice& cloud : clouds)
    for (const cost::Region& region : regions_by_city(*find_cloud(catalogs, cloud.value))) {
      auto nearest = nlohmann::ordered_json::object();
      const auto distance = [&](const cost::Region& one) {
        return std::tuple(one.city != region.city, one.zones.size() < 3, cost::great_circle_km(region, one));
      };
      for (const Choice& other : clouds)
        if (const auto& regions = find_cloud(catalogs, other.value)->regions; !regions.empty())
          nearest[other.value] = std::ranges::min_element(regions, {}, distance)->name;
      all.push_back({{"cloud", cloud.value},
                     {"value", region.name},
                     {"text", region_title(region)},
                     {"city", region.city},
                     {"nearest", nearest}});
    }
  return json_text(all);
}

}  // namespace nines::scenarios::serve
