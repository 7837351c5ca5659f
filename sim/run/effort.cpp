#include "sim/run/effort.hpp"

#include <algorithm>
#include <utility>

#include "analysis/stats/decision.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/stopping.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {

std::optional<double> downtime_error(const analysis::Metrics& metrics) {
  std::optional<double> worst;
  for (const analysis::Metric& metric : metrics) {
    if (analysis::without_cluster(metric) != analysis::named::downtime) continue;
    const std::optional<double> error = analysis::relative_error(metric);
    if (!error) return std::nullopt;
    worst = std::max(worst.value_or(0), *error);
  }
  return worst;
}

bool has_open_line(const std::vector<Expectation>& lines, analysis::Metrics metrics) {
  for (analysis::Metric& metric : metrics) metric = analysis::stretched(std::move(metric));
  return std::ranges::any_of(lines, [&](const Expectation& line) {
    // In-sync replicas lose data in ways that only the simulation counts.
    const bool is_sampled = !is_calculated(line) || name_of(line).own() == analysis::named::data_loss;
    return is_sampled && can_be_settled({line}, judge({line}, metrics));
  });
}

Looks::Looks(std::uint64_t most) : most_(most) { move_to(analysis::Stopping::first_look); }

// A look that is close to the last one can save little, and is another chance of stopping too early.
void Looks::move_to(std::uint64_t replications) { replications_ = growth * replications > most_ ? most_ : replications; }

bool Looks::go_on(const std::vector<Expectation>& lines, const analysis::Metrics& metrics) {
  const double error = downtime_error(metrics).value_or(infinity);
  if (is_last() || (error <= decision_error && !has_open_line(lines, metrics))) return false;
  // At best, the error falls in proportion to the replications.
  const double needed = static_cast<double>(replications_) * error / decision_error;
  move_to(growth * replications_);
  while (!is_last() && static_cast<double>(replications_) < needed) move_to(growth * replications_);
  return true;
}

}  // namespace nines::scenarios
