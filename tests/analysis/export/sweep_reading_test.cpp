#include "analysis/export/sweep_reading.hpp"

#include <algorithm>
#include <filesystem>

#include <gtest/gtest.h>

#include "analysis/export/file_checksum.hpp"
#include "analysis/export/sweep_file.hpp"
#include "tests/analysis/export/folder.hpp"
#include "tests/analysis/export/sweeps.hpp"

namespace nines::analysis {
namespace sweep_reading_test {

using namespace test;

TEST(SweepReading, GivesTheRowsThatWereWritten) {
  const Folder folder;
  const SweepShape shape = small_sweep();
  {
    Result<SweepFile> file = SweepFile::create(folder / "sweep.h5", shape);
    ASSERT_TRUE(file);
    for (std::uint64_t point = 0; point < shape.points(); ++point)
      if (!is_left_out(point)) file->add(point, row_of(point));
    ASSERT_TRUE(file->finish(of_small_sweep(), "axes: {}"));
  }
  ASSERT_TRUE(is_sweep(folder / "sweep.h5"));
  const auto read = read_sweep(folder / "sweep.h5");
  ASSERT_TRUE(read);
  EXPECT_EQ(read->sweep_text, "axes: {}");
  EXPECT_EQ(read->provenance.scenario, of_small_sweep().scenario);
  ASSERT_EQ(read->points.size(), shape.points());
  for (std::uint64_t point = 0; point < shape.points(); ++point) {
    ASSERT_EQ(read->points[point].has_value(), !is_left_out(point));
    if (is_left_out(point)) continue;
    const SweepRow wrote = row_of(point);
    EXPECT_EQ(read->points[point]->replications, wrote.replications);
    EXPECT_EQ(read->points[point]->expectations, wrote.expectations);
    for (const Metric& metric : wrote.metrics) {
      if (!metric.value) continue;
      const Metric* found = find(read->points[point]->metrics, metric.name);
      ASSERT_NE(found, nullptr) << metric.name;
      EXPECT_EQ(found->value, metric.value);
      EXPECT_EQ(found->low, metric.low);
      EXPECT_EQ(found->unit, metric.unit);
    }
  }
}

TEST(SweepReading, EachPointHasItsOwnOriginBindingAndAlarms) {
  const Folder folder;
  const SweepShape shape{.dimensions = {{.name = "alarms", .long_name = "", .unit = "", .labels = {"a", "b", "c"}}},
                         .metrics = {{"throughput.healthy", "1/s"}}};
  std::vector<SweepRow> rows(3, {.metrics = {{.name = "throughput.healthy", .value = 9, .low = 8, .high = 10, .unit = "1/s", .method = "law"}}});
  rows[1].metrics[0].origin = Origin::simulated;
  rows[1].metrics[0].binding = {*resource_of("cpu"), "brokers-0"};
  rows[1].alarms = {{Alarm::Kind::too_small, "a", "A is too small."}, {Alarm::Kind::too_small, "b", "B is too small."}};
  rows[2].metrics[0].origin = Origin::approximated;
  rows[2].metrics[0].binding = {*resource_of("partition_thread"), ""};
  rows[2].metrics[0].detail = "4 of 9 outages";
  rows[2].alarms = {{Alarm::Kind::unstable, "", "It is unstable."}, rows[1].alarms[0]};
  rows[2].alarms[0].text = "St. Gallen is unstable." + as_detail(" The pool 'a' is slow.") + as_hint(" Wait.");
  Result<SweepFile> file = SweepFile::create(folder / "sweep.h5", shape);
  ASSERT_TRUE(file);
  for (std::size_t point = 0; point < rows.size(); ++point) file->add(point, rows[point]);
  Provenance from = of_small_sweep();
  from.attachments = {{"logs/a.csv", "start,end\n"}, {"utf-16.csv", std::string("\xff\xfes\0", 4)}};
  ASSERT_TRUE(file->finish(from, ""));
  const auto read = read_sweep(folder / "sweep.h5");
  ASSERT_TRUE(read);
  for (std::size_t point = 0; point < rows.size(); ++point) {
    EXPECT_EQ(read->points.at(point).value().metrics, rows[point].metrics);
    EXPECT_EQ(read->points.at(point).value().alarms, rows[point].alarms);
  }
  const Wording parts = read->points.at(2).value().alarms.at(0).text;
  EXPECT_EQ(parts.fact, "St. Gallen is unstable. The pool 'a' is slow.");
  EXPECT_EQ(parts.summary, "St. Gallen is unstable.");
  for (std::size_t i = 0; i < 2; ++i) {
    EXPECT_EQ(read->provenance.attachments.at(i).name, from.attachments[i].name);
    EXPECT_EQ(read->provenance.attachments.at(i).text, from.attachments[i].text);
  }
}

TEST(SweepReading, SaysWhatAnotherFileLacks) {
  const Folder folder;
  EXPECT_FALSE(is_sweep(folder / "nowhere.h5"));
  EXPECT_FALSE(read_sweep(folder / "nowhere.h5"));
}

// The first release wrote no checksum, and the points that `where` leaves out take no room in the file.
TEST(SweepReading, ASparseSweepWithoutAChecksumIsNotDamaged) {
  const Folder folder;
  SweepShape shape = small_sweep();
  shape.dimensions = {{.name = "a", .long_name = "", .unit = "1", .labels = {}}, {.name = "b", .long_name = "", .unit = "1", .labels = {}}};
  for (SweepDimension& axis : shape.dimensions)
    for (int value = 0; value < 1300; ++value) axis.labels.push_back(std::to_string(value)), axis.numbers.push_back(value);
  const std::vector<std::uint64_t> included{1, 1301, 900'007, shape.points() - 1};
  {
    Result<SweepFile> file = SweepFile::create(folder / "sweep.h5", shape);
    ASSERT_TRUE(file);
    for (const std::uint64_t point : included) file->add(point, row_of(point % 4));
    Provenance from = of_small_sweep();
    from.scenario_text = "{}";
    ASSERT_TRUE(file->finish(from, "axes: {}"));
  }
  constexpr std::uintmax_t checksum_bytes = 28;
  const std::uintmax_t bytes = std::filesystem::file_size(folder / "sweep.h5") - checksum_bytes;
  std::filesystem::resize_file(folder / "sweep.h5", bytes);
  ASSERT_EQ(checksum_of(folder / "sweep.h5"), Checksum::missing);
  ASSERT_GT(shape.points(), 1'000'000 + 2 * bytes);

  const auto read = read_sweep(folder / "sweep.h5");
  ASSERT_TRUE(read) << read.error().front().what;
  EXPECT_EQ(std::count_if(read->points.begin(), read->points.end(), [](const auto& row) { return row.has_value(); }), 4);
  for (const std::uint64_t point : included) {
    ASSERT_TRUE(read->points[point]) << point;
    EXPECT_EQ(read->points[point]->replications, row_of(point % 4).replications);
    EXPECT_EQ(find(read->points[point]->metrics, "uptime.all")->value, row_of(point % 4).metrics.front().value);
  }
}

}  // namespace sweep_reading_test
}  // namespace nines::analysis
