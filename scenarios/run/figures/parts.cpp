#include "scenarios/run/figures/parts.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "analysis/stats/known_metrics.hpp"

namespace nines::scenarios {

Part part_of(std::string_view metric) {
  namespace named = analysis::named;
  using Row = std::pair<std::string_view, Part>;
  // The first row with which the metric's name begins decides.
  static constexpr std::array rows{
      Row{named::cost_downtime, Part::availability},
      Row{"cost.", Part::bill},
      Row{named::throughput_long_run, Part::history},
      Row{"throughput.", Part::capacity},
      Row{"latency.", Part::capacity},
      Row{named::data_loss, Part::durability},
      Row{"disk.", Part::durability},
      Row{"rto.", Part::durability},
      Row{"rpo.", Part::durability},
      Row{named::uptime_promise, Part::causes},
      Row{named::downtime_share, Part::causes},
      Row{named::downtime_assumed, Part::causes},
      Row{"budget.", Part::causes},
      Row{"uptime.", Part::availability},
      Row{named::nines, Part::availability},
      Row{named::downtime, Part::availability},
      Row{"quorum_loss.", Part::availability},
      Row{named::failover_per_year, Part::availability},
      Row{named::failover_mean, Part::availability},
      Row{"failover.p", Part::availability},
      Row{"capability.", Part::availability},
      Row{named::demand_met, Part::demand},
  };
  const std::string_view name = analysis::without_cluster(metric);
  const auto* const row = std::find_if(rows.begin(), rows.end(), [&](const Row& one) { return name.starts_with(one.first); });
  return row == rows.end() ? Part::history : row->second;
}

bool needs_part(const std::vector<std::string>& names, Part part) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) { return part_of(name) == part; });
}

bool is_called(const analysis::Metric& metric, std::string_view name) {
  return metric.name == name || analysis::without_cluster(metric.name) == name;
}

std::vector<std::string> metrics_named_by(const std::vector<Expectation>& lines) {
  std::vector<std::string> names;
  names.reserve(lines.size());
  for (const Expectation& line : lines) names.push_back(line.metric);
  return names;
}

}  // namespace nines::scenarios
