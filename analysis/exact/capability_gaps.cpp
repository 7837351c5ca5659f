#include "analysis/exact/detail/capability_gaps.hpp"

#include <algorithm>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "models/world/full_disks.hpp"

namespace nines::analysis {
namespace {

using services::Expression;

void add_clusters_of(const Expression& expression, std::set<std::uint32_t>& clusters) {
  if (expression.kind != Expression::Kind::component && expression.kind != Expression::Kind::at_least) clusters.insert(expression.index);
  for (const Expression& part : expression.parts) add_clusters_of(part, clusters);
}

// The value takes the elections of all parts to coincide. The limits allow for clusters that elect at different times.
Gap gaps_of_part(const Expression& expression, std::span<const PartitionGaps> gaps) {
  switch (expression.kind) {
    case Expression::Kind::partition: return gaps[expression.index].mean;
    case Expression::Kind::some_partition: return gaps[expression.index].every;
    case Expression::Kind::every_partition: return gaps[expression.index].some;
    default: break;
  }
  Gap most;
  double sum = 0;
  for (const Expression& part : expression.parts) {
    const Gap gap = gaps_of_part(part, gaps);
    sum += gap.high;
    if (gap.high > most.high) most = gap;
  }
  std::set<std::uint32_t> clusters;
  add_clusters_of(expression, clusters);
  if (clusters.size() < 2) return most;
  if (expression.k < expression.parts.size()) most.low = 0;
  if (expression.k > 1) most.high = sum;
  return most;
}

// Whether the expression holds while everything but this component works.
bool holds_without(std::uint32_t component, const Expression& expression, const services::Services& services) {
  if (expression.kind == Expression::Kind::component)
    return expression.index != component && holds_without(component, services.components[expression.index].needs, services);
  const auto holds = [&](const Expression& part) { return holds_without(component, part, services); };
  return expression.kind != Expression::Kind::at_least ||
         std::cmp_greater_equal(std::count_if(expression.parts.begin(), expression.parts.end(), holds), expression.k);
}

// The share of time in which full disks take the expression, which is part of `works`. A capability that needs the secondary storage is down already
// while that is. The disks of different clusters are full at different times, unless one fault stops the exports of both.
Gap full_disks_of_part(const Expression& expression, const Expression& works, const world::Options& options) {
  using enum Expression::Kind;
  if (expression.kind == component) return {};
  if (expression.kind != at_least) {
    const services::Exporter* exporter = world::exporter_of(options, expression.index);
    const bool needs_storage = exporter != nullptr && exporter->storage && !holds_without(*exporter->storage, works, options.services);
    const PartitionGaps full = full_disk_shares(options, expression.index, needs_storage ? FullDisks::Stops::of_exporters : FullDisks::Stops::all);
    return expression.kind == partition ? full.mean : expression.kind == some_partition ? full.every : full.some;
  }
  Gap most, sum;
  double least = 1;
  for (const Expression& part : expression.parts) {
    const Gap gap = full_disks_of_part(part, works, options);
    sum = sum + gap;
    least = std::min(least, gap.high);
    if (gap.high > most.high) most = gap;
  }
  std::set<std::uint32_t> clusters;
  add_clusters_of(expression, clusters);
  if (clusters.size() < 2) return most;
  return expression.k == expression.parts.size() ? Gap{sum.value, most.low, sum.high} : Gap{0, 0, expression.k == 1 ? least : sum.high};
}

}  // namespace

std::set<std::uint32_t> clusters_needed_by(const Expression& works, const services::Services& services) {
  std::set<std::uint32_t> clusters;
  add_clusters_of(works, clusters);
  for (std::uint32_t c = 0; c < services.components.size(); ++c)
    if (!holds_without(c, works, services)) add_clusters_of(services.components[c].needs, clusters);
  return clusters;
}

Gap gaps_of(const Expression& works, std::span<const PartitionGaps> gaps, double locked_out) {
  std::set<std::uint32_t> clusters;
  add_clusters_of(works, clusters);
  return clusters.empty() ? Gap{locked_out, locked_out, locked_out} : gaps_of_part(works, gaps);
}

Gap full_disks_of(const Expression& works, const world::Options& options) { return full_disks_of_part(works, works, options); }

}  // namespace nines::analysis
