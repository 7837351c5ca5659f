// The clusters of a batch: those that the operands name, and those in the folders that they name. Each is read once, with the files that it names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/load.hpp"
#include "sim/commands/sweep/unit.hpp"

namespace nines::scenarios {

// Whether the operands of `nines run` or `nines submit` are several, or a folder.
bool is_batch(const Arguments& arguments);

struct BatchFile {
  std::string path;  // Or a name of the library. It is unique in its batch.
  Exit exit = Exit::fine;
  Errors errors{};  // If there are any, the file is not answered, and the members below are empty.
  // The unit changes with the path and with each text, and with nothing else. So a journal holds it until one of the files changes.
  Unit unit{};
  // Names, and indices in BatchFiles::texts. The scenario comes first, then the files that it names.
  std::vector<std::pair<std::string, std::size_t>> parts{};
  // `path`, and the other manifests of its cluster.
  ClusterFiles cluster{{path}};
};

struct BatchFiles {
  std::string command;  // The line that repeats the batch.
  std::vector<BatchFile> files{};
  std::vector<std::string> skipped{};  // The paths of the other files in the folders.
  std::vector<std::string> texts{};    // Each once: many scenarios may name the same large trace.
  // The clusters that skipped files describe without a scenario, as Helm values do. Files that a scenario or
  // another of these files refers to are not among them. Only the gate and journals up to version 0.5.0 have any.
  std::vector<ClusterFiles> skipped_clusters{};
  // The gate needs the next two members, and journals do not store them.
  std::vector<std::string> manifests{};  // All files that may be joined with their neighbours.
  std::set<std::string> named{};         // The skipped files that another file refers to.
};

// Whether a file in a folder may be a scenario or a manifest, by its extension.
bool has_name_of_data(const std::string& path);

// The operands in their order. Manifests that describe one cluster together become one entry.
std::vector<ClusterFiles> joined_operands(const std::vector<std::string>& given);

// Logs the errors and warnings of each file.
BatchFiles read_batch_files(const Arguments& arguments);
// The same without any log, for `nines validate` and the gate.
BatchFiles find_batch_files(const Arguments& arguments);

std::vector<std::string> paths_of(const std::vector<ClusterFiles>& clusters);  // Each path once.

// Sentences on the skipped files: the clusters by name, and how many others there are.
std::vector<std::string> skipped_said(const BatchFiles& files);

// For the journal, and for other processes.
std::string bytes_of(const BatchFiles& files);
std::optional<BatchFiles> batch_files_in(std::string_view bytes);

}  // namespace nines::scenarios
