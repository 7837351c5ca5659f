#include "analysis/stats/known_metrics.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace nines::analysis {
namespace {

// Returns whether `name` matches `pattern`, in which each '*' stands for one or more characters.
constexpr bool fits(std::string_view pattern, std::string_view name) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == name;
  if (!name.starts_with(pattern.substr(0, star))) return false;
  pattern.remove_prefix(star + 1);
  name.remove_prefix(star);
  if (pattern.find('*') == std::string_view::npos) return name.size() > pattern.size() && name.ends_with(pattern);
  for (std::size_t taken = 1; taken < name.size(); ++taken)
    if (fits(pattern, name.substr(taken))) return true;
  return false;
}

constexpr std::string_view family(std::string_view name) {
  return name.substr(0, name.find('.') == std::string_view::npos ? name.size() : name.find('.') + 1);
}

bool is_prefix(std::string_view cluster, std::string_view name) {
  return !cluster.empty() && name.size() > cluster.size() && name.starts_with(cluster) && name[cluster.size()] == '.';
}

// Finds the first row that matches a name. Each report asks that hundreds of times.
class RowIndex {
 public:
  RowIndex() {
    for (const KnownMetric& row : known_metrics())
      by_letter_.at(static_cast<unsigned char>(row.name[0])).push_back({row.name.find('*') != std::string_view::npos, &row});
  }

  const KnownMetric* find(std::string_view name) const {
    if (name.empty()) return nullptr;
    for (const auto& [has_star, row] : by_letter_.at(static_cast<unsigned char>(name.front())))
      if (has_star ? fits(row->name, name) : row->name == name) return row;
    return nullptr;
  }

 private:
  struct Entry {
    bool has_star;
    const KnownMetric* row;
  };
  std::array<std::vector<Entry>, 256> by_letter_;  // No pattern begins with '*'.
};

// For a name without a cluster.
const KnownMetric* row_of(std::string_view own) {
  static const RowIndex index;
  return index.find(own);
}

}  // namespace

std::span<const MetricSection> metric_sections() {
  static constexpr MetricSection sections[] = {
      {"availability", "Availability"},
      {"downtime", "Downtime of the cluster per year"},
      {"budget", "Probability of exhausting the error budget"},
      {"quorum", "Quorum loss"},
      {"layout", "Layout over zones"},
      {"disks", "Disks, when exports stop"},
      {"data", "Loss and recovery of data"},
      {"failover", "Failover, partition by partition"},
      {"impact", "What one fault does to clients"},
      {"losses", "The worst fault of each kind"},
      {"clients", "What a probe sees if it switches servers after each timeout"},
      {"topics", "Topics"},
      {"capabilities", "What users can do"},
      {"load", "Load"},
      {"cost", "Cost"},
  };
  return sections;
}

std::span<const KnownMetric> known_metrics() {
  using enum Quantity;
  using enum Better;
  using In = MetricPart;
  using Of = MetricGroup;
  // The order matters: a metric belongs to the first row that matches its name.
  static constexpr KnownMetric rows[] = {
      {"uptime.all", "availability", uptime, higher, "every partition writable", "The share of time in which every partition accepts commands.", In::availability},
      {"uptime.mean", "availability", uptime, higher, "a partition writable",
       "The share of time in which a partition accepts commands, averaged over the partitions.", In::availability},
      {"uptime.any", "availability", uptime, higher, "some partition writable", "The share of time in which at least one partition accepts commands.", In::availability},
      {"requests.succeeded", "availability", uptime, higher, "commands that succeed",
       "The share of the commands that succeed at their first attempt. For a cluster that is too small for its load, it is only an upper "
       "bound.",
       In::availability},
      {"requests.delayed", "availability", share, lower, "succeed after a wait",
       "The share of the commands that succeed, but wait for the end of an election, a pause or another disruption, or for a slow broker.", In::availability},
      {"uptime.promise", "availability", level, higher, "can be promised", "The highest common service level that is met in 95 % of months.", In::causes},
      {"uptime.promise_missed", "availability", chance, lower, "months that miss it",
       "The share of months in which downtime exceeds what that service level allows.", In::causes},
      {"nines", "availability", Quantity::nines, higher, "of uptime.all", "The availability as a number of nines: 99.9 % is 3.", In::availability},
      {"downtime.minutes_per_year", "downtime", minutes_per_year, lower, "some partition is down",
       "Minutes per year in which at least one partition accepts no commands.", In::availability},
      {"downtime.infrastructure", "downtime", minutes_per_year, lower, "from the infrastructure",
       "The part of downtime.minutes_per_year that is caused by planned work or by failures of machines, networks and sites.", In::availability},
      {"downtime.systemic", "downtime", minutes_per_year, lower, "from errors and bugs",
       "The remaining part, which is caused by operator errors and bugs that hit the whole cluster at once.", In::availability},
      {"downtime.simulated", "downtime", minutes_per_year, neither, "in the simulated years alone",
       "The downtime in the simulated years alone, without the analytical results and the rare faults that are simulated separately. It is less "
       "precise, and "
       "serves as a check.",
       In::history},
      {"downtime.p50", "downtime", duration, lower, "median year", "Half of the years have less downtime.", In::history},
      {"downtime.p90", "downtime", duration, lower, "worst year of 10", "90 % of years have less downtime.", In::history},
      {"downtime.p99", "downtime", duration, lower, "worst year of 100", "99 % of years have less downtime.", In::history},
      {"downtime.assumed", "downtime", share, neither, "rests on assumptions",
       "The share of the downtime that is caused by faults whose rate or duration is assumed, not measured.", In::causes},
      {"downtime.share.*", "downtime", share, neither, "of the downtime", "The share of the downtime that is caused by faults of this kind.", In::causes},
      {"quorum_loss.per_year", "quorum", per_year, lower, "each partition",
       "How often a partition loses its quorum because too few replicas are up and can reach each other.", In::availability},
      {"quorum_loss.fraction", "quorum", share, lower, "each partition", "The share of time in which a partition has no quorum.", In::availability},
      {"quorum_loss.mean", "quorum", duration, lower, "each partition", "How long a partition is without a quorum, on average.", In::availability},
      {"quorum_loss.cluster.per_year", "quorum", per_year, lower, "any partition", "How often some partition of the cluster loses its quorum.", In::availability},
      {"quorum_loss.cluster.fraction", "quorum", share, lower, "any partition", "The share of time in which some partition has no quorum.", In::availability},
      {"quorum_loss.cluster.mean", "quorum", duration, lower, "any partition", "How long some partition is without a quorum, on average.", In::availability},
      {"quorum_loss.infrastructure", "quorum", per_year, lower, "from the infrastructure",
       "The part of quorum_loss.cluster.per_year that is caused by planned work or by failures of machines, networks and sites.", In::availability},
      {"quorum_loss.systemic", "quorum", per_year, lower, "from errors and bugs",
       "The remaining part, which is caused by operator errors and bugs that hit the whole cluster at once.", In::availability},
      {"layout.survives_zone", "layout", share, higher, "survives every zone",
       "The probability that an installation keeps every quorum after the loss of any one zone. It is 0 or 1 unless the scheduler or the product "
       "chooses the placement at random.",
       In::layout},
      {"layout.tolerated_failures", "layout", count, higher, "machines may fail at once",
       "The number of machines that can fail at once, in any combination, without any partition losing its quorum.", In::layout},
      {"layout.zones", "layout", count, neither, "hold replicas", "The number of zones that hold replicas of the cluster.", In::layout},
      {"layout.regions_outside", "layout", count, lower, "hold data where none may be",
       "The number of regions that hold machines or backups and are not known to be inside the area set by operations.dataIn.", In::layout},
      {"machine.recommended", "layout", share, neither, "of the vendor's size",
       "The cores and memory of the brokers' machines, as a share of what the vendor recommends for the load. It is capped at 100 %.", In::layout},
      {"machine.cpu_baseline", "layout", share, neither, "of each vCPU, sustained",
       "The share of its vCPUs that a machine may use continuously, for the most restricted machine type of the scenario. It is below 100 % only for "
       "burstable types.",
       In::layout},
      {"rebuild.duration", "layout", duration, lower, "for the fullest broker",
       "Only for Kafka: the time that the fullest broker needs to copy its log from the others after it has lost its disk. It is 0 if there is no "
       "other replica to copy from.",
       In::layout},
      {"disk.fills_after", "disks", duration, higher, "without exports",
       "The time until a disk is full and commands are rejected, once exports have stopped.", In::durability},
      {"disk.full_fraction", "disks", share, lower, "commands are rejected",
       "The calculated share of time in which full disks reject all commands. It is part of the downtime.", In::durability},
      {"failover.per_year", "failover", per_year, lower, "partition-failovers",
       "How often a partition is forced to change its leader. Rebalancing counts as downtime, but not as a failover.", In::availability},
      {"failover.mean", "failover", duration, lower, "to the next commit",
       "The time from the loss of a leader to the next committed command, on average.", In::availability},
      {"failover.unplanned.mean", "failover", duration, lower, "after a fault",
       "The mean failover time after crashes, pauses and link failures, when followers must wait for their timeout.", In::availability},
      {"failover.planned.mean", "failover", duration, lower, "after a planned stop",
       "The mean failover time during upgrades and patching. It is short if the product transfers leadership first.", In::availability},
      {"failover.p50", "failover", duration, lower, "half are shorter", "The median duration of a failover.", In::availability},
      {"failover.p99", "failover", duration, lower, "1 in 100 is longer", "The 99th percentile of the duration of a failover.", In::availability},
      {"failover.max", "failover", duration, lower, "the longest seen", "The longest failover of the simulation.", In::history},
      {"impact.*.seconds", "impact", duration, lower, "until served as before",
       "The time from this fault until clients are served as before. The fault has its mean duration, and occurs where it does the most harm.", In::impact},
      {"impact.*.share", "impact", share, lower, "of the requests fail", "The share of the requests that fail during that time.", In::impact},
      {"impact.*.worker_wait", "impact", duration, lower, "job workers wait",
       "The time until the last job worker has disconnected from the servers that this fault makes unresponsive.", In::impact},
      {"impact.*.worker_share", "impact", share, lower, "of them stall", "The mean share of the job workers that wait during that time.", In::impact},
      {"loss.*.seconds", "losses", duration, lower, "until served as before",
       "The value of impact.FAULT.seconds for the worst fault of this kind. For operator errors and bugs (systemic), it is the mean over all such "
       "faults.",
       In::impact},
      {"loss.*.share", "losses", share, lower, "of the requests fail", "The value of impact.FAULT.share for the same fault.", In::impact},
      {"loss.*.worker_wait", "losses", duration, lower, "job workers wait", "The longest impact.FAULT.worker_wait of this kind.", In::impact},
      {"loss.*.worker_share", "losses", share, lower, "of them stall", "The value of impact.FAULT.worker_share for the same fault.", In::impact},
      {"loss.*.database", "losses", duration, lower, "database down", "How long a database is down if a fault of this kind hits its writer.", In::impact},
      {"loss.*.data", "losses", duration, lower, "latest work lost", "The maximum amount of recent work that a fault of this kind loses.", In::impact, Of::data},
      {"loss.*.per_year", "losses", per_year, neither, "about as bad",
       "How often a severe fault of this kind occurs. A fault is severe if it loses as much data as the worst one. If no fault of this kind loses "
       "data, it is severe if it fails at least half as many requests.",
       In::impact},
      {"client.*.uptime", "clients", uptime, higher, "the probe is served",
       "The share of time in which a probe in this zone gets responses. Unlike a client library, the probe switches servers after each timeout.", In::history},
      {"client.*.outage_p50", "clients", duration, lower, "half are shorter", "The median duration of the outages that such a probe sees.", In::history},
      {"client.*.outage_p99", "clients", duration, lower, "1 in 100 is longer",
       "The 99th percentile of the duration of the outages that such a probe sees.", In::history},
      {"data_loss.per_year", "data", per_year, lower, "committed data lost",
       "How often acknowledged commands are lost, in one partition or in several.", In::durability, Of::data},
      {"data_loss.work_per_year", "data", duration, lower, "work lost",
       "The expected amount of acknowledged work that is lost per year, measured as the time that it took to do that work. A loss of all data counts "
       "as a "
       "year.",
       In::durability, Of::data},
      {"budget.exhausted_month", "budget", chance, lower, "30 days over budget",
       "The probability that a month has more downtime than the service level allows.", In::causes},
      {"budget.exhausted_year", "budget", chance, lower, "a year over budget",
       "The probability that a year has more downtime than the service level allows.", In::causes},
      {"rto", "data", duration, lower, "a zone or region destroyed",
       "The mean time until writes resume after one zone or region is destroyed, for the place with the slowest recovery. It includes the recovery "
       "of a database.",
       In::durability, Of::data},
      {"rpo", "data", duration, lower, "lost with it, at most",
       "The maximum amount of recent work that is lost if any single zone or region is destroyed.", In::durability, Of::data},
      {"rto.backup", "data", duration, lower, "from loss until writes resume", "The time to restore a backup after data was lost, on average.",
       In::durability, Of::data},
      {"rto.backup.p95", "data", duration, lower, "1 in 20 takes longer", "95 % of backup restores take less time.", In::durability, Of::data},
      {"rto.*.p95", "data", duration, lower, "1 in 20 takes longer", "95 % of recoveries from this fault take less time.", In::durability, Of::data},
      {"rto.*.failback", "data", duration, lower, "until replicas have caught up",
       "The time from the return of the region until all replicas are complete.", In::durability, Of::data},
      {"rto.*", "data", duration, lower, "until writes resume",
       "The mean time from this fault until every partition, and any database, accepts writes again.", In::durability, Of::data},
      {"rpo.backup", "data", duration, lower, "lost with the data, on average",
       "The mean amount of recent work that is missing from a restored backup.", In::durability, Of::data},
      {"rpo.backup.max", "data", duration, lower, "at most", "The maximum amount of recent work that is missing from a restored backup.", In::durability, Of::data},
      {"backup.interval", "data", duration, lower, "between two backups", "The time from the start of one backup to that of the next.", In::durability},
      {"rpo.*", "data", duration, lower, "latest work lost", "The mean amount of recent work that this fault loses.", In::durability, Of::data},
      {"topic.*.uptime", "topics", uptime, higher, "its partitions writable",
       "The share of time in which every partition of this Kafka topic accepts writes.", In::availability},
      {"topic.*.data_loss.per_year", "topics", per_year, lower, "it loses records",
       "How many times per year this Kafka topic loses acknowledged records.", In::availability, Of::data},
      {"capability.*.uptime", "capabilities", uptime, higher, "users can", "The share of time in which this capability is available to users.",
       In::availability, Of::capabilities},
      {"capability.*.share.*", "capabilities", share, neither, "of its outages",
       "The share of the outages of this capability that this failure mode causes.", In::availability, Of::capabilities},
      {"throughput.healthy", "load", rate, higher, "all run, leaders balanced",
       "Commands per second that the cluster sustains when all brokers are up.", In::capacity, Of::load},
      {"throughput.long_run", "load", rate, higher, "over the years",
       "Commands per second that the cluster sustains on average over the years, including failures.", In::history, Of::load},
      {"throughput.node_lost", "load", rate, higher, "the worst node gone",
       "Commands per second that the cluster sustains without its most important node.", In::capacity, Of::load},
      {"throughput.zone_lost", "load", rate, higher, "the worst zone gone",
       "Commands per second that the cluster sustains without its most important zone.", In::capacity, Of::load},
      {"throughput.region_lost", "load", rate, higher, "the worst region gone",
       "Commands per second that the cluster sustains without its most important region.", In::capacity, Of::load},
      {"throughput.measured", "load", rate, neither, "the most in any load test",
       "Commands per second that the largest known load test reached with the same number of brokers, or 0 if no test is known. A higher capacity is "
       "extrapolated.",
       In::capacity, Of::load},
      {"throughput_bytes.healthy", "load", byte_rate, higher, "all run, leaders balanced", "throughput.healthy in bytes, for Kafka.", In::capacity, Of::load},
      {"throughput_bytes.long_run", "load", byte_rate, higher, "over the years", "throughput.long_run in bytes, for Kafka.", In::history, Of::load},
      {"throughput_bytes.node_lost", "load", byte_rate, higher, "the worst node gone", "throughput.node_lost in bytes, for Kafka.", In::capacity, Of::load},
      {"throughput_bytes.zone_lost", "load", byte_rate, higher, "the worst zone gone", "throughput.zone_lost in bytes, for Kafka.", In::capacity, Of::load},
      {"throughput_bytes.region_lost", "load", byte_rate, higher, "the worst region gone", "throughput.region_lost in bytes, for Kafka.", In::capacity, Of::load},
      {"throughput_bytes.measured", "load", byte_rate, neither, "the most in any load test", "throughput.measured in bytes, for Kafka.", In::capacity, Of::load},
      {"latency.p50", "load", duration, lower, "half are faster", "The median latency of a request.", In::capacity, Of::load},
      {"latency.p99", "load", duration, lower, "1 in 100 is slower", "The 99th percentile of the latency of a request.", In::capacity, Of::load},
      {"latency.p99_slow", "load", duration, lower, "while a broker is slow",
       "The p99 latency while a failure mode slows the disk or the CPU of a broker, for the broker where it does the most harm.", In::capacity, Of::load},
      {"demand_met", "load", uptime, higher, "demand is met", "The share of time in which the cluster is up and sustains its load.", In::demand, Of::load},
      {"cost.month", "cost", money, lower, "all of it", "The monthly cost of the deployment.", In::bill, Of::cost},
      {"cost.compute", "cost", money, lower, "machines", "The monthly cost of the machines.", In::bill, Of::cost},
      {"cost.storage", "cost", money, lower, "disks, backups", "The monthly cost of disks and backups.", In::bill, Of::cost},
      {"cost.traffic", "cost", money, lower, "between zones and regions", "The monthly cost of the traffic between zones and regions.", In::bill, Of::cost},
      {"cost.platform", "cost", money, lower, "cluster fees, gateways",
       "The monthly cost of the platform, such as Kubernetes, load balancers and gateways.", In::bill, Of::cost},
      {"cost.staff", "cost", money, lower, "staff", "The monthly cost of the staff who run the deployment.", In::bill, Of::cost},
      {"cost.licence", "cost", money, lower, "licences", "The monthly cost of licences.", In::bill, Of::cost},
      {"cost.downtime", "cost", money, lower, "expected, not on the bill", "The expected monthly cost of downtime. It is not part of the bill.",
       In::availability, Of::cost},
      {"cost.failures_year", "cost", money, lower, "failed requests, expected",
       "The expected annual cost of the requests that fail during business hours.", In::availability, Of::cost},
      {"cost.total_year", "cost", money, lower, "bill and failed requests", "The annual bill plus the expected annual cost of failed requests.",
       In::availability, Of::cost},
  };
  return rows;
}

std::string_view without_cluster(std::string_view name) {
  // The name of a cluster may contain dots, or begin like a metric.
  for (std::string_view rest = name; !rest.empty(); rest.remove_prefix(family(rest).size()))
    if (row_of(rest) != nullptr) return rest;
  const std::string_view own = family(name);
  if (std::any_of(known_metrics().begin(), known_metrics().end(), [&](const KnownMetric& row) { return own == family(row.name); })) return name;
  const auto dot = name.find('.');
  return dot == std::string_view::npos ? name : name.substr(dot + 1);
}

std::string in_bytes(std::string throughput) { return throughput.insert(throughput.rfind('.'), "_bytes"); }

double command_bytes_in(const Metrics& metrics, const std::string& prefix) {
  const Metric *commands = find(metrics, prefix + named::throughput_healthy), *bytes = find(metrics, in_bytes(prefix + named::throughput_healthy));
  if (commands == nullptr || bytes == nullptr || !commands->value || *commands->value <= 0) return 0;
  return bytes->value.value_or(0) / *commands->value;
}

bool is_expected_cost(std::string_view name) {
  return name == named::cost_downtime || name == named::cost_failures_year || name == named::cost_total_year;
}

std::string money_period(std::string_view name) { return name.ends_with("_year") ? "year" : "month"; }

bool is_all_data(const Metric& metric) {
  const std::string_view name = without_cluster(metric);
  return !metric.value && !metric.high && metric.low && (name.starts_with(named::rpo) || (name.starts_with("loss.") && name.ends_with(".data")));
}

std::string_view without_cluster(const Metric& metric) { return MetricName(metric).own(); }

const KnownMetric* known_metric(std::string_view name) { return row_of(without_cluster(name)); }
const KnownMetric* known_metric(const Metric& metric) { return row_of(without_cluster(metric)); }

MetricName::MetricName(const Metric& metric) : MetricName(metric.name, metric.cluster) {}

MetricName::MetricName(std::string_view whole) : whole_(whole), prefix_(whole.size() - without_cluster(whole).size()) {}

MetricName::MetricName(std::string_view whole, std::string_view cluster) : whole_(whole) {
  prefix_ = is_prefix(cluster, whole) ? cluster.size() + 1 : whole.size() - without_cluster(whole).size();
}

// Every answer has the throughput of each cluster.
void recognize_clusters(Metrics& metrics) {
  const std::string_view marker = named::throughput_healthy;
  if (find(metrics, marker) != nullptr) return;
  std::vector<std::string> clusters;
  for (const Metric& metric : metrics)
    if (metric.name.size() > marker.size() + 1 && metric.name.ends_with(marker))
      clusters.push_back(metric.name.substr(0, metric.name.size() - marker.size() - 1));
  recognize_clusters(metrics, clusters);
}

void recognize_clusters(Metrics& metrics, const std::vector<std::string>& clusters) {
  for (Metric& metric : metrics)
    for (const std::string& cluster : clusters)
      if (cluster.size() > metric.cluster.size() && is_prefix(cluster, metric.name) && row_of(std::string_view(metric.name).substr(cluster.size() + 1)) != nullptr)
        metric.cluster = cluster;
}

}  // namespace nines::analysis
