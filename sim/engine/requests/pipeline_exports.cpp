// How leaders export what they have processed: the exporter's work, the secondary storage, positions after a failover, and throttling.
#include <algorithm>
#include <cmath>
#include <utility>

#include "models/workload/admission.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

namespace {

// An exporter takes what waits, a few entries at a time; more when it is behind, as long as that is no more work than this, so that others get their
// turn on the cores.
constexpr std::int64_t lump = 8, large_lump = 64;
constexpr double longest_lump_s = 5e-3;
constexpr int lumps_at_once = 64;

}  // namespace

void Pipeline::Flow::export_more(Group& group) {
  const Service& service = deployment_.service;
  if (service.exporter_s <= 0 && !storage_.limited() && !storage_stopped_) {
    group.export_sent = group.exported = group.processed;
    return;
  }
  if (!group.serving) return;
  Node& node = node_of(replicas_[group.lead].broker);
  // Exporters are threads like any other, so they keep up with what is processed; when there is much to catch up with, after a failover, they leave a
  // core to the rest.
  const int most = std::max(1, static_cast<int>(node.cores.cores()) - 1);
  while (!storage_stopped_ && group.lumps < lumps_at_once) {
    const std::int64_t waiting = group.processed - group.export_sent;
    if (waiting == 0 || (group.lumps > 0 && waiting < lump)) return;
    if (node.exporting >= most) {
      if (!group.export_waits) node.exports_waiting.push(replicas_[group.lead].partition);
      group.export_waits = true;
      return;
    }
    const std::uint32_t index = lumps_.take();
    Lump& next = lumps_[index];
    const double each_s = service.exporter_s * round_share_;
    const auto fair = each_s > 0 ? static_cast<std::int64_t>(std::clamp(longest_lump_s / each_s, 1.0, static_cast<double>(large_lump))) : large_lump;
    next.entries = std::min({waiting, waiting > large_lump ? large_lump : lump, fair});
    next.replica = group.lead;
    next.term = group.term;
    next.order = group.lumps_ever++;
    next.in_storage = false;
    group.export_sent += next.entries;
    ++group.lumps;
    ++node.exporting;
    const Instant done = node.cores.serve_first(now(), static_cast<double>(next.entries) * each_s);
    push(done, Kind::exported, rank_of_replica(group.lead, Kind::exported, next.order), index);
  }
}

void Pipeline::Flow::on_exported(std::uint32_t index, Pending event) {
  Lump& done = lumps_[index];
  const Replica& replica = replicas_[done.replica];
  Group& group = groups_[replica.partition];
  const bool here = group.term == done.term;
  if (here && !done.in_storage && parks(replica.broker, event)) return;
  if (done.in_storage && !here) return lumps_.give(index);
  if (done.in_storage) return storage_stopped_ ? stalled_.push_back(index) : stored(index);
  Node& node = node_of(replica.broker);
  node.cores.done(now());
  --node.exporting;
  if (!here)
    lumps_.give(index);
  else if (storage_stopped_)
    stalled_.push_back(index);
  else
    store(index);
  // Those that waited for a core come first, in the order in which they came; then this one again.
  while (node.exporting < std::max(1, static_cast<int>(node.cores.cores()) - 1) && !node.exports_waiting.empty()) {
    Group& other = groups_[node.exports_waiting.pop()];
    other.export_waits = false;
    if (other.serving && &node_of(replicas_[other.lead].broker) == &node) export_more(other);
  }
  if (here) export_more(group);
}

void Pipeline::Flow::store(std::uint32_t index) {
  Lump& next = lumps_[index];
  const Instant at = storage_.serve(now(), static_cast<double>(next.entries) * deployment_.service.exported * round_share_ / storage_share_);
  if (at == now()) return stored(index);
  next.in_storage = true;
  push(at, Kind::exported, rank_of_replica(next.replica, Kind::exported, next.order), index);
}

void Pipeline::Flow::stored(std::uint32_t index) {
  const Lump done = lumps_[index];
  lumps_.give(index);
  Group& group = groups_[replicas_[done.replica].partition];
  group.exported += done.entries;
  --group.lumps;
  export_more(group);
}

void Pipeline::Flow::resume_exports() {
  storage_stopped_ = false;
  for (const std::uint32_t index : std::exchange(stalled_, {})) {
    const Lump& stalled = lumps_[index];
    groups_[replicas_[stalled.replica].partition].term == stalled.term ? store(index) : lumps_.give(index);
  }
  for (Group& group : groups_) {
    group.least_backlog = group.processed - group.exported;
    export_more(group);
  }
}

// A new leader exports again what its predecessor exported after the last position that it sent. A broker that has restarted since then knows only
// the position in its snapshot.
void Pipeline::Flow::take_over_exports(Group& group) {
  const std::int64_t known = std::min(group.exported, std::max(replicas_[group.lead].export_position, group.snapshot));
  const auto again = static_cast<double>(std::exchange(group.exported, known) - known);
  if (exports_) exported_again_ = std::max<std::int64_t>(exported_again_, std::llround(again * records_per_round(deployment_.service)));
  group.export_sent = group.exported_before = group.exported;
  group.least_backlog = group.processed - group.exported;
  group.export_waits = false;
  if (exports_) export_more(group);
}

void Pipeline::Flow::send_export_positions() {
  for (const Group& group : groups_) {
    const std::uint16_t leader = replicas_[group.lead].broker;
    if (!group.serving || brokers_[leader].paused) continue;
    for (std::uint32_t r = group.first; r < group.first + group.count; ++r) {
      Replica& replica = replicas_[r];
      if (brokers_[replica.broker].running && !cut(leader, replica.broker)) replica.export_position = group.exported;
    }
  }
}

// The first leaders have carried the first rate of the load for a long time.
void Pipeline::Flow::begin_throttling() {
  const Load& load = options_.load;
  if (load.rates.empty() || load.rates.front().from > Instant{}) return;
  const double per_s = std::min(load.rates.front().per_s, capacity(deployment_, healthy(deployment_)).per_s) / static_cast<double>(groups_.size());
  for (Group& group : groups_)
    group.writes = WriteLimit(options_.flow.writes, per_s * deployment_.service.rounds * records_per_round(deployment_.service));
}

void Pipeline::Flow::throttle() {
  for (Group& group : groups_) {
    const auto exported = static_cast<double>(group.exported - std::exchange(group.exported_before, group.exported));
    group.writes.measured(static_cast<double>(records_waiting(group)), exported * records_per_round(deployment_.service));
  }
}

// A storage that runs but is too slow limits the throughput, as in the bottleneck law: "If the exporting backlog grows over a certain threshold,
// Camunda reduces the record write rate" (camunda-docs, data-flow.md). Where flow control has no throttling of its own, the backlog is assumed to grow
// by the acceptable backlog and no further. So a load below the storage's rate is never rejected, however large the backlog is.
bool Pipeline::Flow::outruns_storage(Group& group) {
  const FlowControl& flow = options_.flow;
  if (!storage_.limited() || storage_stopped_ || flow.writes.throttling || flow == FlowControl{}) return false;
  const std::int64_t backlog = group.processed - group.exported;
  group.least_backlog = std::min(group.least_backlog, backlog);
  return static_cast<double>(backlog - group.least_backlog) * records_per_round(deployment_.service) > flow.writes.acceptable_backlog;
}

// A backlog is a difference of positions in the log, so it counts all records, also those that an exporter skips (Zeebe FlowControl.java).
std::int64_t Pipeline::Flow::records_waiting(const Group& group) const {
  if (!exports_) return 0;
  return std::llround(static_cast<double>(group.processed - group.exported) * records_per_round(deployment_.service));
}

}  // namespace nines::workload
