// Lets the user name the regions of an import by their cities.
#pragma once

#include <functional>

#include "scenarios/reader/import/helm/helm.hpp"

namespace nines::scenarios {

// Calls `read`. The machines of its result tell the cloud: if regions of the settings are cities of that cloud, it reads again with their names.
Result<Deployment> read_with_cities(ImportSettings settings, const Catalogs& catalogs, const std::function<Result<Deployment>(const ImportSettings&)>& read);

}  // namespace nines::scenarios
