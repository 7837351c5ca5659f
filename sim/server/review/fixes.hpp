// Finds the change that removes one flaw of a cluster. Each fix is checked on the changed design. The checks
// only count replicas and prices, so nothing is solved or simulated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "analysis/stats/detail/alarm.hpp"
#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios::serve::review {

// All functions are about the first cluster of a design.
bool tolerates_a_machine(const Evaluation& design);
std::uint32_t partitions_stopped_by_a_zone(
    const Evaluation& design);                    // By the worst zone, in the modelled layout.
bool tolerates_a_zone(const Evaluation& design);  // In every layout that chance may give.
const Component* lone_storage(
    const Evaluation& design);  // Its search engine if that has one node, or else null.

// Each has its words, settings and price. It is absent if nothing that was tried removes the flaw, or if the
// cluster would then no longer sustain its load.
std::optional<Improvement> fix_for_a_machine(const Variants& variants);
std::optional<Improvement> fix_for_a_zone(const Variants& variants);
std::optional<Improvement> fix_for_backups(const Variants& variants);
std::optional<Improvement> fix_for_storage(const Variants& variants);
// Only alarms about settings get a fix here. Obstacles need the search of explain/repair.
std::optional<Improvement> fix_for_alarm(const Variants& variants, const analysis::Alarm& alarm,
                                         const Catalogs& catalogs);

}  // namespace nines::scenarios::serve::review
