// Lists the settings in the user's files that may bear on the answer, so that a comparison can name changes that it cannot judge.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {

// Whether nothing below this key changes availability, throughput or cost. The import reads the release from `image`.
// The list only spares noise: no value is shown, whatever its key.
bool is_beside_the_point(const std::string& key);

// The list has the deployment's unread settings and the keys of Helm values. It leaves out keys that are known not to matter, such as labels,
// addresses and secrets. `sources` are the places that the imported scenario comes from.
std::vector<FileSetting> file_settings(const Deployment& deployment, const std::vector<Place>& sources, const Catalogs& catalogs);

}  // namespace nines::scenarios
