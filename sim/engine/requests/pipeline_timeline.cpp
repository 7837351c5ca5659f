// The books: intervals, latencies, and what each station did.
#include <algorithm>

#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

void Pipeline::Flow::begin_measuring() {
  measured_from_ = now();
  for (Node& node : nodes_) {
    for (Server* server : {&node.out, &node.in, &node.disk}) {
      server->settle(now());
      server->meter.reset(now());
    }
    node.cores.meter.reset(now());
    node.flushes.reset(now());
  }
  for (Server* server : {&storage_, &workers_}) {
    server->settle(now());
    server->meter.reset(now());
  }
  for (Group& group : groups_) {
    group.thread.reset(now());
    group.append.reset(now());
  }
  for (Replica& replica : replicas_) {
    replica.flush.reset(now());
    replica.window.reset(now());
  }
}

// Called before the first event that does not lie before the next edge: the state is that at the edge.
void Pipeline::Flow::close_intervals() {
  const Instant arrived = now();
  while (next_edge_ < options_.edges.size() && options_.edges[next_edge_] <= arrived) {
    loop_.set_now(options_.edges[next_edge_]);
    if (next_edge_ == 0) {
      begin_measuring();
    } else {
      Interval& interval = intervals_.emplace_back();
      interval.from = options_.edges[next_edge_ - 1];
      interval.to = now();
      interval.counts = counts_;
      const Histogram& h = interval_latency_;
      interval.latency = {h.count(), h.quantile(0.5), h.quantile(0.9), h.quantile(0.99), h.max(), h.mean_s()};
      interval.in_flight = waiting_;
      interval.longest_error = longest_error_;
      for (Group& group : groups_) {
        PartitionInterval& partition = interval.partitions.emplace_back();
        partition.leader = group.serving ? group.leader : std::int16_t{-1};
        partition.in_flight = group.in_work;
        partition.completed = std::exchange(group.completed, 0);
        partition.export_backlog = records_waiting(group);
        interval.export_backlog += partition.export_backlog;
      }
      for (std::size_t m = 0; m < nodes_.size(); ++m) interval.log_bytes = std::max(interval.log_bytes, log_bytes(m));
      latency_.merge(interval_latency_);
      interval_latency_ = Histogram{};
      if (next_edge_ + 1 == options_.edges.size()) stations_ = stations();
    }
    total_.add(std::exchange(counts_, Counts{}));
    longest_error_ = 0ns;
    for (Group& group : groups_) group.completed = 0;
    ++next_edge_;
  }
  loop_.set_now(arrived);
}

std::vector<Station> Pipeline::Flow::stations() const {
  std::vector<Station> all;
  const double span = static_cast<double>((now() - measured_from_).count());
  if (next_edge_ == 0 || span <= 0) return all;
  const auto add = [&](Station::Kind kind, Resource resource, std::size_t where, Meter meter, double servers, std::uint64_t sojourns) -> Station& {
    meter.integrate(now());
    Station& station = all.emplace_back();
    station.kind = kind;
    station.resource = resource;
    station.where = static_cast<int>(where);
    station.arrivals = meter.arrivals;
    station.completions = meter.completions;
    station.mean_number = meter.area_ns / span;
    station.mean_sojourn_s = sojourns == 0 ? 0 : meter.sojourn_ns * 1e-9 / static_cast<double>(sojourns);
    station.utilisation = servers > 0 ? meter.busy_ns / span / servers : 0;
    return station;
  };
  const auto add_server = [&](Station::Kind kind, Resource resource, std::size_t where, Server server) {
    if (!server.limited()) return;
    server.settle(now());
    add(kind, resource, where, server.meter, 1, server.meter.arrivals);  // It knows at once when it will be done.
  };
  for (std::size_t m = 0; m < nodes_.size(); ++m) {
    const Node& node = nodes_[m];
    add(Station::Kind::machine_cpu, Resource::cpu, m, node.cores.meter, node.cores.usable(), node.cores.meter.arrivals);
    add_server(Station::Kind::network_out, Resource::network_bytes, m, node.out);
    add_server(Station::Kind::network_in, Resource::network_bytes, m, node.in);
    add_server(Station::Kind::disk, deployment_.machines[m].lacks_iops() ? Resource::flush_rate : Resource::disk_bytes, m, node.disk);
    if (node.flush_spacing > Duration{0}) add(Station::Kind::disk_rate, Resource::flush_rate, m, node.flushes, 1, node.flushes.completions);
  }
  for (std::size_t p = 0; p < groups_.size(); ++p) {
    const Group& group = groups_[p];
    add(Station::Kind::partition_thread, Resource::partition_thread, p, group.thread, 1, group.thread.completions);
    // Waiting for a commit is no resource of its own.
    add(Station::Kind::append, Resource::replication_window, p, group.append, 0, group.append.completions).decides = false;
    std::vector<double> windows;
    for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
      Station& flush = add(Station::Kind::replica_flush, Resource::flush, p, replicas_[r].flush, 1, replicas_[r].flush.completions);
      flush.replica = replicas_[r].broker;
      // Group commit takes all that waits, so it limits only a leader that writes one batch at a time.
      flush.decides = r == group.lead && deployment_.service.leader_batch_s > 0;
      if (r == group.lead) continue;
      Station& window = add(Station::Kind::replica_window, Resource::replication_window, p, replicas_[r].window, 1, replicas_[r].window.completions);
      window.replica = replicas_[r].broker;
      windows.push_back(window.utilisation);
    }
    // The quorum waits for its slowest member: as many followers as it needs, the least busy ones first.
    std::sort(windows.begin(), windows.end());
    const std::size_t needed = group.count / 2;
    for (Station& station : all) {
      if (station.kind == Station::Kind::replica_window && station.where == static_cast<int>(p)) {
        station.decides = needed > 0 && needed <= windows.size() && station.utilisation <= windows[needed - 1];
      }
    }
  }
  add_server(Station::Kind::storage, Resource::secondary_storage, 0, storage_);
  add_server(Station::Kind::workers, Resource::workers, 0, workers_);
  for (Station& station : all) {
    if (station.kind == Station::Kind::storage || station.kind == Station::Kind::workers) station.where = -1;
  }
  return all;
}

Timeline Pipeline::Flow::timeline() const {
  Timeline timeline;
  timeline.intervals = intervals_;
  timeline.total = total_;
  timeline.total.add(counts_);
  timeline.in_flight = waiting_;
  timeline.latency = latency_;
  timeline.stations = next_edge_ == options_.edges.size() ? stations_ : stations();
  timeline.committed = committed_;
  timeline.exported_again = exported_again_;
  timeline.lost = lost_;
  timeline.batches = batches_ever_;
  timeline.replicated = replicated_;
  timeline.events = events_;
  timeline.places = places();
  timeline.fingerprint = hash_.value();
  return timeline;
}

}  // namespace nines::workload
