#include "scenarios/reader/import/products/mounts.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace nines::scenarios {
namespace {

// Whether a mount may be meant for data, by its path alone.
bool may_be_for_data(const WritableMount& mount) {
  const std::string path = lowered(mount.target);
  const auto has = [&](const char* part) { return path.find(part) != std::string::npos; };
  if (path.ends_with("data/")) return true;
  if (mount.keeps != MountKeeps::always) return has("/var/lib/") || has("/bitnami/");
  const auto others = {"/etc/",  "conf",      "cert",         "/tls/",        "/ssl/", "secret", "script",  "plugin",
                       "backup", "/var/log/", "/vault/logs/", "entrypoint",   ".sh/",  ".jar/",  ".json/",  ".yaml/",
                       ".yml/",  ".hcl/",     ".toml/",       ".properties/", ".pem/", ".sock/", ".cookie/"};
  return std::none_of(others.begin(), others.end(), has);
}

}  // namespace

std::string as_folder(const std::string& path) { return path.ends_with('/') ? path : path + '/'; }

std::vector<WritableMount> mounts_of_service(const Node& service) {
  std::vector<WritableMount> mounts;
  const auto add_tmpfs = [&](const Node& one) {
    mounts.push_back({as_folder(one.text.substr(0, one.text.find(':'))), MountKeeps::in_memory, one.place});
  };
  if (const Node* one = service.find("tmpfs"); one != nullptr && one->kind == Node::Kind::scalar) add_tmpfs(*one);
  for (const Node& one : items_below(service, {"tmpfs"})) add_tmpfs(one);
  for (const Node& volume : items_below(service, {"volumes"})) {
    if (volume.kind == Node::Kind::map) {
      const MountKeeps keeps = text_below(volume, {"type"}) == "tmpfs" ? MountKeeps::in_memory
                               : volume.find("source") == nullptr      ? MountKeeps::with_container
                                                                       : MountKeeps::always;
      if (text_below(volume, {"read_only"}) == "true") continue;
      mounts.push_back(
          {as_folder(text_below(volume, {"target"})), keeps, volume.place, text_below(volume, {"source"}), text_below(volume, {"volume", "subpath"})});
      continue;
    }
    // SOURCE:TARGET:MODE. The source may have colons: a drive of Windows, or a variable's message.
    const std::string& text = volume.text;
    const std::size_t colon = text.rfind(":/"), begin = colon == std::string::npos ? text.find(':') + 1 : colon + 1;
    const std::size_t end = std::min(text.find(':', begin), text.size());
    if (text.find("ro", end) != std::string::npos) continue;
    const std::string source = begin == 0 ? "" : text.substr(0, begin - 1);
    mounts.push_back({as_folder(text.substr(begin, end - begin)), begin == 0 ? MountKeeps::with_container : MountKeeps::always, volume.place, source});
  }
  return mounts;
}

std::vector<WritableMount> mounts_of_pod(const SeenProgram& program) {
  std::map<std::string, const Node*> volumes;
  for (const Node& volume : items_below(*program.spec, {"volumes"})) volumes[text_below(volume, {"name"})] = &volume;
  std::vector<WritableMount> mounts;
  for (const Node& mount : items_below(*program.container, {"volumeMounts"})) {
    const std::string name = text_below(mount, {"name"});
    const auto is = [volume = volumes[name]](const char* kind) { return volume != nullptr && volume->find(kind) != nullptr; };
    if (text_below(mount, {"readOnly"}) == "true" || is("configMap") || is("secret") || is("projected") || is("downwardAPI")) continue;
    const MountKeeps keeps = is("emptyDir") ? MountKeeps::with_container : MountKeeps::always;
    mounts.push_back({as_folder(text_below(mount, {"mountPath"})), keeps, mount.place, name, text_below(mount, {"subPath"}) + text_below(mount, {"subPathExpr"})});
  }
  return mounts;
}

const WritableMount* mount_of_folders(const std::vector<WritableMount>& mounts, const std::vector<std::string>& folders) {
  const WritableMount* found = nullptr;
  for (const std::string& folder : folders) {
    const WritableMount *around = nullptr, *inside = nullptr;
    for (const WritableMount& mount : mounts) {
      const bool is_kept = mount.keeps == MountKeeps::always;
      if (folder.starts_with(mount.target) || mount.target.starts_with('$')) {
        // An inner mount hides an outer one.
        if (around == nullptr || std::pair(mount.target.size(), is_kept) > std::pair(around->target.size(), around->keeps == MountKeeps::always))
          around = &mount;
      } else if (is_kept && mount.target.starts_with(folder) && may_be_for_data({mount.target.substr(folder.size()), mount.keeps, {}})) {
        inside = &mount;
      }
    }
    if (around != nullptr && around->keeps == MountKeeps::always) return around;
    if (inside != nullptr) return inside;
    if (found == nullptr) found = around;
  }
  return found;
}

// Among guesses, a name that says "data" wins, and then a mount that keeps it.
const WritableMount* guessed_mount(const std::vector<WritableMount>& mounts) {
  const auto rank = [](const WritableMount& one) { return std::pair(one.target.ends_with("data/"), one.keeps == MountKeeps::always); };
  const WritableMount* found = nullptr;
  for (const WritableMount& mount : mounts)
    if (may_be_for_data(mount) && (found == nullptr || rank(mount) > rank(*found))) found = &mount;
  return found;
}

}  // namespace nines::scenarios
