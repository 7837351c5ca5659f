#include "sim/commands/sweep/stored_report.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/legend.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> modes_only_in(std::vector<std::string> modes, const std::vector<std::string>& others) {
  std::erase_if(modes, [&](const std::string& mode) { return std::find(others.begin(), others.end(), mode) != others.end(); });
  return modes;
}

}  // namespace

analysis::Report report_of_stored(const Point& point, const Tally& tally, const analysis::Provenance& from) {
  const std::vector<std::string> stored = tally.summary().legend().modes, today = analysis::Layout(point.world).modes;
  const auto report_with = [&](Known::Solve solve) { return tally.report(Known(point.scenario, point.world, solve), from); };
  const auto is_contradiction = [](const analysis::Alarm& alarm) { return alarm.kind == analysis::Alarm::Kind::methods_disagree; };
  analysis::Report report = report_with(modes_only_in(stored, today).empty() ? Known::Solve::what_can_be : Known::Solve::nothing);
  if (std::any_of(report.alarms.begin(), report.alarms.end(), is_contradiction)) report = report_with(Known::Solve::nothing);
  if (const std::vector<std::string> newer = modes_only_in(today, stored); !newer.empty())
    report.warnings.push_back(fmt::format("The simulated figures come from a version that lacked these failure modes: {}.", fmt::join(newer, ", ")));
  return report;
}

}  // namespace nines::scenarios
