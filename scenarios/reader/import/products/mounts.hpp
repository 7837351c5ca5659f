// The mounts of a Compose service or of a pod, and which of them holds a folder.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// The next container after `docker compose down` does not get an anonymous volume (Docker docs, "docker compose down").
enum class MountKeeps : std::uint8_t { always, with_container, in_memory };
struct WritableMount {
  std::string target;  // It ends in '/'.
  MountKeeps keeps;
  Place place;
  std::string volume{};    // Its name in a pod, or the source of a service's mount.
  std::string sub_path{};  // The folder of the volume that is mounted.
};

std::string as_folder(const std::string& path);  // It ends in '/'.

// The mounts that the program can write to.
std::vector<WritableMount> mounts_of_service(const Node& service);
std::vector<WritableMount> mounts_of_pod(const SeenProgram& program);

// The mount that holds one of these folders; null if the data is in the container.
const WritableMount* mount_of_folders(const std::vector<WritableMount>& mounts, const std::vector<std::string>& folders);
// The mount that is most likely meant for data, by its path alone; may be null.
const WritableMount* guessed_mount(const std::vector<WritableMount>& mounts);

}  // namespace nines::scenarios
