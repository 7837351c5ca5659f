#include "sim/cli/batch/fleet_outlines.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

std::optional<Inputs> todays_outline(const ClusterFiles& files) {
  const std::string& path = files.first();
  Inputs inputs{.scenario = {path, FleetChanges::todays_text(path).value_or("")}, .folder = std::filesystem::path(path).parent_path().string()};
  if (!is_deployment_file(inputs.scenario, embedded_catalogs())) return std::nullopt;
  const auto whole = with_basis(std::move(inputs), {}, embedded_catalogs(), {}, files.others());
  return whole ? std::nullopt : outlined_inputs(whole.error());
}

class OutlineFinder {
 public:
  OutlineFinder(const FleetChanges& changes, std::set<std::string> taken) : changes_(changes), taken_(std::move(taken)) {}

  bool is_taken(const std::string& path) const { return taken_.contains(path); }

  // A manifest without a reference to the cluster is judged like any other file.
  void add(ClusterFiles files) {
    std::erase_if(files.paths, [&](const std::string& path) { return std::ranges::count(files.unassigned, path) > 0; });
    if (is_taken(files.first()) || !changes_.existed(files.first())) return;
    std::optional<Inputs> now = todays_outline(files);
    if (!now) return;
    std::erase_if(files.paths, [&](const std::string& path) { return !changes_.existed(path); });
    std::optional<Inputs> before = changes_.earlier_outline(files);
    if (!before) return;
    for (const SourceFile& file : now->basis->files) {
      const std::string path = FleetChanges::usual_path(file.name);
      taken_.insert(path);
      // A file that another one names is no cluster of its own.
      std::erase_if(all_, [&](const OutlinedCluster& one) { return one.now.scenario.name == path; });
    }
    all_.push_back({std::move(*before), std::move(*now)});
  }

  std::vector<OutlinedCluster> take() { return std::move(all_); }

 private:
  const FleetChanges& changes_;
  std::set<std::string> taken_;
  std::vector<OutlinedCluster> all_;
};

}  // namespace

std::vector<OutlinedCluster> outlined_clusters(const BatchFiles& found, const FleetChanges& changes, std::set<std::string> taken) {
  const ReadWatch unwatched([](const std::string&) {});
  OutlineFinder finder(changes, std::move(taken));
  std::vector<SourceFile> manifests;
  // The other files come first, because a kustomization may name manifests.
  for (const std::string& skipped : found.skipped) {
    const std::string path = FleetChanges::usual_path(skipped);
    if (!has_name_of_data(path) || found.named.contains(skipped) || changes.is_ignored(path)) continue;
    if (std::ranges::count(found.manifests, skipped) > 0)
      manifests.push_back({path, FleetChanges::todays_text(path).value_or("")});
    else
      finder.add({{path}});
  }
  std::erase_if(manifests, [&](const SourceFile& file) { return finder.is_taken(file.name); });
  for (ClusterFiles& files : clusters_among(manifests, embedded_catalogs())) finder.add(std::move(files));
  // Brokers without a vote are the servers of no joined cluster.
  for (const SourceFile& file : manifests) finder.add({{file.name}});
  return finder.take();
}

}  // namespace nines::scenarios
