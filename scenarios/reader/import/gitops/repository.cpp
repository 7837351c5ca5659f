#include "scenarios/reader/import/gitops/repository.hpp"

#include <algorithm>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/files.hpp"

namespace nines::scenarios {
namespace {

using FilePath = std::filesystem::path;

constexpr int most_lookups = 2000;
constexpr std::size_t most_searched_bytes = std::size_t{1} << 20, longest_reference = 1000;

bool lies_in(const FilePath& path, const FilePath& folder) {
  const FilePath rest = path.lexically_relative(folder);
  return !rest.empty() && *rest.begin() != ".." && std::find(rest.begin(), rest.end(), ".git") == rest.end();
}

FilePath folder_of_file(const std::string& file) { return FilePath(file).parent_path(); }

std::string obstacle_in_path(const Reference& reference) {
  const std::string& path = reference.path;
  const auto has = [&](const char* part) { return path.find(part) != std::string::npos; };
  if (has("://") || has("::") || has("?ref=") || path.starts_with("git@") || path.starts_with("github.com/")) return "nines does not follow a URL";
  if (has("{{") || has("$")) return "the path is a template";
  if (path.starts_with('/')) return "nines does not follow an absolute path";
  if (reference.from == PathFrom::package) return "the tool looks for it inside the packaged chart, not in this repository";
  const auto is_control = [](unsigned char c) { return c < 0x20; };
  if (path.size() > longest_reference || std::any_of(path.begin(), path.end(), is_control)) return "this is not the path of a file";
  return {};
}

}  // namespace

FileAccess access_to_disk() {
  const auto list = [](const std::string& folder) {
    std::vector<std::string> names;
    std::error_code error, ignored;
    for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
      names.push_back(at->path().filename().string() + (!at->is_symlink(ignored) && at->is_directory(ignored) ? "/" : ""));
    return names;
  };
  return {read_text, list};
}

Reference Reference::operator/(const std::string& name) const { return {(FilePath(path) / name).string(), place, from, is_optional}; }

Repository::Repository(std::span<const SourceFile> given, const FileAccess* access) : given_(given), access_(access) {
  std::error_code ignored;
  here_ = access_ == nullptr ? FilePath("/") : std::filesystem::current_path(ignored);
  for (const SourceFile& file : given_) {
    known_[resolved(file.name)] = &file;
    tops_.push_back(top_above(resolved(folder_of_file(file.name))));
  }
  if (tops_.empty()) tops_.push_back({here_});
}

FilePath Repository::resolved(const FilePath& path) const {
  std::error_code error;
  FilePath whole = access_ == nullptr ? FilePath() : std::filesystem::weakly_canonical(here_ / path, error);
  if (whole.empty()) whole = (here_ / path).lexically_normal();
  return whole.has_filename() ? whole : whole.parent_path();
}

// Without git, the top is the first of these that contains the file: the current folder, the scenario's folder, the file's folder.
Repository::Top Repository::top_above(const FilePath& folder) const {
  if (access_ == nullptr) return {here_};
  std::error_code ignored;
  for (FilePath at = folder; at.has_relative_path(); at = at.parent_path())
    if (std::filesystem::exists(at / ".git", ignored)) return {at, true};
  for (const FilePath& top : {here_, resolved(access_->scenario_folder)})
    if (top.has_relative_path() && lies_in(folder, top)) return {top};
  return {folder};
}

const Repository::Top& Repository::top_of(const FilePath& folder) const {
  const Top* widest = nullptr;
  for (const Top& top : tops_)
    if (lies_in(folder, top.folder) && (widest == nullptr || (!top.is_of_git && lies_in(widest->folder, top.folder)))) widest = &top;
  return widest == nullptr ? tops_.front() : *widest;
}

// A path from the top is also tried from the folders above the referring file: the files may be a copy of a part of the repository.
std::vector<std::string> Repository::candidates(const Reference& reference) const {
  const FilePath own = folder_of_file(reference.place.file);
  const auto name_of_path = [](const FilePath& path) { return path.empty() || path == "-" ? "./" + path.string() : path.string(); };
  if (reference.from != PathFrom::top) return {name_of_path((own / reference.path).lexically_normal())};
  const Top& top = top_of(resolved(own));
  std::vector<std::string> names;
  const auto add = [&](const FilePath& folder) {
    const FilePath path = (folder / reference.path).lexically_normal();
    names.push_back(name_of_path(own.is_absolute() ? path : path.lexically_proximate(here_)));
  };
  if (top.is_of_git) add(top.folder);
  if (top.is_of_git && reference.is_optional) return names;
  for (FilePath at = resolved(own); at != top.folder && lies_in(at, top.folder); at = at.parent_path()) add(at);
  if (!top.is_of_git) add(top.folder);
  return names;
}

std::string Repository::obstacle_of(const std::string& name, const Reference& reference) const {
  const Top& top = top_of(resolved(folder_of_file(reference.place.file)));
  if (!lies_in(resolved(name), top.folder))
    return top.is_of_git
               ? "the path leads out of the repository"
               : fmt::format("the path leads out of the folder '{}', and there is no git repository; run nines in a folder that has all files",
                             basename_of(top.folder.string()));
  std::error_code ignored;
  return access_ != nullptr && std::filesystem::is_other(name, ignored) ? "it is not a regular file" : "";
}

Lookup Repository::load(const std::string& name, const Reference& reference) {
  const FilePath identity = resolved(name);
  if (const auto known = known_.find(identity); known != known_.end()) return {known->second};
  if (std::string obstacle = obstacle_of(name, reference); !obstacle.empty()) return {nullptr, std::move(obstacle)};
  if (access_ == nullptr) return {};
  auto text = access_->read(name, most_import_bytes);
  std::error_code ignored;
  if (!text && std::filesystem::is_regular_file(name, ignored) && !read_text(name, 0)) return {nullptr, "the file cannot be opened"};
  if (text && text->size() > most_import_bytes) return {nullptr, "the file has more than 16 MiB"};
  return {known_[identity] = text ? &(read_[name] = {name, as_utf8(std::move(*text))}) : nullptr};
}

Lookup Repository::find(const Reference& reference) {
  if (excess_.empty() && ++lookups_ > most_lookups)
    excess_.push_back({reference.place, "the files have more than 2,000 references; import the rendered manifests instead"});
  if (!excess_.empty()) return {nullptr, "there are too many files"};
  if (std::string obstacle = obstacle_in_path(reference); !obstacle.empty()) return {nullptr, std::move(obstacle)};
  const std::vector<std::string> names = candidates(reference);
  Lookup found;
  for (const std::string& name : names) {
    found = load(name, reference);
    if (found.file == nullptr && found.obstacle.empty()) continue;
    if (found.file != nullptr && name != names.front() && top_of(resolved(name)).is_of_git)
      warnings_.push_back(
          {reference.place,
           fmt::format("this path is relative to the root of a repository, but this repository has no such file. nines reads {} instead",
                       shown_name(found.file->name, 200))});
    break;
  }
  if (found.file == nullptr) return found;
  if (const auto added = size_.add(*found.file); !added) excess_.push_back({reference.place, added.error().front().what});
  mark_as_named(*found.file);
  return found;
}

std::optional<SourceFile> Repository::peek(const Reference& reference) {
  if (access_ == nullptr || !obstacle_in_path(reference).empty()) return std::nullopt;
  for (const std::string& name : candidates(reference)) {
    if (!obstacle_of(name, reference).empty()) continue;
    const ReadWatch no_input({});
    if (auto text = access_->read(name, most_searched_bytes); text && text->size() <= most_searched_bytes)
      return SourceFile{name, as_utf8(std::move(*text))};
  }
  return std::nullopt;
}

std::vector<std::string> Repository::names_in(const Reference& folder) {
  if (access_ == nullptr || !access_->list || !obstacle_in_path(folder).empty() || ++lookups_ > most_lookups) return {};
  for (const std::string& name : candidates(folder)) {
    std::vector<std::string> names = obstacle_of(name, folder).empty() ? access_->list(name) : std::vector<std::string>();
    std::sort(names.begin(), names.end());
    if (!names.empty()) return names;
  }
  return {};
}

const SourceFile& Repository::file_of(const Place& place) const {
  static const SourceFile none;
  if (const auto read = read_.find(place.file); read != read_.end()) return read->second;
  const auto file = std::find_if(given_.begin(), given_.end(), [&](const SourceFile& one) { return one.name == place.file; });
  return file == given_.end() ? none : *file;
}

void Repository::mark_as_named(const SourceFile& file) {
  const FilePath identity = resolved(file.name);
  if (current_ != nullptr && resolved(current_->name) == identity) return;
  for (const SourceFile& one : given_)  // A file may be given twice.
    if (&one == &file || (basename_of(one.name) == basename_of(file.name) && resolved(one.name) == identity)) named_.insert(&one);
}

std::vector<SourceFile> Repository::followed() const {
  std::vector<SourceFile> files;
  files.reserve(read_.size());
  for (const auto& [name, file] : read_) files.push_back(file);
  return files;
}

}  // namespace nines::scenarios
