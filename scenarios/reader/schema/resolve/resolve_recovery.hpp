// Resolves what backups and restores follow from: each cluster's history, and the place of the copies.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

// The clusters, their storages and the operations must be resolved.
void resolve_recovery(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);

}  // namespace nines::scenarios
