#include "scenarios/reader/import/kubernetes/cloud.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "models/cost/prices.hpp"
#include "scenarios/reader/catalog/clouds.hpp"

namespace nines::scenarios {
namespace {

const std::array<Cloud, 3>& clouds() {
  static const std::array<Cloud, 3> all{
      {{"aws", "AWS", "m6i.xlarge", {"us-east-1", "us-east-2", "us-west-2", "eu-west-1", "eu-central-1"}},
       {"gcp", "Google Cloud", "n2-standard-4", {"us-central1", "us-east1", "us-west1", "europe-west1", "europe-west4"}},
       {"azure", "Azure", "Standard_D4s_v5", {"eastus", "eastus2", "westus2", "northeurope", "westeurope"}}}};
  return all;
}

const Cloud* cloud_named(std::string_view name) {
  const auto found = std::find_if(clouds().begin(), clouds().end(), [&](const Cloud& cloud) { return cloud.name == name; });
  return found == clouds().end() ? nullptr : &*found;
}

const Cloud* cloud_of_machine(const Catalogs& catalogs, std::string_view type) {
  for (const Cloud& cloud : clouds())
    if (const auto* book = find_cloud(catalogs, cloud.name); book != nullptr) {
      const std::vector<std::string> types = cost::machine_types(*book);
      if (std::find(types.begin(), types.end(), type) != types.end()) return &cloud;
    }
  return nullptr;
}

const Cloud* cloud_of_region(const Catalogs& catalogs, std::string_view region) {
  for (const Cloud& cloud : clouds())
    if (const auto* book = find_cloud(catalogs, cloud.name); book != nullptr && cost::find_region(*book, region) != nullptr) return &cloud;
  return nullptr;
}

struct Sign {
  std::string_view part;
  std::string_view cloud;
};

// Labels that the managed Kubernetes of each cloud gives to its nodes.
constexpr Sign node_labels[] = {{"cloud.google.com/", "gcp"}, {"kubernetes.azure.com/", "azure"}, {"eks.amazonaws.com/", "aws"}};

// Annotations of a service account that connect it with an identity of each cloud.
constexpr Sign identities[] = {{"iam.gke.io/", "gcp"}, {"azure.workload.identity/", "azure"}, {"eks.amazonaws.com/", "aws"}};

// Storage classes that the drivers of each cloud install, the drivers, and names of their disks. They count as whole words: openebs is not of AWS.
// A word that anybody may use, such as "premium" or "rwo", says nothing.
constexpr Sign storage_classes[] = {{"standard-rwo", "gcp"},
                                    {"premium-rwo", "gcp"},
                                    {"ssd-rwo", "gcp"},
                                    {"dynamic-rwo", "gcp"},
                                    {"standard-rwx", "gcp"},
                                    {"premium-rwx", "gcp"},
                                    {"enterprise-rwx", "gcp"},
                                    {"zonal-rwx", "gcp"},
                                    {"multishare-rwx", "gcp"},
                                    {"filestore", "gcp"},
                                    {"pd", "gcp"},
                                    {"hyperdisk", "gcp"},
                                    {"gke", "gcp"},
                                    {"managed-csi", "azure"},
                                    {"managed-premium", "azure"},
                                    {"azure", "azure"},
                                    {"azuredisk", "azure"},
                                    {"azurefile", "azure"},
                                    {"azurefiles", "azure"},
                                    {"aks", "azure"},
                                    {"premium-ssd", "azure"},
                                    {"premium-lrs", "azure"},
                                    {"premium-zrs", "azure"},
                                    {"premiumv2", "azure"},
                                    {"premium-v2", "azure"},
                                    {"premium2", "azure"},
                                    {"standardssd", "azure"},
                                    {"ultrassd", "azure"},
                                    {"gp2", "aws"},
                                    {"gp3", "aws"},
                                    {"io1", "aws"},
                                    {"io2", "aws"},
                                    {"ebs", "aws"},
                                    {"eks", "aws"}};

// The first part that the name of a cloud's class contains counts. premium-rwo and standard-rwo are Google's classes; managed-csi-premium and the names with _LRS are Azure's.
constexpr std::pair<std::string_view, std::string_view> disks_of_storage[] = {{"gp3", "gp3"},
                                                                              {"gp2", "gp2"},
                                                                              {"io2", "io2"},
                                                                              {"io1", "io2"},
                                                                              {"premium-rwo", "pd-ssd"},
                                                                              {"pd-ssd", "pd-ssd"},
                                                                              {"ssd-rwo", "pd-ssd"},
                                                                              {"standard-rwo", "pd-balanced"},
                                                                              {"pd-balanced", "pd-balanced"},
                                                                              {"premiumv2", "premium-ssd-v2"},
                                                                              {"premium-v2", "premium-ssd-v2"},
                                                                              {"premium2", "premium-ssd-v2"},
                                                                              {"premium-ssd-v2", "premium-ssd-v2"},
                                                                              {"premium", "premium-ssd"}};

// These count only as whole words: us-east1-ssd is no st1. Classes of Filestore end in -rwx, and the driver of Azure Files is file.csi.azure.com.
constexpr std::string_view network_file_systems[] = {
    "efs",         "nfs",      "nfs3",      "nfs4",         "nfsv3",       "nfsv4",          "azurefile", "azurefiles",     "azure-file",
    "azure-files", "file-csi", "filestore", "standard-rwx", "premium-rwx", "enterprise-rwx", "zonal-rwx", "multishare-rwx", "cephfs",
    "glusterfs",   "smb",      "cifs"};
constexpr std::string_view hard_disks[] = {"sc1", "st1", "pd-standard", "standard-lrs", "standardlrs", "magnetic"};
// Storage systems whose volumes any node can attach. Their names do not say how fast they are.
constexpr std::string_view network_block_devices[] = {"ceph",    "rbd",   "longhorn", "cinder",  "vsphere",          "vsan",        "portworx",
                                                      "linstor", "iscsi", "hcloud",   "hetzner", "do-block-storage", "digitalocean"};
constexpr std::string_view storage_of_nodes[] = {"local",    "localpv",   "localpath", "localssd", "localstorage", "localdisk",
                                                 "hostpath", "host-path", "lvm",       "lvmpv",    "zfspv",        "topolvm"};

bool has_word_of(std::string name, std::span<const std::string_view> words) {
  std::replace_if(
      name.begin(), name.end(), [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, '-');
  name = '-' + name + '-';
  return std::any_of(words.begin(), words.end(), [&](std::string_view word) { return name.find('-' + std::string(word) + '-') != std::string::npos; });
}

}  // namespace

const Cloud* cloud_of_storage(std::string_view storage_class) {
  const std::string name = lowered(storage_class);
  if (name == "managed") return cloud_named("azure");
  if (has_word_of(name, network_block_devices)) return nullptr;
  for (const Sign& sign : storage_classes)
    if (has_word_of(name, {&sign.part, 1})) return cloud_named(sign.cloud);
  return nullptr;
}

bool is_storage_of_node(std::string_view storage_class) {
  const std::string disk = disk_of_storage(storage_class);
  return (disk == "local-nvme" || disk == "hdd") && has_word_of(lowered(storage_class), storage_of_nodes);
}

bool outlives_nodes(std::string_view storage_class) {
  const std::string name = lowered(storage_class);
  if (is_storage_of_node(name)) return false;
  return has_word_of(name, network_file_systems) || has_word_of(name, network_block_devices) || has_word_of(name, hard_disks) ||
         (cloud_of_storage(name) != nullptr && disk_of_storage(name) != "local-nvme");
}

std::string disk_of_storage(std::string_view storage_class) {
  const std::string name = lowered(storage_class);
  if (has_word_of(name, network_file_systems)) return "nfs";
  if (name.find("hdd") != std::string::npos) return "hdd";
  if (cloud_of_storage(name) != nullptr)
    for (const auto& [part, disk] : disks_of_storage)
      if (name.find(part) != std::string::npos) return std::string(disk);
  if (has_word_of(name, storage_of_nodes)) return "local-nvme";
  if (name.find("nvme") != std::string::npos && !has_word_of(name, network_block_devices)) return "local-nvme";
  return has_word_of(name, hard_disks) && name.find("ssd") == std::string::npos ? "hdd" : "";
}

ChosenCloud choose_cloud(const CloudSigns& signs, const ImportSettings& settings, const Catalogs& catalogs) {
  ChosenCloud chosen;
  const auto choose = [&](const Cloud* cloud, const std::string& how) {
    if (chosen.cloud != nullptr || cloud == nullptr) return;
    chosen.cloud = cloud;
    chosen.how = how;
  };
  if (!settings.machine.empty()) choose(cloud_of_machine(catalogs, settings.machine), "--machine");
  if (!settings.regions.empty()) choose(cloud_of_region(catalogs, settings.regions.front()), "--region");
  chosen.machine = signs.nodes.machine;
  if (!chosen.machine.value.empty()) choose(cloud_of_machine(catalogs, chosen.machine.value), chosen.machine.how);
  for (const auto& required : signs.nodes.labels)
    for (const Sign& label : node_labels)
      if (required.first.starts_with(label.part)) choose(cloud_named(label.cloud), signs.nodes.how);
  if (!signs.region.empty()) choose(cloud_of_region(catalogs, signs.region), "the zones of the nodes");
  choose(cloud_of_storage(signs.storage_class.value), signs.storage_class.how + ' ' + first_word(signs.storage_class.value));
  if (signs.account_annotations != nullptr)
    for (const auto& entry : signs.account_annotations->entries)
      for (const Sign& identity : identities)
        if (entry.key.starts_with(identity.part)) choose(cloud_named(identity.cloud), origin_of(entry.value, "serviceAccount.annotations"));
  if (chosen.cloud == nullptr) chosen.cloud = &clouds().front();
  return chosen;
}

ChosenCloud choose_cloud(Asked& asked, const std::string& base, const ImportSettings& settings, const std::string& region, const Catalogs& catalogs) {
  CloudSigns signs{.nodes = read_node_choice(asked, base, node_selector(asked, base)), .region = region};
  asked.word(base + ".pvcStorageClassName", signs.storage_class);
  signs.account_annotations = asked.find(base + ".serviceAccount.annotations");
  return choose_cloud(signs, settings, catalogs);
}

std::string region_of(const Scheduling& scheduling, const Deployment& deployment, const Catalogs& catalogs) {
  if (!scheduling.region.empty()) return scheduling.region;
  if (!scheduling.zones.empty() || deployment.named_zones.value.empty()) return region_of_zones(scheduling.zones, catalogs);
  const std::string& name = deployment.named_zones.value.front().name;
  return cloud_of_region(catalogs, name) != nullptr ? name : region_of_zones({name}, catalogs);
}

std::string region_of_zones(const std::vector<std::string>& zones, const Catalogs& catalogs) {
  std::string region;
  for (const std::string& zone : zones) {
    std::string name = zone.substr(0, zone.size() - 1);
    if (name.ends_with('-')) name.pop_back();
    if (!region.empty() && region != name) return {};
    region = name;
  }
  return !region.empty() && cloud_of_region(catalogs, region) != nullptr ? region : std::string();
}

std::vector<std::string> zone_names(const Cloud& cloud, const std::string& region, int count, const Catalogs& catalogs) {
  const auto* book = cloud.name == "aws" ? nullptr : find_cloud(catalogs, cloud.name);
  const cost::Region* known = book == nullptr ? nullptr : cost::find_region(*book, region);
  if (known != nullptr && known->zones.size() >= static_cast<std::size_t>(count)) return {known->zones.begin(), known->zones.begin() + count};
  std::vector<std::string> zones;
  zones.reserve(static_cast<std::size_t>(count));
  for (int z = 0; z < count; ++z) zones.emplace_back(1, static_cast<char>('a' + z));
  return zones;
}

}  // namespace nines::scenarios
