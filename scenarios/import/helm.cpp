#include "scenarios/import/helm.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "scenarios/import/chart_keys.hpp"
#include "scenarios/import/chart_values.hpp"
#include "scenarios/import/chart_version.hpp"
#include "scenarios/import/cloud.hpp"
#include "scenarios/import/cluster_settings.hpp"
#include "scenarios/import/helm_components.hpp"
#include "scenarios/import/helm_pods.hpp"
#include "scenarios/import/probe.hpp"
#include "scenarios/import/resources.hpp"
#include "scenarios/import/scheduling.hpp"

namespace nines::scenarios {
namespace {

// Finds sections that this release of the chart ignores. It is an error if the file has no other settings of the brokers, unless the user requested
// this release.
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
    if (has_no_other && release.is_given && release.how != "--chart-version")
      errors.push_back({entry.place, what + "; the release comes from " + release.how + ", and --chart-version overrides it"});
    else
      warnings.push_back({entry.place, what + "; --chart-version says for which one these values are"});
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

void read_regions(Asked& asked, const std::string& base, const ImportSettings& settings, const Scheduling& scheduling, const ChosenCloud& chosen,
                  const Catalogs& catalogs, Deployment& deployment) {
  Said<int> regions{.value = 1}, region_id{.value = 0};
  asked.whole("global.multiregion.regions", 1, 100, regions);
  asked.whole("global.multiregion.regionId", 0, 99, region_id);
  if (!asked.errors().empty()) return;
  const int count = regions.value;
  if (region_id.value >= count)
    return asked.error(region_id.place, "global.multiregion.regionId counts from 0 to " + std::to_string(count - 1) + ", below regions");
  if (deployment.brokers.value < count)
    return asked.error(regions.place, std::to_string(count) + " regions for a " + base + ".clusterSize of " +
                                          std::to_string(deployment.brokers.value) + ": some would have no broker");
  const bool are_named = !settings.regions.empty();
  std::vector<std::string> names = are_named ? settings.regions : std::vector<std::string>(chosen.cloud->regions.begin(), chosen.cloud->regions.end());
  if (!are_named && count == 1 && !scheduling.region.empty()) names = {scheduling.region};
  if (are_named ? static_cast<int>(names.size()) != count : static_cast<int>(names.size()) < count)
    return asked.error(regions.place, std::to_string(count) + " regions need as many names: --region " + std::string(count > 1 ? "NAME,NAME,..." : "NAME"));
  const bool zones_are_read = count == 1 && !settings.zones && !scheduling.zones.empty();
  const int zones = zones_are_read ? static_cast<int>(scheduling.zones.size()) : settings.zones.value_or(std::min(3, deployment.brokers.value / count));
  for (int r = 0; r < count; ++r) {
    const std::string& name = names[static_cast<std::size_t>(r)];
    deployment.regions.push_back({name, zones_are_read ? scheduling.zones : zone_names(*chosen.cloud, name, zones, catalogs)});
  }
  std::string& how = deployment.regions_how;
  how = zones_are_read   ? scheduling.zones_how + "; "
        : settings.zones ? "--zones; "
                         : "assumed: " + std::to_string(zones) + " zones, which no values tell (--zones); ";
  how += are_named                                  ? "--region"
         : count == 1 && !scheduling.region.empty() ? "the region of its nodes' labels"
         : chosen.how.empty()                       ? "assumed: the region's name (--region)"
                              : "assumed: a region of " + std::string(chosen.cloud->title) + ", by " + chosen.how + " (--region)";
  if (count > 1) how += "; " + regions.how + ", nodeId = ordinal * " + std::to_string(count) + " + regionId";
  if (count > 1 && deployment.brokers.value % count != 0)
    deployment.warnings.push_back({deployment.brokers.place, base + ".clusterSize " + std::to_string(deployment.brokers.value) +
                                                                 " is no multiple of " + std::to_string(count) + " regions: the chart starts " +
                                                                 std::to_string(deployment.brokers.value / count) + " brokers in each, and the rest never"});
  if (const Node* type = asked.find("global.multiregion.installationType"); type != nullptr && type->text != "normal")
    deployment.warnings.push_back(
        {type->place, "global.multiregion.installationType '" + harmless(type->text) + "' is an emergency's state; imported is the normal one"});
}

// Places the brokers if there are several regions and no spread over zones. The brokers of each region then fill the nodes of one zone after the
// other, which is the worst placement that the values allow. Each zone's nodes with brokers become a pool.
void stand_zone_by_zone(Deployment& deployment) {
  const ImportedPool all = deployment.pools.front();
  const int regions = static_cast<int>(deployment.regions.size()), zones = static_cast<int>(deployment.regions.front().zones.size());
  const int brokers = deployment.brokers.value, nodes = std::max(1, all.nodes / regions);  // `nodes` is the number of nodes in each region.
  deployment.pools.clear();
  deployment.node_of.assign(static_cast<std::size_t>(brokers), 0);
  int used = 0;
  for (int r = 0; r < regions; ++r) {
    const ImportedRegion& region = deployment.regions[static_cast<std::size_t>(r)];
    const int here = std::min(nodes, (brokers - r + regions - 1) / regions);  // The number of nodes with brokers in this region.
    for (int broker = r, ordinal = 0; broker < brokers; broker += regions, ++ordinal)
      deployment.node_of[static_cast<std::size_t>(broker)] = used + ordinal % here;
    int left = here;
    for (int z = 0; z < zones && left > 0; ++z) {
      ImportedPool pool = all;
      pool.nodes = std::min(left, nodes / zones + (z < nodes % zones ? 1 : 0));
      if (pool.nodes == 0) continue;
      left -= pool.nodes;
      pool.name = "brokers-" + region.name + '-' + region.zones[static_cast<std::size_t>(z)];
      pool.zones = {region.name + '/' + region.zones[static_cast<std::size_t>(z)]};
      pool.nodes_how = "of " + std::to_string(nodes) + " nodes of the region: those that hold brokers, zone by zone";
      deployment.pools.push_back(std::move(pool));
    }
    used += here;
  }
  if (all.nodes <= used) return;
  ImportedPool others = all;
  others.use = PoolUse::others;
  others.name = "others";
  others.nodes = all.nodes - used;
  others.nodes_how = "the rest: " + all.nodes_how;
  deployment.pools.push_back(std::move(others));
}

void read_spread(const Scheduling& scheduling, const std::string& base, Deployment& deployment) {
  const auto zones = deployment.regions.front().zones.size();
  const int brokers = deployment.brokers.value, each = brokers / static_cast<int>(deployment.regions.size());
  deployment.spread = {scheduling.zone.wish == Wish::none ? Spread::node : Spread::zone, scheduling.zone.how, scheduling.zone.place, scheduling.zone.is_given};
  auto& warnings = deployment.warnings;
  deployment.flaw_of_spread = "nothing asks for a spread over zones";
  // What the chart reads to spread the brokers. A required anti-affinity lets only one broker into each zone.
  const std::string advice = scheduling.has_constraints       ? base + ".topologySpreadConstraints, topologyKey topology.kubernetes.io/zone"
                             : each > static_cast<int>(zones) ? base + ".affinity.podAntiAffinity, preferred for topology.kubernetes.io/zone"
                                                              : base + ".affinity.podAntiAffinity, required for topology.kubernetes.io/zone";
  if (scheduling.zone.wish == Wish::none && zones > 1 && brokers > 1) {
    deployment.spread.how += ": neighbours in number share a zone, the worst that it admits";
    warnings.push_back({scheduling.zone.place, base + ": no spread over zones is asked for: all brokers may stand in one (" + advice + ')'});
  }
  if (scheduling.zone.wish == Wish::soft)
    warnings.push_back({scheduling.zone.place, base + ": the spread over zones is a wish: the scheduler may put brokers into one zone all the same" +
                                                   (scheduling.has_constraints        ? " (whenUnsatisfiable: DoNotSchedule)"
                                                    : each <= static_cast<int>(zones) ? " (requiredDuringSchedulingIgnoredDuringExecution forbids it)"
                                                                                      : "")});
  if (scheduling.skew > 1)
    warnings.push_back({scheduling.zone.place, base + ": maxSkew " + std::to_string(scheduling.skew) +
                                                   " lets a zone hold so many brokers more than another; 1 is what a spread needs"});
  if (scheduling.one_a_zone && each > static_cast<int>(zones))
    warnings.push_back({scheduling.zone.place, base + ": never two brokers in a zone, and " + std::to_string(each) + " brokers for " +
                                                   std::to_string(zones) + " zones: some never start"});
  if (scheduling.host.wish != Wish::hard && brokers > 1)
    warnings.push_back(
        {scheduling.host.place,
         base + ": nothing forbids two brokers on one node, whose loss would take both (podAntiAffinity, topologyKey kubernetes.io/hostname)"});
  if (deployment.spread.value == Spread::node && deployment.regions.size() > 1) stand_zone_by_zone(deployment);
}

void read_pool(const Scheduling& scheduling, const ImportSettings& settings, const ChosenCloud& chosen, Deployment& deployment) {
  ImportedPool pool;
  for (const auto& region : deployment.regions) pool.zones.push_back(region.name + "/*");
  const int brokers = deployment.brokers.value;
  pool.nodes = settings.nodes.value_or(brokers == 1 ? 1 : 2 * brokers);
  pool.nodes_how = settings.nodes ? "--nodes"
                   : brokers == 1 ? "assumed (--nodes)"
                                  : "assumed: two for each broker, as Camunda's reference installation on EKS (--nodes)";
  if (scheduling.host.wish == Wish::hard) pool.nodes_how += "; one broker a node, " + scheduling.host.how;
  if (pool.nodes < brokers)
    deployment.warnings.push_back(
        {scheduling.host.place, std::to_string(pool.nodes) + " nodes for " + std::to_string(brokers) +
                                    (scheduling.host.wish == Wish::hard ? " brokers: never two on one, so some never start; here they share nodes"
                                                                        : " brokers: one node's loss takes several")});
  if (!settings.machine.empty())
    pool.type = {settings.machine, "--machine"};
  else if (!chosen.machine.value.empty())
    pool.type = chosen.machine;
  else if (chosen.cloud->name == "aws")
    pool.type = {std::string(chosen.cloud->machine), "assumed: Camunda's reference installation on EKS; values name none (--machine)"};
  else
    pool.type = {std::string(chosen.cloud->machine),
                 "assumed: a usual machine of " + std::string(chosen.cloud->title) + ", by " + chosen.how + " (--machine)"};
  deployment.pools.push_back(std::move(pool));
}

void read_resources(Asked& asked, const std::string& base, Deployment& deployment) {
  asked.quantity(base + ".resources.limits.cpu", 0.001, 1024, "2000m or 2", deployment.cpu);
  Said<std::optional<double>> memory;
  asked.quantity(base + ".resources.limits.memory", 1, 1e16, "3000Mi or 4Gi", memory);
  if (memory.value) deployment.memory = mebibytes(*memory.value);
  asked.quantity(base + ".pvcSize", 1, 1e15, "32Gi", deployment.disk_bytes);
  Said<std::string> persistence{.value = "disk"};
  asked.word(base + ".persistenceType", persistence);
  if (persistence.value == "disk" || persistence.value.empty()) return;
  deployment.loses_disk = {true, persistence.how, persistence.place, true};
  deployment.warnings.push_back({persistence.place, base + ".persistenceType '" + harmless(persistence.value) +
                                                        "': a broker that is moved loses its data and has all of it sent anew"});
}

// Reads from the disruption budget how many brokers of a region planned maintenance may stop at the same time.
void read_budget(Asked& asked, const std::string& base, Deployment& deployment) {
  Said<bool> enabled;
  asked.yes_or_no(base + ".podDisruptionBudget.enabled", enabled);
  if (!enabled.value) return;
  const int regions = static_cast<int>(deployment.regions.size()), each = std::max(1, deployment.brokers.value / regions);
  const auto count = [&](const std::string& path) -> std::optional<Said<int>> {
    Said<std::string> text;
    asked.word(path, text);
    if (text.value.empty() || text.value == "0") return std::nullopt;
    const bool is_share = text.value.back() == '%';
    const auto number = read_kubernetes_quantity(is_share ? std::string_view(text.value).substr(0, text.value.size() - 1) : std::string_view(text.value));
    if (!number || *number < 0 || *number > 2000 || (!is_share && *number != std::floor(*number))) {
      asked.error(text.place, path + ": expected a whole number or a share such as 50%, not '" + harmless(text.value) + '\'');
      return std::nullopt;
    }
    // Kubernetes rounds a percentage up (disruption controller, GetScaledValueFromIntOrPercent).
    return Said<int>{static_cast<int>(is_share ? std::ceil(*number * each / 100) : *number), text.how, text.place, text.is_given};
  };
  int most = 0;
  std::string how;
  Place place = enabled.place;
  if (const auto least = count(base + ".podDisruptionBudget.minAvailable")) {
    most = std::max(0, each - least->value);
    how = least->how;
    place = least->place;
  } else if (const auto most_down = count(base + ".podDisruptionBudget.maxUnavailable")) {
    most = std::min(each, most_down->value);
    how = most_down->how;
    place = most_down->place;
  }
  if (!asked.errors().empty()) return;
  if (most == 0) {
    deployment.warnings.push_back({place, base + ".podDisruptionBudget lets no broker go: nodes cannot be drained, and upgrades of nodes hang"});
    return;
  }
  if (regions > 1) how += ", in each of " + std::to_string(regions) + " regions";
  deployment.max_unavailable = {most * regions, how, place, true};
}

// The chart has this section since 8.10. For older ones, it is an unknown key.
void warn_of_partitioning(const Node& values, const ChartDefaults& chart, Errors& warnings) {
  const Node* brokers = values.find(chart.brokers);
  const Node* partitioning = brokers == nullptr ? nullptr : brokers->find("partitioning");
  const std::string path = chart.brokers + ".partitioning";
  if (partitioning == nullptr || partitioning->entries.empty() || !chart.keys.contains(path)) return;
  warnings.push_back({partitioning->place, path +
                                               " is not imported, so the numbers of brokers, replicas and regions may be wrong: write its zones to "
                                               "topology.regions and cluster.placement.zoneAware"});
}

std::string files_of(const std::vector<SourceFile>& files) {
  std::string names;
  for (std::size_t i = 0; i < files.size() && i < 8; ++i) names += " -f " + basename_of(files[i].name);
  return files.size() > 8 ? names + " ..." : names;
}

}  // namespace

bool is_place_name(std::string_view name) {
  const auto is_alphanumeric = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
  return !name.empty() && name.size() <= longest_place_name && is_alphanumeric(name.front()) &&
         std::all_of(name.begin(), name.end(), [&](char c) { return is_alphanumeric(c) || c == '-' || c == '.' || c == '_'; });
}

Result<Deployment> read_helm(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs) {
  Deployment deployment;
  Node values{.kind = Node::Kind::map, .place = {}, .entries = {}};
  Said<std::string> version;
  Errors errors;
  for (const auto& file : files) {
    auto found = find_chart_values(file, catalogs);
    if (!found) {
      errors.insert(errors.end(), found.error().begin(), found.error().end());
      continue;
    }
    lay_over(values, found->values);
    if (!found->version.value.empty()) version = found->version;
    deployment.warnings.insert(deployment.warnings.end(), found->warnings.begin(), found->warnings.end());
  }
  if (!errors.empty()) return fail(std::move(errors));
  const auto release = choose_release(settings, version, values, catalogs);
  if (!release) return fail(release.error());
  const ChartDefaults* chart = find_chart(catalogs, release->value);
  const std::string &base = chart->brokers, &name = release->value;

  deployment.origin = "Imported by 'nines import helm" + files_of(files) + "' over the defaults of the chart of Camunda " + name +
                      (release->is_given ? "." : " (assumed; --chart-version).");
  deployment.profile = {"camunda-" + name, release->how};
  check_sections(values, *chart, *release, deployment.warnings, errors);
  if (name == "8.8" && reads_old_sections(values)) move_old_sections(values, errors);
  warn_of_unknown_keys(values, *chart, name, deployment.warnings);
  warn_of_partitioning(values, *chart, deployment.warnings);
  if (!errors.empty()) return fail(std::move(errors));
  Node merged = tree_of(*chart);
  lay_over_defaults(merged, values);
  Asked asked(merged, "chart " + name);
  for (const std::string switch_of : {".enabled", ".profiles.broker"}) {
    Said<bool> runs{.value = true};
    asked.yes_or_no(base + switch_of, runs);
    if (!runs.value) asked.error(runs.place, base + switch_of + " is false: there are no brokers to import");
  }
  Said<std::string> mode;
  asked.word("global.topology.mode", mode);
  if (mode.value == "hub")
    asked.error(mode.place, "global.topology.mode is hub: this release has no brokers; import the values of an orchestration cluster");
  read_cluster_settings(asked, base, name, values, deployment);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  Scheduling scheduling = read_scheduling(asked, base, *chart, name, deployment.warnings);
  if (scheduling.region.empty()) scheduling.region = region_of_zones(scheduling.zones, catalogs);
  const ChosenCloud chosen = choose_cloud(asked, base, settings, scheduling.region, catalogs);
  read_regions(asked, base, settings, scheduling, chosen, catalogs, deployment);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  read_pool(scheduling, settings, chosen, deployment);
  read_spread(scheduling, base, deployment);
  read_resources(asked, base, deployment);
  read_budget(asked, base, deployment);
  deployment.probe_s = probe_of_chart(asked, base);
  warn_of_replication(deployment, base + ".replicationFactor");
  read_helm_components(asked, *chart, name, deployment);
  read_helm_pods(asked, base, settings, catalogs, deployment);
  Said<std::string> storage_class;
  asked.word(base + ".pvcStorageClassName", storage_class);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  choose_catalogs(catalogs, deployment, storage_class.value, storage_class.how);
  return deployment;
}

}  // namespace nines::scenarios
