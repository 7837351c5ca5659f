#include "analysis/export/run_reading.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

#include "analysis/export/run_file.hpp"
#include "analysis/stats/summary.hpp"
#include "tests/analysis/export/folder.hpp"
#include "tests/analysis/worlds.hpp"
#include "tests/support/seeds.hpp"

namespace nines::analysis {
namespace run_reading_test {

using namespace test;

const Alarm unstable{Alarm::Kind::unstable, "orders", "The cluster is unstable."};

Metrics write(const std::string& path, int replications) {
  const world::Options options = two_clusters();
  auto file = RunFile::create(path, options);
  EXPECT_TRUE(file);
  Summary summary(options);
  for (int r = 0; r < replications; ++r) {
    world::Record record = quiet_year();
    record.outages = {outage(0, 10s, 10s + r * 1s), outage(3, 100s, 160s, 1, world::Phase::quorum)};
    record.quorum_losses = {quorum_loss(3, 100s, 160s)};
    file->add(record);
    summary.add(record);
  }
  Provenance from;
  from.version = "0.1.0";
  from.scenario = "three-zones";
  from.scenario_text = "metadata: {name: three-zones}\n" + std::string(150'000, '#');
  from.scenario_hash = "0123456789abcdef";
  from.command = "nines run three-zones.yaml --seed 18446744073709551615";
  from.seed = ~std::uint64_t{0};
  from.fingerprint = "fedcba9876543210";
  from.stop_reason = "budget: all of 3 replications";
  from.years = replications;
  Metrics metrics = summary.metrics();
  metrics.push_back({.name = "cost.month", .value = 652.39, .low = {}, .high = {}, .unit = "USD/month", .method = "exact arithmetic", .exact = true});
  if (!metrics.empty()) metrics.front().band_low = 0.9, metrics.front().band_high = 0.99;
  metrics.back().origin = Origin::calculated;
  metrics.back().binding = {*resource_of("cpu"), "brokers-0"};
  metrics.back().detail = "a detail";
  EXPECT_TRUE(file->finish(from, metrics, {}, {unstable}));
  return metrics;
}

TEST(RunReading, GivesBackWhatWasWritten) {
  const Folder folder;
  const Metrics metrics = write(folder / "run.h5", 3);
  ASSERT_TRUE(is_hdf5(folder / "run.h5"));
  const auto run = read_run(folder / "run.h5");
  ASSERT_TRUE(run) << run.error()[0].what;
  EXPECT_EQ(run->metrics, metrics);
  EXPECT_EQ(run->alarms, std::vector{unstable});
  EXPECT_EQ(run->provenance.seed, ~std::uint64_t{0});
  EXPECT_EQ(run->provenance.replications, 3u);
  EXPECT_EQ(run->provenance.version, "0.1.0");
  EXPECT_EQ(run->provenance.command, "nines run three-zones.yaml --seed 18446744073709551615");
  EXPECT_EQ(run->provenance.scenario_text.size(), 150'030u);
  EXPECT_EQ(run->provenance.fingerprint, "fedcba9876543210");
  EXPECT_DOUBLE_EQ(run->horizon_s, seconds(year));
  ASSERT_EQ(run->clusters.size(), 2u);
  EXPECT_EQ(run->clusters[0].name, "orders");
  EXPECT_EQ(run->clusters[0].down_s, (std::vector<double>{0, 1, 2}));
  EXPECT_EQ(run->clusters[1].down_s, (std::vector<double>{60, 60, 60}));
  // One was without a leader, the other without a quorum.
  EXPECT_EQ(run->clusters[0].beside_s, run->clusters[0].down_s);
  EXPECT_EQ(run->clusters[1].beside_s, (std::vector<double>{0, 0, 0}));
}

TEST(RunReading, GivesBackTheSelfChecks) {
  const Folder folder;
  auto file = RunFile::create(folder / "run.h5", two_clusters());
  ASSERT_TRUE(file);
  ASSERT_TRUE(file->finish({}, {}, {{"orders", 0.5, {}, "", ""}, {"billing", 0.25, 0.75, "", ""}}));
  const auto run = read_run(folder / "run.h5");
  ASSERT_TRUE(run) << run.error()[0].what;
  ASSERT_EQ(run->self_checks.size(), 2u);
  EXPECT_EQ(run->self_checks[0].quorum, 0.5);
  EXPECT_FALSE(run->self_checks[0].gaps);
  EXPECT_EQ(run->self_checks[1].gaps, 0.75);
}

// A run by --method exact has no replications of its own.
TEST(RunReading, TakesARunWithoutReplications) {
  const Folder folder;
  write(folder / "run.h5", 0);
  const auto run = read_run(folder / "run.h5");
  ASSERT_TRUE(run) << run.error()[0].what;
  EXPECT_TRUE(run->clusters.at(0).down_s.empty());
}

TEST(RunReading, RefusesWhatIsNoRun) {
  const Folder folder;
  EXPECT_FALSE(is_hdf5(folder / "nowhere.h5"));
  EXPECT_FALSE(read_run(folder / "nowhere.h5"));
  auto other = LabelledFile::create(folder / "other.h5");
  ASSERT_TRUE(other);
  ASSERT_TRUE(other->finish());
  ASSERT_TRUE(is_hdf5(folder / "other.h5"));
  const auto run = read_run(folder / "other.h5");
  ASSERT_FALSE(run);
  EXPECT_NE(run.error()[0].what.text.find("other.h5: it is not the file of a run: 'scenario' is missing"), std::string::npos) << run.error()[0].what;
}

std::string content(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

// A copy that was interrupted.
TEST(RunReading, RefusesAFileThatWasCutShort) {
  const Folder folder;
  write(folder / "run.h5", 3);
  const std::string whole = content(folder / "run.h5");
  for (std::size_t part = 0; part < 40; ++part) {
    std::ofstream(folder / "short.h5", std::ios::binary) << whole.substr(0, whole.size() * part / 40);
    const auto run = read_run(folder / "short.h5");
    ASSERT_FALSE(run) << part;
    EXPECT_NE(run.error()[0].what.text.find("short.h5: the file is damaged or incomplete"), std::string::npos) << run.error()[0].what;
  }
}

std::string with_changed_bytes(std::string bytes, std::mt19937& dice) {
  const std::size_t at = dice() % bytes.size(), length = dice() % 2 == 0 ? 1 : std::min<std::size_t>(dice() % 4096 + 1, bytes.size() - at);
  for (std::size_t i = at; i < at + length; ++i) bytes[i] = static_cast<char>(bytes[i] ^ static_cast<char>(1 + dice() % 255));
  return bytes;
}

TEST(RunReading, RefusesEveryFileWithChangedBytes) {
  const Folder folder;
  write(folder / "run.h5", 3);
  const std::string whole = content(folder / "run.h5");
  const std::size_t checksum_bytes = 28;
  std::mt19937 dice(1);
  for (int attempt = 0; attempt < 150; ++attempt) {
    const std::string changed = with_changed_bytes(whole.substr(0, whole.size() - checksum_bytes), dice) + whole.substr(whole.size() - checksum_bytes);
    std::ofstream(folder / "changed.h5", std::ios::binary) << changed;
    const auto run = read_run(folder / "changed.h5");
    ASSERT_FALSE(run) << attempt;
    EXPECT_NE(run.error()[0].what.text.find("changed.h5: the file is damaged or incomplete"), std::string::npos) << run.error()[0].what;
  }
}

// Release 695673d wrote no checksum. HDF5 1.10 crashes on some of these files.
TEST(RunReading, SurvivesChangedBytesInAFileWithoutAChecksum) {
  const Folder folder;
  write(folder / "run.h5", 3);
  const std::string whole = content(folder / "run.h5");
  std::mt19937 dice(2);
  for (int attempt = 0; attempt < testing_worlds::sample_size(80); ++attempt) {
    std::ofstream(folder / "changed.h5", std::ios::binary) << with_changed_bytes(whole.substr(0, whole.size() - 28), dice);
    const auto run = read_run(folder / "changed.h5");
    EXPECT_TRUE(run || run.error()[0].what.text.find("changed.h5") != std::string::npos) << run.error()[0].what;
  }
}

}  // namespace run_reading_test
}  // namespace nines::analysis
