// Which files below the operands differ from those of --base, or from those of the first of two folders.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/batch/git_revision.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// All paths are those of today's files, relative to the current folder.
class FleetChanges {
 public:
  static Result<FleetChanges> of(const Arguments& arguments);
  static std::string usual_path(const std::string& path);

  const std::vector<std::string>& operands() const { return operands_; }  // Those that exist today.
  const std::set<std::string>& paths() const { return paths_; }           // Added, changed or deleted.

  std::string path_in_old_folder(const std::string& path) const;  // Only for two folders.
  // A side's text of a changed file. Nothing if that side lacks the file or cannot read all of it.
  std::optional<std::string> earlier_text(const std::string& path) const;
  static std::optional<std::string> todays_text(const std::string& path);
  std::string todays_path(const std::string& earlier) const;
  bool existed(const std::string& path) const;
  bool is_ignored(const std::string& path) const;  // Whether git leaves out this file of today.
  bool is_hidden(const std::string& path) const;   // Whether the search for clusters leaves it out.
  // These files and all that they referred to, if they described a cluster. Otherwise it is empty.
  std::vector<std::string> earlier_cluster(const ClusterFiles& files) const;
  std::optional<Inputs> earlier_outline(const ClusterFiles& files) const;  // See outlined_inputs().

 private:
  Source::Loaded load_earlier(const ClusterFiles& files) const;
  Result<std::string> read_earlier(const std::string& path, std::size_t limit) const;
  Result<void> compare_folders();

  std::optional<GitRevision> git_;
  std::string old_folder_;
  std::vector<std::string> operands_;
  std::set<std::string> paths_;
  mutable std::map<std::string, std::vector<std::string>> earlier_names_;  // Git's answers, by directory.
};

std::vector<std::string> files_of(const Inputs& inputs);  // The scenario, and all files that it refers to.

}  // namespace nines::scenarios
