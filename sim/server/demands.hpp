// What is asked of a design: its load, its places and its targets. The page passes them on to the advice and to other candidates.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/server/changes.hpp"
#include "sim/server/fields.hpp"

namespace nines::scenarios::serve {

// As values for the form of the advice, by the names of its fields. `values` are those of the design. Empty for several clusters.
std::map<std::string, std::string> demands_as_requirements(const Source& source, const analysis::Subject& subject, const std::vector<FieldValue>& values);

// The changes that give another design of this product the same load and the same requirements.
std::vector<FieldChange> demands_as_changes(const Source& source);

}  // namespace nines::scenarios::serve
