// Every metric that nines reports, one row each. Whatever prints, reads or compares a metric asks this table.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "analysis/stats/metric.hpp"

namespace nines::analysis {

// Names as in `expect:`, JSON and HDF5, without the cluster's name that they begin with where there are several.
namespace named {
inline constexpr const char* uptime_all = "uptime.all";
inline constexpr const char* uptime_mean = "uptime.mean";
inline constexpr const char* uptime_any = "uptime.any";
inline constexpr const char* requests_succeeded = "requests.succeeded";
inline constexpr const char* requests_delayed = "requests.delayed";
inline constexpr const char* uptime_promise = "uptime.promise";
inline constexpr const char* uptime_promise_missed = "uptime.promise_missed";
inline constexpr const char* nines = "nines";
inline constexpr const char* downtime = "downtime.minutes_per_year";
inline constexpr const char* downtime_infrastructure = "downtime.infrastructure";
inline constexpr const char* downtime_systemic = "downtime.systemic";
inline constexpr const char* downtime_simulated = "downtime.simulated";
inline constexpr const char* downtime_share = "downtime.share.";  // And a failure mode.
inline constexpr const char* downtime_assumed = "downtime.assumed";
// Capabilities of scenarios with several clusters.
inline constexpr const char* every_cluster = "reach-every-cluster";
inline constexpr const char* some_cluster = "reach-some-cluster";
inline constexpr const char* missed_month = "budget.exhausted_month";
inline constexpr const char* missed_year = "budget.exhausted_year";
inline constexpr const char* quorum_fraction = "quorum_loss.cluster.fraction";
inline constexpr const char* quorum_per_year = "quorum_loss.cluster.per_year";
inline constexpr const char* quorum_infrastructure = "quorum_loss.infrastructure";
inline constexpr const char* quorum_systemic = "quorum_loss.systemic";
inline constexpr const char* survives_zone = "layout.survives_zone";
inline constexpr const char* tolerated = "layout.tolerated_failures";
inline constexpr const char* zones = "layout.zones";
inline constexpr const char* regions_outside = "layout.regions_outside";
inline constexpr const char* recommended_size = "machine.recommended";
inline constexpr const char* cpu_baseline = "machine.cpu_baseline";
inline constexpr const char* rebuild = "rebuild.duration";
inline constexpr const char* rto = "rto";
inline constexpr const char* rpo = "rpo";
inline constexpr const char* backup_interval = "backup.interval";
inline constexpr const char* failover_per_year = "failover.per_year";
inline constexpr const char* failover_mean = "failover.mean";
inline constexpr const char* failover_unplanned = "failover.unplanned.mean";
inline constexpr const char* failover_planned = "failover.planned.mean";
inline constexpr const char* failover_p99 = "failover.p99";
inline constexpr const char* data_loss = "data_loss.per_year";
inline constexpr const char* disk_fills_after = "disk.fills_after";
inline constexpr const char* disk_full_fraction = "disk.full_fraction";
inline constexpr const char* throughput_healthy = "throughput.healthy";
inline constexpr const char* throughput_long_run = "throughput.long_run";
inline constexpr const char* throughput_node_lost = "throughput.node_lost";
inline constexpr const char* throughput_zone_lost = "throughput.zone_lost";
inline constexpr const char* throughput_region_lost = "throughput.region_lost";
inline constexpr const char* throughput_measured = "throughput.measured";
inline constexpr const char* demand_met = "demand_met";
inline constexpr const char* latency_p50 = "latency.p50";
inline constexpr const char* latency_p99 = "latency.p99";
inline constexpr const char* latency_p99_slow = "latency.p99_slow";
inline constexpr const char* cost_month = "cost.month";
inline constexpr const char* cost_downtime = "cost.downtime";
inline constexpr const char* cost_failures_year = "cost.failures_year";
inline constexpr const char* cost_total_year = "cost.total_year";
}  // namespace named

enum class Quantity : std::uint8_t {
  uptime,            // A share of time near 1: what matters is how much is missing.
  level,             // A service level, as it is promised: 0.9995.
  share,             // Any other fraction.
  chance,            // The probability that something happens in a period.
  nines,             // -log10(1 - uptime)
  duration,          // Seconds.
  per_year,          // Events a year.
  minutes_per_year,  //
  rate,              // Commands a second.
  money,             // In the bill's currency, for the period that money_period() names.
  count,             // A whole number.
  byte_rate,         // Bytes a second.
};

enum class Better : std::uint8_t { lower, neither, higher };

// The parts in which an evaluation computes its figures, from the quickest to the slowest.
enum class MetricPart : std::uint8_t {
  bill,
  capacity,      // Throughput and latency, by the bottleneck law.
  durability,    // Lost data and recovery times.
  impact,        // What single faults do to clients.
  layout,        // Whether the placement of brokers and replicas survives a zone.
  availability,  // Uptime, quorum losses, failovers and capabilities.
  causes,        // Shares of the downtime, the level that can be promised, and error budgets.
  demand,        // demand_met. It needs simulated years if the capacity depends on which brokers lead.
  history,       // Figures without a closed form, such as percentiles.
};

// The groups of figures that a changed setting can affect, for the gate.
enum class MetricGroup : std::uint8_t { availability, capabilities, load, data, alarms, cost };

struct KnownMetric {
  std::string_view name;     // '*' stands for a name of the scenario: "client.*.uptime".
  std::string_view section;  // The table it is in: "quorum".
  Quantity quantity = Quantity::share;
  Better better = Better::neither;
  std::string_view title;    // A few words beside the name.
  std::string_view meaning;  // One sentence.
  MetricPart part = MetricPart::history;
  MetricGroup group = MetricGroup::availability;
};

// A metric's name, split into its cluster and the rest. It refers to the text that it was made from.
class MetricName {
 public:
  MetricName(const Metric& metric);  // NOLINT(google-explicit-constructor): a metric can stand for its name.
  // For a name whose cluster is known. `cluster` may be empty.
  MetricName(std::string_view whole, std::string_view cluster);
  // These guess the cluster, as without_cluster() does. They are for names that come from a file or an option.
  MetricName(std::string_view whole);                                            // NOLINT(google-explicit-constructor)
  MetricName(const std::string& whole) : MetricName(std::string_view(whole)) {}  // NOLINT(google-explicit-constructor)
  MetricName(const char* whole) : MetricName(std::string_view(whole)) {}         // NOLINT(google-explicit-constructor)

  std::string_view whole() const { return whole_; }                      // "orders.uptime.all"
  std::string_view own() const { return whole_.substr(prefix_); }        // "uptime.all"
  std::string_view prefix() const { return whole_.substr(0, prefix_); }  // "orders."
  std::string_view cluster() const { return whole_.substr(0, prefix_ > 0 ? prefix_ - 1 : 0); }

 private:
  std::string_view whole_;
  std::size_t prefix_ = 0;
};

std::span<const KnownMetric> known_metrics();

// Of a metric with or without its cluster's name. Null: there is none of this name.
const KnownMetric* known_metric(std::string_view name);
const KnownMetric* known_metric(const Metric& metric);

// The part of a metric's name that `expect:` shares between clusters: "orders.uptime.all" gives "uptime.all". From a name alone that is a guess: a
// name that is a metric's as it stands has no cluster, so "rto.nines" is the RTO of a fault even if a cluster is called "rto".
std::string_view without_cluster(std::string_view name);
std::string_view without_cluster(const Metric& metric);

// "orders.throughput_bytes.healthy" for "orders.throughput.healthy".
std::string in_bytes(std::string throughput);
// The size of a command of that cluster if it has metrics in bytes, and otherwise 0.
double command_bytes_in(const Metrics& metrics, const std::string& prefix);

// Whether a cost depends on the availability, and so is no part of the bill.
bool is_expected_cost(std::string_view name);
std::string money_period(std::string_view name);  // "month" or "year"

// A figure of lost work that has only a lower limit stands for all data.
bool is_all_data(const Metric& metric);

// Whether rto.NAME and rpo.NAME describe a procedure. A failure mode of such a name has no recovery figures of its own.
constexpr bool is_name_of_recovery(std::string_view name) { return name == "backup" || name == "last-replica"; }

// Sets Metric::cluster for the metrics of one answer that were read from a file.
void recognize_clusters(Metrics& metrics);
void recognize_clusters(Metrics& metrics, const std::vector<std::string>& clusters);  // If their names were stored too.

struct MetricSection {
  std::string_view key;    // What --section calls it: "quorum".
  std::string_view title;  // Its heading: "Quorum loss".
};
std::span<const MetricSection> metric_sections();

}  // namespace nines::analysis
