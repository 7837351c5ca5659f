// Which availability can be promised to customers: service levels are kept or missed month by month, so the average alone does not tell.
#pragma once

#include <optional>
#include <string>

#include "analysis/stats/compound_poisson.hpp"
#include "analysis/stats/metric.hpp"
#include "models/base/time.hpp"

namespace nines::analysis {

inline constexpr Duration month = 24h * 30;  // Of service levels: 99.9 % allows it 43.2 minutes.
inline constexpr double kept_by = 0.95;      // A level can be promised when so many months keep it.
inline constexpr double usual_levels[] = {0.9, 0.95, 0.99, 0.995, 0.999, 0.9995, 0.9999, 0.99995, 0.99999, 0.999995, 0.999999};  // Ascending.

// uptime.promise and uptime.promise_missed: the highest usual level that is not above the average availability and that 95 of 100 months keep, and how
// many months miss it. `months`: the downtime of a month. Nothing where not even the lowest level is kept, or no outage was seen.
void put_promise(const std::string& cluster, const CompoundPoisson& months, const std::optional<double>& uptime, Metrics& out);
Metrics no_promise(const std::string& cluster);  // Both metrics without figures, for those cases.

}  // namespace nines::analysis
