#include "models/workload/requests.hpp"

#include <algorithm>
#include <cmath>

namespace nines::workload {

Duration Retries::pause(int failures, double u) const {
  if (backoff <= 0ns) return 0ns;
  const double mean_s = std::min(seconds(backoff) * std::pow(multiplier, failures - 1), seconds(longest_backoff));
  return from_seconds(mean_s * (1 + jitter * (2 * u - 1)));
}

const char* name(Change::Kind kind) {
  switch (kind) {
    case Change::Kind::broker_stops: return "broker stops";
    case Change::Kind::broker_vanishes: return "broker vanishes";
    case Change::Kind::broker_returns: return "broker returns";
    case Change::Kind::leader_serves: return "leader serves";
    case Change::Kind::leader_lost: return "leader lost";
    case Change::Kind::replica_removed: return "replica removed";
    case Change::Kind::replica_joins: return "replica joins";
    case Change::Kind::replica_learns: return "replica learns";
    case Change::Kind::replica_leaves: return "replica leaves";
    case Change::Kind::link_cut: return "link cut";
    case Change::Kind::link_heals: return "link heals";
    case Change::Kind::broker_pauses: return "broker pauses";
    case Change::Kind::broker_resumes: return "broker resumes";
    case Change::Kind::disk_hangs: return "disk hangs";
    case Change::Kind::disk_recovers: return "disk recovers";
    case Change::Kind::export_stops: return "export stops";
    case Change::Kind::export_resumes: return "export resumes";
    case Change::Kind::link_quality: return "link quality";
    case Change::Kind::disk_speed: return "disk speed";
    case Change::Kind::gateway_stops: return "gateway stops";
    case Change::Kind::gateway_vanishes: return "gateway vanishes";
    case Change::Kind::gateway_returns: return "gateway returns";
    case Change::Kind::access_lost: return "access lost";
    case Change::Kind::access_returns: return "access returns";
    case Change::Kind::storage_speed: return "storage speed";
    case Change::Kind::broker_hidden: return "broker hidden";
    case Change::Kind::broker_seen: return "broker seen";
    case Change::Kind::gateway_pauses: return "gateway pauses";
    case Change::Kind::gateway_link_cut: return "gateway link cut";
    case Change::Kind::gateway_link_heals: return "gateway link heals";
    case Change::Kind::cpu_speed: return "CPU speed";
    case Change::Kind::disk_fills: return "disk fills";
    case Change::Kind::disk_is_freed: return "disk is freed";
    case Change::Kind::writes_blocked: return "writes blocked";
    case Change::Kind::writes_allowed: return "writes allowed";
  }
  return "?";
}

const char* name(Rejected reason) {
  switch (reason) {
    case Rejected::request_limit: return "request limit";
    case Rejected::write_limit: return "write limit";
    case Rejected::disk_full: return "disk full";
    case Rejected::no_leader: return "no leader";
  }
  return "?";
}

std::string name(const Station& station, const Deployment& deployment) {
  const auto machine = [&] { return deployment.machines[static_cast<std::size_t>(station.where)].name; };
  const std::string partition = "partition " + std::to_string(station.where + 1);
  const std::string replica = partition + " on broker " + std::to_string(station.replica);
  switch (station.kind) {
    case Station::Kind::machine_cpu: return "CPU of " + machine();
    case Station::Kind::partition_thread: return "thread of " + partition;
    case Station::Kind::append: return "append of " + partition;
    case Station::Kind::replica_flush: return "fsync of " + replica;
    case Station::Kind::replica_window: return "replication window of " + replica;
    case Station::Kind::network_out: return "network out of " + machine();
    case Station::Kind::network_in: return "network into " + machine();
    case Station::Kind::disk: return name(station.resource) + (" of " + machine());
    case Station::Kind::disk_rate: return "disk IOPS of " + machine();
    case Station::Kind::storage: return "secondary storage";
    case Station::Kind::workers: return "workers";
  }
  return "?";
}

std::uint64_t Counts::rejected_in_all() const {
  std::uint64_t sum = 0;
  for (const std::uint64_t n : rejected) sum += n;
  return sum;
}

const Station* Timeline::busiest() const {
  constexpr double used_up = 0.95;
  const Station* most = nullptr;
  const Station* window = nullptr;
  for (const Station& station : stations) {
    if (!station.decides) continue;
    const Station*& best = station.kind == Station::Kind::replica_window ? window : most;
    if (best == nullptr || station.utilisation > best->utilisation) best = &station;
  }
  if (window == nullptr || (most != nullptr && most->utilisation >= std::min(used_up, window->utilisation))) return most;
  return window;
}

void Counts::add(const Counts& other) {
  offered += other.offered;
  accepted += other.accepted;
  completed += other.completed;
  for (std::size_t i = 0; i < rejections; ++i) rejected[i] += other.rejected[i];
  failed += other.failed;
  timed_out += other.timed_out;
  retried += other.retried;
  without_quorum += other.without_quorum;
  client_retries += other.client_retries;
  completed_by_retry += other.completed_by_retry;
}

}  // namespace nines::workload
