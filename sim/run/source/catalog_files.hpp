// Reads the catalogue files that a scenario names, and adds them to the built-in catalogues.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/reader/schema/catalog_paths.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

using SharedCatalogs = std::shared_ptr<const Catalogs>;

// The file that a path refers to. A path is relative to the file in which it is written. A path of the command line is relative to the current
// folder, or else to the scenario.
std::string catalog_location(const CatalogPath& named, const Inputs& inputs);

// Reads and checks the files, and names each by its path as it is written. A text in `inputs.catalogs` is used instead of the file.
// A profile may extend one in any of the files, or one of `base`.
tl::expected<std::vector<SourceFile>, LoadFailure> read_catalog_files(const std::vector<CatalogPath>& paths, const Inputs& inputs,
                                                                      const Catalogs& base = embedded_catalogs());

// `base` and the files that read_catalog_files() returned. Prices, distances and faults are named by their path. A machine, disk or profile replaces
// the one of the same name. Without files, the result points to `base`.
SharedCatalogs catalogs_with(const Catalogs& base, const std::vector<SourceFile>& files);

// Whether one of these settings of the command line names `path`, and this file exists. It is then read instead of a stored text of that name.
bool is_named_anew(const std::string& path, const std::vector<Setting>& typed);

// The hash of a scenario's text and its catalogue files, in hexadecimal.
std::string scenario_hash(const std::string& text, const std::vector<SourceFile>& catalog_files, const Basis* basis = nullptr);

// The key below `catalogs:` that takes a file of this kind. Empty for other kinds.
std::string_view catalog_key_for(std::string_view kind);

}  // namespace nines::scenarios
