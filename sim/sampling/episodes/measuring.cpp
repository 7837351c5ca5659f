#include "sim/sampling/episodes/measuring.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "analysis/stats/detail/capped_lengths.hpp"

namespace nines::analysis {
namespace {

// The start of the outage that contains `t`, or else `t`.
Instant start_of_outage_at(const std::vector<Episode>& outages, Instant t) {
  const auto later = std::partition_point(outages.begin(), outages.end(), [&](const Episode& one) { return one.start <= t; });
  if (later == outages.begin()) return t;
  const Episode& last = *std::prev(later);
  return t <= last.start + last.length ? last.start : t;
}

}  // namespace

Measuring::Measuring(Reducer& reducer, const world::Record& record, std::function<bool(Instant)> counts)
    : clusters_(reducer.reduce(record)), counts_(std::move(counts)) {
  for (std::size_t c = 0; c < clusters_.size(); ++c) add_cluster(reducer.layout(), c);
  add_services(record);
}

bool Measuring::takes(Instant start, Instant end) {
  if (!counts_(start)) return false;
  last_end_ = std::max(last_end_, end);
  return true;
}

void Measuring::add(const Measure& measure, double value) {
  if (value > 0) measured_[measure.key()] += value;
}

void Measuring::add_cluster(const Layout& layout, std::size_t cluster) {
  using enum Measure::Kind;
  const ClusterEpisodes& all = clusters_[cluster];
  const double partitions = layout.clusters[cluster].partitions;
  const auto takes_part = [&](const Episode& part) { return takes(start_of_outage_at(all.down, part.start), part.start + part.length); };
  for (const Episode& outage : all.down) {
    if (!takes(outage.start, outage.start + outage.length)) continue;
    add({down, cluster}, seconds(outage.length));
    add({down_by_mode, cluster, layout.mode(outage.mode)}, seconds(outage.length));
    add({down_mean, cluster}, seconds(outage.total) / partitions);
    add({excess, cluster}, seconds(outage.excess()));
    add({excess_mean, cluster}, seconds(outage.total_excess()) / partitions);
  }
  for (const Episode& blackout : all.blackout) {
    if (!takes_part(blackout)) continue;
    add({down_every, cluster}, seconds(blackout.length));
    add({excess_every, cluster}, seconds(blackout.excess()));
  }
  for (const Episode& loss : all.quorum_loss) {
    if (!takes_part(loss)) continue;
    add({quorum_time, cluster}, seconds(loss.length));
    add({quorum_time_mean, cluster}, seconds(loss.total) / partitions);
    add({quorum_losses, cluster}, 1);
    add({quorum_losses_mean, cluster}, loss.parts / partitions);
  }
  for (const Episode& loss : all.data_loss)
    if (takes(start_of_outage_at(all.down, loss.start), loss.start)) add({data_losses, cluster}, 1);
  for (std::size_t t = 0; t < all.topics.size(); ++t) {
    double down_s = 0;
    for (const Episode& outage : all.topics[t].down) down_s += takes_part(outage) ? seconds(outage.length) : 0;
    add({topic_down, cluster, t}, down_s);
    for (const Episode& loss : all.topics[t].data_loss)
      if (counts_(start_of_outage_at(all.down, loss.start))) add({topic_data_losses, cluster, t}, 1);
  }
  for (std::size_t zone = 0; zone < all.clients.size(); ++zone) {
    double sum_s = 0;
    for (const Episode& outage : all.clients[zone])
      if (takes(outage.start, outage.start + outage.length)) sum_s += seconds(outage.total);
    add({client_down, cluster, zone}, sum_s / partitions);
  }
}

void Measuring::add_services(const world::Record& record) {
  using enum Measure::Kind;
  for (const world::FailedCommands& failed : record.failed_commands) {
    if (!takes(failed.start, failed.end)) continue;
    add({failed_requests, failed.cluster}, failed.failed_s);
    add({failed_by_mode, failed.cluster, failed.mode}, failed.failed_s);
    add({excess_requests, failed.cluster}, failed.excess_s);
  }
  for (const services::CapabilityOutage& outage : record.capability_outages) {
    if (!takes(outage.start, outage.end)) continue;
    add({capability_down, outage.capability}, seconds(outage.mean));
    add({capability_by_mode, outage.capability, outage.mode}, seconds(outage.mean));
  }
}

void Measuring::add_forced_losses(std::uint16_t mode, Instant from) {
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    for (const Episode& loss : clusters_[c].quorum_loss) {
      if (loss.mode != mode || loss.start < from) continue;
      last_end_ = std::max(last_end_, loss.start + loss.length);
      add({Measure::Kind::forced_losses, c}, 1);
      for (std::size_t i = 0; i < CappedLengths::limits; ++i)
        add({Measure::Kind::forced_lengths, c, i}, seconds(std::min(loss.length, CappedLengths::limit(i))));
    }
  }
}

}  // namespace nines::analysis
