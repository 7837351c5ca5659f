#include "sim/cli/batch/fleet_pairs.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "scenarios/reader/text/files.hpp"
#include "sim/cli/batch/batch_files.hpp"

namespace nines::scenarios {

std::vector<ClusterFiles> earlier_clusters(const FleetChanges& changes, const std::set<std::string>& changed, const std::set<std::string>& loose,
                                           const std::set<std::string>& named) {
  const ReadWatch unwatched([](const std::string&) {});
  std::vector<SourceFile> files;
  for (const std::string& path : loose)
    if (!changed.contains(path)) files.push_back({path, FleetChanges::todays_text(path).value_or("")});
  for (const std::string& path : changed) {
    if (named.contains(path) || !has_name_of_data(path) || changes.is_hidden(path)) continue;
    SourceFile file{path, changes.earlier_text(path).value_or("")};
    if (has_manifests(file, embedded_catalogs())) files.push_back(std::move(file));
  }
  return clusters_among(std::move(files), embedded_catalogs());
}

std::vector<std::optional<std::size_t>> pair_clusters(const std::vector<ClusterFiles>& earlier, const std::vector<ClusterFiles>& today,
                                                      const std::map<std::string, std::string>& renamed) {
  const auto keeps_file = [&](const ClusterFiles& before, const ClusterFiles& now) {
    return std::ranges::any_of(now.with_servers(), [&](const std::string& path) {
      const auto moved = renamed.find(path);
      return std::ranges::count(before.with_servers(), moved == renamed.end() ? path : moved->second) > 0;
    });
  };
  const auto keeps_servers = [](const ClusterFiles& before, const ClusterFiles& now) {
    return std::ranges::includes(now.servers, before.servers) &&
           std::filesystem::path(before.first()).parent_path() == std::filesystem::path(now.first()).parent_path();
  };
  std::vector<std::optional<std::size_t>> pairs(today.size());
  std::vector<bool> is_paired(earlier.size());
  const auto pair_if = [&](const auto& is_same) {
    for (std::size_t now = 0; now < today.size(); ++now) {
      std::vector<std::size_t> candidates;
      for (std::size_t before = 0; before < earlier.size() && !pairs[now]; ++before)
        if (!is_paired[before] && is_same(earlier[before], today[now])) candidates.push_back(before);
      if (candidates.size() != 1) continue;
      pairs[now] = candidates.front();
      is_paired[candidates.front()] = true;
    }
  };
  pair_if([&](const ClusterFiles& before, const ClusterFiles& now) { return keeps_file(before, now) && before.servers == now.servers; });
  pair_if(keeps_file);
  pair_if(keeps_servers);
  return pairs;
}

}  // namespace nines::scenarios
