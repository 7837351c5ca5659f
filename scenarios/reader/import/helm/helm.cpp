#include "scenarios/reader/import/helm/helm.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/gitops/follow.hpp"
#include "scenarios/reader/import/helm/chart_keys.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/import/helm/helm_components.hpp"
#include "scenarios/reader/import/helm/helm_pods.hpp"
#include "scenarios/reader/import/helm/helm_storage.hpp"
#include "scenarios/reader/import/helm/helm_unread.hpp"
#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"
#include "scenarios/reader/import/kubernetes/cloud.hpp"
#include "scenarios/reader/import/kubernetes/pins.hpp"
#include "scenarios/reader/import/kubernetes/probe.hpp"
#include "scenarios/reader/import/kubernetes/scheduling.hpp"
#include "scenarios/reader/import/kubernetes/selector.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/settings/cluster_settings.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/release.hpp"

namespace nines::scenarios {
namespace {

// Finds sections that this release of the chart ignores. It is an error if the file has no other settings of the brokers, unless the user requested
// this release or a Chart.yaml pins it.
void check_sections(const Node& values, const ChartDefaults& chart, const Said<std::string>& release, Errors& warnings, Errors& errors) {
  const bool is_old = chart.brokers == "zeebe", reads_both = release.value == "8.8" && reads_old_sections(values);
  const std::vector<std::string> unread = is_old       ? std::vector<std::string>{"orchestration"}
                                          : reads_both ? std::vector<std::string>{}
                                                       : std::vector<std::string>{"zeebe", "zeebeGateway", "operate", "tasklist"};
  for (const auto& entry : values.entries) {
    if (std::find(unread.begin(), unread.end(), entry.key) == unread.end()) continue;
    const bool has_no_other = (entry.key == "zeebe" || entry.key == "orchestration") && values.find(chart.brokers) == nullptr;
    std::string what = "the chart of " + release.value + " does not read '" + entry.key + "': its brokers are under '" + chart.brokers + "'";
    if (release.value == "8.8" && entry.key == "zeebe") what += ", or under 'zeebe' with 'enabled: true'";
    if (has_no_other && release.is_given && release.how != "--chart-version" && basename_of(release.place.file) != "Chart.yaml")
      errors.push_back({entry.place, what + "; the release comes from " + release.how + ", and --chart-version overrides it"});
    else
      warnings.push_back({entry.place, what + ". Use --chart-version to say which release these values are for"});
  }
}

// The chart of 8.8 moves the settings of 'zeebe', 'operate' and 'tasklist' to 'orchestration', where they win (z_compatibility_helpers.tpl in
// charts/camunda-platform-8.8/templates of camunda/camunda-platform-helm).
void move_old_sections(Node& values, Errors& errors) {
  const Node* zeebe = values.find("zeebe");
  if (zeebe == nullptr) return;
  for (const char* key : {"configuration", "extraConfiguration", "env", "envFrom"})
    if (const Node* free = zeebe->find(key); free != nullptr && !(free->text.empty() && free->items.empty() && free->entries.empty()))
      errors.push_back({free->place, std::string("the chart of 8.8 refuses zeebe.") + key + "; write it to orchestration." + key});
  Node moved = *zeebe;
  for (auto& entry : moved.entries)  // The defaults of 8.7 do not count as requests.
    if (entry.key == "resources")
      for (auto& kind : entry.value.entries)
        std::erase_if(kind.value.entries, [](const Node::Entry& one) {
          const std::string& text = one.value.text;
          return text == "800m" || text == "960m" || text == "1200Mi" || text == "1920Mi";
        });
  Node over{.kind = Node::Kind::map, .place = zeebe->place, .entries = {}};
  over.entries.push_back({"orchestration", zeebe->place, std::move(moved)});
  lay_over(values, over);
  for (const char* name : {"operate", "tasklist"})
    if (const Node* section = values.find(name); section != nullptr)
      if (const Node* enabled = section->find("enabled"); enabled != nullptr && enabled->text == "true")
        set_by_path(values, std::string("orchestration.profiles.") + name, Node(*enabled));
}

// The chart moves 'zeebe-gateway', the name up to 8.4, over 'zeebeGateway' (z_compatibility_helpers.tpl in the charts of 8.5 to 8.7).
void move_old_gateway(Node& values) {
  const Node* gateway = values.find("zeebe-gateway");
  if (gateway == nullptr) return;
  Node over{.kind = Node::Kind::map, .place = gateway->place, .entries = {}};
  if (!gateway->entries.empty()) over.entries.push_back({"zeebeGateway", gateway->place, *gateway});
  std::erase_if(values.entries, [](const Node::Entry& entry) { return entry.key == "zeebe-gateway"; });
  lay_over(values, over);
}

// Since 8.10, orchestration.partitioning has the keys of global.multiregion under new names.
Said<int> read_regions(Asked& asked, const ChartDefaults& chart, Deployment& deployment) {
  const std::string& base = chart.brokers;
  const auto is_given = [&](const std::string& path, std::string_view usual) {
    const Node* node = asked.find(path);
    return node != nullptr && node->text != usual;
  };
  const bool is_new = chart.keys.contains(base + ".partitioning") &&
                      (is_given(base + ".partitioning.numberOfZones", "1") || is_given(base + ".partitioning.zoneIndex", "0"));
  const std::string count_key = is_new ? base + ".partitioning.numberOfZones" : "global.multiregion.regions";
  const std::string index_key = is_new ? base + ".partitioning.zoneIndex" : "global.multiregion.regionId";
  Said<int> regions{.value = 1}, index{.value = 0};
  asked.whole(count_key, 1, 100, regions);
  asked.whole(index_key, 0, 99, index);
  if (!asked.errors().empty()) return regions;
  const int count = regions.value, brokers = deployment.brokers.value;
  if (is_new && is_given("global.multiregion.regions", "1"))
    asked.error(regions.place, "the chart refuses " + base + ".partitioning together with global.multiregion; remove global.multiregion");
  if (index.value >= count)
    asked.error(index.place, fmt::format("{} must be from 0 to {}, one less than {}", index_key, count - 1, is_new ? "numberOfZones" : "regions"));
  if (count > 1 && !deployment.named_zones.value.empty())
    deployment.unread.push_back({count_key, std::to_string(count), regions.place, "the scenario describes the cluster after the move to named zones"});
  else if (brokers > count && brokers % count != 0)
    deployment.warnings.push_back(
        {deployment.brokers.place,
         fmt::format("{}.clusterSize {} is not a multiple of the {} regions. The chart starts {} brokers in each region, and the others never start",
                     base, brokers, count, brokers / count)});
  if (const Node* type = asked.find("global.multiregion.installationType"); type != nullptr && type->text != "normal")
    deployment.warnings.push_back({type->place, "global.multiregion.installationType '" + first_word(type->text) +
                                                    "' is only for emergencies, so the scenario describes the normal installation"});
  return regions;
}

// Names only keys that this version of the chart reads. A required anti-affinity lets only one broker into each zone.
std::string spread_advice(const BrokerRules& rules, const ChartRelease& release, const ImportSettings& settings, const Deployment& deployment) {
  const std::string key = rules.subject + ".topologySpreadConstraints";
  if (rules.scheduling.has_constraints) {
    const std::string since = release.version.empty() ? first_chart_with(release.name, key) : "";
    return key + ", topologyKey topology.kubernetes.io/zone" + (since.empty() ? "" : ", available since chart " + since);
  }
  const int zones = settings.zones.value_or(rules.scheduling.zones.empty() ? 3 : static_cast<int>(rules.scheduling.zones.size()));
  return fmt::format("{}.affinity.podAntiAffinity, {} for topology.kubernetes.io/zone", rules.subject,
                     deployment.brokers.value / rules.regions.value > zones ? "preferred" : "required");
}

// The claims, storage classes and budgets in global.extraManifests, and the claims and classes next to the values. Those in a text are not read.
Lists extra_resources(const Node& values, const ImportSettings& settings) {
  Lists lists;
  if (const Node* manifests = below(values, {"global", "extraManifests"}))
    for (const Node& item : manifests->items) {
      const std::string kind = text_below(item, {"kind"});
      if (kind == "PersistentVolumeClaim") lists.claims.push_back(&item);
      if (kind == "StorageClass") lists.storage_classes.push_back(&item);
      if (kind == "PodDisruptionBudget") lists.budgets.push_back(&item);
    }
  if (const Lists* more = settings.resources) {
    lists.claims.insert(lists.claims.end(), more->claims.begin(), more->claims.end());
    lists.storage_classes.insert(lists.storage_classes.end(), more->storage_classes.begin(), more->storage_classes.end());
  }
  return lists;
}

// The name of the brokers' StatefulSet depends on that of the release, which values do not contain.
bool is_claim_of_brokers(std::string_view name) {
  const auto has = [&](std::string_view part) { return name.find(part) != std::string_view::npos; };
  return name.starts_with("data-") && !has("elasticsearch") && (has("zeebe") || has("orchestration.fullname"));
}

void read_budget(Asked& asked, const std::string& base, const Lists& extra, Deployment& deployment) {
  Said<bool> has_budget;
  asked.yes_or_no(base + ".podDisruptionBudget.enabled", has_budget);
  if (has_budget.value) return read_disruption_budget(asked, base + ".podDisruptionBudget", base + ".podDisruptionBudget", deployment);
  const Labels labels{{"app.kubernetes.io/component", "zeebe-broker"}, {"app.kubernetes.io/instance", unknown_label_value}};
  for (const Node* budget : extra.budgets) {
    if (!selects(below(*budget, {"spec", "selector"}), labels)) continue;
    Asked of_budget(*budget, {});
    read_disruption_budget(of_budget, "spec", "the PodDisruptionBudget", deployment);
    asked.errors().insert(asked.errors().end(), of_budget.errors().begin(), of_budget.errors().end());
    return;
  }
}

void read_placement(Asked& asked, const ChartRelease& release, const Lists& extra, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  const std::string& base = release.chart.brokers;
  BrokerRules rules{.subject = base, .scheduling = read_scheduling(asked, base, release.chart, release.name, deployment.warnings), .cloud = {}};
  if (const std::string since = first_chart_with(release.name, base + ".topologySpreadConstraints");
      release.version.empty() && !since.empty() && rules.scheduling.is_by_constraint)
    rules.scheduling.zone.how += "; assumed: chart " + since + " or later (--chart-version)";
  rules.cloud = choose_cloud(asked, base, settings, region_of(rules.scheduling, deployment, catalogs), catalogs);
  rules.regions = read_regions(asked, release.chart, deployment);
  if (!asked.errors().empty()) return;
  read_pins(extra, is_claim_of_brokers, rules, deployment);
  rules.spread_advice = spread_advice(rules, release, settings, deployment);
  asked.errors() = place_on_assumed_nodes(rules, settings, catalogs, deployment);
}

void read_resources(Asked& asked, const std::string& base, Deployment& deployment) {
  asked.quantity(base + ".resources.limits.cpu", 0.001, 1024, "2000m or 2", deployment.cpu);
  Said<std::optional<double>> memory;  // Only checked here: read_helm_pods() takes it.
  asked.quantity(base + ".resources.limits.memory", 1, 1e15, "3000Mi or 4Gi", memory);
  asked.quantity(base + ".pvcSize", 1, 1e15, "32Gi", deployment.disk_bytes);
  Said<std::string> persistence{.value = "disk"};
  asked.word(base + ".persistenceType", persistence);
  if (persistence.value == "disk" || persistence.value.empty()) return;
  deployment.loses_disk = {true, persistence.how, persistence.place, true};
  // The chart mounts an emptyDir for `memory`. For `local`, it mounts nothing, so the data stay in the container.
  const bool is_in_pod = persistence.value == "memory";
  deployment.lifetime = {is_in_pod ? "pod" : "container", persistence.how, persistence.place, true};
  deployment.warnings.push_back({persistence.place, base + ".persistenceType '" + first_word(persistence.value) + "': a broker loses its data whenever its " +
                                                        (is_in_pod ? "pod is updated or moved" : "container restarts")});
}

void read_disks(Asked& asked, const std::string& base, const Lists& extra, const Catalogs& catalogs, Deployment& deployment) {
  Said<std::string> storage_class;
  asked.word(base + ".pvcStorageClassName", storage_class);
  storage_class = described_class(std::move(storage_class), extra);
  choose_catalogs(catalogs, deployment, storage_class.value, storage_class.how);
  if (const Node* type = asked.find(base + ".persistenceType"); type != nullptr && type->text == "memory")
    deployment.disk_type = {"memory", deployment.loses_disk.how + ": memory of the node", type->place, true};
  if (!storage_class.value.empty() && !deployment.loses_disk.value) {
    deployment.disk_type.place = storage_class.place;
    deployment.disk_type.is_given = !disk_of_class(storage_class.value, deployment).empty();
    if (!deployment.disk_type.is_given)
      deployment.unread.push_back({base + ".pvcStorageClassName", storage_class.value, storage_class.place, "give the disk's type", Bearing::small});
  }
  take_lifetime_of_class(storage_class, deployment);
}

void check_brokers_run(Asked& asked, const std::string& base) {
  for (const std::string switch_of : {".enabled", ".profiles.broker"}) {
    Said<bool> runs{.value = true};
    asked.yes_or_no(base + switch_of, runs);
    if (!runs.value) asked.error(runs.place, base + switch_of + " is false: there are no brokers to import");
  }
  Said<std::string> mode;
  asked.word("global.topology.mode", mode);
  if (mode.value == "hub" || mode.value == "optimize")
    asked.error(mode.place, "global.topology.mode is " + mode.value + ": this release has no brokers; import the values of an orchestration cluster");
}

Result<ChartValues> merged_values(const std::vector<const SourceFile*>& files, const Followed& followed, const Catalogs& catalogs) {
  ChartValues all;
  AliasBudget aliases;
  Errors errors;
  const auto is_empty = [](const SourceFile* file) { return has_no_values({{}, as_utf8(file->text)}); };
  const bool are_all_empty = std::all_of(files.begin(), files.end(), is_empty);
  for (const SourceFile* file : files) {
    if (!are_all_empty && is_empty(file)) continue;
    const auto& known = followed.given.at(file).values;
    auto found = known ? *known : find_chart_values(*file, catalogs, &aliases);
    if (!found) {
      errors.insert(errors.end(), found.error().begin(), found.error().end());
      if (aliases.is_exceeded()) break;
      continue;
    }
    lay_over(all.values, found->values);
    if (!found->version.value.empty()) all.version = found->version;
    if (!found->installed_as.value.empty()) all.installed_as = found->installed_as;
    if (!found->in.value.empty()) all.in = found->in;
    all.warnings.insert(all.warnings.end(), found->warnings.begin(), found->warnings.end());
  }
  if (!errors.empty()) return fail(std::move(errors));
  return all;
}

// Gives the values the form that the chart's templates see, and warns of keys that they ignore.
Errors prepare_values(Node& values, const ChartRelease& release, const Said<std::string>& chosen, const std::string& pinned, Deployment& deployment) {
  Errors errors, &warnings = deployment.warnings;
  check_sections(values, release.chart, chosen, warnings, errors);
  if (release.name == "8.8" && reads_old_sections(values)) move_old_sections(values, errors);
  if (release.chart.brokers == "zeebe") move_old_gateway(values);
  remove_later_keys(values, release, warnings);
  if (!pre_release_of(pinned).empty() || pinned.starts_with("0.0.0-"))
    name_keys_of_pre_release(values, release.chart, deployment.unread);
  else
    warn_of_unknown_keys(values, release.chart, release.name, warnings);
  remove_unknown_keys_of_brokers(values, release.chart);
  return errors;
}

std::string files_of(const std::vector<const SourceFile*>& files) {
  std::string names;
  for (std::size_t i = 0; i < files.size() && i < 8; ++i) names += " -f " + basename_of(files[i]->name);
  return files.size() > 8 ? names + " ..." : names;
}

}  // namespace

bool is_place_name(std::string_view name) {
  const auto is_alphanumeric = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
  return !name.empty() && name.size() <= longest_place_name && is_alphanumeric(name.front()) &&
         std::all_of(name.begin(), name.end(), [&](char c) { return is_alphanumeric(c) || c == '-' || c == '.' || c == '_'; });
}

Result<Deployment> read_helm(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs) {
  const auto followed = follow_references(
      files, [](const SourceFile&) { return true; }, settings.access, catalogs);
  if (!followed) return fail(followed.error());
  std::vector<const SourceFile*> kept;
  for (const SourceFile& file : files)
    if (!followed->given.at(&file).is_left_out) kept.push_back(&file);
  return followed->noted_in(read_followed_values(kept, *followed, settings, catalogs));
}

Result<Deployment> outline_of_values(const std::vector<const SourceFile*>& files, const Followed& followed, const Catalogs& catalogs) {
  return merged_values(files, followed, catalogs).map([](ChartValues given) {
    Deployment outline;
    outline.values = std::move(given.values);
    return outline;
  });
}

Result<Deployment> read_followed_values(const std::vector<const SourceFile*>& files, const Followed& followed, const ImportSettings& settings,
                                        const Catalogs& catalogs) {
  auto given = merged_values(files, followed, catalogs);
  if (!given) return fail(given.error());
  Node& values = given->values;
  const auto chosen = choose_release(settings, given->version, values, catalogs);
  if (!chosen) return fail(chosen.error());
  const ChartRelease release = chart_release(chosen->value, settings, given->version, catalogs);
  const std::string &base = release.chart.brokers, &name = release.name;

  Deployment deployment;
  deployment.warnings = std::move(given->warnings);
  deployment.values = values;
  deployment.origin = "Imported by 'nines import helm" + files_of(files) + "' with the chart defaults of Camunda " + name +
                      (chosen->is_given ? "." : " (assumed; --chart-version).");
  deployment.profile = {"camunda-" + name, chosen->how, chosen->place};
  deployment.version = version_of_brokers(values, *chosen);
  if (!chosen->is_given && chosen->place.line > 0) {
    deployment.warnings.push_back({chosen->place, "this release is older than every known chart, so the values are read as those of " + name});
    if (deployment.version.value.empty()) deployment.version = {camunda_release(given->version.value), {}, chosen->place};
  }
  deployment.chart_version = release.version;
  if (Errors errors = prepare_values(values, release, *chosen, given->version.value, deployment); !errors.empty()) return fail(std::move(errors));
  Node merged = tree_of(release.chart);
  lay_over_defaults(merged, values);
  Asked asked(merged, "chart " + name);
  check_brokers_run(asked, base);
  read_resources(asked, base, deployment);
  const Said<std::string> storage = read_cluster_settings(asked, base, name, values, deployment, followed.texts());
  const Lists extra = extra_resources(merged, settings);
  if (asked.errors().empty()) read_placement(asked, release, extra, settings, catalogs, deployment);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  read_budget(asked, base, extra, deployment);
  deployment.probe_s = probe_of_chart(asked, base);
  read_readiness_of_chart(asked, base, deployment);
  warn_of_replication(deployment, base + ".replicationFactor");
  read_helm_components(asked, release.chart, name, deployment, storage);
  read_helm_pods(asked, base, settings, catalogs, deployment);
  if (asked.errors().empty()) read_disks(asked, base, extra, catalogs, deployment);
  read_helm_storage(asked, extra, deployment);
  identify_stores_of_chart(asked, base, *given, followed.texts(), deployment);
  name_unread_values(asked, release.chart, deployment);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  return deployment;
}

}  // namespace nines::scenarios
