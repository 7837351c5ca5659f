#include "scenarios/reader/import/kubernetes/volumes.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kubernetes/cloud.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/seen_components.hpp"

namespace nines::scenarios {
namespace {

// The name of the volume that holds the data: by the path of its mount, or else the first claim. Empty if there is neither.
std::string name_of_data_volume(const SeenProgram& broker) {
  const auto& mounts = items_below(*broker.container, {"volumeMounts"});
  NameList endings = broker.runs.is_zeebe() ? NameList{"/data"} : NameList{"/data", "data"};
  if (const KnownProduct* product = broker.runs.product)
    endings.insert(endings.end(), product->data.mount_endings.begin(), product->data.mount_endings.end());
  for (const std::string_view end : endings)
    for (const Node& mount : mounts) {
      std::string path = text_below(mount, {"mountPath"});
      if (path.ends_with('/')) path.pop_back();
      if (path.ends_with(end) && !path.starts_with("/etc/")) return text_below(mount, {"name"});
    }
  for (const Node& volume : items_below(*broker.spec, {"volumes"}))
    if (volume.find("persistentVolumeClaim") != nullptr) return text_below(volume, {"name"});
  return {};
}

const Node* named(const std::vector<Node>& items, std::initializer_list<const char*> path, const std::string& name) {
  const auto found = std::find_if(items.begin(), items.end(), [&](const Node& item) { return text_below(item, path) == name; });
  return found == items.end() ? nullptr : &*found;
}

// The claim that exists or, without one, the template that it will be made of.
const Node* claim_of(const SeenProgram& broker, const Lists& lists, const std::string& volume_name, const Node* volume) {
  const std::string used = volume == nullptr ? std::string() : text_below(*volume, {"persistentVolumeClaim", "claimName"});
  const std::string pod = broker.pods.empty() ? broker.name + "-0" : text_below(*broker.pods.front(), {"metadata", "name"});
  for (const Node* claim : lists.claims) {
    const std::string name = text_below(*claim, {"metadata", "name"});
    const bool is_it = used.empty() ? name.ends_with(fmt::format("{}-{}", volume_name, pod)) : name == used;
    if (is_it && is_same_namespace(text_below(*claim, {"metadata", "namespace"}), broker.in)) return claim;
  }
  if (broker.set == nullptr) return nullptr;
  const auto& templates = items_below(*broker.set, {"spec", "volumeClaimTemplates"});
  const Node* mounted = named(templates, {"metadata", "name"}, volume_name);
  return mounted != nullptr || templates.empty() ? mounted : &templates.front();
}

// The name of a claim is made of those of its template and its StatefulSet. Empty if the volume is no claim.
std::string name_of_claims(const SeenProgram& program, const std::string& volume_name, const Node* volume) {
  if (std::string used = volume == nullptr ? "" : text_below(*volume, {"persistentVolumeClaim", "claimName"}); !used.empty())
    return program.pods.empty() ? used : used.substr(0, used.find_last_not_of("-0123456789") + 1);
  if (program.set == nullptr) return {};
  const auto& templates = items_below(*program.set, {"spec", "volumeClaimTemplates"});
  if (templates.empty()) return {};
  const Node* mounted = named(templates, {"metadata", "name"}, volume_name);
  return text_below(mounted != nullptr ? *mounted : templates.front(), {"metadata", "name"}) + '-' + program.name;
}

void take_default_class(const Lists& lists, Said<std::string>& storage_class) {
  for (const Node* one : lists.storage_classes)
    if (storage_class.value.empty() && text_below(*one, {"metadata", "annotations", "storageclass.kubernetes.io/is-default-class"}) == "true")
      storage_class = {text_below(*one, {"metadata", "name"}), origin_of(*one, "the default StorageClass"), one->place, true};
}

Result<DataVolume> volume_of_claim(const Node& claim, const Lists& lists) {
  DataVolume volume;
  Asked asked(claim, of_the_operator);
  asked.quantity("spec.resources.requests.storage", 1, 1e15, "32Gi", volume.bytes);
  asked.quantity("status.capacity.storage", 1, 1e15, "32Gi", volume.bytes);
  asked.word("spec.storageClassName", volume.storage_class);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  if (volume.storage_class.value.empty()) take_default_class(lists, volume.storage_class);
  return volume;
}

// The volume that ECK, OpenSearch's operator or CloudNativePG gives to the pods of a group.
DataVolume volume_of_operator(const SeenProgram& program, const Lists& lists) {
  const Node* own = named(items_below(*program.spec, {"volumes"}), {"name"}, "elasticsearch-data");
  if (own == nullptr) own = program.group->find("persistence");
  DataVolume volume;
  if (own != nullptr && own->find("emptyDir") != nullptr) volume.is_lost = {true, origin_of(*own, "emptyDir"), own->place, true};
  if (const Node* claim = named(items_below(*program.group, {"volumeClaimTemplates"}), {"metadata", "name"}, "elasticsearch-data"))
    return volume_of_claim(*claim, lists).value_or(volume);
  Asked asked(*program.group, {});
  for (const char* size : {"diskSize", "storage.size"}) asked.quantity(size, 1, 1e15, "", volume.bytes);
  for (const char* name : {"persistence.pvc.storageClass", "storage.storageClass"}) asked.word(name, volume.storage_class);
  return volume;
}

}  // namespace

Result<DataVolume> data_volume_of(const SeenProgram& broker, const Lists& lists) {
  return named_volume_of(broker, name_of_data_volume(broker), lists);
}

Result<DataVolume> named_volume_of(const SeenProgram& broker, const std::string& name, const Lists& lists) {
  const Node* volume = name.empty() ? nullptr : named(items_below(*broker.spec, {"volumes"}), {"name"}, name);
  const bool has_template = broker.set != nullptr && named(items_below(*broker.set, {"spec", "volumeClaimTemplates"}), {"metadata", "name"}, name) != nullptr;
  const auto lost = [](const Node& at, const std::string& why, failure::Holder holder) {
    return DataVolume{.bytes = {}, .storage_class = {}, .is_lost = {true, origin_of(at, why), at.place, true}, .holder = holder};
  };
  if (volume != nullptr && volume->find("persistentVolumeClaim") == nullptr && !(has_template && !name.empty())) {
    for (const char* kind : {"emptyDir", "hostPath", "ephemeral"}) {
      if (volume->find(kind) == nullptr) continue;
      DataVolume local = lost(*volume, kind, volume->find("hostPath") != nullptr ? failure::Holder::node : failure::Holder::pod);
      local.is_in_memory = text_below(*volume, {"emptyDir", "medium"}) == "Memory";
      local.is_on_host = volume->find("hostPath") != nullptr;
      local.name = local.is_on_host ? location_of_volume(*volume) : "";
      local.mounted_as = name;
      return local;
    }
    DataVolume remote{.bytes = {}, .storage_class = {}, .is_lost = {}, .name = location_of_volume(*volume), .mounted_as = name};
    for (const char* kind : {"nfs", "azureFile", "cephfs", "glusterfs"})
      if (volume->find(kind) != nullptr) remote.storage_class = {kind, origin_of(*volume, "the volume"), volume->place, true};
    return remote;
  }
  const Node* claim = claim_of(broker, lists, name, volume);
  // An emptyDir may be mounted where the data go, although its path does not show that.
  const auto is_empty_dir = [](const Node& one) { return one.find("emptyDir") != nullptr; };
  const bool may_use_one = std::ranges::any_of(items_below(*broker.spec, {"volumes"}), is_empty_dir);
  if (claim == nullptr && broker.set != nullptr && volume == nullptr)
    return lost(*broker.set, "no volumeClaimTemplates", may_use_one || is_resource_of_operator(broker) ? failure::Holder::pod : failure::Holder::container);
  Result<DataVolume> found = claim != nullptr ? volume_of_claim(*claim, lists) : DataVolume{};
  if (!found) return found;
  found->name = name_of_claims(broker, name, volume);
  found->mounted_as = has_template || volume != nullptr || claim == nullptr ? name : text_below(*claim, {"metadata", "name"});
  found->claim = claim;
  return found;
}

DataVolume volume_of_storage(const SeenProgram& program, const Lists& lists) {
  DataVolume volume = program.group != nullptr ? volume_of_operator(program, lists) : data_volume_of(program, lists).value_or(DataVolume{});
  if (!program.pods.empty() && program.spec->find("volumes") == nullptr) volume.is_lost = {};  // The list was shortened.
  if (program.group != nullptr && !volume.is_lost.value) volume.name = text_below(*program.set, {"metadata", "name"});
  return volume;
}

std::string location_of_volume(const Node& volume) {
  std::string location;
  for (const Node::Entry& source : volume.entries)
    for (const char* key :
         {"server", "path", "volumeHandle", "volumeID", "volumePath", "pdName", "diskURI", "shareName", "pool", "image", "iqn", "lun"})
      if (std::string value = text_below(source.value, {key}); !value.empty()) location += ' ' + value.substr(0, value.find_last_not_of('/') + 1);
  return location;
}

Said<std::string> described_class(Said<std::string> storage_class, const Lists& lists) {
  if (storage_class.value.empty()) take_default_class(lists, storage_class);
  const std::string name = storage_class.value;
  for (const Node* one : lists.storage_classes) {
    if (text_below(*one, {"metadata", "name"}) != name) continue;
    const auto said = [&](const std::string& words, const Node& at) {
      return Said<std::string>{words, origin_of(at, "StorageClass " + shown_name(name)), at.place, true};
    };
    const Node *driver = one->find("provisioner"), *parameters = one->find("parameters");
    if (driver != nullptr && disk_of_storage(driver->text) == "nfs") return said(driver->text, *driver);
    if (driver != nullptr && is_storage_of_node(driver->text) && !is_storage_of_node(name)) return said(name + '/' + driver->text, *driver);
    const Node* type = nullptr;
    if (parameters != nullptr)
      for (const auto& entry : parameters->entries)
        if (const std::string key = lowered(entry.key); key == "type" || key == "skuname" || key == "storageaccounttype") type = &entry.value;
    if (type != nullptr && !disk_of_storage(type->text).empty()) return said(type->text, *type);
    // Another known type makes the name irrelevant: a class of StandardSSD_LRS may be called standard-lrs.
    if (type != nullptr && disk_of_storage(name) == "hdd" && lowered(type->text).find("ssd") != std::string::npos) return said(type->text, *type);
    // The default of Google's driver (the README of gcp-compute-persistent-disk-csi-driver).
    if (type == nullptr && driver != nullptr && driver->text == "pd.csi.storage.gke.io") return said("pd-standard", *driver);
    const bool is_name_known = cloud_of_storage(name) != nullptr || is_storage_of_node(name);
    if (driver != nullptr && !is_name_known && outlives_nodes(driver->text)) return said(name + '/' + driver->text, *driver);
  }
  return storage_class;
}

// GKE calls its class of hard disks "standard". Elsewhere, that name says nothing.
std::string disk_of_class(const std::string& words, const Deployment& deployment) {
  return words == "standard" && deployment.prices.value == "gcp" ? "hdd" : disk_of_storage(words);
}

Said<std::string> assumed_disk(const std::string& words, const Deployment& deployment) {
  if (!words.empty() && cloud_of_storage(words) == nullptr)
    return {"unknown-class", assumed("the disks of the storage class '") + first_word(words) + "' are not known"};
  return {deployment.prices.value == "azure" ? "premium-ssd"
          : deployment.prices.value == "gcp" ? "pd-ssd"
                                             : "gp3",
          words.empty() ? assumed("the provider's usual disk, because no storage class is named")
                        : assumed("the provider's usual disk, because the storage class '") + first_word(words) + "' names no type"};
}

void take_lifetime_of_class(const Said<std::string>& words, Deployment& deployment) {
  if (words.value.empty() || deployment.loses_disk.value) return;
  const std::string subject = "the storage class '" + first_word(words.value) + '\'';
  const bool is_of_gke = words.value == "standard" && deployment.prices.value == "gcp";
  if (is_storage_of_node(words.value)) {
    deployment.loses_disk = {true, words.how, words.place, true};
    deployment.warnings.push_back({words.place, subject + " keeps its volumes on the nodes, so a broker loses its data when its node is lost"});
  } else if (!outlives_nodes(words.value) && !is_of_gke) {
    deployment.loses_disk = {true, assumed(subject + " is unknown"), words.place};
    deployment.warnings.push_back(
        {words.place, subject +
                          " is unknown, so the scenario assumes that a broker loses its data when its node is lost. If that is wrong, also give the "
                          "StorageClass, or set faults.node-replacement.effect to 'stop'"});
  } else if (deployment.disk_type.value == "unknown-class") {
    deployment.warnings.push_back(
        {words.place, subject + " keeps its volumes when a node is lost, but the speed and the price of its disks are unknown"});
  }
}

// A scenario has one kind of node, so the volumes that hold data are divided among all nodes.
void take_storage_volumes(const std::vector<StorageVolumes>& groups, const Lists& lists, Deployment& deployment) {
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage == deployment.components.end()) return;
  const DataVolume* first = nullptr;
  double bytes = 0;
  int nodes = 0;
  bool are_known = true;
  for (const StorageVolumes& group : groups) {
    nodes += group.nodes;
    if (group.volume.is_lost.value && !group.volume.is_on_host) storage->lacks_volumes = group.volume.is_lost;
    if (!group.holds_data) continue;
    are_known = are_known && group.volume.bytes.value;
    bytes += group.nodes * group.volume.bytes.value.value_or(0);
    if (first == nullptr || group.volume.bytes.is_given) first = &group.volume;
  }
  if (first == nullptr || nodes == 0 || !are_known || storage->lacks_volumes.value) return;
  deployment.storage_disk_bytes = first->bytes;
  deployment.storage_disk_bytes.value = groups.size() == 1 ? first->bytes.value : std::ceil(bytes / nodes / 0x1p20) * 0x1p20;
  if (groups.size() > 1) deployment.storage_disk_bytes.how += fmt::format("; the volumes with data, divided among all {} nodes", nodes);
  const Said<std::string> type = described_class(first->storage_class, lists);
  const std::string disk = disk_of_class(type.value, deployment);
  deployment.storage_disk_type =
      disk.empty() ? assumed_disk(type.value, deployment) : Said<std::string>{disk, type.how + ": " + first_word(type.value), type.place, true};
}

void take_storage_volumes(const std::vector<SeenProgram>& programs, const Lists& lists, Deployment& deployment) {
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage == deployment.components.end()) return;
  std::vector<StorageVolumes> groups;
  for (const SeenProgram* program : programs_of_component(programs, *storage))
    groups.push_back({program->replicas.value, volume_of_storage(*program, lists), has_search_role(*program, "data")});
  take_storage_volumes(groups, lists, deployment);
}

void take_lifetime(const DataVolume& volume, Deployment& deployment) {
  if (!volume.is_lost.value || volume.holder >= failure::Holder::node) return;
  deployment.lifetime = {volume.holder == failure::Holder::pod ? "pod" : "container", volume.is_lost.how, volume.is_lost.place, true};
}

void take_volume(const DataVolume& volume, const Lists& lists, const Catalogs& catalogs, Deployment& deployment) {
  deployment.loses_disk = volume.is_lost;
  if (volume.bytes.value) deployment.disk_bytes = volume.bytes;
  take_lifetime(volume, deployment);
  const char* when = volume.holder == failure::Holder::container ? "whenever its container restarts"
                     : volume.holder == failure::Holder::pod     ? "whenever its pod is updated or moved"
                                                                 : "when it is moved to another node";
  if (volume.is_lost.value)
    deployment.warnings.push_back({volume.is_lost.place, fmt::format("the brokers have no persistent volume, so a broker loses its data {}", when)});
  const Said<std::string> type = described_class(volume.storage_class, lists);
  choose_catalogs(catalogs, deployment, type.value, type.how);
  take_lifetime_of_class(type, deployment);
  deployment.disk_type.place = volume.is_lost.value ? volume.is_lost.place : type.place;
  if (volume.is_in_memory) deployment.disk_type = {"memory", volume.is_lost.how + ": memory of the node", volume.is_lost.place, true};
}

}  // namespace nines::scenarios
