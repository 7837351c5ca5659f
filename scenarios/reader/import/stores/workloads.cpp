// The volumes that the pods of manifests find.
#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "scenarios/reader/import/products/data_folder.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_read_configurations = 16;
constexpr int most_counted_pods = 100;

// A claim may name its volume. A PersistentVolume among the files may name its claim, or serve all claims of a class.
void identify_bound_volumes(const DataVolume& volume, const Lists& lists, StoreIdentity& store) {
  const Node* named = volume.claim == nullptr ? nullptr : below(*volume.claim, {"spec", "volumeName"});
  bool is_found = false;
  for (const Node* other : lists.others) {
    const Node* spec = other->find("spec");
    if (spec == nullptr || text_below(*other, {"kind"}) != "PersistentVolume") continue;
    const std::string claim = text_below(*spec, {"claimRef", "name"}), storage_class = text_below(*spec, {"storageClassName"});
    const bool is_its_own = named != nullptr && text_below(*other, {"metadata", "name"}) == named->text;
    const bool may_serve = claim.empty() ? !storage_class.empty() && storage_class == volume.storage_class.value : claim.starts_with(volume.name);
    if (!is_its_own && (named != nullptr || !may_serve)) continue;
    store.add(StorePart::bound_volume, {location_of_volume(*spec), spec->place, {}, "its location"});
    is_found = true;
  }
  if (named != nullptr && !is_found) store.add(StorePart::bound_volume, named->text, named->place);
}

// Operators add their own mounts, and people shorten the lists of kubectl.
void identify_mount(const SeenProgram& program, const DataVolume& volume, const ImportInputs& inputs, StoreIdentity& store) {
  std::vector<WritableMount> mounts = mounts_of_pod(program);
  std::erase_if(mounts, [&](const WritableMount& mount) { return mount.volume != volume.mounted_as; });
  if (mounts.empty()) {
    if (program.pods.empty() && program.group == nullptr && !is_resource_of_operator(program))
      store.parts[StorePart::folder].place = program.container->place;
    return;
  }
  const auto setting = setting_of_folder(program, inputs);
  const WritableMount* mount = setting ? mount_of_folders(mounts, {as_folder(first_path_in(setting->text))}) : nullptr;
  if (mount == nullptr) mount = guessed_mount(mounts);
  identify_folder(program, mount != nullptr ? *mount : mounts.front(), inputs, store);
}

// An operator's resource may describe several volumes for data.
void identify_further_claims(const SeenProgram& program, const DataVolume& volume, StoreIdentity& store) {
  if (!is_resource_of_operator(program)) return;
  for (const Node& claim : items_below(*program.set, {"spec", "volumeClaimTemplates"})) {
    if (&claim == volume.claim) continue;
    store.add(StorePart::volumes, printable_name(text_below(claim, {"metadata", "name"}) + '-' + program.name, claim.place));
    store.add(StorePart::storage_class, name_of_class({text_below(claim, {"spec", "storageClassName"}), {}, claim.place}));
  }
}

Place place_of_namespace(const SeenProgram& program) {
  const Node* in = program.set == nullptr ? nullptr : below(*program.set, {"metadata", "namespace"});
  return in != nullptr ? in->place : program.replicas.place;
}

void identify_volumes(const SeenProgram& program, const DataVolume& volume, const Lists& lists, StoreIdentity& store) {
  const Node* name = program.set == nullptr ? nullptr : below(*program.set, {"metadata", "name"});
  const Place& place = name != nullptr ? name->place : program.replicas.place;
  if (!program.in.empty()) store.add(StorePart::name_space, printable_name(program.in, place_of_namespace(program)));
  if (const Node* spec = name == nullptr || text_below(*program.set, {"kind"}) != "StatefulSet" ? nullptr : program.set->find("spec"))
    add_fixed_fields(program.name, *spec, store);
  if (volume.is_lost.value) store.parts[StorePart::volumes].place = volume.is_lost.place;
  if (volume.name.empty()) return;
  if (volume.claim != nullptr)
    store.add(StorePart::volumes, printable_name(volume.name, place));
  else
    store.add(StorePart::volumes, volume.name, volume.is_on_host ? volume.is_lost.place : place);
  if (volume.is_lost.value) return;
  if (volume.bytes.value) store.add(StorePart::storage_class, name_of_class(volume.storage_class));
  identify_bound_volumes(volume, lists, store);
  identify_further_claims(program, volume, store);
}

// Kubernetes docs, "StatefulSets", PersistentVolumeClaim retention. With Delete, a later change can delete the data.
void note_deleted_claims(const SeenProgram& program, Deployment& deployment) {
  for (const char* when : {"whenDeleted", "whenScaled"}) {
    const Node* policy = program.set == nullptr ? nullptr : below(*program.set, {"spec", "persistentVolumeClaimRetentionPolicy", when});
    if (policy != nullptr && policy->text == "Delete")
      deployment.unread.push_back({std::string("persistentVolumeClaimRetentionPolicy.") + when, policy->text, policy->place, {}, Bearing::small});
  }
}

int first_ordinal(const SeenProgram& program) {
  const std::string start = program.set == nullptr ? "" : text_below(*program.set, {"spec", "ordinals", "start"});
  return static_cast<int>(std::clamp<std::int64_t>(read_whole(start).value_or(0), 0, 1'000'000));
}

DataVolume with_number(DataVolume volume, int pod) {
  if (pod > 0 && volume.claim != nullptr) volume.name += '-' + std::to_string(pod);
  return volume;
}

}  // namespace

void identify_release(const SeenProgram& program, StoreIdentity& store) {
  if (!program.runs.is_search_engine()) return;
  const Node* version = program.group == nullptr ? nullptr : below(*program.set, {"spec", "version"});
  if (version == nullptr && program.group != nullptr) version = below(*program.set, {"spec", "general", "version"});
  const std::string engine = program.runs.role == Role::opensearch ? "opensearch" : "elasticsearch";
  if (version != nullptr)
    store.release = {version->text, version->place, {}, engine};
  else if (const Node* image = program.container->find("image"))
    store.release = {program.image().tag, image->place, {}, engine};
}

void identify_mode(const Brokers& brokers, StoreIdentity& store) {
  if (brokers.front()->product().data.has_standalone_mode)
    store.add(StorePart::mode, printable_name(processes_of(brokers) == 1 ? "standalone" : "clustered", brokers.front()->replicas.place));
}

Brokers holders_of_data(const Brokers& brokers, const std::vector<SeenProgram>& programs) {
  const SeenProgram& first = *brokers.front();
  Brokers holders = brokers;
  for (const SeenProgram& program : programs)
    if (program.runs == first.runs && program.replicas.value > 0 && is_same_namespace(program.in, first.in) &&
        operated_cluster_of(program) == operated_cluster_of(first) && only_stores(program))
      holders.push_back(&program);
  return holders;
}

void identify_brokers(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  const Brokers holders = holders_of_data(brokers, programs);
  const bool are_few = holders.size() <= most_read_configurations;
  StoreIdentity& store = deployment.stores.brokers;
  identify_mode(brokers, store);
  Errors ignored;
  for (const SeenProgram* holder : holders) {
    const auto volume = are_few ? volume_of_pods({holder}, lists, inputs, ignored) : data_volume_of(*holder, lists);
    if (!volume) continue;
    // The number of voters is a step of its own. The others count one by one, so that none is removed with its data.
    const bool is_voter = std::ranges::count(brokers, holder) > 0;
    const int first = first_ordinal(*holder), counted = is_voter || !are_few || volume->claim == nullptr ? 1 : std::min(holder->replicas.value, most_counted_pods);
    identify_volumes(*holder, with_number(*volume, first), lists, store);
    for (int pod = first + 1; pod < first + counted; ++pod)
      store.add(StorePart::volumes, printable_name(with_number(*volume, pod).name, holder->replicas.place));
    if (!is_voter && volume->bytes.is_given)
      deployment.unread.push_back(
          {"the size of the volumes of " + holder->name, std::to_string(volume->bytes.value.value_or(0)), volume->bytes.place, {}, Bearing::small});
    if (are_few && volume->claim != nullptr) note_deleted_claims(*holder, deployment);
    if (are_few && !volume->name.empty()) identify_mount(*holder, *volume, inputs, store);
    if (Brokers{holder} == brokers && !volume->is_lost.value) deployment.claim_names = {volume->name, {}, holder->replicas.place};
  }
}

void identify_storage(const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage == deployment.components.end() || !storage->on) return;
  deployment.stores.secondary.parts.try_emplace(StorePart::volumes);  // A workload that leaves the files is deleted.
  for (const SeenProgram* program : programs_of_component(programs, *storage)) {
    const DataVolume volume = volume_of_storage(*program, lists);
    for (Stores* stores : {&deployment.stores, deployment.stores_of_any_release ? &*deployment.stores_of_any_release : nullptr}) {
      if (stores == nullptr) continue;
      identify_volumes(*program, volume, lists, stores->secondary);
      identify_release(*program, stores->secondary);
      if (!volume.name.empty()) identify_mount(*program, volume, inputs, stores->secondary);
    }
  }
}

void identify_cluster(StorePart part, const StoreName& cluster, Deployment& deployment) {
  for (Stores* stores : {&deployment.stores, deployment.stores_of_any_release ? &*deployment.stores_of_any_release : nullptr}) {
    if (stores == nullptr) continue;
    if (!stores->brokers.parts.empty()) stores->brokers.add(part, cluster);
    const auto volumes = stores->secondary.parts.find(StorePart::volumes);
    if (volumes != stores->secondary.parts.end() && !volumes->second.all.empty()) stores->secondary.add(part, cluster);
  }
}

}  // namespace nines::scenarios
