#include "sim/cli/batch/fleet_moves.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/files.hpp"

namespace nines::scenarios {
namespace {

struct MovedFile {
  std::string path;
  std::optional<std::string> before, after;
};

using ResourceTexts = std::multimap<std::string, std::string>;  // Their texts, by kind, namespace and name.

// Nothing if the file has anything but named resources of Kubernetes.
std::optional<ResourceTexts> resources_in(const std::string& path, const std::optional<std::string>& text) {
  ResourceTexts all;
  if (!text || has_no_values({path, *text})) return all;
  const auto documents = read_documents({path, *text});
  if (!documents) return std::nullopt;
  for (const Node& one : *documents) {
    const std::string kind = text_below(one, {"kind"}), name = text_below(one, {"metadata", "name"});
    if (kind.empty() || name.empty() || kind == "Scenario") return std::nullopt;
    all.emplace(fmt::format("{} {} {}", kind, text_below(one, {"metadata", "namespace"}), name), one.written());
  }
  return all;
}

// Files belong together if a resource of one was or is in the other.
struct FileGroup {
  std::set<std::string> paths;
  ResourceTexts before, after;

  bool shares_resource_with(const FileGroup& other) const {
    const auto is_there = [&](const auto& one) { return other.before.contains(one.first) || other.after.contains(one.first); };
    return std::ranges::any_of(before, is_there) || std::ranges::any_of(after, is_there);
  }

  // Files with a resource of the same name may describe different clusters.
  bool has_only_moved() const {
    const auto is_repeated = [&](const auto& one) { return after.count(one.first) > 1; };
    return paths.size() > 1 && before == after && std::ranges::none_of(after, is_repeated);
  }
};

// Another folder may be another environment, so a resource that goes there is removed from this one.
std::set<std::string> regrouped_among(const std::vector<MovedFile>& files) {
  std::map<std::filesystem::path, std::vector<FileGroup>> by_folder;
  for (const MovedFile& file : files) {
    auto before = resources_in(file.path, file.before), after = resources_in(file.path, file.after);
    if (!before || !after) continue;
    FileGroup own{{file.path}, std::move(*before), std::move(*after)};
    std::vector<FileGroup>& groups = by_folder[std::filesystem::path(file.path).parent_path()];
    const auto linked = std::partition(groups.begin(), groups.end(), [&](const FileGroup& other) { return !own.shares_resource_with(other); });
    for (auto other = linked; other != groups.end(); ++other) {
      own.paths.merge(other->paths);
      own.before.merge(other->before);
      own.after.merge(other->after);
    }
    groups.erase(linked, groups.end());
    groups.push_back(std::move(own));
  }
  std::set<std::string> regrouped;
  for (auto& [folder, groups] : by_folder)
    for (FileGroup& group : groups)
      if (group.has_only_moved()) regrouped.merge(group.paths);
  return regrouped;
}

// Pairs a removed file with an added one if no other file has their mark.
void add_renames(const std::function<std::string(const MovedFile&)>& mark_of, std::vector<MovedFile>& files, FleetMoves& moves) {
  std::map<std::string, std::pair<std::vector<std::string>, std::vector<std::string>>> by_mark;
  for (const MovedFile& file : files) {
    if (!file.after) by_mark[mark_of(file)].first.push_back(file.path);
    if (!file.before) by_mark[mark_of(file)].second.push_back(file.path);
  }
  std::set<std::string> paired;
  for (const auto& [mark, sides] : by_mark) {
    const auto& [removed, added] = sides;
    if (removed.size() != 1 || added.size() != 1) continue;
    moves.renamed.emplace(added.front(), removed.front());
    paired.insert({added.front(), removed.front()});
  }
  std::erase_if(files, [&](const MovedFile& file) { return paired.contains(file.path); });
}

}  // namespace

FleetMoves moves_among(const std::set<std::string>& paths, const FleetChanges& changes) {
  std::vector<MovedFile> files;
  for (const std::string& path : paths) {
    if (is_documentation(path)) continue;
    MovedFile file{path, changes.earlier_text(path), FleetChanges::todays_text(path)};
    std::error_code ignored;
    const bool is_read = file.before.has_value() == changes.existed(path) && file.after.has_value() == std::filesystem::exists(path, ignored);
    if (is_read && (file.before || file.after)) files.push_back(std::move(file));
  }
  FleetMoves moves;
  add_renames([](const MovedFile& file) { return file.before.value_or(file.after.value_or("")); }, files, moves);
  moves.regrouped = regrouped_among(files);
  std::erase_if(files, [&](const MovedFile& file) { return moves.regrouped.contains(file.path); });
  add_renames([](const MovedFile& file) { return std::filesystem::path(file.path).filename().string(); }, files, moves);
  return moves;
}

bool is_documentation(const std::string& path) {
  static const std::set<std::string> endings{".md",  ".markdown", ".adoc", ".rst", ".pdf",  ".png",
                                             ".jpg", ".jpeg",     ".gif",  ".svg", ".webp", ".drawio"};
  static const std::set<std::string> names{"readme", "readme.txt", "license", "license.txt", "notice",    "changelog",     "codeowners",
                                           "owners", ".gitkeep",   ".keep",   ".gitignore",  ".ds_store", ".editorconfig", ".gitattributes"};
  const std::filesystem::path name = lowered(std::filesystem::path(path).filename().string());
  return endings.contains(name.extension().string()) || names.contains(name.string());
}

}  // namespace nines::scenarios
