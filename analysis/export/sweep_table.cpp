#include "analysis/export/sweep_table.hpp"

#include <cmath>
#include <optional>
#include <span>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/metric_json.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"

namespace nines::analysis {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t buffer_bytes = std::size_t{1} << 16;

bool is_there(const std::optional<double>& value) { return value && std::isfinite(*value); }
std::string csv_number(const std::optional<double>& value) { return is_there(value) ? shortest(*value) : std::string(); }

// Every dimension, and what varies along with it.
template <class Do>
void for_each_axis(const SweepShape& shape, Do act) {
  for (std::size_t d = 0; d < shape.dimensions.size(); ++d) {
    act(d, shape.dimensions[d]);
    for (const SweepDimension& other : shape.dimensions[d].also) act(d, other);
  }
}

}  // namespace

SweepLines::SweepLines(const SweepShape& shape, Format format) : format_(format), shape_{.dimensions = shape.dimensions, .metrics = {}} {
  shape_.lengths();  // Whether it is one.
  for_each_axis(shape_, [&](std::size_t, const SweepDimension& axis) { is_text_.push_back(axis.numbers.empty() || axis.labels_say_more()); });
}

std::string SweepLines::head() const {
  if (format_ == Format::jsonl) return {};
  std::string out = "point,";
  for_each_axis(shape_, [&](std::size_t, const SweepDimension& axis) { out += csv_field(axis.name) + ','; });
  return out + "metric,value,low,high,unit,method,band_low,band_high,replications,expectations\n";
}

std::string SweepLines::lines(std::uint64_t point, const SweepRow& row) const { return format_ == Format::csv ? csv(point, row) : json(point, row); }

std::string SweepLines::csv(std::uint64_t point, const SweepRow& row) const {
  const std::vector<std::size_t> at = shape_.coordinates(point);
  std::string begin = std::to_string(point) + ',';
  for_each_axis(shape_, [&](std::size_t d, const SweepDimension& axis) { begin += csv_field(axis.labels[at[d]]) + ','; });
  const std::string end = ',' + std::to_string(row.replications) + ',' + word(row.expectations) + '\n';
  std::string out;
  for (const Metric& metric : row.metrics) {
    out += begin + csv_field(metric.name) + ',' + csv_number(metric.value) + ',' + csv_number(metric.low) + ',' + csv_number(metric.high) + ',' +
           csv_field(metric.unit) + ',' + csv_field(metric.method) + ',' + csv_number(metric.band_low) + ',' + csv_number(metric.band_high) + end;
  }
  // A point without figures still has a line. The column of the method says why.
  if (row.metrics.empty() && !row.alarms.empty()) out = begin + named::uptime_all + ",,,,1," + csv_field(row.alarms.front().text) + ",," + end;
  return out;
}

std::string SweepLines::json(std::uint64_t point, const SweepRow& row) const {
  const std::vector<std::size_t> at = shape_.coordinates(point);
  Json axes = Json::object();
  std::size_t index = 0;
  for_each_axis(shape_, [&](std::size_t d, const SweepDimension& axis) {
    axes[axis.name] = is_text_[index++] ? Json(axis.labels[at[d]]) : json_number<Json>(axis.numbers[at[d]], WholeNumbers::as_integers);
  });
  const Json line = {{"point", point},
                     {"axes", std::move(axes)},
                     {"replications", row.replications},
                     {"expectations", word(row.expectations)},
                     {"metrics", json_of<Json>(row.metrics, WholeNumbers::as_integers)},
                     {"alarms", json_of<Json>(row.alarms)}};
  return line.dump(-1, ' ', false, Json::error_handler_t::replace) + '\n';
}

SweepTable::SweepTable(PendingFile file, SweepLines lines) : file_(std::move(file)), lines_(std::move(lines)), buffer_(lines_.head()) {}

Result<SweepTable> SweepTable::create(const std::string& path, const SweepShape& shape, SweepLines::Format format) {
  Result<PendingFile> file = PendingFile::open(path);
  if (!file) return fail(std::move(file.error()));
  return SweepTable(std::move(*file), SweepLines(shape, format));
}

void SweepTable::write() {
  if (written_) written_ = file_.write(std::as_bytes(std::span<const char>(buffer_)));
  buffer_.clear();
}

void SweepTable::add(std::uint64_t point, const SweepRow& row) {
  SIM_CHECK(point >= next_, "a table's rows come in the order of their points");
  next_ = point + 1;
  if (!written_) return;
  buffer_ += lines_.lines(point, row);
  if (buffer_.size() >= buffer_bytes) write();
}

Result<void> SweepTable::finish() {
  write();
  if (!written_) return fail(std::move(written_.error()));
  return file_.commit();
}

}  // namespace nines::analysis
