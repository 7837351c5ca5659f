// One metric as people read it. Shared by the table and by Markdown.
#pragma once

#include <string>
#include <string_view>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {

struct Cells {
  std::string value;  // "99.9951 %", "≥ 99.9991 %", "-"
  std::string range;  // "99.9947 to 99.9955 %", "≤ 3.2 h", "exact", "bound", "no interval"
  std::string band;   // "99.91 to 99.998 %"; empty where the catalogue's ranges were not followed.
};

// `metric` may have any bound; units are those of Metric. UTF-8.
Cells cells(const Metric& metric);

// A downtime fraction shown as availability: as many decimals as its complement has, with two significant digits, so it never reads 100 %.
std::string percent_up(double uptime);

// "3.1 s" and "7.5 s" give "3.1 to 7.5 s". Two equal texts give one.
std::string from_to(std::string first, const std::string& second);

// A service level as people write it: "99.95 %".
std::string level_text(double level);

// What a metric measures, in a few words. Empty for a name that is no metric's.
std::string_view meaning(std::string_view name);
std::string meaning_of(const Metric& metric);  // The same, or the main causes of a capability's outages.

}  // namespace nines::analysis
