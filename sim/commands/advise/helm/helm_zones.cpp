// The keys of zone-aware partitioning are from camunda-docs of 8.10: "Configure zone-aware multi-region deployments" and zone-aware-migration.md.
#include "sim/commands/advise/helm/helm_zones.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/base/characters.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* broker_label = "app.kubernetes.io/component: zeebe-broker";
constexpr const char* required_rule = "requiredDuringSchedulingIgnoredDuringExecution";

std::string region_in(const std::string& zone) { return zone.substr(0, zone.find('/')); }

// The name of a zone in its cloud: "eu-central-1a", "europe-west3-a", "westeurope-1". Empty if the scenario's name is not that of the cloud.
std::string cloud_label(const HelmDesign& design, const std::string& name) {
  if (!design.is_in_cloud()) return {};
  const std::string& cloud = design.scenario.catalogs.prices;
  const std::string region = region_in(name), zone = name.substr(region.size() + 1);
  const bool is_short = zone.size() == 1 && is_digit(zone[0]) == (cloud == "azure");
  return is_short ? fmt::format("{}{}{}", region, cloud == "aws" ? "" : "-", zone) : zone.starts_with(region) ? zone : "";
}

// The chart makes it part of the names of resources.
std::string resource_name(std::string_view text) {
  std::string name;
  for (const char c : text) name += is_digit(c) || (c >= 'a' && c <= 'z') ? c : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : '-';
  return name;
}

struct DiskDriver {
  std::string_view disk, provisioner, parameters, zone_key;
};
// The keys are those that each CSI driver reports for a node. Sources: kubernetes.io, "Storage Classes", and the drivers' examples of topologies.
constexpr DiskDriver disk_drivers[] = {
    {"gp3", "ebs.csi.aws.com", "{type: gp3, encrypted: \"true\"}", "topology.ebs.csi.aws.com/zone"},
    {"gp2", "ebs.csi.aws.com", "{type: gp2, encrypted: \"true\"}", "topology.ebs.csi.aws.com/zone"},
    {"pd-ssd", "pd.csi.storage.gke.io", "{type: pd-ssd}", "topology.gke.io/zone"},
    {"pd-balanced", "pd.csi.storage.gke.io", "{type: pd-balanced}", "topology.gke.io/zone"},
    {"premium-ssd", "disk.csi.azure.com", "{skuName: Premium_LRS}", "topology.disk.csi.azure.com/zone"},
    {"premium-ssd-v2", "disk.csi.azure.com", "{skuName: PremiumV2_LRS, cachingMode: None}", "topology.disk.csi.azure.com/zone"}};
constexpr DiskDriver unknown_driver{"", "FILL-IN-driver", "{}", "topology.kubernetes.io/zone"};

// `labels` has one zone of each region, so that the same values serve all regions.
std::string add_zonal_class(const HelmDesign& design, const Disk& disk, const std::vector<std::string>& labels, HelmFile& file) {
  const auto* driver = std::find_if(std::begin(disk_drivers), std::end(disk_drivers), [&](const DiskDriver& one) { return one.disk == disk.type; });
  if (driver == std::end(disk_drivers) || !design.is_in_cloud()) driver = &unknown_driver;
  const std::string zones = fmt::format("{}", fmt::join(labels, ", "));
  std::vector<std::string>& known = file.storage_classes;
  const auto number = static_cast<std::size_t>(std::find(known.begin(), known.end(), disk.type + zones) - known.begin());
  // A class belongs to no namespace, so its name keeps two installations apart.
  std::string name = helm_string(fmt::format("{{{{ .Release.Namespace }}}}-{}-{}", resource_name(disk.type), number + 1));
  if (number < known.size()) return name;
  if (known.empty())
    file.ask(driver == &unknown_driver
                 ? "Give the storage classes in global.extraManifests the provisioner, the parameters and the zone key of your CSI driver."
                 : fmt::format("Install the CSI driver {}, which the storage classes in global.extraManifests use.", driver->provisioner));
  known.push_back(disk.type + zones);
  file.append("global.extraManifests",
              {{"apiVersion", "storage.k8s.io/v1"},
               {"kind", "StorageClass"},
               {"metadata", "{name: " + name + '}'},
               {"provisioner", std::string(driver->provisioner)},
               {"parameters", std::string(driver->parameters)},
               {"volumeBindingMode", "WaitForFirstConsumer"},
               {"reclaimPolicy", "Retain"},
               {"allowVolumeExpansion", "true"},
               {"allowedTopologies", fmt::format("[{{matchLabelExpressions: [{{key: {}, values: [{}]}}]}}]", driver->zone_key, zones)}});
  return name;
}

// A zone of zone-aware partitioning, or a region of the chart's numbering. Each has one Helm release.
struct ReleasePlace {
  std::string name;
  std::string zone{};  // "eu-central-1/a"; empty for a region.
  int brokers = 0;
};

// Brokers with consecutive numbers share partitions. A spread constraint only evens out the counts, so it may put them into one zone.
bool needs_pins(const HelmDesign& design) {
  return design.cluster.spread == Spread::zone && design.cluster.brokers > design.cluster.replication && shares_zones(design.broker_zones);
}

// Whether each zone of the one region has its own release. The chart then writes no records for Optimize, and each zone needs a replica.
bool has_release_per_zone(const HelmDesign& design) {
  const auto zones = static_cast<int>(design.brokers_pool().occupied.size());
  return design.has_named_zones() && design.regions == 1 && needs_pins(design) && design.component("optimize") == nullptr &&
         design.cluster.brokers % zones == 0 && design.cluster.replication >= zones;
}

bool is_zone_aware(const HelmDesign& design) { return design.regions > 1 ? design.has_named_zones() : has_release_per_zone(design); }

std::vector<ReleasePlace> release_places(const HelmDesign& design) {
  std::vector<ReleasePlace> places;
  if (!has_release_per_zone(design)) {
    for (const std::vector<std::string>& zones : design.broker_zones)
      places.push_back({.name = resource_name(region_in(zones.front())), .brokers = static_cast<int>(zones.size())});
    return places;
  }
  const std::vector<std::string>& zones = design.brokers_pool().occupied;
  for (const std::string& zone : zones) {
    const std::string label = cloud_label(design, zone);
    places.push_back({resource_name(label.empty() ? "zone-" + zone.substr(zone.find('/') + 1) : label), zone,
                      design.cluster.brokers / static_cast<int>(zones.size())});
  }
  return places;
}

std::string release_name(const HelmDesign& design, std::size_t index) {
  return index == 0 || design.regions > 1 ? "camunda" : fmt::format("camunda-{}", index + 1);
}

// With equal priorities, Zeebe places the replicas round-robin over brokers that take the zones in turn, as the scenario does.
void add_named_zones(const HelmDesign& design, HelmFile& file) {
  const std::vector<ReleasePlace> places = release_places(design);
  const auto count = static_cast<int>(places.size());
  file.set("orchestration.partitioning.scheme", "zone-aware");
  file.set("orchestration.partitioning.zone", helm_string(places.front().name), "The commands above change it for the other releases.");
  for (int index = 0; index < count; ++index) {
    const ReleasePlace& place = places[static_cast<std::size_t>(index)];
    ZoneShare share{.zone = {}, .replicas = (design.cluster.replication + count - 1 - index) / count, .priority = 100};
    for (const ZoneShare& given : design.cluster.shares)
      if (resource_name(given.zone) == place.name) share = given;
    file.append("orchestration.partitioning.zones", {{"name", helm_string(place.name)},
                                                     {"numberOfBrokers", std::to_string(place.brokers)},
                                                     {"numberOfReplicas", std::to_string(share.replicas)},
                                                     {"priority", std::to_string(share.priority)}});
  }
}

void add_contact_points(const HelmDesign& design, HelmFile& file) {
  const std::vector<ReleasePlace> places = release_places(design);
  std::vector<std::string> contacts;
  for (std::size_t index = 0; index < places.size(); ++index) {
    const std::string service = release_name(design, index) + "-zeebe";
    const std::string address = design.regions == 1 ? service + ":26502" : fmt::format("{}.FILL-IN-namespace-{}.svc.cluster.local:26502", service, index);
    if (is_zone_aware(design))
      contacts.push_back(address);
    else
      for (int pod = 0; pod < places[index].brokers; ++pod) contacts.push_back(fmt::format("{}-{}.{}", service, pod, address));
  }
  design.set_broker_variable("CAMUNDA_CLUSTER_INITIALCONTACTPOINTS", "ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS",
                             fmt::format("{}", fmt::join(contacts, ",")), file);
}

// Source of the timers: camunda/camunda-deployment-references@e33e88a, aws/kubernetes/eks-dual-region/helm-values/camunda-values.yml.
void add_helm_regions(const HelmDesign& design, HelmFile& file) {
  if (!is_zone_aware(design)) {
    file.set("global.multiregion.regions", std::to_string(design.regions));
    file.set("global.multiregion.regionId", "0", "The commands above change it for the other regions.");
  }
  design.set_broker_variable("CAMUNDA_CLUSTER_MEMBERSHIP_PROBETIMEOUT", "ZEEBE_BROKER_CLUSTER_MEMBERSHIP_PROBETIMEOUT", "1s", file,
                             "With the default, brokers in other regions are wrongly considered dead.");
  const Duration timeout = std::max(design.cluster.profile.snapshots.timeout, snapshot_timeout_across_regions);
  design.set_broker_variable("CAMUNDA_CLUSTER_RAFT_SNAPSHOTREQUESTTIMEOUT", "ZEEBE_BROKER_EXPERIMENTAL_RAFT_SNAPSHOTREQUESTTIMEOUT",
                             fmt::format("{}ms", timeout / 1ms), file);
  file.ask(
      "Create the namespaces, with a different name in each region and the same Secrets. Pods must resolve and reach the pods of the other "
      "regions.");
  const Duration moves = product_of(design.cluster).client.via.fails_over_after;
  file.ask("A client has one address. Set up DNS failover or a global load balancer that redirects it away from a lost region" +
           (moves > 0ns ? fmt::format(" within {:g} s.", seconds(moves)) : "."));
  file.ask("Each region has its own disruption budget, so maintain one region at a time.");
}

// The chart's budget and its Service cover only the brokers of their own release.
void join_zones(const HelmDesign& design, int most_down, HelmFile& file) {
  file.set("global.zeebeClusterName", "camunda-zeebe", "The same in all releases.");
  file.set("orchestration.podDisruptionBudget", "{enabled: false}", "global.extraManifests has one for all zones.");
  file.append("global.extraManifests", {{"apiVersion", "policy/v1"},
                                        {"kind", "PodDisruptionBudget"},
                                        {"metadata", "{name: camunda-brokers}"},
                                        {"spec", fmt::format("{{maxUnavailable: {}, selector: {{matchLabels: {{{}}}}}}}", most_down, broker_label)}});
  file.append("global.extraManifests",
              {{"apiVersion", "v1"},
               {"kind", "Service"},
               {"metadata", "{name: camunda-gateway}"},
               {"spec", fmt::format("{{selector: {{{}}}, ports: [{{name: grpc, port: 26500}}, {{name: http, port: 8080}}]}}", broker_label)}});
  if (design.component("connectors") != nullptr) {
    file.set_variable("connectors", "CAMUNDA_CLIENT_GRPCADDRESS", "http://camunda-gateway:26500");
    file.set_variable("connectors", "CAMUNDA_CLIENT_RESTADDRESS", "http://camunda-gateway:8080");
  }
  file.ask(
      "Install all releases in one namespace, and upgrade one at a time. Point clients and the ingress at the Service camunda-gateway, which covers "
      "all zones.");
}

void add_node_rules(const HelmDesign& design, HelmFile& file) {
  const NodePool& pool = design.brokers_pool();
  const std::string affinity = fmt::format("orchestration.affinity.nodeAffinity.{}.nodeSelectorTerms", required_rule);
  std::vector<std::string> labels;
  for (const std::string& zone : pool.occupied)
    if (const std::string label = cloud_label(design, zone); !label.empty()) labels.push_back(helm_string(label));
  if (has_release_per_zone(design))
    file.set("orchestration.nodeSelector", design.selector(pool.name, zone_label(design, pool.occupied.front())));
  else
    file.set("orchestration.nodeSelector", design.selector(pool.name));
  if (!has_release_per_zone(design) && design.regions == 1 && labels.size() == pool.occupied.size())
    file.append(affinity,
                {{"matchExpressions", fmt::format("[{{key: topology.kubernetes.io/zone, operator: In, values: [{}]}}]", fmt::join(labels, ", "))}});
  const std::string brokers = fmt::format("{{matchLabels: {{{}}}}}", broker_label);
  const std::string apart = fmt::format("orchestration.affinity.podAntiAffinity.{}", required_rule);
  if (pool.nodes >= design.cluster.brokers)
    file.append(apart, {{"topologyKey", "kubernetes.io/hostname", "One broker on each node."}, {"labelSelector", brokers}});
  else
    file.set(apart, "[]", "There are fewer nodes than brokers.");
  // A pinned broker has no choice. The constraint would only keep it from returning while another zone is empty.
  if (design.cluster.spread != Spread::node && design.cluster.spread != Spread::none && !needs_pins(design))
    file.spread_over_zones("orchestration", broker_label);
  if (pool.nodes < design.cluster.brokers)
    file.append("orchestration.topologySpreadConstraints",
                {{"topologyKey", "kubernetes.io/hostname"}, {"maxSkew", "1"}, {"whenUnsatisfiable", "ScheduleAnyway"}, {"labelSelector", brokers}});
}

void add_broker_disks(const HelmDesign& design, HelmFile& file) {
  const Disk& disk = design.brokers_pool().disk;
  file.set("orchestration.pvcSize", helm_size(disk.size_bytes));
  if (!needs_pins(design) || has_release_per_zone(design))
    return file.set("orchestration.pvcStorageClassName", helm_string("FILL-IN-" + disk.type), "A class of such disks, with WaitForFirstConsumer.");
  const std::string set_name =
      std::string("{{ include `orchestration.fullname` . }}") + (is_zone_aware(design) ? "-{{ .Values.orchestration.partitioning.zone }}" : "");
  file.set("orchestration.pvcStorageClassName", add_zonal_claims(design, set_name, design.broker_zones, disk, file),
           "This class does not exist, so a broker without a claim waits.");
  file.ask(
      "The volume claims in global.extraManifests pin each broker to its zone, so that the replicas of a partition are in different zones. They work "
      "only in a new installation. Add a claim for each broker that you add, in the next zone.");
}

}  // namespace

std::string zone_label(const HelmDesign& design, const std::string& zone) {
  const std::string label = cloud_label(design, zone);
  return label.empty() ? "FILL-IN-" + resource_name(zone) : label;
}

PodZones zones_in_turn(const NodePool& pool, int pods) {
  PodZones zones = zones_by_region(pool.occupied);
  for (std::vector<std::string>& of_region : zones) {
    const std::vector<std::string> all = std::exchange(of_region, {});
    for (std::size_t pod = 0; pod < static_cast<std::size_t>(pods); ++pod) of_region.push_back(all[pod % all.size()]);
  }
  return zones;
}

bool shares_zones(const PodZones& zones) {
  return std::any_of(zones.begin(), zones.end(), [](const std::vector<std::string>& of_region) {
    const std::size_t different = std::set<std::string>(of_region.begin(), of_region.end()).size();
    return different > 1 && different < of_region.size();
  });
}

std::string add_zonal_claims(const HelmDesign& design, const std::string& set_name, const PodZones& zones, const Disk& disk, HelmFile& file) {
  std::vector<std::string> classes;
  for (std::size_t pod = 0; pod < zones.front().size(); ++pod) {  // The first region has the most pods.
    std::vector<std::string> labels;
    for (const std::vector<std::string>& of_region : zones)
      if (pod < of_region.size()) labels.push_back(helm_string(zone_label(design, of_region[pod])));
    classes.push_back(add_zonal_class(design, disk, labels, file));
  }
  for (std::size_t pod = 0; pod < classes.size(); ++pod)
    file.append("global.extraManifests",
                {{"apiVersion", "v1"},
                 {"kind", "PersistentVolumeClaim"},
                 {"metadata", fmt::format("{{name: {}, annotations: {{helm.sh/resource-policy: keep}}}}", helm_string(fmt::format("data-{}-{}", set_name, pod)))},
                 {"spec", fmt::format("{{storageClassName: {}, accessModes: [ReadWriteOnce], resources: {{requests: {{storage: {}}}}}}}",
                                      classes[pod], helm_size(disk.size_bytes))}});
  return helm_string(resource_name(disk.type) + "-only-by-claims");
}

void add_helm_placement(const HelmDesign& design, HelmFile& file) {
  if (is_zone_aware(design)) add_named_zones(design, file);
  add_broker_disks(design, file);
  add_node_rules(design, file);
  const int most_down = std::max(1, (design.scenario.operations ? design.scenario.operations->max_unavailable : 0) / design.regions);
  if (has_release_per_zone(design))
    join_zones(design, most_down, file);
  else
    file.set("orchestration.podDisruptionBudget", fmt::format("{{enabled: true, maxUnavailable: {}}}", most_down));
  if (release_places(design).size() > 1) add_contact_points(design, file);
  if (design.regions > 1) add_helm_regions(design, file);
}

std::vector<std::string> broker_pods(const HelmDesign& design, const std::vector<std::string>& zones) {
  const std::vector<ReleasePlace> places = release_places(design);
  std::vector<int> used(places.size());
  std::vector<std::string> pods;
  for (const std::string& zone : zones) {
    const auto place = std::ranges::find_if(
        places, [&](const ReleasePlace& one) { return one.zone.empty() ? one.name == resource_name(region_in(zone)) : one.zone == zone; });
    const auto index = static_cast<std::size_t>(place - places.begin());
    if (place == places.end() || used[index] == place->brokers) return {};
    pods.push_back(fmt::format("{}-zeebe{}-{}", release_name(design, index), is_zone_aware(design) ? '-' + place->name : "", used[index]++));
  }
  return pods;
}

std::vector<std::string> helm_commands(const HelmDesign& design, const std::string& chart_version, const HelmFile& file) {
  const std::vector<ReleasePlace> places = release_places(design);
  std::vector<std::string> lines{"  helm repo add camunda https://helm.camunda.io --force-update"};
  for (std::size_t index = 0; index < places.size(); ++index) {
    const ReleasePlace& place = places[index];
    lines.push_back(fmt::format("  helm install {} camunda/camunda-platform --version '^{}' -f THIS-FILE", release_name(design, index), chart_version));
    const auto add = [&](const std::string& option) {
      lines.back() += " \\";
      lines.push_back("    " + option);
    };
    if (design.regions > 1) add(fmt::format("--kube-context FILL-IN-{} --namespace FILL-IN-namespace-{}", place.name, index));
    if (index == 0) continue;
    add(is_zone_aware(design) ? "--set-string orchestration.partitioning.zone=" + place.name : fmt::format("--set global.multiregion.regionId={}", index));
    if (!place.zone.empty()) {
      add(fmt::format(R"(--set-string 'orchestration.nodeSelector.topology\.kubernetes\.io/zone={}')", zone_label(design, place.zone)));
      add("--set-json 'global.extraManifests=[]'");
    }
    std::vector<std::string> off;
    for (const HelmFile::Program& program : file.programs)
      if (design.regions == 1 || std::cmp_greater_equal(index, program.regions)) off.push_back(program.section + ".enabled=false");
    if (!off.empty()) add(fmt::format("--set {}", fmt::join(off, ",")));
    if (const auto own = file.overrides.find(static_cast<int>(index)); own != file.overrides.end())
      for (const std::string& setting : own->second) add("--set " + setting);
  }
  return lines;
}

}  // namespace nines::scenarios
