// `nines import helm`: reads Helm values files, merges them with the defaults of Camunda's chart, and returns the deployment.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct FileAccess;
struct Followed;
struct KnownNodes;
struct Lists;

// Command-line options for facts that the files do not contain. If an option is missing, the import assumes a value and says so in the scenario.
struct ImportSettings {
  std::string chart_version{};              // "8.9"
  std::optional<int> zones{};               // The number of zones in each region.
  std::optional<int> nodes{};               // The total number of nodes for brokers.
  std::string machine{};                    // "m6i.xlarge"
  std::vector<std::string> regions{};       // Names of the regions.
  std::string exact_chart{};                // --chart-version as it was written, such as "14.7.0".
  const KnownNodes* known_nodes = nullptr;  // From eksctl or a list of nodes; null: nodes are assumed.
  const Lists* resources = nullptr;         // Kubernetes resources next to Helm values; may be null.
  const FileAccess* access = nullptr;       // Reads the files that those of Argo CD, Flux and the like refer to; null: none is read.
  std::string profile{};                    // "kafka-4" asks for Kafka's data partitions. Empty: the profile follows from the files.
};
inline constexpr int most_zones_of_a_region = 26;

// The versions of the charts in the catalogue: "8.5", "8.6", ...
std::vector<std::string> chart_versions(const Catalogs& catalogs);
inline constexpr std::size_t longest_place_name = 48;  // A scenario writes REGION/ZONE, and its names have at most 100 bytes.
bool is_place_name(std::string_view name);             // Whether a region or zone of a scenario may have this name.

// Later files override earlier ones, as in Helm.
Result<Deployment> read_helm(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs);
// The same for some of the files whose references were followed.
Result<Deployment> read_followed_values(const std::vector<const SourceFile*>& files, const Followed& followed, const ImportSettings& settings,
                                        const Catalogs& catalogs);

// The part of read_outline() for such files: only their merged values.
Result<Deployment> outline_of_values(const std::vector<const SourceFile*>& files, const Followed& followed, const Catalogs& catalogs);

// Chooses the price catalogue that knows the machine type, and the disk type. Both imports use it.
void choose_catalogs(const Catalogs& catalogs, Deployment& deployment, const std::string& storage_class, const std::string& storage_how);

}  // namespace nines::scenarios
