#include "scenarios/import/products/data_folder.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/import/products/lookup.hpp"
#include "scenarios/import/products/members.hpp"
#include "scenarios/import/products/table.hpp"
#include "scenarios/import/settings/broker_files.hpp"

namespace nines::scenarios {
namespace {

// The next container after `docker compose down` does not get an anonymous volume (Docker docs, "docker compose down").
enum class Keeps : std::uint8_t { always, with_container, in_memory };
struct WritableMount {
  std::string target;  // It ends in '/'.
  Keeps keeps;
  Place place;
  std::string volume{};  // Its name in a pod.
};

std::string as_folder(const std::string& path) { return path.ends_with('/') ? path : path + '/'; }

// The mounts that the service can write to.
std::vector<WritableMount> mounts_of_service(const Node& service) {
  std::vector<WritableMount> mounts;
  const auto add_tmpfs = [&](const Node& one) { mounts.push_back({as_folder(one.text.substr(0, one.text.find(':'))), Keeps::in_memory, one.place}); };
  if (const Node* one = service.find("tmpfs"); one != nullptr && one->kind == Node::Kind::scalar) add_tmpfs(*one);
  for (const Node& one : items_below(service, {"tmpfs"})) add_tmpfs(one);
  for (const Node& volume : items_below(service, {"volumes"})) {
    if (volume.kind == Node::Kind::map) {
      const Keeps keeps = text_below(volume, {"type"}) == "tmpfs" ? Keeps::in_memory
                          : volume.find("source") == nullptr      ? Keeps::with_container
                                                                  : Keeps::always;
      if (text_below(volume, {"read_only"}) != "true") mounts.push_back({as_folder(text_below(volume, {"target"})), keeps, volume.place});
      continue;
    }
    // SOURCE:TARGET:MODE. The source may have colons: a drive of Windows, or a variable's message.
    const std::string& text = volume.text;
    const std::size_t colon = text.rfind(":/"), begin = colon == std::string::npos ? text.find(':') + 1 : colon + 1;
    const std::size_t end = std::min(text.find(':', begin), text.size());
    if (text.find("ro", end) == std::string::npos)
      mounts.push_back({as_folder(text.substr(begin, end - begin)), begin == 0 ? Keeps::with_container : Keeps::always, volume.place});
  }
  return mounts;
}

// The same for the container of a pod.
std::vector<WritableMount> mounts_of_pod(const SeenProgram& program) {
  std::map<std::string, const Node*> volumes;
  for (const Node& volume : items_below(*program.spec, {"volumes"})) volumes[text_below(volume, {"name"})] = &volume;
  std::vector<WritableMount> mounts;
  for (const Node& mount : items_below(*program.container, {"volumeMounts"})) {
    const std::string name = text_below(mount, {"name"});
    const auto is = [volume = volumes[name]](const char* kind) { return volume != nullptr && volume->find(kind) != nullptr; };
    if (text_below(mount, {"readOnly"}) == "true" || is("configMap") || is("secret") || is("projected") || is("downwardAPI")) continue;
    mounts.push_back({as_folder(text_below(mount, {"mountPath"})), is("emptyDir") ? Keeps::with_container : Keeps::always, mount.place, name});
  }
  return mounts;
}

std::optional<ProductValue> folder_of_zeebe(const BrokerProperties& properties) {
  std::optional<ProductValue> found;
  for (const std::string_view name : camunda_product().data.folder)
    if (const Said<std::string> folder = property_named(properties, name); !folder.value.empty())
      found = {std::string(name), folder.value, folder.place};
  return found;
}

// The setting that names the folder. Its text is empty if a start script may replace it.
std::optional<ProductValue> setting_of_folder(const SeenProgram& program, const ImportInputs& inputs) {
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

std::vector<std::string> usual_folders(const SeenProgram& program) {
  const auto find = program.product().data.usual_folders;
  return find == nullptr || !program.configuration.missing.empty() ? std::vector<std::string>() : find(program);
}

struct DataFolders {
  std::vector<std::string> paths;  // One of them holds the data. Empty if they are not known.
  std::optional<Place> setting{};
};

DataFolders data_folders_of(const SeenProgram& program, const ImportInputs& inputs) {
  const std::optional<ProductValue> setting = setting_of_folder(program, inputs);
  if (!setting) return {usual_folders(program)};
  std::string folder = setting->text;
  if (const std::size_t field = folder.find("path="); field != std::string::npos) folder.erase(0, field + 5);  // CockroachDB's --store.
  folder = folder.substr(0, folder.find(','));
  // Of a path such as /data/$(POD_NAME), the beginning is known.
  if (const std::size_t variable = folder.find('$'); variable != std::string::npos) folder.resize(folder.rfind('/', variable) + 1);
  if (!folder.starts_with('/') || folder == "/") return {};
  return {{as_folder(folder)}, setting->place};
}

// Whether a mount may be meant for data, by its path alone.
bool may_be_for_data(const WritableMount& mount) {
  const std::string path = lowered(mount.target);
  const auto has = [&](const char* part) { return path.find(part) != std::string::npos; };
  if (path.ends_with("data/")) return true;
  if (mount.keeps != Keeps::always) return has("/var/lib/") || has("/bitnami/");
  const auto others = {"/etc/",  "conf",      "cert",         "/tls/",        "/ssl/", "secret", "script",  "plugin",
                       "backup", "/var/log/", "/vault/logs/", "entrypoint",   ".sh/",  ".jar/",  ".json/",  ".yaml/",
                       ".yml/",  ".hcl/",     ".toml/",       ".properties/", ".pem/", ".sock/", ".cookie/"};
  return std::none_of(others.begin(), others.end(), has);
}

// The mount that holds one of these folders; null if the data is in the container.
const WritableMount* mount_of_folders(const std::vector<WritableMount>& mounts, const std::vector<std::string>& folders) {
  const WritableMount* found = nullptr;
  for (const std::string& folder : folders) {
    const WritableMount *around = nullptr, *inside = nullptr;
    for (const WritableMount& mount : mounts) {
      const bool is_kept = mount.keeps == Keeps::always;
      if (folder.starts_with(mount.target) || mount.target.starts_with('$')) {
        // An inner mount hides an outer one.
        if (around == nullptr || std::pair(mount.target.size(), is_kept) > std::pair(around->target.size(), around->keeps == Keeps::always))
          around = &mount;
      } else if (is_kept && mount.target.starts_with(folder) && may_be_for_data({mount.target.substr(folder.size()), mount.keeps, {}})) {
        inside = &mount;
      }
    }
    if (around != nullptr && around->keeps == Keeps::always) return around;
    if (inside != nullptr) return inside;
    if (found == nullptr) found = around;
  }
  return found;
}

// Among guesses, a name that says "data" wins, and then a mount that keeps it.
const WritableMount* guessed_mount(const std::vector<WritableMount>& mounts) {
  const auto rank = [](const WritableMount& one) { return std::pair(one.target.ends_with("data/"), one.keeps == Keeps::always); };
  const WritableMount* found = nullptr;
  for (const WritableMount& mount : mounts)
    if (may_be_for_data(mount) && (found == nullptr || rank(mount) > rank(*found))) found = &mount;
  return found;
}

// The mount that holds the data. Without one, the data is in the container.
WritableMount mount_of_data(const SeenProgram& service, const ImportInputs& inputs) {
  const std::vector<std::string> folders = data_folders_of(service, inputs).paths;
  const std::vector<WritableMount> mounts = mounts_of_service(*service.spec);
  if (const WritableMount* found = folders.empty() ? guessed_mount(mounts) : mount_of_folders(mounts, folders)) return *found;
  return {{}, service.spec->find("volumes_from") != nullptr ? Keeps::always : Keeps::with_container, service.replicas.place};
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
  Result<DataVolume> holder =
      DataVolume{.bytes = {}, .storage_class = {}, .is_lost = {true, origin_of(scalar_node({}, place), "the data's folder is on no volume"), place, true}};
  if (mount != nullptr) holder = named_volume_of(workload, mount->volume, lists);
  if (!holder || !holder->is_lost.value) return holder;
  // The paths of the mounts may have pointed to an emptyDir next to the claim.
  if (volume->is_lost.value && !volume->is_on_host) volume = named_volume_of(workload, {}, lists).value_or(*volume);
  if (volume->bytes.value || (volume->is_on_host && !holder->is_on_host))
    warnings.push_back({place, "the data's folder of " + shown_name(workload.name) + " is outside of the volume that its pods have for data"});
  // The unused claim keeps its size and its price.
  holder->bytes = volume->bytes;
  holder->storage_class = volume->storage_class;
  return holder;
}

}  // namespace

DataVolume volume_of_services(const Brokers& services, const ImportInputs& inputs, Errors& warnings) {
  DataVolume volume;
  for (const SeenProgram* service : std::span(services).first(std::min(services.size(), most_compared_members))) {
    const WritableMount mount = mount_of_data(*service, inputs);
    if (mount.keeps == Keeps::always) continue;
    const std::string name = "service " + shown_name(service->name);
    volume.is_in_memory = mount.keeps == Keeps::in_memory;
    volume.is_lost = {true, origin_of(scalar_node({}, mount.place), volume.is_in_memory ? "tmpfs" : name + " without a volume"), mount.place, true};
    warnings.push_back({mount.place, "the " + name + " has no persistent volume: it loses its data when its container is removed" +
                                         (services.size() > 1 ? "; the scenario assumes this for all brokers" : "")});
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
    warnings.push_back(
        {other->is_lost.place, shown_name(workloads[w]->name) + " has its data on no persistent volume; the scenario assumes this for all brokers"});
    volume = DataVolume{volume->bytes, volume->storage_class, other->is_lost, other->is_in_memory, other->is_on_host};
  }
  return volume;
}

}  // namespace nines::scenarios
