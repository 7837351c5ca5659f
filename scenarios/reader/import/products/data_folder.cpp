#include "scenarios/reader/import/products/data_folder.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/settings/broker_files.hpp"

namespace nines::scenarios {
namespace {

// The variables by which the images of the secondary storage move their data.
std::optional<ProductValue> folder_of_storage(const SeenProgram& program) {
  constexpr std::string_view names[] = {"path.data", "ELASTICSEARCH_DATA_DIR", "OPENSEARCH_DATA_DIR", "PGDATA"};
  std::optional<ProductValue> found;
  for (const Node& variable : items_below(*program.container, {"env"}))
    if (std::string name = text_below(variable, {"name"}); std::ranges::count(names, name) > 0)
      found = {std::move(name), text_below(variable, {"value"}), variable.place};
  return found;
}

std::vector<std::string> usual_folders(const SeenProgram& program) {
  const auto find = program.runs.product == nullptr ? nullptr : program.product().data.usual_folders;
  return find == nullptr || !program.configuration.missing.empty() ? std::vector<std::string>() : find(program);
}

struct DataFolders {
  std::vector<std::string> paths;  // One of them holds the data. Empty if they are not known.
  std::optional<Place> setting{};
};

DataFolders data_folders_of(const SeenProgram& program, const ImportInputs& inputs) {
  const std::optional<ProductValue> setting = setting_of_folder(program, inputs);
  if (!setting) return {usual_folders(program)};
  std::string folder = first_path_in(setting->text);
  // Of a path such as /data/$(POD_NAME), the beginning is known.
  if (const std::size_t variable = folder.find('$'); variable != std::string::npos) folder.resize(folder.rfind('/', variable) + 1);
  if (!folder.starts_with('/') || folder == "/") return {};
  return {{as_folder(folder)}, setting->place};
}

Result<DataVolume> volume_of_workload(const SeenProgram& workload, const Lists& lists, const ImportInputs& inputs, Errors& warnings) {
  Result<DataVolume> volume = data_volume_of(workload, lists);
  const DataFolders folders = data_folders_of(workload, inputs);
  // Operators add their own mounts, and people shorten the lists of kubectl and their examples.
  const bool may_lack_mounts = !folders.setting || !workload.pods.empty() || is_resource_of_operator(workload);
  if (!volume || folders.paths.empty() || (may_lack_mounts && items_below(*workload.container, {"volumeMounts"}).empty())) return volume;
  const std::vector<WritableMount> mounts = mounts_of_pod(workload);
  const WritableMount* mount = mount_of_folders(mounts, folders.paths);
  const Place place = folders.setting.value_or(workload.container->place);
  Result<DataVolume> holder = DataVolume{.bytes = {},
                                         .storage_class = {},
                                         .is_lost = {true, origin_of(scalar_node({}, place), "the data directory is not on a volume"), place, true},
                                         .holder = failure::Holder::container};
  if (mount != nullptr) holder = named_volume_of(workload, mount->volume, lists);
  if (!holder || !holder->is_lost.value) return holder;
  // The paths of the mounts may have pointed to an emptyDir next to the claim.
  if (volume->is_lost.value && !volume->is_on_host) volume = named_volume_of(workload, {}, lists).value_or(*volume);
  if (volume->bytes.value || (volume->is_on_host && !holder->is_on_host))
    warnings.push_back({place, "the data directory of " + shown_name(workload.name) + " is outside the data volume of its pods"});
  // The unused claim keeps its size and its price.
  holder->bytes = volume->bytes;
  holder->storage_class = volume->storage_class;
  return holder;
}

}  // namespace

std::optional<ProductValue> folder_of_zeebe(const BrokerProperties& properties) {
  std::optional<ProductValue> found;
  for (const std::string_view name : camunda_product().data.folder)
    if (const Said<std::string> folder = property_named(properties, name); !folder.value.empty())
      found = {std::string(name), folder.value, folder.place};
  return found;
}

std::optional<ProductValue> setting_of_folder(const SeenProgram& program, const ImportInputs& inputs) {
  if (program.runs.product == nullptr) return folder_of_storage(program);
  if (program.runs.is_zeebe()) return folder_of_zeebe(properties_of(program, inputs));
  const ProductData& data = program.product().data;
  std::optional<ProductValue> found;
  if (const auto path = value_in_block(program, data.folder_in_block.block, data.folder_in_block.key))
    found = {std::string(data.folder_in_block.key), *path, program.replicas.place};
  for (const std::string_view name : data.folder) {
    const auto value = find_value(program, name);
    if (!value) continue;
    found = {value->name, value->text, place_in_file(*value, inputs.files)};
    for (const auto& file : program.configuration.files)
      if (file.path.ends_with(".sh"))
        for (const std::string& other : whole_values_in(file.text->text, name))
          if (other != value->text) found->text.clear();
  }
  return found;
}

std::string first_path_in(std::string value) {
  if (const std::size_t field = value.find("path="); field != std::string::npos) value.erase(0, field + 5);  // As in --store=path=/a,size=90%.
  return value.substr(0, value.find(','));
}

WritableMount mount_of_data(const SeenProgram& service, const ImportInputs& inputs) {
  const std::vector<std::string> folders = data_folders_of(service, inputs).paths;
  const std::vector<WritableMount> mounts = mounts_of_service(*service.spec);
  if (const WritableMount* found = folders.empty() ? guessed_mount(mounts) : mount_of_folders(mounts, folders)) return *found;
  return {{}, service.spec->find("volumes_from") != nullptr ? MountKeeps::always : MountKeeps::with_container, service.replicas.place};
}

DataVolume volume_of_services(const Brokers& services, const ImportInputs& inputs, Errors& warnings) {
  DataVolume volume;
  for (const SeenProgram* service : std::span(services).first(std::min(services.size(), most_compared_members))) {
    const WritableMount mount = mount_of_data(*service, inputs);
    if (mount.keeps == MountKeeps::always) continue;
    const std::string name = "service " + shown_name(service->name);
    volume.is_in_memory = mount.keeps == MountKeeps::in_memory;
    volume.is_lost = {true, origin_of(scalar_node({}, mount.place), volume.is_in_memory ? "tmpfs" : name + " without a volume"), mount.place, true};
    // Docker restarts a container with its files, and Compose replaces it in an update. A tmpfs ends with each stop (docs.docker.com, Storage).
    volume.holder = volume.is_in_memory ? failure::Holder::container : failure::Holder::pod;
    warnings.push_back({mount.place, "the " + name + " has no persistent volume, so it loses its data when its container is removed" +
                                         (services.size() > 1 ? ". The scenario assumes this for all brokers" : "")});
    break;
  }
  return volume;
}

Result<DataVolume> volume_of_pods(const Brokers& workloads, const Lists& lists, const ImportInputs& inputs, Errors& warnings) {
  Result<DataVolume> volume = volume_of_workload(*workloads.front(), lists, inputs, warnings);
  const auto is_gone = [](const DataVolume& one) { return one.is_lost.value && !one.is_on_host; };
  for (std::size_t w = 1; volume && !is_gone(*volume) && w < std::min(workloads.size(), most_compared_members); ++w) {
    const Result<DataVolume> other = volume_of_workload(*workloads[w], lists, inputs, warnings);
    if (!other || !other->is_lost.value || (other->is_on_host && volume->is_on_host)) continue;
    warnings.push_back({other->is_lost.place, shown_name(workloads[w]->name) +
                                                  " does not keep its data on a persistent volume. The scenario assumes this for all brokers"});
    volume = DataVolume{volume->bytes, volume->storage_class, other->is_lost, other->is_in_memory, other->is_on_host};
    volume->holder = other->holder;
  }
  return volume;
}

}  // namespace nines::scenarios
