// Names and defaults are from the package io.camunda.configuration of camunda/camunda (Cluster, Raft, Membership, FreeSpace, Limit, Write,
// PrimaryStorageBackup), and from the table of property changes in camunda/camunda-docs.
#include "scenarios/reader/import/settings/broker_table.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/partitioning.hpp"
#include "scenarios/reader/import/settings/broker_lookup.hpp"
#include "scenarios/reader/import/settings/spring_values.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

enum class SettingUnit : std::uint8_t { count, rate, share, time, bytes };

struct NumberSetting {
  SettingNames names;
  SettingUnit unit = SettingUnit::count;
  double low = 0, high = 0;   // The range that a scenario accepts.
  double usual = 0;           // The broker's default, which the profiles have too. It is not written. -1: it depends on the release.
  const char* key = nullptr;  // In the scenario. Null if the code below combines the setting with others.
};

namespace table {
using enum SettingUnit;
constexpr double day_s = 86'400, most_count = 1e6, most_bytes = 1e15;

// clang-format off
constexpr NumberSetting
    brokers{{"camunda.cluster.size", "zeebe.broker.cluster.clusterSize"}, count, 1, 2000, 1, nullptr},
    partitions{{"camunda.cluster.partition-count", "zeebe.broker.cluster.partitionsCount"}, count, 1, 20'000, 1, nullptr},
    replication{{"camunda.cluster.replication-factor", "zeebe.broker.cluster.replicationFactor"}, count, 1, 15, 1, nullptr},
    heartbeat{{"camunda.cluster.raft.heartbeat-interval", "zeebe.broker.cluster.heartbeatInterval"}, time, 0.001, day_s, 0.25, "cluster.raft.heartbeat"},
    election{{"camunda.cluster.raft.election-timeout", "zeebe.broker.cluster.electionTimeout"}, time, 0.001, day_s / 2, 2.5, "cluster.raft.electionTimeout"},
    flush_delay{{"camunda.cluster.raft.flush-delay", "zeebe.broker.cluster.raft.flush.delayTime", "zeebe.broker.cluster.raft.flush.delay"},
                time, 0, day_s, 0, "cluster.raft.flushDelay"},
    failure_timeout{{"camunda.cluster.membership.failure-timeout", "zeebe.broker.cluster.membership.failureTimeout"}, time, 0.001, 3600, 10, nullptr},
    probe_interval{{"camunda.cluster.membership.probe-interval", "zeebe.broker.cluster.membership.probeInterval"}, time, 0.001, 3600, 1, nullptr},
    state_memory{{"camunda.data.primary-storage.rocks-db.memory-limit", "zeebe.broker.experimental.rocksdb.memoryLimit"},
                 bytes, 1, most_bytes, -1, "cluster.footprint.memoryPerReplica"},
    cpu_threads{{"camunda.system.cpu-thread-count", "zeebe.broker.threads.cpuThreadCount"}, count, 1, most_count, 2, nullptr},
    io_threads{{"camunda.system.io-thread-count", "zeebe.broker.threads.ioThreadCount"}, count, 1, most_count, 2, nullptr},
    write_limit{{"camunda.processing.flow-control.write.limit", "zeebe.broker.flowControl.write.limit"}, rate, 1, 1e9, 0, "cluster.flowControl.writes.limit"},
    backlog{{"camunda.processing.flow-control.write.throttle.acceptable-backlog", "zeebe.broker.flowControl.write.throttling.acceptableBacklog"},
            count, 1, most_count, 100'000, "cluster.flowControl.writes.throttling.acceptableBacklog"},
    least_writes{{"camunda.processing.flow-control.write.throttle.minimum-limit", "zeebe.broker.flowControl.write.throttling.minimumLimit"},
                 rate, 1, 1e9, 100, "cluster.flowControl.writes.throttling.minimum"},
    resolution{{"camunda.processing.flow-control.write.throttle.resolution", "zeebe.broker.flowControl.write.throttling.resolution"},
               time, 0.1, 7 * day_s, 15, "cluster.flowControl.writes.throttling.resolution"};

// Each of these is one key of the scenario.
constexpr NumberSetting direct[] = {
    {{"camunda.cluster.raft.max-appends-per-follower", "zeebe.broker.experimental.maxAppendsPerFollower"}, count, 1, 100'000, -1, "cluster.raft.appendWindow"},
    {{"camunda.cluster.raft.max-append-batch-size", "zeebe.broker.experimental.maxAppendBatchSize"}, bytes, 1, 0x1p30, 32 * 0x1p10, "cluster.raft.appendBatch"},
    {{"camunda.cluster.raft.request-timeout", "zeebe.broker.experimental.raft.requestTimeout"}, time, 0.001, day_s, -1, "cluster.raft.preVoteTimeout"},
    {{"camunda.cluster.raft.max-quorum-response-timeout", "zeebe.broker.experimental.raft.maxQuorumResponseTimeout"},
     time, 0, day_s, 0, "cluster.raft.checkQuorumWindow"},
    {{"camunda.cluster.raft.snapshot-request-timeout", "zeebe.broker.experimental.raft.snapshotRequestTimeout"},
     time, 0.001, day_s, 2.5, "cluster.raft.snapshotTimeout"},
    {{"camunda.cluster.raft.snapshot-chunk-size", "zeebe.broker.experimental.raft.snapshotChunkSize"}, bytes, 1, 0x1p40, 0x1p30, "cluster.raft.snapshotChunk"},
    {{"camunda.cluster.raft.prefer-snapshot-replication-threshold", "zeebe.broker.experimental.raft.preferSnapshotReplicationThreshold"},
     count, 1, 1e9, 100, "cluster.raft.snapshotPrefer"},
    {{"camunda.data.snapshot-period", "zeebe.broker.data.snapshotPeriod"}, time, 1, day_s, 300, "cluster.raft.snapshotPeriod"},
    {{"camunda.data.primary-storage.disk.free-space.processing", "zeebe.broker.data.disk.freeSpace.processing"},
     bytes, 1, most_bytes, 0x1p31, "cluster.footprint.freeForCommands"},
    {{"camunda.data.primary-storage.disk.free-space.replication", "zeebe.broker.data.disk.freeSpace.replication"},
     bytes, 1, most_bytes, 0x1p30, "cluster.footprint.freeForReplication"}};

// The share of the disk that may be used. These deprecated settings override the free space above (Zeebe's DataCfg.java).
constexpr NumberSetting watermarks[] = {
    {{"", "zeebe.broker.data.diskUsageCommandWatermark"}, share, 0, 1, -1, "cluster.footprint.freeForCommands"},
    {{"", "zeebe.broker.data.diskUsageReplicationWatermark"}, share, 0, 1, -1, "cluster.footprint.freeForReplication"}};

// The names of these follow one of `request_prefixes`.
constexpr SettingNames request_prefixes{"camunda.processing.flow-control.request.", "zeebe.broker.flowControl.request.", "zeebe.broker.backpressure."};
constexpr NumberSetting
    fixed_limit{{"fixed.limit"}, count, 1, most_count, 20, "cluster.flowControl.requests.fixed"},
    aimd_target{{"aimd.request-timeout"}, time, 0.001, 3600, 0.2, "cluster.flowControl.requests.aimd.target"},
    aimd_initial{{"aimd.initial-limit"}, count, 1, most_count, 100, "cluster.flowControl.requests.aimd.initial"},
    aimd_least{{"aimd.min-limit"}, count, 1, most_count, 1, "cluster.flowControl.requests.aimd.least"},
    aimd_most{{"aimd.max-limit"}, count, 1, most_count, 1000, "cluster.flowControl.requests.aimd.most"},
    aimd_backoff{{"aimd.backoff-ratio"}, share, 0.001, 0.999, 0.9, "cluster.flowControl.requests.aimd.backoff"},
    vegas_initial{{"vegas.initial-limit"}, count, 1, most_count, 20, "cluster.flowControl.requests.vegas.initial"},
    vegas_alpha{{"vegas.alpha"}, count, 1, most_count, 3, "cluster.flowControl.requests.vegas.alpha"},
    vegas_beta{{"vegas.beta"}, count, 1, most_count, 6, "cluster.flowControl.requests.vegas.beta"};

constexpr SettingNames
    compression{"camunda.cluster.compression-algorithm", "zeebe.broker.cluster.messageCompression"},
    priorities{"camunda.cluster.raft.priority-election-enabled", "zeebe.broker.cluster.raft.enablePriorityElection"},
    flushes{"camunda.cluster.raft.flush-enabled", "zeebe.broker.cluster.raft.flush.enabled"},
    watches_disk{"camunda.data.primary-storage.disk.monitoring-enabled", "zeebe.broker.data.disk.enableMonitoring",
                 "zeebe.broker.data.diskUsageMonitoringEnabled"},
    memory_strategy{"camunda.data.primary-storage.rocks-db.memory-allocation-strategy", "zeebe.broker.experimental.rocksdb.memoryAllocationStrategy"},
    limits_writes{"camunda.processing.flow-control.write.enabled", "zeebe.broker.flowControl.write.enabled"},
    throttles{"camunda.processing.flow-control.write.throttle.enabled", "zeebe.broker.flowControl.write.throttling.enabled"},
    backup_store{"camunda.data.primary-storage.backup.store", "zeebe.broker.data.backup.store", "camunda.data.backup.store"},
    deletes_history{"camunda.data.secondary-storage.retention.enabled", "camunda.database.retention.enabled"},
    history_age{"camunda.data.secondary-storage.retention.minimum-age", "camunda.database.retention.minimumAge"},
    backup_schedule{"camunda.data.primary-storage.backup.schedule"},
    continuous{"camunda.data.primary-storage.backup.continuous", "zeebe.broker.experimental.continuousBackups"};
// clang-format on
}  // namespace table

std::optional<double> number_in(SettingUnit unit, std::string_view text) {
  if (unit == SettingUnit::time) return spring_seconds(text);
  if (unit == SettingUnit::bytes) return spring_bytes(text);
  if (unit == SettingUnit::share) return scenarios::read_number(text);
  const auto whole = read_whole(text);
  return whole ? std::optional(static_cast<double>(*whole)) : std::nullopt;
}

std::string setting_text(SettingUnit unit, double value) {
  if (unit == SettingUnit::share) return fmt::format("{}", value);
  const long long whole = std::llround(unit == SettingUnit::time ? value * 1000 : value);
  const auto in = [&](std::initializer_list<std::pair<long long, const char*>> units, const char* smallest) {
    for (const auto& [factor, name] : units)
      if (whole > 0 && whole % factor == 0) return std::to_string(whole / factor) + name;
    return std::to_string(whole) + smallest;
  };
  if (unit == SettingUnit::time) return in({{3'600'000, "h"}, {60'000, "min"}, {1000, "s"}}, "ms");
  if (unit == SettingUnit::bytes) return in({{1LL << 30, "Gi"}, {1LL << 20, "Mi"}, {1LL << 10, "Ki"}}, "B");
  return std::to_string(whole) + (unit == SettingUnit::rate ? "/s" : "");
}

std::string expected_of(const NumberSetting& setting) {
  const char* kind = setting.unit == SettingUnit::time    ? "a duration"
                     : setting.unit == SettingUnit::bytes ? "a size such as 2GB,"
                     : setting.unit == SettingUnit::share ? "a number"
                                                          : "a whole number";
  const SettingUnit unit = setting.unit == SettingUnit::rate ? SettingUnit::count : setting.unit;
  return fmt::format("expected {} from {} to {}", kind, setting_text(unit, setting.low), setting_text(unit, setting.high));
}

template <class T>
struct SettingValue {
  T value;
  const BrokerProperty* property = nullptr;  // Null for the broker's default.
};

class TableReader {
 public:
  TableReader(BrokerLookup& lookup, std::string_view release, Deployment& deployment) : lookup_(lookup), release_(release), deployment_(deployment) {}

  Errors read_size() {
    Errors errors;
    for (const auto& [setting, out] : {std::pair(&table::brokers, &deployment_.brokers), std::pair(&table::partitions, &deployment_.partitions),
                                       std::pair(&table::replication, &deployment_.replication)}) {
      const BrokerProperty* property = lookup_.find(setting->names);
      if (property == nullptr) continue;
      if (const auto value = checked(*setting, *property))
        *out = {static_cast<int>(*value), property->how, property->place, !property->place.file.empty()};
      else
        errors.push_back({property->place, property->label + ": " + expected_of(*setting) + ", not '" + first_word(property->value) + '\'' +
                                               (property->value.starts_with('$') ? "; none of the files gives this variable a value" : "")});
    }
    return errors;
  }

  // From 8.10 on, each physical tenant has partitions of its own, the default one too (camunda-docs, sizing-physical-tenants.md).
  void read_tenants() {
    auto tenants = lookup_.physical_tenants();
    if (tenants.empty() || release_.size() == 3) return;
    const BrokerProperty& first = *tenants.begin()->second;
    tenants.emplace("default", nullptr);
    Said<int>& partitions = deployment_.partitions;
    double sum = 0;
    for (const auto& tenant : tenants) {
      const std::string name = "camunda.physical-tenants." + tenant.first + ".cluster.partition-count";
      const BrokerProperty* own = lookup_.find({name});
      const std::optional<double> count = own == nullptr ? std::nullopt : checked(table::partitions, *own);
      if (own != nullptr && !count) lookup_.leave_unread(*own, expected_of(table::partitions));
      sum += count.value_or(std::max(1, partitions.value));
    }
    constexpr double most_partitions = 20'000;
    if (!deployment_.replicas.value.empty() || sum > most_partitions)
      return lookup_.leave_unread(first, "add the partitions of all physical tenants");
    partitions = {static_cast<int>(sum), first.how + fmt::format(": the sum of {} physical tenants", tenants.size()), first.place, true};
    deployment_.warnings.push_back(
        {first.place, fmt::format("{} physical tenants have {} partitions in total. The scenario spreads the load evenly over them", tenants.size(), sum)});
  }

  void read_settings() {
    read_tenants();
    read_elections();
    read_flush();
    for (const NumberSetting& setting : table::direct) write(setting, number(setting));
    if (const BrokerProperty* compression = lookup_.find(table::compression))
      take_compression({.kind = Node::Kind::scalar, .place = compression->place, .text = compression->value, .entries = {}}, compression->how, deployment_);
    read_watermarks();
    read_memory();
    read_threads();
    read_request_limit();
    if (release_ != "8.5") read_write_limit();  // Zeebe limits writes since 8.6.
    read_backups();
    read_retention();
  }

 private:
  using Number = SettingValue<double>;

  static std::optional<double> checked(const NumberSetting& setting, const BrokerProperty& property) {
    const auto value = number_in(setting.unit, property.value);
    return value && *value >= setting.low && *value <= setting.high ? value : std::nullopt;
  }

  Number number(const NumberSetting& setting, const BrokerProperty* property) {
    if (property == nullptr) return {setting.usual};
    if (const auto value = checked(setting, *property))
      return {setting.unit == SettingUnit::time ? std::round(*value * 1000) / 1000 : *value, property};
    lookup_.leave_unread(*property, expected_of(setting));
    return {setting.usual};
  }
  Number number(const NumberSetting& setting) { return number(setting, lookup_.find(setting.names)); }

  // The property, if it has this value.
  const BrokerProperty* switched(const BrokerProperty* property, std::string_view value) {
    if (property == nullptr) return nullptr;
    const auto flag = spring_flag(property->value);
    if (!flag) lookup_.leave_unread(*property, "expected true or false");
    return flag == spring_flag(value) ? property : nullptr;
  }

  void set(const char* key, std::string value, const BrokerProperty& property, const char* remark = "") {
    set_key(deployment_, key, {std::move(value), property.how + remark, property.place, !property.place.file.empty()});
  }
  void write(const NumberSetting& setting, const Number& number) {
    if (number.property != nullptr && number.value != setting.usual) set(setting.key, setting_text(setting.unit, number.value), *number.property);
  }
  void refuse(std::initializer_list<Number> numbers, const char* why) {
    for (const Number& number : numbers)
      if (number.property != nullptr) lookup_.leave_unread(*number.property, why);
  }

  void read_elections() {
    const Number heartbeat = number(table::heartbeat);
    Number election = number(table::election);
    if (heartbeat.value < election.value) {
      write(table::election, election);
      write(table::heartbeat, heartbeat);
    } else {
      refuse({heartbeat, election}, "the heartbeat interval must be shorter than the election timeout");
      election = {table::election.usual};
    }
    if (const BrokerProperty* off = switched(lookup_.find(table::priorities), "false")) {  // Zeebe's RandomizedElectionTimer.java.
      set("cluster.raft.priorityElection", "false", *off);
      set("cluster.raft.timeoutLaw", "uniform", *off, ": the timeout is then random");
      set("cluster.raft.electionTimeoutMax", setting_text(SettingUnit::time, 2 * election.value), *off, ": up to twice the election timeout");
    }
    const Number failure = number(table::failure_timeout), probe = number(table::probe_interval);
    const BrokerProperty* changed = probe.value != table::probe_interval.usual ? probe.property : nullptr;
    if (failure.value != table::failure_timeout.usual) changed = failure.property;
    if (changed != nullptr)
      set("cluster.raft.leaderGoneAfter", setting_text(SettingUnit::time, failure.value + probe.value), *changed,
          ": the failure timeout plus the probe interval");
  }

  void read_watermarks() {
    for (const NumberSetting& setting : table::watermarks) {
      const auto [used, property] = number(setting);
      if (property == nullptr) continue;
      const Said<double> free{1 - used, property->how + ": the rest of the disk", property->place, !property->place.file.empty()};
      deployment_.disk_shares.emplace_back(setting.key, free);
    }
    // Without the check, a broker needs no free space (Zeebe's DiskSpaceUsageMonitorStep.java).
    if (const BrokerProperty* off = switched(lookup_.find(table::watches_disk), "false")) {
      deployment_.disk_shares.clear();
      for (const NumberSetting& setting : table::watermarks) set(setting.key, "0B", *off, ": no free space is required");
      deployment_.warnings.push_back({off->place, off->label + ": brokers accept commands until their disks are full, and then they crash"});
    }
  }

  void read_flush() {
    const Number delay = number(table::flush_delay);
    write(table::flush_delay, delay);
    const BrokerProperty* off = switched(lookup_.find(table::flushes), "false");
    if (off != nullptr) set(table::flush_delay.key, "30s", *off, "; assumed: Linux writes to the disk after 30 s");
    if (const BrokerProperty* late = off != nullptr ? off : delay.value > 0 ? delay.property : nullptr)
      deployment_.warnings.push_back(
          {late->place, late->label + ": brokers acknowledge writes before they are on the disk, so writes can be lost if machines crash"});
  }

  // Up to 8.9, the limit applies to each partition by default.
  void read_memory() {
    const BrokerProperty* strategy = lookup_.find(table::memory_strategy);
    const Number limit = number(table::state_memory);
    if (strategy != nullptr ? lowered(strategy->value) == "partition" : release_.size() <= 3) return write(table::state_memory, limit);
    for (const BrokerProperty* property : {strategy, limit.property})
      if (property != nullptr) lookup_.leave_unread(*property, "give 'cluster.footprint.memoryPerReplica'");
  }

  // A scenario gives each leader a thread, as far as the cores allow.
  void read_threads() {
    constexpr double in_the_chart = 3;
    const Number cpu = number(table::cpu_threads), io = number(table::io_threads);
    const double leaders = std::ceil(deployment_.partitions.value / std::max(1.0, static_cast<double>(deployment_.brokers.value)));
    const double needed = std::min(leaders, std::floor(deployment_.cpu.value.value_or(table::cpu_threads.usual)));
    if (cpu.property != nullptr && cpu.value < needed)
      lookup_.leave_unread(*cpu.property, fmt::format("the throughput assumes {} threads, so a broker may process less", needed));
    else if (cpu.property != nullptr && cpu.value != in_the_chart)
      lookup_.leave_unread(*cpu.property, {}, Bearing::small);
    if (io.property != nullptr && io.value != in_the_chart) lookup_.leave_unread(*io.property, {}, Bearing::small);
  }

  const BrokerProperty* of_requests(std::string_view name) {
    const auto full = [&](std::size_t index) { return std::string(table::request_prefixes.at(index)).append(name); };
    return lookup_.find({full(0), full(1), full(2)});
  }

  void read_request_limit() {
    const auto read = [&](const NumberSetting& setting) { return number(setting, of_requests(setting.names[0])); };
    const Number fixed = read(table::fixed_limit), target = read(table::aimd_target), backoff = read(table::aimd_backoff);
    const Number initial = read(table::aimd_initial), least = read(table::aimd_least), most = read(table::aimd_most);
    const Number start = read(table::vegas_initial), alpha = read(table::vegas_alpha), beta = read(table::vegas_beta);
    const BrokerProperty* algorithm = of_requests("algorithm");
    const std::string name = algorithm == nullptr ? "aimd" : lowered(algorithm->value);
    if (const BrokerProperty* off = switched(of_requests("enabled"), "false")) return set("cluster.flowControl.requests", "off", *off);
    if (algorithm == nullptr || name == "aimd") {
      write(table::aimd_target, target);
      write(table::aimd_backoff, backoff);
      if (least.value > initial.value || initial.value > most.value)
        return refuse({least, initial, most}, "the initial limit must lie between the lowest and the highest");
      write(table::aimd_initial, initial);
      write(table::aimd_least, least);
      write(table::aimd_most, most);
    } else if (name == "fixed") {
      set(table::fixed_limit.key, setting_text(SettingUnit::count, fixed.value), fixed.property != nullptr ? *fixed.property : *algorithm);
    } else if (name == "vegas") {
      set("cluster.flowControl.requests", "vegas", *algorithm);
      write(table::vegas_initial, start);
      if (alpha.value > beta.value) return refuse({alpha, beta}, "alpha must not exceed beta");
      write(table::vegas_alpha, alpha);
      write(table::vegas_beta, beta);
    } else {
      lookup_.leave_unread(*algorithm, "scenarios support only aimd, vegas and fixed, so aimd is assumed");
    }
  }

  void read_write_limit() {
    const BrokerProperty* throttles = switched(lookup_.find(table::throttles), "true");
    const Number limit = number(table::write_limit), least = number(table::least_writes);
    const Number backlog = number(table::backlog), resolution = number(table::resolution);
    const BrokerProperty* on = switched(lookup_.find(table::limits_writes), "true");
    if (on == nullptr) return;
    if (limit.property == nullptr) return lookup_.leave_unread(*on, "it needs a limit above 0");
    write(table::write_limit, limit);
    if (throttles == nullptr) return;
    if (least.value > limit.value) return lookup_.leave_unread(*throttles, "its minimum is above the limit");
    set(table::backlog.key, setting_text(SettingUnit::count, backlog.value), backlog.property != nullptr ? *backlog.property : *throttles);
    write(table::least_writes, least);
    write(table::resolution, resolution);
  }

  void read_backups() {
    const BrokerProperty *store = lookup_.find(table::backup_store), *schedule = lookup_.find(table::backup_schedule);
    const BrokerProperty* continuous = switched(lookup_.find(table::continuous), "true");
    if (schedule != nullptr && lowered(schedule->value) == "none") schedule = nullptr;
    if (store == nullptr || lowered(store->value) == "none") {
      if (schedule != nullptr) lookup_.leave_unread(*schedule, "no backup store is set");
      return;
    }
    if (schedule == nullptr)
      return lookup_.leave_unread(*store,
                                  "the brokers have no backup schedule. Unless a CronJob in the files takes them, give 'operations.backup.every'");
    const auto every_s = schedule_seconds(schedule->value);
    if (!every_s || *every_s < 1 || *every_s > 365 * table::day_s || release_ == "8.8")  // The broker has a scheduler since 8.9.
      return lookup_.leave_unread(*schedule, "give 'operations.backup.every'");
    set("operations.backup.every", setting_text(SettingUnit::time, *every_s), *schedule);
    if (continuous != nullptr) set("operations.backup.continuous", "true", *continuous);
    lookup_.leave_unread(*store, "backups are assumed to survive the loss of the region (operations.backup.place)", Bearing::small);
  }

  // Each exporter may have its own retention. The longest one counts.
  void read_retention() {
    constexpr double usual_s = 30 * table::day_s, most_s = 36'500 * table::day_s;
    Number longest{0};
    const auto offer = [&](const SettingNames& enabled, const SettingNames& age) {
      const BrokerProperty *on = switched(lookup_.find(enabled), "true"), *given = lookup_.find(age);
      if (on == nullptr) return;
      const auto kept_s = given == nullptr ? std::optional(usual_s) : spring_seconds(given->value);
      if (!kept_s || *kept_s < 1 || *kept_s > most_s) return lookup_.leave_unread(*given, "expected a duration such as 30d");
      if (*kept_s > longest.value) longest = {std::round(*kept_s), given == nullptr || given->place.file.empty() ? on : given};
    };
    offer(table::deletes_history, table::history_age);
    for (const std::string& prefix : lookup_.prefixes_of("args.history.retention.enabled"))
      offer({prefix + "args.history.retention.enabled"}, {prefix + "args.history.retention.minimumAge"});
    if (longest.property != nullptr) set("cluster.history.retention", retention_text(longest.value), *longest.property);
  }

  BrokerLookup& lookup_;
  std::string_view release_;
  Deployment& deployment_;
};

}  // namespace

Errors read_broker_properties(const BrokerProperties& properties, std::string_view release, Deployment& deployment) {
  BrokerLookup lookup(properties, release, deployment);
  TableReader reader(lookup, release, deployment);
  Errors errors = reader.read_size();
  if (!errors.empty()) return errors;
  errors = read_partitioning(lookup, deployment);
  reader.read_settings();
  lookup.name_the_rest();
  return errors;
}

std::string retention_text(double kept_s) {
  return std::fmod(kept_s, table::day_s) == 0 ? fmt::format("{:.0f}days", kept_s / table::day_s) : setting_text(SettingUnit::time, kept_s);
}

bool has_exporter(const BrokerProperties& properties) {
  return std::ranges::any_of(properties.ranked(), [](const BrokerProperty& property) {
    const std::string name = flat_name(property.name);
    return (name.starts_with("zeebebrokerexporters") || name.starts_with("camundadataexporters")) && name.ends_with("classname");
  });
}

Said<std::string> storage_of(const BrokerProperties& properties) {
  Said<std::string> storage;
  int rank = 0;
  const auto offer = [&](int strength, const std::string& kind, const BrokerProperty& property) {
    if (strength < rank || (kind != "elasticsearch" && kind != "opensearch" && kind != "rdbms" && kind != "none")) return;
    rank = strength;
    storage = {kind, property.how, property.place, !property.place.file.empty()};
  };
  for (const BrokerProperty& property : properties.ranked()) {
    if (!property.obstacle.empty()) continue;
    const std::string name = flat_name(property.name), value = lowered(property.value);
    if (name == "camundadatasecondarystoragetype") offer(4, value, property);
    if (name == "camundadatabasetype") offer(3, value, property);
    if (!name.starts_with("zeebebrokerexporters") && !name.starts_with("camundadataexporters")) continue;
    if (name.ends_with("argsconnecttype")) offer(2, value, property);
    if (!name.ends_with("classname") || !value.starts_with("io.camunda.")) continue;
    for (const char* kind : {"elasticsearch", "opensearch", "rdbms"})
      if (value.ends_with(std::string(kind) + "exporter")) offer(1, kind, property);
    if (value.ends_with(".camundaexporter")) offer(0, "elasticsearch", property);
  }
  const auto automatic = properties.find("camunda.data.secondary-storage.autoconfigure-camunda-exporter");
  if (automatic && spring_flag(automatic->value) == false && storage.value != "rdbms" && !has_exporter(properties)) offer(4, "none", *automatic);
  return storage;
}

}  // namespace nines::scenarios
