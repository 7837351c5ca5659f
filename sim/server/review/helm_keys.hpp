// The keys of Camunda's Helm values that a changed design moves.
#pragma once

#include "sim/server/review/edits.hpp"

namespace nines::scenarios::serve::review {

// It records a key only if its value, or else the chart's default, is the one that the import used. If another
// setting overrides the key, changing it would have no effect.
void add_helm_keys(const Deployment& deployment, const Source& imported, OwnFiles& own);

void add_helm_edits(EditList& list);

}  // namespace nines::scenarios::serve::review
