#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/writes.hpp"

#include <algorithm>

namespace nines::scenarios {
namespace {

// An amount for the process instance itself, and one for each of its tasks.
struct ByTasks {
  double instance = 0, task = 0;
  constexpr double with(double tasks) const { return instance + task * tasks; }
};

// An instance with one task and 15 variables writes 49 records: 4,900 a second in each of three partitions at 300 instances/s (zeebe-chaos,
// 2026-04-17, read off a chart). A task adds 13: four events for the element, one for its sequence flow, and the commands and events of its job.
constexpr ByTasks records_written{36, 13};

// Create, activate and complete each need a command and one batch of the records that follow from it (Zeebe ProcessingCfg.java, maxCommandsInBatch
// 100). Ten tasks cost 5.25 times as much as one: the same cluster completes 40 and 210 instances a second (zeebe-chaos, 2023-12-20). So half of the
// cost with one task belongs to the instance itself.
constexpr ByTasks appends_written{3, 3};

// How often the variables are written. With one task and 32 KiB of variables, an instance fills about 110 kB of log (zeebe-chaos, 2023-04-06), which
// is three copies. That one of them belongs to the task is an assumption.
constexpr ByTasks payloads_written{2, 1};

// KiB of log without the variables. At 50 instances a second, continuous backups grow by 0.353 GiB a minute (zeebe-chaos, 2026-03-19). That is
// 123 KiB for an instance of the "typical" load test, which is taken to have ten tasks, although the post says one. An instance with one task is
// estimated at 23.2 KiB, or half a KiB for each of its 49 records.
constexpr ByTasks log_kib_written{11.07, 10.63};

// The start of an instance and each job exchange this many bytes with a client, in addition to the variables. An assumption.
constexpr double client_bytes_per_step = 4.5 * 1024;

}  // namespace

InstanceWrites writes_of(const ProcessShape& process) {
  const auto payload = static_cast<double>(process.payload_bytes);
  const double usual_records = records_written.with(process.tasks);
  const double records = process.records.value_or(std::max(usual_records, process.appends.value_or(0)));
  return {.records = records,
          .appends = process.appends.value_or(std::min(appends_written.with(process.tasks), records)),
          .log_bytes = 1024 * log_kib_written.with(process.tasks) * records / usual_records + payload * payloads_written.with(process.tasks),
          .client_bytes = (client_bytes_per_step + payload) * (1 + process.tasks)};
}

double log_bytes_per_s(const Load& load) { return load.appends_per_s * static_cast<double>(load.bytes); }

double client_bytes_per_s(const Load& load) {
  return load.client_bytes_per_instance > 0 ? load.process_instances_per_s * load.client_bytes_per_instance : log_bytes_per_s(load);
}

// No ratio has been published for the messages of brokers. These are usual values for text, and Snappy trades size for speed.
double assumed_ratio(Compression compression) {
  switch (compression) {
    case Compression::none: return 1;
    case Compression::gzip: return 3;
    case Compression::snappy: return 2;
  }
  return 1;
}

double uncompacted_log_s(const Cluster& cluster) {
  const raft::Snapshots& snapshots = cluster.profile.snapshots;
  if (snapshots.period > 0ns) return seconds(snapshots.period);
  if (snapshots.entries > 0 && cluster.load.appends_per_s > 0)
    return static_cast<double>(snapshots.entries) * cluster.partitions / cluster.load.appends_per_s;
  return seconds(5min);  // The profile does not say, so Zeebe's period is assumed.
}

double kept_log_s(const Scenario& scenario, const Cluster& cluster) {
  const bool is_continuous = scenario.operations && scenario.operations->backup && scenario.operations->backup->continuous;
  return std::max({uncompacted_log_s(cluster), mean_retained_s(cluster), is_continuous ? seconds(scenario.operations->backup->every) : 0});
}

double exported_per_s(const Cluster& cluster) { return cluster.exports() ? cluster.load.appends_per_s * cluster.costs.service.exported : 0; }

bool runs_on_kubernetes(const Scenario& scenario) { return !scenario.operations || scenario.operations->platform == "kubernetes"; }

bool has_volume_per_broker(const Scenario& scenario) { return runs_on_kubernetes(scenario) || scenario.operations->platform == "ecs"; }

}  // namespace nines::scenarios
