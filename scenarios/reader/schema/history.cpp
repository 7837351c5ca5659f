#include "scenarios/reader/schema/history.hpp"

#include "scenarios/reader/catalog/hardware.hpp"

namespace nines::scenarios {
namespace {

// The history of one instance in one copy, from its records and its payload.
struct HistoryRule {
  double bytes_per_record, payloads;
  double of(const Load& load) const { return bytes_per_record * load.records_per_instance + payloads * static_cast<double>(load.payload_bytes); }
};

// The sources differ by a factor of three, and these figures are near their upper end. For 101 records and 0.5 KB they give 41 and 16 KiB, where
// camunda-docs (sizing-your-environment.md@01130ec) has 57 and 21. For 135 records and 11 KB they give 65 and 42 KiB, where zeebe-chaos (2026-07-09)
// measured 24 and 39. No figure was found for a relational database, so the same is assumed.
constexpr HistoryRule operate_history{0.4 * 1024, 1}, optimize_history{0.15 * 1024, 2};
// That test also held about 8 KiB of raw records for each instance. The division into records and payload is an assumption, and so are the days.
constexpr HistoryRule raw_records{0.05 * 1024, 0.5};
constexpr double days_of_raw_records = 3;

double days_of(Duration time) { return seconds(time) / seconds(24h); }

}  // namespace

double operate_bytes(const Load& load, double per_day, Duration kept, double running) {
  return (running + per_day * days_of(kept)) * operate_history.of(load);
}

double optimize_bytes(const Load& load, double per_day, Duration kept) {
  return per_day * (days_of(kept) * optimize_history.of(load) + days_of_raw_records * raw_records.of(load));
}

double optimize_bytes_each(const Load& load) { return optimize_history.of(load) + raw_records.of(load); }

double history_bytes_per_s(const Cluster& cluster) {
  const Load& load = cluster.load;
  return (operate_history.of(load) + (cluster.storage.serves_optimize ? optimize_bytes_each(load) : 0)) * load.process_instances_per_s;
}

double history_disk_bytes(double bytes, int copies) {
  constexpr double fullest_disk = 0.7;  // camunda-docs, sizing-self-managed.md@011ed0d
  return bytes * copies / fullest_disk;
}

// Elasticsearch limits each node to 40 MiB/s (indices.recovery.max_bytes_per_sec, and a repository's max_snapshot_bytes_per_sec). For a database, the
// rate of a gp3 volume is assumed.
double storage_copy_rate(const StorageSize& storage, double disk_bytes_per_s) {
  return lower_limit((storage.is_relational ? 125 : 40) * 0x1p20, disk_bytes_per_s);
}

}  // namespace nines::scenarios
