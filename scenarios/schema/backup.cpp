// The size of a backup, the time that a restore takes, and the conditions of continuous backups.
#include "scenarios/schema/backup.hpp"

#include <algorithm>

#include "scenarios/schema/product_rules.hpp"
#include "scenarios/schema/writes.hpp"

namespace nines::scenarios {
namespace {

Law taking(double seconds, double seconds_per_gib, double bytes) {
  return Law::fixed(from_seconds(seconds + seconds_per_gib * bytes / static_cast<double>(std::int64_t{1} << 30)));
}

}  // namespace

double backup_bytes(const Scenario& scenario, const Cluster& cluster) {
  const double state = static_cast<double>(cluster.state_bytes) * cluster.partitions;
  const Backup* backup = scenario.operations && scenario.operations->backup ? &*scenario.operations->backup : nullptr;
  if (backup != nullptr && backup->bytes) return static_cast<double>(*backup->bytes);
  if (scenario.costs.backups && scenario.costs.backups->bytes && scenario.clusters.size() == 1)
    return static_cast<double>(*scenario.costs.backups->bytes);
  const double log_s = backup != nullptr && backup->continuous ? seconds(backup->every) : uncompacted_log_s(cluster);
  const double retained_s = product_of(cluster).backup == BackupContent::retained_log ? seconds(cluster.footprint.retention) : 0;
  return state + std::max(log_s, retained_s) * log_bytes_per_s(cluster.load);
}

double replayed_bytes(const Scenario& scenario, const Cluster& cluster) {
  return product_of(cluster).backup == BackupContent::retained_log ? 0 : backup_bytes(scenario, cluster);
}

std::vector<std::string> obstacles_to_backups(const Scenario& scenario, const Cluster& cluster) {
  if (!scenario.operations || !scenario.operations->backup || !scenario.operations->backup->continuous) return {};
  std::vector<std::string> sentences;
  if (const Product& product = product_of(cluster); !product.has_continuous_backups)
    sentences.push_back(product.counts_instances() ? "Continuous backups need Camunda 8.9 or later, not " + cluster.profile_name
                                                   : product.words.name + " has no continuous backups");
  for (const Component& component : cluster.components)
    if (component.spec.name == "secondaryStorage" && (component.kind == "elasticsearch" || component.kind == "opensearch"))
      sentences.push_back("Continuous backups do not work with " + component.kind + "; they need a relational secondary storage, or none");
  return sentences;
}

void warn_of_continuous_backups(const Scenario& scenario, Context& context) {
  for (const Cluster& cluster : scenario.clusters)
    for (const std::string& sentence : obstacles_to_backups(scenario, cluster))
      context.warning(scenario.place_of("operations.backup.continuous"), scenario.clusters.size() > 1 ? cluster.name + ": " + sentence : sentence);
}

// Both formulas are straight lines through five measured backups of three brokers with three partitions: Zeebe chaos days, 2026-03-19.
Law download_of(const Backup& backup, double bytes) { return backup.download ? *backup.download : taking(27, 10.2, bytes); }
Law start_of(const Backup& backup, double bytes) { return backup.start ? *backup.start : taking(172, 50.3, bytes); }

}  // namespace nines::scenarios
