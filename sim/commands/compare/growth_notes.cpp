// Explains why a cluster fails the gate when it only grows. The checks stay failed: the bill and the downtime do rise, and a promise of uptime usually
// covers all partitions.
#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/worsening.hpp"

namespace nines::scenarios {
namespace {

namespace named = analysis::named;

bool has_grown(const Side& base, const Side& head) {
  if (base.scenario == nullptr || head.scenario == nullptr || base.scenario->clusters.size() != 1 || head.scenario->clusters.size() != 1)
    return false;
  const Cluster &was = base.scenario->clusters.front(), &is = head.scenario->clusters.front();
  return is.brokers > was.brokers || is.partitions > was.partitions;
}

std::optional<double> uptime_lost(const Side& base, const Side& head, const char* uptime) {
  const analysis::Metric *was = analysis::find(base.metrics, uptime), *is = analysis::find(head.metrics, uptime);
  return was != nullptr && is != nullptr && was->value && is->value ? std::optional(*was->value - *is->value) : std::nullopt;
}

// Empty if the partitions themselves are down longer, for example because a zone now holds a quorum.
std::string why_downtime_grows(const Side& base, const Side& head) {
  const std::optional<double> of_all = uptime_lost(base, head, named::uptime_all), of_one = uptime_lost(base, head, named::uptime_mean);
  if (!of_all || !of_one || *of_one > *of_all / 2) return {};
  return fmt::format(
      "Downtime is counted while any partition is down, and a larger cluster has more failovers. The uptime of an average partition was {} and is "
      "now "
      "{}.",
      value_text(*analysis::find(base.metrics, named::uptime_mean)), value_text(*analysis::find(head.metrics, named::uptime_mean)));
}

}  // namespace

void explain_growth(const Side& base, const Side& head, Checks& checks) {
  if (!has_grown(base, head)) return;
  std::string tolerances;
  Check* last = nullptr;
  bool is_only_growth = true;
  for (Check& check : checks) {
    if (check.finding != Check::Finding::worse) continue;
    const std::string why = check.metric == named::downtime && check.share > 0 ? why_downtime_grows(base, head) : "";
    if (!why.empty()) check.gate.row.note = why;
    if (why.empty() && (check.metric != named::cost_month || check.share <= 0)) {
      // The tolerance of the downtime also covers the capabilities.
      is_only_growth = is_only_growth && check.group == Affected::capabilities && !tolerances.empty();
      continue;
    }
    tolerances += fmt::format(" --tolerance {}={:.0f}%", check.metric, 5 * (std::floor(20 * check.share) + 1));
    last = &check;
  }
  if (last == nullptr || !is_only_growth) return;
  std::string& note = last->gate.row.note;
  note += (note.empty() ? "" : " ") + ("To accept the larger cluster, add" + tolerances);
}

}  // namespace nines::scenarios
