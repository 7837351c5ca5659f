// Requirements and designs under a higher load.
#pragma once

#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {

inline constexpr int planned_years = 3;

// With `times` the load, peak and running instances. The load must be settled: see settle_load().
Needs grown(Needs needs, double times);
Needs as_stated(const Needs& needs);                         // With the load of today.
Needs at_end_of_year(const Needs& needs, int year_of_plan);  // It needs Needs::growth.

// A factor on data that grow with the load. A plan needs next to none, because each year is sized for its end.
double disk_reserve(const Needs& needs);

Needs::Lasting lasting_part_of(const Design& design);
bool can_grow_into(const Design& design, const Needs::Lasting& last);

}  // namespace nines::scenarios
