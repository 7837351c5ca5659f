#include "scenarios/import/kubernetes/volumes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "scenarios/import/kubernetes/cloud.hpp"

namespace nines::scenarios {
namespace {

// The name of the volume that holds the data: by the path of its mount, or else the first claim. Empty if there is neither.
std::string name_of_data_volume(const SeenProgram& broker) {
  const auto& mounts = items_below(*broker.container, {"volumeMounts"});
  for (const char* end : {"/data", "data", "/etcd", "/kafka", "/consul", "/tikv", "/mnesia", "/rabbitmq"})
    for (const Node& mount : mounts) {
      std::string path = text_below(mount, {"mountPath"});
      if (path.ends_with('/')) path.pop_back();
      if (path.ends_with(end) && !path.starts_with("/etc/") && (broker.role != Role::zeebe || end[0] == '/')) return text_below(mount, {"name"});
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

Result<DataVolume> volume_of_claim(const Node& claim, const Lists& lists) {
  DataVolume volume;
  Asked asked(claim, {});
  asked.quantity("spec.resources.requests.storage", 1, 1e15, "32Gi", volume.bytes);
  asked.quantity("status.capacity.storage", 1, 1e15, "32Gi", volume.bytes);
  asked.word("spec.storageClassName", volume.storage_class);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  for (const Node* one : lists.storage_classes)
    if (volume.storage_class.value.empty() && text_below(*one, {"metadata", "annotations", "storageclass.kubernetes.io/is-default-class"}) == "true")
      volume.storage_class = {text_below(*one, {"metadata", "name"}), origin_of(*one, "the default StorageClass"), one->place, true};
  return volume;
}

}  // namespace

Result<DataVolume> data_volume_of(const SeenProgram& broker, const Lists& lists) {
  const std::string name = name_of_data_volume(broker);
  const Node* volume = name.empty() ? nullptr : named(items_below(*broker.spec, {"volumes"}), {"name"}, name);
  const bool has_template = broker.set != nullptr && named(items_below(*broker.set, {"spec", "volumeClaimTemplates"}), {"metadata", "name"}, name) != nullptr;
  const auto lost = [](const Node& at, const std::string& why) {
    return DataVolume{.bytes = {}, .storage_class = {}, .is_lost = {true, origin_of(at, why), at.place, true}};
  };
  if (volume != nullptr && volume->find("persistentVolumeClaim") == nullptr && !(has_template && !name.empty())) {
    for (const char* kind : {"emptyDir", "hostPath", "ephemeral"}) {
      if (volume->find(kind) == nullptr) continue;
      DataVolume local = lost(*volume, kind);
      local.is_in_memory = text_below(*volume, {"emptyDir", "medium"}) == "Memory";
      return local;
    }
    return DataVolume{};
  }
  if (const Node* claim = claim_of(broker, lists, name, volume)) return volume_of_claim(*claim, lists);
  if (broker.set != nullptr && volume == nullptr) return lost(*broker.set, "no volumeClaimTemplates");
  return DataVolume{};
}

void take_volume(const DataVolume& volume, const Lists& lists, const Catalogs& catalogs, Deployment& deployment) {
  deployment.loses_disk = volume.is_lost;
  if (volume.bytes.value) deployment.disk_bytes = volume.bytes;
  if (volume.is_lost.value)
    deployment.warnings.push_back(
        {volume.is_lost.place, "the brokers have no persistent volume: a broker that is moved loses its data and has all of it sent anew"});
  // The parameters of a class say more than its name.
  Said<std::string> type = volume.storage_class;
  for (const Node* one : lists.storage_classes)
    for (const char* key : {"type", "skuName", "skuname", "storageaccounttype"})
      if (const Node* parameter = below(*one, {"parameters", key});
          parameter != nullptr && text_below(*one, {"metadata", "name"}) == volume.storage_class.value && !disk_of_storage(parameter->text).empty())
        type = {parameter->text, origin_of(*parameter, "StorageClass " + shown_name(volume.storage_class.value)), parameter->place, true};
  choose_catalogs(catalogs, deployment, type.value, type.how);
  deployment.disk_type.place = volume.is_lost.value ? volume.is_lost.place : type.place;
  if (volume.is_in_memory) deployment.disk_type = {"memory", volume.is_lost.how + ": memory of the node", volume.is_lost.place, true};
}

}  // namespace nines::scenarios
