#include "sim/run/source/catalog_files.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace catalog_files_test {

SourceFile machines_with(const std::string& name, int cores) {
  return {name, "{apiVersion: nines/v1, kind: Machines, metadata: {name: ours}, machines: {own-1u-32: {cores: " + std::to_string(cores) +
                    ", memory: 64GiB, speed: 1, source: assumption}}}"};
}

int cores_of(const Source& source) { return source.scenario().topology.pools.front().machine.cores; }

Source with_six_cores() {
  Inputs inputs = read_inputs("camunda-bare-metal").value();
  inputs.catalogs = {machines_with("unused.yaml", 7), machines_with("six.yaml", 6)};
  return Source::of(std::move(inputs), {{"catalogs.files", "six.yaml"}}).value();
}

TEST(CatalogFiles, ASourceKeepsOnlyTheTextsThatItsScenarioNames) {
  const Source source = with_six_cores();
  EXPECT_EQ(cores_of(source), 6);
  ASSERT_EQ(source.inputs().catalogs.size(), 1u);
  EXPECT_EQ(source.inputs().catalogs.front().name, "six.yaml");
}

TEST(CatalogFiles, AVariantKeepsTheFilesAfterItsOriginIsGone) {
  const Source variant = with_six_cores().with({{"cluster.partitions", "6"}}).value();
  EXPECT_EQ(cores_of(variant.with({{"cluster.partitions", "9"}}).value()), 6);
}

TEST(CatalogFiles, AVariantWithoutTheFileHasTheBuiltInMachine) {
  const Source variant = with_six_cores().with({{"catalogs.files", "[]"}}).value();
  EXPECT_EQ(cores_of(variant), cores_of(Source::open("camunda-bare-metal").value()));
  EXPECT_TRUE(variant.inputs().catalogs.empty());
}

TEST(CatalogFiles, AMissingFileIsUnreadable) {
  EXPECT_EQ(with_six_cores().with({{"catalogs.prices", "no-such-file.yaml"}}).error().kind, LoadFailure::Kind::unreadable);
}

}  // namespace catalog_files_test
}  // namespace nines::scenarios
