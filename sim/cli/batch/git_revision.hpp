// Reads files as they are at a revision of a git repository. It runs the program `git`, without a shell, and changes nothing.
#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

// All paths are those of the working tree: absolute, or relative to the current folder.
class GitRevision {
 public:
  // Finds the repository of `file`, and the commit that `revision` names in it.
  static Result<GitRevision> open(const std::string& revision, const std::string& file);

  bool is_inside(const std::string& path) const;  // Whether the path is below the top of the repository.
  bool is_ignored(const std::string& path) const;

  // The text of the file, or nothing if the revision lacks it. As read_text() does, it cuts a longer text to `limit` + 1 bytes.
  Result<std::optional<std::string>> read(const std::string& path, std::size_t limit) const;

  // The names in a folder. That of a folder ends with '/'. Empty if the revision lacks it.
  std::vector<std::string> list(const std::string& folder) const;

  // The path that the file had at the revision, if git finds that it was renamed since.
  std::optional<std::string> earlier_path(const std::string& path) const;

  // The files at or below `path` that were added, changed or deleted since, relative to the current folder.
  Result<std::vector<std::string>> changed_paths(const std::string& path) const;

 private:
  GitRevision() = default;
  std::string path_in_repository(const std::string& path) const;

  std::filesystem::path top_;
  std::string commit_;
};

}  // namespace nines::scenarios
