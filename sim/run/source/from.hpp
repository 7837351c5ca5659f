// Imports the files that a scenario names with `from:`. schema/basis.hpp describes the result and how a scenario uses it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/import/gitops/repository.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// Returns the inputs with their basis. If the "scenario" is itself a file of a deployment, it is replaced by a scenario that only names this file.
// A basis that the inputs already have is kept: it comes from a result, and the files may be gone. `list_folder` completes `inputs.reader`.
// `others` are the paths of further files of such a deployment, which lie in the same directory.
tl::expected<Inputs, LoadFailure> with_basis(Inputs inputs, const std::vector<Setting>& settings, const Catalogs& catalogs = embedded_catalogs(),
                                             const ListFolder& list_folder = {}, std::span<const std::string> others = {});

// The sentence that names the values that the import assumed. Empty if there are none, or if the scenario has no `from`.
Wording assumptions_said(const Source& source);

// Whether this is a file of a deployment, and not a scenario with mistakes.
bool is_deployment_file(const SourceFile& file, const Catalogs& catalogs);

}  // namespace nines::scenarios
