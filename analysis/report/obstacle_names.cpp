#include "analysis/report/obstacle_names.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/layout.hpp"

namespace nines::analysis {
namespace {

using NamedSubject = std::pair<std::string_view, const char*>;

// These follow "cannot work:".
constexpr NamedSubject obstacle_subjects[] = {{"groups", "the product has only one Raft group"},
                                              {"replicas", "the product rejects this number of replicas"},
                                              {"learners", "too many members have no vote"},
                                              {"witness", "the product has no witness"},
                                              {"clients", "the client settings are invalid"},
                                              {"minimum_above_replicas", "min.insync.replicas exceeds the replicas"},
                                              {"timers", "the product rejects these timers"},
                                              {"cpu_request", "a CPU request exceeds its limit"},
                                              {"memory_request", "a memory request exceeds its limit"},
                                              {"heap", "a heap exceeds its memory limit"},
                                              {"disruption_budget", "the disruption budget breaks the quorum"},
                                              {"hard_disks", "the log is on hard disks"},
                                              {"network_file_system", "the log is on a network file system"},
                                              {"largest_disk", "the disks exceed the limits of their type"},
                                              {"storage_volumes", "the secondary storage has no volumes"},
                                              {"disk", "the disks are too small"},
                                              {"history", "the history exceeds the secondary storage"},
                                              {"backup_interval", "backups take longer than their interval"},
                                              {"recovery_region", "recovery is in the cluster's own region"},
                                              {"disks_in_memory", "the data is only in memory"},
                                              {"quota", "the state exceeds the quota"},
                                              {"write_size", "the writes are too large"},
                                              {"memory", "the memory is too small"},
                                              {"pods", "the pods do not fit on the nodes"},
                                              {"probe", "the probe kills pods while they start"},
                                              {"catch_up", "a follower never catches up"},
                                              {"updates", "updates take longer than their interval"},
                                              {"requests", "the request limit is too low"}};

// These follow "not supported:".
constexpr NamedSubject unsupported_subjects[] = {{"arm", "Arm processors"},
                                                 {"machine_type", "an unknown machine type"},
                                                 {"iops", "disks with so few IOPS"},
                                                 {"election_timeout", "such a short election timeout"},
                                                 {"round_trip", "such long round trips"},
                                                 {"regions", "so many regions"},
                                                 {"storage", "this secondary storage"},
                                                 {"optimize", "Optimize in this layout"},
                                                 {"platform", "this platform in several regions"},
                                                 {"replication", "this number of replicas or brokers"},
                                                 {"backups", "these backup settings"},
                                                 {"hot_standby", "a hot standby"}};

// Sweeps and older results store no subjects. Such an alarm is named by its own summary.
std::vector<std::string> names_of_obstacle(const Alarm& alarm) {
  if (alarm.kind == Alarm::Kind::too_small) return {"the cluster is too small for its load"};
  if (alarm.kind == Alarm::Kind::often_overloaded) return {"the cluster is often overloaded"};
  if (alarm.kind == Alarm::Kind::unstable) return {"leaders change without any fault"};
  std::vector<std::string> names;
  for (const std::string& subject : alarm.subjects)
    if (const char* name = name_of_subject(alarm.kind, subject)) names.emplace_back(name);
  if (!names.empty() && names.size() == alarm.subjects.size()) return names;
  std::string summary = alarm.text.summary;
  if (summary.ends_with('.')) summary.pop_back();
  return {std::move(summary)};
}

}  // namespace

// The subject "heap_of_operate" is the subject "heap" for one component.
const char* name_of_subject(Alarm::Kind kind, std::string_view subject) {
  const auto name_in = [&](const auto& table) -> const char* {
    const auto* found = std::ranges::find(table, subject.substr(0, subject.find("_of_")), &NamedSubject::first);
    return found == std::end(table) ? nullptr : found->second;
  };
  return kind == Alarm::Kind::unsupported ? name_in(unsupported_subjects) : name_in(obstacle_subjects);
}

std::string obstacles_named(const DesignVerdict& verdict, std::size_t columns) {
  const bool is_only_unsupported = verdict.kind == DesignVerdict::Kind::unsupported;
  std::vector<std::string> names;
  for (const Alarm& alarm : verdict.obstacles) {
    if (alarm.kind == Alarm::Kind::unsupported && !is_only_unsupported) continue;
    for (std::string& name : names_of_obstacle(alarm))
      if (std::ranges::count(names, name) == 0) names.push_back(std::move(name));
  }
  std::string text;
  for (std::size_t shown = names.size(); shown > 0; --shown) {
    text = names.front();
    for (std::size_t i = 1; i < shown; ++i) text += ", " + names[i];
    if (shown < names.size()) text += ", and " + std::to_string(names.size() - shown) + " more";
    if (width(text) <= columns) break;
  }
  return text;
}

}  // namespace nines::analysis
