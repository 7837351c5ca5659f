// Requirements as a business states them: instances a day, tasks, how long history is kept, and where data must stay.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/time.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"

namespace nines::scenarios {

enum class StorageKind : std::uint8_t { elasticsearch, opensearch, rdbms };
template <>
struct Words<StorageKind> {
  using enum StorageKind;
  static constexpr std::pair<const char*, StorageKind> words[] = {{"elasticsearch", elasticsearch}, {"opensearch", opensearch}, {"rdbms", rdbms}};
};

enum class Hosting : std::uint8_t { own, managed };
template <>
struct Words<Hosting> {
  static constexpr std::pair<const char*, Hosting> words[] = {{"own", Hosting::own}, {"managed", Hosting::managed}};
};

// What one instance of a BPMN process does, on average.
struct CountedProcess {
  std::string name;
  double tasks = 0, records = 0, appends = 0;
  std::vector<std::string> assumptions{};
};

struct Business {
  std::optional<StatedLoad> load{}, peak{};
  std::optional<double> busiest_day{};   // Instances that start on the busiest day.
  std::optional<double> busy_hours{};    // The hours of a day in which they start.
  std::optional<double> working_days{};  // Of a year.

  std::optional<double> tasks{};  // Of one instance.
  std::optional<std::int64_t> payload_bytes{};
  std::optional<Duration> runs_for{};  // From the start of an instance to its end.
  std::optional<double> running{};     // Instances that run at the same time.
  // BPMN files, and what the user says about their paths. The caller counts them and sets `process`.
  std::vector<std::string> bpmn{}, branches{}, repeats{};
  std::string process_name{};
  std::optional<CountedProcess> process{};

  bool whole = false;
  bool brokers_only = false;  // A budget leaves out everything but the brokers.
  std::optional<Duration> retention{}, optimize_retention{};
  std::optional<StorageKind> storage{};
  std::optional<Hosting> hosting{};
  std::vector<std::string> with{};  // "optimize", "web-modeler", "console", or "none"

  std::optional<Duration> latency{};  // The 99th percentile of one instance, without the time of its workers.
  std::string currency{};
  std::string data_in{};          // A country or the EU.
  bool is_named_by_city = false;  // The user named the region so. The adviser sets it.

  // With a cost of downtime, the advice is the design with the lowest yearly total. See the keys of these names below `operations`.
  std::optional<cost::Money> downtime_cost{};  // Of an hour. Without a currency, it is in that of the bill.
  std::string business_hours{};
  bool has_maintenance_window = false;
  std::int64_t entry_bytes = 1024;  // The size of a log entry without `payload_bytes`. The adviser sets it.

  // Source: camunda-docs, sizing-your-environment.md@01130ec.
  static constexpr double usual_tasks = 10, usual_busy_hours = 8, usual_working_days = 250;
  static constexpr Duration usual_retention = History::usual_retention, usual_optimize_retention = History::usual_optimize_retention;

  // Whether design and budget cover the whole installation, and not only the brokers.
  bool covers_whole() const {
    return whole || tasks || retention || optimize_retention || storage || hosting || !with.empty() || !bpmn.empty() || process;
  }
  bool describes_process() const { return tasks || process; }
  double tasks_each() const { return tasks.value_or(process ? process->tasks : 1); }
  bool has(std::string_view component) const;
  Duration kept() const { return retention.value_or(usual_retention); }
  Duration kept_in_optimize() const { return optimize_retention.value_or(retention.value_or(usual_optimize_retention)); }
};

// The load over time. A load that is stated for a day or longer arrives on working days and in busy hours, if the advice covers the whole
// installation or the user describes them. Otherwise it is constant.
struct LoadProfile {
  double busy_per_s = 0;  // Instances a second in the busy hours of the busiest day.
  double per_day = 0;     // On a usual working day.
  double hours = 24, days = 365.25;

  double mean_per_s() const { return per_day * days / seconds(year); }
};
LoadProfile profile_of(const Business& business, double per_s);  // `per_s` applies if the business states no load.
double instances_per_s(const StatedLoad& load, const Business& business);

double running_instances(const Business& business, const LoadProfile& profile);  // 0 if the user does not say how long they run.

}  // namespace nines::scenarios
