#include "analysis/exact/detail/capability_gaps.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "models/world/detail/entrances.hpp"
#include "models/world/full_disks.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

using services::Expression;

void add_clusters_of(const Expression& expression, std::set<std::uint32_t>& clusters) {
  if (expression.kind != Expression::Kind::component && expression.kind != Expression::Kind::at_least) clusters.insert(expression.index);
  for (const Expression& part : expression.parts) add_clusters_of(part, clusters);
}

// The gaps of the worst cluster, with limits that hold whenever the clusters elect.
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

// The faults of one mode that hit the same clusters.
struct GapSource {
  std::size_t mode = 0;
  std::vector<double> shares;  // For each cluster, the share of its gaps that these faults cause.
};

// For each set of clusters, the number of the mode's elements that hit just these.
std::map<std::set<std::uint32_t>, double> elements_by_clusters(const Model& model, const failure::Site& site, const failure::Mode& mode) {
  std::map<std::set<std::uint32_t>, double> counts;
  for (const failure::Element& element : failure::elements_of(site, mode)) {
    std::set<std::uint32_t> clusters;
    for (const std::uint32_t end : {element.a, failure::is_pair(element.scope) ? element.b : element.a})
      for (const std::uint32_t broker : brokers_inside(model, element.scope, end)) clusters.insert(site.broker_cluster[broker]);
    clusters.erase(failure::Site::nowhere);
    ++counts[clusters];
  }
  return counts;
}

double share_of_mode(const PartitionGaps& gaps, std::size_t mode) {
  const double sum = std::accumulate(gaps.by_mode.begin(), gaps.by_mode.end(), 0.0);
  return sum > 0 && mode < gaps.by_mode.size() ? gaps.by_mode[mode] / sum : 0;
}

// Each element that hits a cluster causes the same share of its gaps.
std::vector<GapSource> gap_sources(const Model& model, const world::Options& options, std::span<const PartitionGaps> gaps) {
  const failure::Site site = world::site_of(options);
  std::vector<GapSource> sources;
  for (std::size_t m = 0; m < options.modes.size(); ++m) {
    const auto counts = elements_by_clusters(model, site, options.modes[m]);
    std::vector<double> hits(gaps.size());
    for (const auto& [clusters, count] : counts)
      for (const std::uint32_t c : clusters) hits[c] += count;
    for (const auto& [clusters, count] : counts) {
      GapSource& source = sources.emplace_back(GapSource{m, std::vector<double>(gaps.size())});
      for (const std::uint32_t c : clusters) source.shares[c] = share_of_mode(gaps[c], m) * count / hits[c];
    }
  }
  return sources;
}

// The elections after one fault begin together, so the expression waits until enough of its parts have ended theirs.
double gaps_from(const GapSource& source, double Gap::*what, const Expression& expression, std::span<const PartitionGaps> gaps) {
  if (expression.kind == Expression::Kind::component) return 0;
  if (expression.kind != Expression::Kind::at_least) return source.shares[expression.index] * (gaps_of_part(expression, gaps).*what);
  std::vector<double> parts;
  parts.reserve(expression.parts.size());
  for (const Expression& part : expression.parts) parts.push_back(gaps_from(source, what, part, gaps));
  std::ranges::sort(parts);
  return expression.k == 0 || expression.k > parts.size() ? 0 : parts[expression.k - 1];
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

CapabilityGaps gaps_of(const services::Capability& capability, const Model& model, const world::Options& options, std::span<const PartitionGaps> gaps) {
  std::set<std::uint32_t> clusters;
  add_clusters_of(capability.works, clusters);
  if (clusters.empty()) {
    std::vector<double> lockouts = world::lockout_shares(options, capability.cluster);
    const double sum = std::accumulate(lockouts.begin(), lockouts.end(), 0.0);
    return {{sum, sum, sum}, std::move(lockouts)};
  }
  CapabilityGaps out{gaps_of_part(capability.works, gaps), std::vector<double>(options.modes.size())};
  if (clusters.size() == 1) {
    for (std::size_t m = 0; m < out.by_mode.size(); ++m) out.by_mode[m] = out.all.value * share_of_mode(gaps[*clusters.begin()], m);
    return out;
  }
  if (std::ranges::any_of(gaps, [](const PartitionGaps& one) { return one.by_mode.empty(); })) return out;
  double low = 0;
  for (const GapSource& source : gap_sources(model, options, gaps)) {
    out.by_mode[source.mode] += gaps_from(source, &Gap::value, capability.works, gaps);
    low += gaps_from(source, &Gap::low, capability.works, gaps);
  }
  out.all.value = std::accumulate(out.by_mode.begin(), out.by_mode.end(), 0.0);
  if (out.all.low > 0) out.all.low = low;
  out.all.high = std::max(out.all.high, out.all.value);
  return out;
}

Gap full_disks_of(const Expression& works, const world::Options& options) { return full_disks_of_part(works, works, options); }

}  // namespace nines::analysis
