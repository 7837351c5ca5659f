#include "analysis/exact/parts/slices.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

namespace nines::analysis {
namespace {

world::Plan without_partitions(world::Plan plan) {
  for (world::Cluster& cluster : plan.options.clusters)
    for (auto* list : {&cluster.partitions, &cluster.members.learners, &cluster.members.spares}) list->clear();
  plan.groups.clear();
  plan.groups_of_broker.assign(plan.groups_of_broker.size(), {});
  return plan;
}

// Partitions must be added in the order of their numbers in `whole`.
void add_partition_of(const world::Plan& whole, std::size_t partition, world::Plan& part) {
  const auto number = static_cast<std::uint32_t>(part.groups.size());
  world::GroupPlan& group = part.groups.emplace_back(whole.groups[partition]);
  group.partition = PartitionId{number};
  for (const BrokerId broker : group.brokers) part.groups_of_broker[broker.index()].push_back(number);
  std::size_t own = partition;  // Within its cluster.
  for (std::size_t c = 0; c < group.cluster; ++c) own -= whole.options.clusters[c].partitions.size();
  const world::Cluster& from = whole.options.clusters[group.cluster];
  world::Cluster& to = part.options.clusters[group.cluster];
  to.partitions.push_back(from.partitions[own]);
  if (own < from.members.learners.size()) to.members.learners.push_back(from.members.learners[own]);
  if (own < from.members.spares.size()) to.members.spares.push_back(from.members.spares[own]);
}

// Of the partitions first .. first + count - 1.
std::vector<DownCounts::Stretch> down_stretches(const Observed& seen, std::uint32_t first, std::uint32_t count) {
  struct Step {
    Instant at;
    int down = 0, without_quorum = 0;
  };
  std::vector<Step> steps;
  const auto add = [&](const auto& list, int down, int without_quorum) {
    for (const auto& one : list) {
      if (one.start < seen.since || one.partition.value < first || one.partition.value >= first + count) continue;
      steps.push_back({one.start, down, without_quorum});
      steps.push_back({one.end, -down, -without_quorum});
    }
  };
  add(seen.record.outages, 1, 0);
  add(seen.record.quorum_losses, 0, 1);
  std::ranges::sort(steps, {}, &Step::at);
  std::vector<DownCounts::Stretch> stretches;
  Step sum;
  for (const Step& step : steps) {
    if (sum.down > 0 && sum.without_quorum == 0 && step.at > sum.at)
      stretches.push_back({sum.at, step.at, static_cast<std::uint32_t>(sum.down), seen.thinning.weight(step.at)});
    sum = {step.at, sum.down + step.down, sum.without_quorum + step.without_quorum};
  }
  return stretches;
}

}  // namespace

world::Plan with_partitions(const world::Plan& whole, const std::function<bool(std::size_t)>& keeps) {
  world::Plan part = without_partitions(whole);
  for (std::size_t p = 0; p < whole.groups.size(); ++p)
    if (keeps(p)) add_partition_of(whole, p, part);
  return part;
}

std::shared_ptr<const Slices> Slices::of(const world::Plan& whole) {
  // With fewer partitions in a slice, too many brokers lead none.
  constexpr std::size_t for_each_broker = 6, least_partitions = 24;
  if (!whole.options.member_steps.empty()) return nullptr;
  std::vector<std::uint32_t> counts;
  for (std::size_t c = 0; c < whole.options.clusters.size(); ++c) {
    const std::size_t size = std::max(least_partitions, for_each_broker * whole.brokers_of.cluster[c].size());
    const std::size_t count = std::max<std::size_t>(1, whole.options.clusters[c].partitions.size() / size);
    counts.push_back(static_cast<std::uint32_t>(whole.options.clusters.size() == 1 ? count : std::bit_floor(count)));
  }
  if (std::none_of(counts.begin(), counts.end(), [](std::uint32_t count) { return count > 1; })) return nullptr;
  return std::make_shared<const Slices>(whole, std::move(counts));
}

// Partitions are dealt out in the order of their brokers and priorities, so that each slice gets its share of every placement. A kind that a
// slice lacks cannot be extrapolated from it.
Slices::Slices(const world::Plan& whole, std::vector<std::uint32_t> counts) : counts_(std::move(counts)), first_{0} {
  std::vector<std::uint32_t> slice_of(whole.groups.size());
  for (std::size_t c = 0; c < counts_.size(); ++c) {
    std::vector<std::uint32_t> order(whole.options.clusters[c].partitions.size());
    std::iota(order.begin(), order.end(), first_.back());
    const auto& partitions = whole.options.clusters[c].partitions;
    const auto traits = [](const world::Replica& replica) { return std::pair(replica.broker, replica.priority); };
    std::ranges::stable_sort(order, [&](std::uint32_t a, std::uint32_t b) {
      if (whole.groups[a].brokers != whole.groups[b].brokers) return whole.groups[a].brokers < whole.groups[b].brokers;
      return std::ranges::lexicographical_compare(partitions[a - first_.back()], partitions[b - first_.back()], {}, traits, traits);
    });
    for (std::uint32_t place = 0; place < order.size(); ++place) slice_of[order[place]] = place % counts_[c];
    first_.push_back(first_.back() + static_cast<std::uint32_t>(order.size()));
  }
  const std::uint32_t most = *std::max_element(counts_.begin(), counts_.end());
  std::vector<world::Plan> parts(most, without_partitions(whole));
  for (std::size_t p = 0; p < whole.groups.size(); ++p)
    for (std::uint32_t slice = slice_of[p]; slice < most; slice += counts_[whole.groups[p].cluster]) add_partition_of(whole, p, parts[slice]);
  for (world::Plan& part : parts) plans_.push_back(std::make_shared<const world::Plan>(std::move(part)));
}

const std::shared_ptr<const world::Plan>& Slices::chosen_by(double u) const {
  return plans_[std::min(plans_.size() - 1, static_cast<std::size_t>(u * static_cast<double>(plans_.size())))];
}

Excess Slices::of_fault(const Observed& seen, Duration lasts, const world::Plan& slice, std::size_t cluster) const {
  const auto size_of = [&](std::size_t c) { return static_cast<std::uint32_t>(slice.options.clusters[c].partitions.size()); };
  std::uint32_t first = 0;
  for (std::size_t c = 0; c < cluster; ++c) first += size_of(c);
  const std::uint32_t size = size_of(cluster), count = counts_[cluster];
  const double share = static_cast<double>(size) / (first_[cluster + 1] - first_[cluster]);
  Excess excess = for_all_parts(excess_of(seen.record, seen.since, first, size, seen.thinning), count, share);
  if (count > 1) excess.down = DownCounts(down_stretches(seen, first, size), lasts, size, count);
  return excess;
}

}  // namespace nines::analysis
