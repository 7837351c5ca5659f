#include "scenarios/reader/import/cities.hpp"

#include <algorithm>

#include "scenarios/reader/catalog/places.hpp"

namespace nines::scenarios {

Result<Deployment> read_with_cities(ImportSettings settings, const Catalogs& catalogs, const std::function<Result<Deployment>(const ImportSettings&)>& read) {
  auto deployment = read(settings);
  if (!deployment || deployment->pools.empty()) return deployment;
  const std::vector<std::string> typed = settings.regions;
  for (const auto& cloud : catalogs.prices) {
    const std::string_view machine = cost::current_name(*cloud, deployment->pools.front().type.value);
    if (std::none_of(cloud->machines.begin(), cloud->machines.end(), [&](const cost::MachinePrice& price) { return price.type == machine; }))
      continue;
    for (std::string& name : settings.regions)
      if (const cost::Region* region = region_at(*cloud, name);
          region != nullptr && std::count(settings.regions.begin(), settings.regions.end(), region->name) == 0)
        name = region->name;
  }
  if (settings.regions == typed) return deployment;
  return read(settings);
}

}  // namespace nines::scenarios
