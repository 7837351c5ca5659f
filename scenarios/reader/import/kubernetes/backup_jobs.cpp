#include "scenarios/reader/import/kubernetes/backup_jobs.hpp"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/settings/spring_values.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_backup_jobs = 200, most_script_bytes = std::size_t{1} << 20;

bool has_any_part(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::any_of(parts.begin(), parts.end(), [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

struct CronJob {
  const Node *resource = nullptr, *pod = nullptr;
  std::string name;
  std::string script{};  // Its commands and the files of its ConfigMaps, in lower case and without lines of comment. It may hold secrets.
  std::string images{};
};

void add_to_script(std::string_view text, std::string& script) {
  while (!text.empty() && script.size() < most_script_bytes) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const std::size_t first = line.find_first_not_of(" \t");
    if (first != std::string_view::npos && line[first] != '#')
      script += lowered(line.substr(first, line.find_last_not_of(" \\\r") + 1 - first)) + ' ';
  }
}

CronJob cron_job_of(const Node& resource, const Node& pod, const Lists& lists) {
  CronJob job{&resource, &pod, text_below(resource, {"metadata", "name"})};
  for (const char* key : {"initContainers", "containers"})
    for (const Node& container : items_below(pod, {key})) {
      add_to_script(command_text(container), job.script);
      job.images += lowered(text_below(container, {"image"})) + ' ';
    }
  for (const Node& volume : items_below(pod, {"volumes"}))
    for (const Node* map : lists.configurations)
      if (const Node* data = map->find("data");
          data != nullptr && text_below(*map, {"metadata", "name"}) == text_below(volume, {"configMap", "name"}))
        for (const auto& file : data->entries) add_to_script(file.value.text, job.script);
  return job;
}

// The program may be the entry point of the job's image.
bool takes_backup(const CronJob& job, const KnownProduct& product) {
  return std::ranges::any_of(product.backups.commands, [&](const BackupCommand& command) {
    const std::string_view in_image = command.program.substr(0, command.program.find(' '));
    return has_any_part(job.script, {command.words}) && (has_any_part(job.script, {command.program}) || has_any_part(job.images, {in_image}));
  });
}

// A backup of Camunda can be restored only together with one of Elasticsearch or OpenSearch.
bool lacks_history(const CronJob& job, const KnownProduct& product, const Deployment& deployment) {
  const auto needs_none = [](const ImportedComponent& one) { return one.name == "secondaryStorage" && (!one.on || one.kind == "rdbms"); };
  return &product == &camunda_product() && std::none_of(deployment.components.begin(), deployment.components.end(), needs_none) &&
         !has_any_part(job.script, {"/actuator/backuphistory", "/_snapshot/"});
}

// The longest time between two runs. Kubernetes has no field for seconds.
std::optional<double> cron_job_seconds(std::string schedule) {
  if (schedule.starts_with("TZ=") || schedule.starts_with("CRON_TZ=")) schedule.erase(0, schedule.find(' ') + 1);
  const auto every_s =
      schedule.starts_with("@every ") ? spring_seconds(schedule.substr(7)) : schedule_seconds(schedule.starts_with('@') ? schedule : "0 " + schedule);
  return every_s && *every_s >= 60 && *every_s <= 365 * 86'400 ? every_s : std::nullopt;
}

// Why the job does not count as a backup of the cluster. Empty if it does.
std::string obstacle_of(const CronJob& job, const SeenProgram* broker, const Deployment& deployment) {
  const KnownProduct& product = broker == nullptr ? camunda_product() : broker->product();
  const std::string give = "give 'operations.backup.every'";
  if (text_below(*job.resource, {"spec", "suspend"}) == "true") return "it is suspended, so it takes no backups";
  if (!takes_backup(job, product)) return "if it backs up this cluster, " + give;
  const bool is_near = broker == nullptr || is_same_namespace(text_below(*job.resource, {"metadata", "namespace"}), broker->in) ||
                       has_any_part(job.pod->written(), {'.' + broker->in}) || text_below(*job.pod, {"hostNetwork"}) == "true";
  if (!is_near) return "it runs in another namespace; if it backs up this cluster, " + give;
  if (lacks_history(job, product, deployment)) return "it does not back up Elasticsearch or OpenSearch; if another job does, " + give;
  return cron_job_seconds(text_below(*job.resource, {"spec", "schedule"})) ? "" : "only schedules that repeat every week are supported, so " + give;
}

// The volume in the cluster that keeps the backups; null if the job may send them elsewhere.
const Node* local_destination(const CronJob& job, const KnownProduct& product) {
  const bool may_upload = has_any_part(job.script + job.images, {"s3", "gs://", "gsutil", "gcloud", "az storage", "azcopy", "rclone", "restic", "mc ",
                                                                 "scp ", "rsync", "sftp", "upload"});
  if (may_upload || product.backups.have_own_store) return nullptr;
  const auto& volumes = items_below(*job.pod, {"volumes"});
  const auto found = std::find_if(volumes.begin(), volumes.end(), [](const Node& volume) {
    const std::string path = text_below(volume, {"hostPath", "path"});
    return volume.find("persistentVolumeClaim") != nullptr || (!path.empty() && !path.starts_with("/etc/"));
  });
  return found == volumes.end() ? nullptr : &*found;
}

void take_backup_job(const CronJob& job, double every_s, const KnownProduct& product, Deployment& deployment) {
  const Node& schedule = *below(*job.resource, {"spec", "schedule"});
  const long long minutes = std::llround(every_s / 60);
  const std::string name = "CronJob " + shown_name(job.name), every = minutes % 60 == 0 ? fmt::format("{}h", minutes / 60) : fmt::format("{}min", minutes);
  set_key(deployment, "operations.backup.every", {every, origin_of(schedule, "the schedule of the " + name), schedule.place, true});
  const Node* volume = local_destination(job, product);
  if (volume != nullptr)
    set_key(deployment, "operations.backup.place", {"same-region", origin_of(*volume, "the volume of the " + name), volume->place, true});
  deployment.unread.push_back({"the destination of the " + name,
                               {},
                               job.resource->place,
                               volume != nullptr ? "the scenario assumes that its volume is not copied elsewhere"
                                                 : "backups are assumed to survive the loss of the region (operations.backup.place)",
                               Bearing::small});
}

}  // namespace

void read_backup_jobs(const Lists& lists, const SeenProgram* broker, Deployment& deployment) {
  const KnownProduct& product = broker == nullptr ? camunda_product() : broker->product();
  const auto is_schedule = [](const ImportedSetting& setting) { return setting.key == "operations.backup.every"; };
  const bool has_schedule = std::any_of(deployment.settings.begin(), deployment.settings.end(), is_schedule);
  const auto leave_unread = [&](const Node& resource, const std::string& name, std::string advice, Bearing bearing) {
    const Node* spec = resource.find("spec");
    deployment.unread.push_back({name, spec == nullptr ? "" : spec->written(), resource.place, std::move(advice), bearing});
  };
  std::vector<std::pair<double, CronJob>> backups;
  std::size_t jobs = 0;
  for (const Node* resource : lists.others) {
    if (text_below(*resource, {"kind"}) == "Schedule" && text_below(*resource, {"apiVersion"}).starts_with("velero.io/"))
      leave_unread(*resource, "Velero's Schedule " + text_below(*resource, {"metadata", "name"}),
                   "if the cluster can be restored from its backups, give 'operations.backup.every'", Bearing::large);
    const Node* pod = below(*resource, {"spec", "jobTemplate", "spec", "template", "spec"});
    if (pod == nullptr || text_below(*resource, {"kind"}) != "CronJob" || ++jobs > most_backup_jobs) continue;
    CronJob job = cron_job_of(*resource, *pod, lists);
    if (!takes_backup(job, product) && !has_any_part(job.name + ' ' + job.images + job.script, {"backup", "snapshot"})) continue;
    if (std::string obstacle = has_schedule ? "the brokers have a schedule of their own" : obstacle_of(job, broker, deployment); !obstacle.empty())
      leave_unread(*resource, "the CronJob " + job.name, std::move(obstacle), Bearing::large);
    else
      backups.emplace_back(cron_job_seconds(text_below(*resource, {"spec", "schedule"})).value_or(0), std::move(job));
  }
  std::stable_sort(backups.begin(), backups.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  if (!backups.empty()) take_backup_job(backups.front().second, backups.front().first, product, deployment);
  for (std::size_t i = 1; i < backups.size(); ++i)
    leave_unread(*backups[i].second.resource, "the CronJob " + backups[i].second.name, "only the most frequent backup counts", Bearing::small);
}

}  // namespace nines::scenarios
