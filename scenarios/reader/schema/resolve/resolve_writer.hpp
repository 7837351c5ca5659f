// Resolves where the writers of external databases are, and how standbys take over from them.
#pragma once

#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {

// An assumption, like the 15 minutes of operations.failover: an alarm, a decision, and a few minutes to promote.
inline constexpr Duration usual_promotion_by_hand = 15min;

// It needs the components, and the kind of the secondary storage.
void resolve_writers(const Document& document, Scenario& scenario, Context& context);

}  // namespace nines::scenarios
