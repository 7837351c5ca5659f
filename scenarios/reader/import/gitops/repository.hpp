// The files that the files of an import refer to. Only those inside the user's repository are read, from the disk or from a revision of git.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/import/documents.hpp"

namespace nines::scenarios {

using ListFolder = std::function<std::vector<std::string>(const std::string& folder)>;  // The names in it. That of a folder ends with '/'.

struct FileAccess {
  std::function<Result<std::string>(const std::string&, std::size_t)> read;  // As read_text().
  ListFolder list{};
  std::string scenario_folder{};
};
FileAccess access_to_disk();

enum class PathFrom : std::uint8_t {
  file,     // From the folder of the file that has the reference.
  top,      // From the top of the repository.
  package,  // From the top of a chart in a registry. Such a file cannot be read.
};

struct Reference {
  std::string path;
  Place place;
  PathFrom from = PathFrom::file;
  bool is_optional = false;

  Reference operator/(const std::string& name) const;  // A file in this folder.
};

struct Lookup {
  const SourceFile* file = nullptr;
  std::string obstacle{};  // Why the reference is not followed. Empty without a file: there is no such file.

  std::string reason() const { return obstacle.empty() ? "the repository has no such file" : obstacle; }
};

class Repository {
 public:
  // Both must outlive the repository. Without `access`, references lead only to the given files.
  explicit Repository(std::span<const SourceFile> given, const FileAccess* access = nullptr);
  Repository(const Repository&) = delete;
  Repository& operator=(const Repository&) = delete;

  Lookup find(const Reference& reference);
  std::optional<SourceFile> peek(const Reference& reference);  // For a search: the file does not become part of the import.
  std::vector<std::string> names_in(const Reference& folder);  // Sorted.
  std::span<const SourceFile> given() const { return given_; }
  const SourceFile& file_of(const Place& place) const;  // Its text is empty if the file is unknown.

  // A given file that a reference leads to counts only there. `begin` names the given file whose references are followed next.
  void begin(const SourceFile& file) { current_ = &file; }
  void mark_as_named(const SourceFile& file);
  bool is_named(const SourceFile& file) const { return named_.contains(&file); }
  bool is_free(const SourceFile& file) const { return &file != current_ && !is_named(file); }
  std::set<const SourceFile*>& named() { return named_; }

  std::vector<SourceFile> followed() const;         // The files that were read and not given.
  const Errors& excess() const { return excess_; }  // Not empty once the references exceed a limit. No file is found after that.
  Errors& warnings() { return warnings_; }
  AliasBudget* aliases() { return aliases_; }
  void share(AliasBudget& aliases) { aliases_ = &aliases; }

 private:
  struct Top {
    std::filesystem::path folder;
    bool is_of_git = false;
  };
  Top top_above(const std::filesystem::path& folder) const;
  const Top& top_of(const std::filesystem::path& folder) const;
  std::filesystem::path resolved(const std::filesystem::path& path) const;
  std::vector<std::string> candidates(const Reference& reference) const;
  std::string obstacle_of(const std::string& name, const Reference& reference) const;
  Lookup load(const std::string& name, const Reference& reference);

  std::span<const SourceFile> given_;
  const FileAccess* access_;
  std::filesystem::path here_;
  std::vector<Top> tops_;
  std::map<std::filesystem::path, const SourceFile*> known_;  // By their resolved paths. Null: there is no such file.
  std::map<std::string, SourceFile> read_;
  std::set<const SourceFile*> named_;
  const SourceFile* current_ = nullptr;
  ImportSize size_;
  int lookups_ = 0;
  Errors excess_, warnings_;
  AliasBudget own_aliases_;
  AliasBudget* aliases_ = &own_aliases_;
};

}  // namespace nines::scenarios
