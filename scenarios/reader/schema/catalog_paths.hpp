// The catalogue files that a scenario names in its section `catalogs:`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Whether a value below `catalogs:` is the path of a file, not the name of a built-in catalogue.
bool is_catalog_path(std::string_view value);

struct CatalogPath {
  std::string key;   // "prices", "distances", "faults" or "files".
  std::string path;  // As it is written.
  Place place;       // It has no line if the path comes from the command line.
};

// The paths in a scenario's text after the settings are applied. Mistakes are ignored here: read_scenario() reports them.
std::vector<CatalogPath> catalog_paths(const SourceFile& scenario, const std::vector<Setting>& settings);

// The paths among the values of a sweep's axes. Fails if an axis varies `catalogs.files`, because all points share those files.
Result<std::vector<CatalogPath>> catalog_paths(const SourceFile& scenario, const std::vector<Setting>& settings, const Sweep& sweep);

// Whether a setting or an axis with this path can change the section `catalogs:`.
bool sets_catalogs(std::string_view path);

}  // namespace nines::scenarios
