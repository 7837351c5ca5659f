// The folder inside of its volume in which a program looks for its data.
#include <algorithm>
#include <cstddef>
#include <filesystem>

#include <fmt/format.h>

#include "scenarios/reader/import/products/data_folder.hpp"
#include "scenarios/reader/import/products/rules.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

// Replaces $(NAME) and ${NAME} where the files give the value.
std::string with_variables(std::string text, const SeenProgram& program) {
  constexpr std::size_t longest = 4096;
  for (std::size_t at = text.find('$'); at != std::string::npos && text.size() < longest; at = text.find('$', at + 1)) {
    const std::size_t end = text.find_first_of(")}", at);
    const Node* value = end == std::string::npos || end < at + 2 ? nullptr : program.configuration.variable(text.substr(at + 2, end - at - 2));
    if (value != nullptr) text.replace(at, end + 1 - at, value->text);
  }
  return text;
}

std::string path_below(const WritableMount& mount, const std::string& folder) {
  const std::filesystem::path relative = std::filesystem::path(plain_path(folder)).lexically_relative(plain_path(mount.target));
  return plain_path("./" + mount.sub_path + '/' + relative.string());
}

// Empty if it is not known, or if none of the usual folders is on this mount.
std::string usual_folder_on(const WritableMount& mount, const SeenProgram& program) {
  if (program.runs.product == nullptr || program.product().data.usual_folders == nullptr) return {};
  const std::vector<WritableMount> mounts{mount};
  for (const std::string& folder : program.product().data.usual_folders(program))
    if (mount_of_folders(mounts, {folder}) != nullptr) return folder;
  return {};
}

// What else decides where a program finds its data.
struct FurtherPlaces {
  std::string known;    // Other folders of the data, each with its volume.
  std::string unclear;  // What may move data, or may be harmless. A change of it leaves the gate undecided.
};

// `folder` is that of the data. It is relative or empty if its place is not known.
FurtherPlaces further_places_of(const SeenProgram& program, const WritableMount& own, const std::string& folder) {
  const std::vector<WritableMount> mounts = program.project != nullptr ? mounts_of_service(*program.spec) : mounts_of_pod(program);
  FurtherPlaces places;
  for (const std::string_view name : program.runs.product == nullptr ? NameList{} : program.product().data.further_folders) {
    const std::optional<ProductValue> setting = find_value(program, name);
    const std::string path = setting ? with_variables(first_path_in(setting->text), program) : folder;
    if (path == folder) continue;
    const WritableMount* mount = mount_of_folders(mounts, {as_folder(path)});
    const bool is_kept = mount != nullptr && mount->keeps == MountKeeps::always;
    places.known += '\n' + (is_kept ? mount->volume + ':' + path_below(*mount, path) : plain_path(path));
    places.unclear += '\n' + std::string(name);
  }
  if (!folder.starts_with('/')) {
    const std::string working = text_below(*program.container, {"workingDir"}) + text_below(*program.spec, {"working_dir"});
    if (!working.empty()) places.unclear += '\n' + plain_path(working);
    return places;
  }
  // A mount inside of the folder hides whatever the volume has there.
  const std::string outer = as_folder(plain_path(folder));
  std::vector<std::string> inner;
  for (const WritableMount& mount : mounts)
    if (mount.target != own.target && mount.target.starts_with(outer)) inner.push_back(mount.volume + ':' + mount.target.substr(outer.size()));
  std::ranges::sort(inner);
  for (const std::string& one : inner) places.unclear += '\n' + one;
  return places;
}

// The host of a container is random unless the service names it. Such a node has no data to lose.
void identify_node(const SeenProgram& program, StoreIdentity& store) {
  if (program.runs.product == nullptr || program.product().data.node_name.empty()) return;
  const Node* host = program.spec->find("hostname");
  StoreName node{.name = {}, .place = host != nullptr ? host->place : program.replicas.place};
  for (const std::string_view setting : program.product().data.node_name)
    if (const auto value = find_value(program, setting)) node = {with_variables(value->text, program), value->place};
  const bool has_fixed_host = program.set != nullptr && text_below(*program.set, {"kind"}) != "Deployment";
  if (node.name.find('@') == std::string::npos && (host != nullptr || has_fixed_host))
    node.name = (node.name.empty() ? std::string(program.product().data.usual_node) : node.name) + '@' + (host != nullptr ? host->text : program.name);
  if (node.name.find('$') != std::string::npos) node.terms = node.name;
  if (node.name.find('@') != std::string::npos)
    store.add(StorePart::node_name, node);
  else if (program.pods.empty())
    store.parts[StorePart::node_name].place = node.place;
}

}  // namespace

std::string plain_path(const std::string& path) {
  std::string plain = std::filesystem::path(path).lexically_normal().string();
  if (plain.size() > 1 && plain.ends_with('/')) plain.pop_back();
  return plain;
}

// Where the folder is the image's default, the mount stands for it. That is comparable only within one family of images.
void identify_folder(const SeenProgram& program, const WritableMount& mount, const ImportInputs& inputs, StoreIdentity& store) {
  const std::optional<ProductValue> setting = setting_of_folder(program, inputs);
  const std::string folder = setting ? with_variables(first_path_in(setting->text), program) : usual_folder_on(mount, program);
  const Image image = program.image();
  const std::string family = image.repository.find("bitnami") != std::string::npos ? "bitnami" : "official";
  WritableMount filled_in = mount;
  filled_in.sub_path = plain_path("./" + with_variables(mount.sub_path, program));
  const std::string as_written = fmt::format("{}\n{}\n{}\n{}", filled_in.sub_path, plain_path(mount.target), setting ? folder : "", family);
  const Place place = setting && mount.sub_path.empty() ? setting->place : mount.place;
  const auto [known, unclear] = further_places_of(program, mount, folder);
  const std::string further = known + unclear;
  if (folder.starts_with('/'))
    store.add(StorePart::folder, {path_below(filled_in, folder) + further, place, as_written + further, unclear});
  else
    store.add(StorePart::folder, {as_written + further, place, as_written + further, family + '/' + image.name + unclear});
  identify_node(program, store);
}

void identify_folder(const BrokerProperties& properties, StoreIdentity& store) {
  const std::optional<ProductValue> setting = folder_of_zeebe(properties);
  std::string folder = setting ? plain_path(setting->text) : "data";
  if (as_folder(folder).starts_with("data/")) folder.replace(0, 4, folders_of_camunda().front());
  for (const std::string& usual : folders_of_camunda())
    if (as_folder(folder).starts_with(usual)) folder = path_below({usual, MountKeeps::always, {}}, folder);
  store.add(StorePart::folder, {folder, setting ? setting->place : Place{}});
}

}  // namespace nines::scenarios
