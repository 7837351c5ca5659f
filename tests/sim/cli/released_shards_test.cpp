// The shards of every release, and today's, still merge when the catalogues gain failure modes and capabilities.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/adoption.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/analysis/export/folder.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios::released_shards_test {

// New entries come first, and the others change their order.
Catalogs later_catalogs() {
  Catalogs catalogs = embedded_catalogs();
  for (FaultCatalog& catalog : catalogs.faults) {
    catalog.modes.emplace_back(failure::Mode(catalog.modes.front())).name = "later-mode";
    std::reverse(catalog.modes.begin(), catalog.modes.end());
  }
  for (ServiceCatalog& catalog : catalogs.services) {
    catalog.capabilities.emplace_back(CapabilitySpec(catalog.capabilities.front())).name = "later-capability";
    std::reverse(catalog.capabilities.begin(), catalog.capabilities.end());
  }
  return catalogs;
}

// The steps of nines merge.
std::vector<Row> merged(const std::string& folder, const Catalogs& catalogs) {
  const SweepSetup setup = recall_sweep(Journal::identity_of(folder).value(), folder, catalogs).value();
  Journal journal = Journal::read({folder}, setup.identity, is_same_sweep).value();
  EXPECT_EQ(adopt_units(journal, *setup.points, setup.method).repeated, 0U);
  for (const Unit& unit : units_of(*setup.points, survey(*setup.points, setup.method, 1), setup.method)) EXPECT_TRUE(journal.holds(unit));
  EXPECT_EQ(setup.points->at(0)->world.modes.front().name, "later-mode");
  std::vector<Row> rows;
  SweepRows(*setup.points, journal, 1).each([&](Row&& row) { rows.push_back(std::move(row)); });
  return rows;
}

// Shares are counted by the position of their failure mode, so a wrong name shows in them.
void expect_shares_as_in(const std::string& csv, const std::vector<Row>& rows) {
  std::ifstream lines(csv);
  int compared = 0;
  for (std::string point, axis, name, value, rest; std::getline(lines, point, ','); std::getline(lines, rest)) {
    for (std::string* cell : {&axis, &name, &value}) std::getline(lines, *cell, ',');
    if (name.find(".share.") == std::string::npos || value.empty()) continue;
    const analysis::Metric* share = analysis::find(rows.at(std::stoul(point)).metrics, name);
    ASSERT_NE(share, nullptr) << name;
    EXPECT_NEAR(share->value.value_or(-1), std::stod(value), 1e-9) << name;
    ++compared;
  }
  EXPECT_GE(compared, 6);
}

void unpack_shards(const std::filesystem::path& release, const analysis::test::Folder& into) {
  ASSERT_EQ(std::system(("tar -xf '" + (release / "shards.tar.xz").string() + "' -C '" + (into / "") + "'").c_str()), 0);
}

TEST(ReleasedShards, MergeWithLaterCatalogues) {
  const Catalogs later = later_catalogs();
  int releases = 0;
  for (const auto& release : std::filesystem::directory_iterator(source_path("tests/released"))) {
    if (!std::filesystem::exists(release.path() / "shards.tar.xz")) continue;
    ++releases;
    const analysis::test::Folder folder;
    unpack_shards(release, folder);
    for (const std::string result : {"zones.csv", "regions.csv", "platform.csv"}) {
      SCOPED_TRACE((release.path() / result).string());
      expect_shares_as_in(folder / result, merged(folder / (result + ".journal"), later));
    }
  }
  EXPECT_GE(releases, 7);
}

// In the second direction, the reader lacks a mode and a capability of the writer.
TEST(ReleasedShards, TodaysUnitsNameTheirOwnModes) {
  const Catalogs later = later_catalogs();
  const auto point_of = [](const Catalogs& catalogs) {
    return Point(load("camunda-two-regions-failover", catalogs, {{"cluster.components", "{connectors: on}"}}).value().scenario);
  };
  const Point today = point_of(embedded_catalogs()), then = point_of(later);
  for (const auto& [writer, reader] : {std::pair(&today, &then), std::pair(&then, &today)}) {
    Tally written(writer->scenario, writer->world, writer->levels), read(reader->scenario, reader->world, reader->levels);
    written.add(world::simulate(writer->plan(), 1, 0));
    EXPECT_FALSE(read.is_like(written));
    ASSERT_TRUE(read.read_of_another_build(written.bytes()));
    const analysis::Metrics expected = written.summary().metrics(), found = read.summary().metrics();
    const auto is_same = [](const analysis::Metric& a, const analysis::Metric& b) { return a.name == b.name && a.value == b.value; };
    EXPECT_TRUE(std::equal(expected.begin(), expected.end(), found.begin(), found.end(), is_same));
  }
}

}  // namespace nines::scenarios::released_shards_test
