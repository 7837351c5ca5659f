#include "scenarios/api/nines.hpp"

#include <filesystem>
#include <fstream>

#include <gmock/gmock.h>
#include <unistd.h>

namespace nines::api {
namespace from_files_test {

TEST(ApiFrom, OpensAScenarioOnHelmValuesAndImportsAgainForOtherOptions) {
  const auto folder = std::filesystem::temp_directory_path() / ("nines-from-" + std::to_string(::getpid()));
  std::filesystem::create_directories(folder);
  std::ofstream(folder / "values.yaml") << "orchestration: {clusterSize: 3}\n";
  std::ofstream(folder / "prod.yaml") << "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\nload: 20/s\n";
  const auto design = open((folder / "prod.yaml").string()), alone = open((folder / "values.yaml").string());
  const auto larger = design.and_then([](const Design& one) { return one.with({{"nodes", "9"}}); });
  std::filesystem::remove_all(folder);
  ASSERT_TRUE(design && alone && larger);
  EXPECT_EQ(design->name(), "prod");
  EXPECT_THAT(alone->warnings().at(0).what, testing::HasSubstr("load 10/s"));
  EXPECT_THAT(design->warnings().at(0).what, testing::HasSubstr("nodes 6"));
  EXPECT_THAT(larger->warnings().at(0).what, testing::Not(testing::HasSubstr("nodes")));
  EXPECT_TRUE(larger->with({{"cluster.partitions", "6"}}));  // This needs no files.
}

}  // namespace from_files_test
}  // namespace nines::api
