#include "analysis/stats/replication.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "models/base/check.hpp"
#include "models/base/merge_runs.hpp"
#include "models/world/consequences.hpp"
#include "models/world/plan.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "models/world/starts.hpp"

namespace nines::analysis {
namespace {

// Sorts by start, then by partition. `downs` come by partition. Thousands of partitions share few starts, so it counts those.
template <class Down>
void sort_by_start(std::vector<Down>& downs, std::vector<Down>& merged) {
  constexpr std::size_t many = 50'000;
  const auto is_before = [](const Down& x, const Down& y) { return std::tie(x.start, x.partition) < std::tie(y.start, y.partition); };
  if (downs.size() < many) return merge_runs(downs, merged, is_before);
  std::unordered_map<std::int64_t, std::size_t> places;
  std::vector<std::int64_t> starts;
  for (const Down& down : downs)
    if (places[count_ns(down.start)]++ == 0) starts.push_back(count_ns(down.start));
  std::sort(starts.begin(), starts.end());
  std::size_t before = 0;
  for (const std::int64_t start : starts) before += std::exchange(places[start], before);
  std::vector<Down> sorted(downs.size());
  for (const Down& down : downs) sorted[places[count_ns(down.start)]++] = down;
  downs.swap(sorted);
}

// An upper bound of the mean of the truncated law: truncation above lowers the mean, clamping below adds at most the minimum.
Duration mean_at_most(const Law& law) { return std::min(law.maximum, from_seconds(law.mean_s() + seconds(law.minimum))); }

double with_people_s(const failure::Mode& mode) {
  return seconds(mean_at_most(mode.duration)) + (mode.repair.people ? seconds(failure::longest_wait(mode.repair.shift)) : 0) +
         (mode.repair.parts ? seconds(mean_at_most(mode.repair.parts->delivery)) : 0);
}

// Of a fault that waits for a crew: as if everything the crew repairs were down and before it.
Duration repair_at_most(const world::Options& options, const failure::Mode& mode) {
  if (!failure::is_coupled(mode)) return mean_at_most(mode.duration);
  if (mode.repair.crew.empty()) return from_seconds(with_people_s(mode));
  const failure::Site site = world::site_of(options);
  double queue_s = 0;
  for (const failure::Mode& other : options.modes)
    if (other.repair.crew == mode.repair.crew)
      queue_s += static_cast<double>(failure::elements_of(site, other).size()) * with_people_s(other) / mode.repair.crews;
  return from_seconds(with_people_s(mode) + queue_s);
}

Duration election_allowance(const world::Options& options) {
  Duration longest{0};
  for (const world::Cluster& cluster : options.clusters) {
    const raft::Profile& profile = cluster.profile;
    // A silent group first has to hear that its leader is gone, and a failure detector has to poll.
    const Duration unnoticed =
        profile.quiesce_after > Duration{0} ? profile.leader_gone_after + profile.tick : profile.detector.silence + profile.detector.interval;
    const Duration election = unnoticed + 4 * std::max(profile.election_timeout, profile.election_timeout_max) + profile.services_start;
    longest = std::max(longest, election + cluster.longest_stall());
  }
  return longest;
}

// A member that has lost its disk is back in office when it has been sent what the others hold.
Duration catch_up(const world::Options& options) {
  double longest_s = 0;
  for (std::size_t c = 0; c < options.clusters.size(); ++c) {
    const std::optional<world::InSync>& in_sync = options.clusters[c].in_sync;
    longest_s = std::max(longest_s, world::reseed_s(options, c) + world::mean_replacement_s(options, c) + (in_sync ? seconds(in_sync->refill) : 0));
  }
  return from_seconds(longest_s);
}

// An upper bound of the mean start after stops of this mean length. `slowest` has the steps of each cluster.
Duration start_at_most(const std::vector<failure::StartSteps>& slowest, Duration mean) {
  double longest_s = 0;
  for (const failure::StartSteps& steps : slowest)
    longest_s = std::max(longest_s, std::max(steps.until_joined_s() + steps.replay_s, steps.mean_s(Law::fixed(mean)) + steps.snapshot_s));
  return from_seconds(std::min(longest_s, seconds(year)));
}

Duration capped(LongDuration time) { return Duration{static_cast<Duration::rep>(std::min<LongDuration>(time, Duration::max()).count())}; }

}  // namespace

bool removal_may_lose(const world::Options& options, std::size_t cluster) { return world::removal_may_lose(options, cluster); }

Layout::Layout(const world::Options& options) : horizon(options.horizon) {
  std::uint32_t first = 0;
  for (const world::Cluster& cluster : options.clusters) {
    clusters.push_back({cluster.name, first, static_cast<std::uint32_t>(cluster.partitions.size())});
    first += clusters.back().partitions;
  }
  for (const topology::Zone& zone : options.topology.zones) zones.push_back(zone.name);
  const auto add = [&](const std::string& name) {
    const auto known = std::find(modes.begin(), modes.end(), name);
    mode_of_index.push_back(static_cast<std::uint32_t>(known - modes.begin()));
    if (known == modes.end()) modes.push_back(name);
  };
  for (const failure::Mode& mode : options.modes) add(mode.name);
  for (const failure::ScriptedFault& fault : options.script) add(fault.mode);
  modes.emplace_back("unattributed");
  for (const world::Cluster& cluster : options.clusters)
    may_lose_data = may_lose_data || cluster.profile.flush.delay > 0ns || !cluster.writes.is_majority();
  for (const world::RegionFailover& failover : options.failovers) may_lose_data = may_lose_data || world::removal_may_lose(options, failover.cluster);
  for (const failure::Mode& mode : options.modes) may_lose_data = may_lose_data || traits(mode.effect).damages_disks();
  for (const failure::ScriptedFault& fault : options.script)
    may_lose_data = may_lose_data || traits(failure::effect_of(fault, options.modes)).damages_disks();
}

std::uint32_t Layout::partitions() const { return clusters.empty() ? 0 : clusters.back().first + clusters.back().partitions; }

std::uint32_t Layout::cluster_of(std::uint32_t partition) const {
  SIM_CHECK(partition < partitions(), "a record names a partition that its world does not have");
  const auto after = std::upper_bound(clusters.begin(), clusters.end(), partition,
                                      [](std::uint32_t p, const Cluster& cluster) { return p < cluster.first + cluster.partitions; });
  return static_cast<std::uint32_t>(after - clusters.begin());
}

std::uint32_t Layout::mode(std::uint16_t index) const {
  return index < mode_of_index.size() ? mode_of_index[index] : static_cast<std::uint32_t>(modes.size() - 1);
}

std::string Layout::partition_name(std::uint32_t partition) const {
  const Cluster& cluster = clusters[cluster_of(partition)];
  return cluster.name + '/' + std::to_string(partition - cluster.first + 1);
}

RepairTimes::RepairTimes(const world::Options& options) : election_(election_allowance(options)), recovery_(election_), client_election_(election_) {
  for (const world::Cluster& cluster : options.clusters)
    client_election_ = std::max(client_election_, election_ + 2 * cluster.profile.client_timeout);
  std::vector<failure::StartSteps> starts;
  for (std::size_t c = 0; c < options.clusters.size(); ++c)
    if (options.clusters[c].start.costs.is_added) starts.push_back(world::slowest_start(options, c));
  const Duration reseed = catch_up(options);
  Duration sealed{0}, until_staffed{0};
  for (const world::Cluster& cluster : options.clusters) {
    sealed = std::max(sealed, cluster.start.costs.sealed_for(failure::Effect::stop));
    if (cluster.start.costs.is_sealed()) until_staffed = failure::longest_wait(cluster.start.key_holders);
  }
  const auto add = [&](const std::string& name, Duration mean, failure::Effect effect) {
    const Duration catching_up = traits(effect).damages_disks() ? reseed : 0ns;
    if (failure::is_followed_by_start(effect) || failure::is_followed_by_snapshot(effect))
      mean = after(Instant{} + mean, start_at_most(starts, mean)) - Instant{};
    if (traits(effect).crashes()) mean = after(Instant{} + mean, until_staffed + (traits(effect).damages_disks() ? sealed : 0ns)) - Instant{};
    means_.push_back(std::min(mean, Duration::max() - election_ - catching_up) + election_ + catching_up);
    recovery_ = std::max(recovery_, election_ + catching_up);
    if (means_.back() <= longest_) return;
    longest_ = means_.back();
    longest_mode_ = name;
  };
  for (const failure::Mode& mode : options.modes) add(mode.name, repair_at_most(options, mode), mode.effect);
  for (const failure::ScriptedFault& fault : options.script) add(fault.mode, fault.duration, failure::effect_of(fault, options.modes));
  longest_ = std::max(longest_, election_);
}

Duration RepairTimes::mean(std::uint16_t mode) const { return mode < means_.size() ? means_[mode] : longest_; }

Reducer::Reducer(const world::Options& options)
    : layout_(options), repairs_(options), copies_(world::twins_of(options).copies), clusters_(layout_.clusters.size()) {
  downs_.resize(layout_.clusters.size());
  for (ClusterEpisodes& cluster : clusters_) cluster.clients.resize(layout_.zones.size());
  topics_.resize(clusters_.size());
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    const std::optional<world::InSync>& in_sync = options.clusters[c].in_sync;
    if (!in_sync || in_sync->named_topics.empty()) continue;
    const std::vector<std::uint32_t> stand_ins = world::twins_of(options).first;
    for (const world::NamedTopic& topic : in_sync->named_topics) {
      const std::uint32_t first = layout_.clusters[c].first + topic.first, end = first + topic.partitions;
      SIM_CHECK(topic.first + topic.partitions <= layout_.clusters[c].partitions, "a topic has partitions of its cluster");
      const std::set<std::uint32_t> own(stand_ins.begin() + first, stand_ins.begin() + end);
      topics_[c].push_back({first, end, {own.begin(), own.end()}});
    }
    clusters_[c].topics.resize(topics_[c].size());
  }
}

bool Reducer::ends_with_a_repair(const world::Outage& outage) const {
  switch (outage.phase) {
    case world::Phase::quorum:
    case world::Phase::recovery:
    case world::Phase::access:
    case world::Phase::full_disk: return true;
    case world::Phase::election:
    case world::Phase::pause: break;
  }
  return outage.end - outage.start > repairs_.election();
}

// Clients do not know what hit them, but the partition's own outage at the time does. `begun` ends with the last of the record's outages
// that began by the end of this one.
Reducer::Down Reducer::of_clients(const world::ClientOutage& outage, std::span<const world::Outage> begun) const {
  Down down{outage.start, outage.end, outage.partition.value, world::no_mode, outage.end - outage.start > repairs_.client_election()};
  for (auto behind = begun.end(); behind != begun.begin();) {
    --behind;
    if (behind->partition != outage.partition || behind->end < outage.start) break;
    if (down.mode == world::no_mode) down.mode = behind->mode;
    if (!ends_with_a_repair(*behind)) continue;
    down.repair = true;
    down.mode = behind->mode;
    break;
  }
  return down;
}

// Intervals that touch are joined: [a, b) and [b, c) are one episode.
void Reducer::join(std::vector<Down>& downs, std::vector<Episode>& episodes) {
  episodes.clear();
  sort_by_start(downs, merged_);
  Instant end = long_ago;
  Duration slowest{0};
  for (const Down& down : downs) {
    if (episodes.empty() || down.start > end) {
      episodes.push_back({.start = down.start, .mode = down.mode});
      end = down.end;
      slowest = Duration{0};
    }
    Episode& episode = episodes.back();
    end = std::max(end, down.end);
    episode.length = end - episode.start;
    episode.total += LongDuration{down.end - down.start} * down.copies;
    episode.summed = capped(episode.total);
    episode.parts += down.copies;
    episode.repair |= down.repair;
    if (down.repair) slowest = std::max(slowest, repairs_.mean(down.mode));
    episode.cautious = std::max(episode.length, slowest);
  }
}

// Appends the intervals of one episode in which all partitions were down at once. `downs` are sorted by start.
void Reducer::intersect(std::span<const Down> downs, std::uint32_t partitions, const Episode& episode, std::vector<Episode>& out) {
  if (episode.parts < partitions) return;
  by_end_.assign(downs.begin(), downs.end());
  std::ranges::sort(by_end_, {}, &Down::end);
  const Duration slack = episode.cautious - episode.length;  // What caution added to the whole may have been due to this part.
  std::size_t started = 0, ended = 0, down_now = 0;
  while (started < downs.size()) {
    if (by_end_[ended].end <= downs[started].start) {
      down_now -= by_end_[ended++].copies;
      continue;
    }
    down_now += downs[started++].copies;
    SIM_CHECK(down_now <= partitions, "outages of one partition do not overlap");
    if (down_now < partitions) continue;
    const Instant from = downs[started - 1].start;
    const Duration length = by_end_[ended].end - from;
    const Duration cautious = episode.repair ? length + slack : length;
    out.push_back(
        {.start = from, .length = length, .summed = length, .total = length, .cautious = cautious, .parts = 1, .mode = episode.mode, .repair = episode.repair});
  }
}

// In which all partitions of the cluster are down, from `downs_` and the episodes it was joined to.
void Reducer::intersect_all(std::size_t cluster, const std::vector<Episode>& episodes, std::vector<Episode>& out) {
  out.clear();
  auto next = downs_[cluster].cbegin();
  for (const Episode& episode : episodes) {
    const auto first = next;
    for (std::size_t parts = 0; parts < episode.parts; ++next) parts += next->copies;
    intersect({first, next}, layout_.clusters[cluster].partitions, episode, out);
  }
}

// `downs_` holds the quorum losses, sorted by start.
void Reducer::subtract_quorum_losses(std::size_t cluster) {
  ClusterEpisodes& of = clusters_[cluster];
  // Both lists are sorted by start, and the episodes do not overlap. `part` adds to an episode what it shares with an interval of `lost`.
  const auto within = [](std::vector<Episode>& episodes, const auto& lost, const auto& end_of, const auto& part) {
    std::size_t first = 0;
    for (const auto& interval : lost) {
      while (first < episodes.size() && episodes[first].start + episodes[first].length <= interval.start) ++first;
      for (std::size_t e = first; e < episodes.size() && episodes[e].start < end_of(interval); ++e) {
        const Instant end = std::min(end_of(interval), episodes[e].start + episodes[e].length);
        part(episodes[e], interval, end - std::max(interval.start, episodes[e].start));
      }
    }
  };
  const auto end_of_episode = [](const Episode& e) { return e.start + e.length; };
  const auto end_of_down = [](const Down& d) { return d.end; };
  const auto length = [](Episode& e, const Episode&, Duration more) { e.without_quorum += more; };
  const auto summed = [](Episode& e, const Down& down, Duration more) {
    e.total_without_quorum += LongDuration{more} * down.copies;
    e.summed_without_quorum = capped(e.total_without_quorum);
  };
  within(of.down, of.quorum_loss, end_of_episode, length);
  within(of.down, downs_[cluster], end_of_down, summed);
  intersect_all(cluster, of.quorum_loss, all_lost_);
  within(of.blackout, all_lost_, end_of_episode, length);
}

void Reducer::subtract_full_disks(const world::Lockout& full) {
  const auto subtract = [&](std::vector<Episode>& episodes, std::uint32_t partitions) {
    for (Episode& episode : episodes) {
      const Duration shared = std::min(full.end, episode.start + episode.length) - std::max(full.start, episode.start);
      if (shared <= Duration{0}) continue;
      episode.with_full_disks += std::min(shared, episode.excess());
      episode.total_with_full_disks += std::min(LongDuration{shared} * partitions, episode.total_excess());
    }
  };
  subtract(clusters_[full.cluster].down, layout_.clusters[full.cluster].partitions);
  subtract(clusters_[full.cluster].blackout, 1);
}

void Reducer::reduce_topics(std::size_t cluster, const world::Record& record) {
  std::vector<Down>& downs = downs_[cluster];
  for (std::size_t t = 0; t < topics_[cluster].size(); ++t) {
    const Topic& topic = topics_[cluster][t];
    downs.clear();
    for (const std::uint32_t partition : topic.stand_ins) {
      auto outage = std::ranges::lower_bound(record.outages, partition, {}, [](const world::Outage& one) { return one.partition.value; });
      for (; outage != record.outages.end() && outage->partition.value == partition; ++outage)
        if (outage->start < outage->end) downs.push_back({outage->start, outage->end, partition, outage->mode, ends_with_a_repair(*outage)});
    }
    join(downs, clusters_[cluster].topics[t].down);
    downs.clear();
    for (const world::DataLoss& loss : record.data_losses)
      if (loss.partition.value >= topic.first && loss.partition.value < topic.end)
        downs.push_back({loss.at, loss.at + repairs_.recovery(), loss.partition.value, loss.mode, false});
    join(downs, clusters_[cluster].topics[t].data_loss);
  }
}

// Fills `downs_` with the items of a record's list.
template <class List, class ToDown>
void Reducer::sort_out(const List& list, Instant horizon, const ToDown& to_down) {
  for (auto& downs : downs_) downs.clear();
  for (const auto& item : list) {
    SIM_CHECK(item.partition.value < copies_.size(), "a record names a partition that its world does not have");
    if (copies_[item.partition.value] == 0) continue;
    Down down = to_down(item);
    down.copies = copies_[down.partition];
    SIM_CHECK(down.start >= Instant{} && down.start <= down.end && down.end <= horizon, "an outage lies within its run");
    if (down.start < down.end) downs_[downs_.size() == 1 ? 0 : layout_.cluster_of(down.partition)].push_back(down);
  }
}

std::span<const ClusterEpisodes> Reducer::reduce_downtime(const world::Record& record) {
  const Instant horizon = Instant{} + record.horizon;
  SIM_CHECK(std::is_sorted(record.outages.begin(), record.outages.end(),
                           [](const auto& x, const auto& y) { return std::tie(x.partition, x.start) < std::tie(y.partition, y.start); }),
            "a record's outages come by partition, then by start");
  sort_out(record.outages, horizon, [&](const world::Outage& o) { return Down{o.start, o.end, o.partition.value, o.mode, ends_with_a_repair(o)}; });
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    ClusterEpisodes& cluster = clusters_[c];
    join(downs_[c], cluster.down);
    intersect_all(c, cluster.down, cluster.blackout);
  }

  sort_out(record.quorum_losses, horizon, [](const world::QuorumLoss& q) { return Down{q.start, q.end, q.partition.value, q.mode, true}; });
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    join(downs_[c], clusters_[c].quorum_loss);
    subtract_quorum_losses(c);
  }
  for (const world::Lockout& full : record.full_disks) subtract_full_disks(full);
  return clusters_;
}

// Client outages come by zone, so each zone is a run of the list.
void Reducer::reduce_clients(const world::Record& record) {
  for (ClusterEpisodes& cluster : clusters_) {
    for (auto& episodes : cluster.clients) episodes.clear();
  }
  // Within a zone, both lists come by partition and then by time. So the search goes on from the previous outage.
  const std::span<const world::Outage> outages(record.outages);
  std::size_t begun = 0;
  const auto to_down = [&](const world::ClientOutage& mine) {
    const auto is_later = [&](const world::Outage& other) { return std::tie(mine.partition, mine.end) < std::tie(other.partition, other.start); };
    while (begun > 0 && is_later(outages[begun - 1])) --begun;
    while (begun < outages.size() && !is_later(outages[begun])) ++begun;
    return of_clients(mine, outages.first(begun));
  };
  const std::span<const world::ClientOutage> all(record.client_outages);
  std::span<const world::ClientOutage> before;
  const auto is_alike = [](const world::ClientOutage& a, const world::ClientOutage& b) {
    return a.partition == b.partition && a.start == b.start && a.end == b.end;
  };
  for (std::size_t begin = 0; begin < all.size();) {
    std::size_t end = begin;
    while (end < all.size() && all[end].zone == all[begin].zone) ++end;
    const std::size_t zone = all[begin].zone.index();
    SIM_CHECK(zone < layout_.zones.size(), "a record names a zone that its world does not have");
    const std::span<const world::ClientOutage> own = all.subspan(begin, end - begin);
    if (std::equal(own.begin(), own.end(), before.begin(), before.end(), is_alike)) {  // As in most years.
      for (ClusterEpisodes& cluster : clusters_) cluster.clients[zone] = cluster.clients[before.front().zone.index()];
    } else {
      begun = 0;
      sort_out(own, Instant{} + record.horizon, to_down);
      for (std::size_t c = 0; c < clusters_.size(); ++c) join(downs_[c], clusters_[c].clients[zone]);
    }
    before = own;
    begin = end;
  }
}

std::span<const ClusterEpisodes> Reducer::reduce(const world::Record& record) {
  const Instant horizon = Instant{} + record.horizon;
  reduce_downtime(record);
  sort_out(record.failovers, horizon, [&](const world::Failover& f) {
    return Down{f.start, std::min(f.start + f.duration, horizon), f.partition.value, f.mode, false};
  });
  for (std::size_t c = 0; c < clusters_.size(); ++c) join(downs_[c], clusters_[c].failover);

  // One disk that is lost, or one restart of a broker, may cost several partitions: as leaders are elected, one after the other.
  for (auto& downs : downs_) downs.clear();
  for (const world::DataLoss& loss : record.data_losses)
    downs_[layout_.cluster_of(loss.partition.value)].push_back({loss.at, loss.at + repairs_.recovery(), loss.partition.value, loss.mode, false});
  for (std::size_t c = 0; c < clusters_.size(); ++c) join(downs_[c], clusters_[c].data_loss);
  for (std::size_t c = 0; c < clusters_.size(); ++c) reduce_topics(c, record);
  reduce_clients(record);
  return clusters_;
}

}  // namespace nines::analysis
