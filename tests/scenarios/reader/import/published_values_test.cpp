// Values files as Camunda publishes them with its charts (camunda/camunda-platform-helm). The expected figures were read from the files by hand.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/real/peer_data.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace published_values_test {

struct Expected {
  std::string file;
  std::string release;  // As the file tells it. The small files name no version: their keys are those of all charts up to 8.7, or of 8.8.
  int size;             // The numbers of brokers, partitions and replicas, which are equal in all of these files.
  std::int64_t disk_gib;
  double cpu;
};
const std::vector<Expected>& expected() {
  static const std::vector<Expected> all{{"8.5/values.yaml", "8.5", 3, 32, 0.96}, {"8.5/values-local.yaml", "8.7", 1, 10, 0.96},
                                         {"8.6/values.yaml", "8.6", 3, 32, 0.96}, {"8.6/values-local.yaml", "8.7", 1, 10, 0.96},
                                         {"8.7/values.yaml", "8.7", 3, 32, 0.96}, {"8.7/values-local.yaml", "8.7", 1, 10, 0.96},
                                         {"8.8/values.yaml", "8.8", 3, 32, 2},    {"8.8/values-local.yaml", "8.8", 1, 10, 2},
                                         {"8.9/values.yaml", "8.9", 3, 32, 2},    {"8.9/values-local.yaml", "8.9", 1, 10, 2}};
  return all;
}

void check(const Expected& row, const Imported& imported, const std::string& release) {
  ASSERT_EQ(imported.errors, "") << row.file;
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "zeebe-" + release) << row.file;
  EXPECT_EQ(cluster.brokers, row.size) << row.file;
  EXPECT_EQ(cluster.partitions, row.size) << row.file;
  EXPECT_EQ(cluster.replication, row.size) << row.file;
  EXPECT_EQ(imported.scenario.topology.pools.at(0).disk.size_bytes, row.disk_gib << 30) << row.file;
  EXPECT_DOUBLE_EQ(cluster.cpu_limit, row.cpu) << row.file;
  EXPECT_EQ(imported.scenario.catalogs.prices, "aws") << row.file;  // Assumed: no file names a cloud.
  EXPECT_EQ(imported.warnings.find("has no key"), std::string::npos) << row.file << ": " << imported.warnings;
}

TEST(PublishedValues, AreImportedAsTheyAre) {
  const auto folder = real::peer_data("helm");
  if (!folder) GTEST_SKIP() << "NINES_PEER_DATA names no folder with helm/VERSION/values.yaml";
  for (const auto& row : expected()) {
    if (!std::filesystem::exists(*folder / row.file)) continue;
    const std::string text = text_of(*folder / row.file), own = row.file.substr(0, row.file.find('/'));
    check(row, import_helm({text}), row.release);
    check(row, import_helm({text}, {.chart_version = own}), own);
  }
  for (const auto& entry : std::filesystem::recursive_directory_iterator(*folder))
    if (entry.is_regular_file()) {
      const std::string file = std::filesystem::relative(entry.path(), *folder).generic_string();
      EXPECT_TRUE(std::any_of(expected().begin(), expected().end(), [&](const Expected& row) { return row.file == file; })) << file << " has no expected figures";
    }
}

}  // namespace published_values_test
}  // namespace nines::scenarios
