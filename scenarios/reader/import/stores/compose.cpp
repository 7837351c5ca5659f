// The volumes and folders of the host that the services of a Compose file find. Source: Docker docs, "Specify a project name".
#include <algorithm>
#include <filesystem>
#include <set>
#include <span>
#include <system_error>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/import/products/data_folder.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::filesystem::path folder_of_project(const Node& project) {
  std::error_code ignored;
  return std::filesystem::absolute(project.place.file, ignored).lexically_normal().parent_path();
}

// A copy of the file may be in any folder, so the alias is the name without that folder.
StoreName folder_of_host(std::string source, const Node& project, const Place& place) {
  for (const std::string_view current : {"${PWD}", "$PWD"})
    if (source.starts_with(current)) source.replace(0, current.size(), ".");
  if (!source.starts_with('.')) return {plain_path(source), place};
  return {plain_path((folder_of_project(project) / source).string()), place, "./" + plain_path(source)};
}

StoreName named_volume(const std::string& key, const Node& project, const Place& place) {
  if (const Node* volume = below(project, {"volumes", key.c_str()})) {
    for (const Node* name : {volume->find("name"), below(*volume, {"external", "name"})})
      if (name != nullptr) return {name->text, name->place};
    if (text_below(*volume, {"external"}) == "true") return {key, volume->place};
  }
  if (const Node* name = project.find("name")) return {name->text + '_' + key, name->place};
  std::string folder = lowered(folder_of_project(project).filename().string());
  std::erase_if(folder, [](char c) { return (c < 'a' || c > 'z') && !is_digit(c) && c != '-' && c != '_'; });
  return {folder + '_' + key, place, key};
}

// A driver's options may name a device or a server.
void identify_driver(const std::string& key, const Node& project, const Place& place, StoreIdentity& store) {
  const Node* volume = below(project, {"volumes", key.c_str()});
  if (volume != nullptr && volume->find("external") != nullptr) return;
  const Node* device = volume == nullptr ? nullptr : below(*volume, {"driver_opts", "device"});
  const std::string driver = volume == nullptr ? "" : text_below(*volume, {"driver"});
  store.add(StorePart::storage_class, (driver.empty() ? "local" : driver) + ' ' + (device == nullptr ? "" : plain_path(device->text)),
            device == nullptr ? place : device->place);
}

// `members` has the names of all services of the store. It is empty if there is only one.
void identify_one_service(const SeenProgram& service, const std::string& members, const ImportInputs& inputs, StoreIdentity& store) {
  // A member's volume holds its identity, so members cannot swap volumes. If services are renamed, it is not known which is which.
  const auto add_volume = [&](const StoreName& volume) {
    store.add(StorePart::volumes, volume);
    const std::string member = service.name + '\n';
    if (!members.empty())
      store.add(StorePart::bound_volume, {member + volume.name, volume.place, volume.alias.empty() ? "" : member + volume.alias, members});
  };
  identify_release(service, store);
  const WritableMount mount = mount_of_data(service, inputs);
  const Node *lenders = service.spec->find("volumes_from"), &project = *service.project;
  const std::string& source = mount.volume;
  if (mount.keeps != MountKeeps::always) {
    store.parts[StorePart::volumes].place = mount.place;
  } else if (source.empty()) {
    if (lenders != nullptr) store.add(StorePart::volumes, lenders->flow(), lenders->place);
  } else if (source.starts_with('.') || source.find_first_of("/\\$~") != std::string::npos) {
    add_volume(folder_of_host(source, project, mount.place));
  } else {
    add_volume(named_volume(source, project, mount.place));
    identify_driver(source, project, mount.place, store);
  }
  if (mount.keeps == MountKeeps::always && !source.empty()) identify_folder(service, mount, inputs, store);
}

}  // namespace

void identify_services(const Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment) {
  const auto identify = [&](const Brokers& services, StoreIdentity& store) {
    store.parts.try_emplace(StorePart::volumes);
    const std::span compared = std::span(services).first(std::min(services.size(), most_compared_members));
    std::set<std::string> names;
    for (const SeenProgram* service : compared) names.insert(service->name);
    const std::string members = names.size() > 1 ? fmt::format("{}", fmt::join(names, " ")) : "";
    for (const SeenProgram* service : compared) identify_one_service(*service, members, inputs, store);
  };
  identify(holders_of_data(brokers, programs), deployment.stores.brokers);
  identify_mode(brokers, deployment.stores.brokers);
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage != deployment.components.end() && storage->on) identify(programs_of_component(programs, *storage), deployment.stores.secondary);
}

}  // namespace nines::scenarios
