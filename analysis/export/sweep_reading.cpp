#include "analysis/export/sweep_reading.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <memory>
#include <utility>

#include "analysis/export/guarded_reading.hpp"
#include "analysis/export/run_reading.hpp"
#include "analysis/export/stored_values.hpp"
#include "analysis/stats/keys.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {
namespace {

using hdf5::Reader;

SweepVerdict verdict_of(double flag) {
  constexpr std::array flags{SweepVerdict::none, SweepVerdict::passed, SweepVerdict::failed, SweepVerdict::undecided};
  return flag > 0 && flag < 4 ? flags[static_cast<std::size_t>(flag)] : SweepVerdict::none;
}

// One metric of all included points. A column that no point has is empty.
struct Series {
  Metric without_values;
  std::vector<double> value{}, low{}, high{}, band_low{}, band_high{}, origin{}, binding{}, place{}, detail{};
};

// The variables of the file, without the points that the sweep leaves out.
struct SweepColumns {
  std::uint64_t points = 0;
  std::vector<std::size_t> counted;  // The included points.
  std::vector<double> runs, verdicts, alarm_points, alarm_indices;
  std::vector<Series> series;
  std::vector<std::string> texts;
  std::vector<Alarm> alarms;

  std::vector<double> read(Reader& reader, const std::string& name) const {
    return reader.missing().empty() ? reader.numbers_at(name, points, counted) : std::vector<double>();
  }
};

Series series_in(Reader& reader, const SweepColumns& columns, const std::string& name, const std::string& metric) {
  const auto values = [&](const std::string& of) { return reader.has(of) ? columns.read(reader, of) : std::vector<double>(); };
  return {.without_values = {.name = metric,
                             .value = {},
                             .low = {},
                             .high = {},
                             .unit = reader.text(name, "units").value_or("1"),
                             .method = reader.text(name, "method_differs") ? "" : reader.text(name, "method").value_or("")},
          .value = values(name),
          .low = values(name + ".low"),
          .high = values(name + ".high"),
          .band_low = values(name + ".band_low"),
          .band_high = values(name + ".band_high"),
          .origin = values(name + ".origin"),
          .binding = values(name + ".binding"),
          .place = values("point_texts/" + name + ".binding_place"),
          .detail = values("point_texts/" + name + ".detail")};
}

SweepColumns columns_in(Reader& reader) {
  SweepColumns columns;
  columns.points = reader.whole("points");
  const std::vector<double> counts = reader.numbers("included", columns.points);
  for (std::size_t point = 0; point < counts.size(); ++point)
    if (counts[point] > 0) columns.counted.push_back(point);
  if (columns.counted.size() != reader.whole("points_included")) reader.lack("included");
  if (reader.has("point_texts/texts")) columns.texts = reader.texts("point_texts/texts");
  columns.alarms = read_alarms(reader, "point_alarms");
  if (!columns.alarms.empty()) {
    columns.alarm_points = reader.numbers("point_alarms/point", reader.size("point_alarms/raised"));
    columns.alarm_indices = reader.numbers("point_alarms/index", columns.alarm_points.size());
  }
  columns.runs = columns.read(reader, "replications");
  columns.verdicts = columns.read(reader, "expectations");
  for (const std::string& name : reader.variables())
    if (const auto metric = reader.text(name, "metric")) columns.series.push_back(series_in(reader, columns, name, *metric));
  return columns;
}

// The stored number as an index below `end`. Nothing if it is not one, or if the column is empty.
std::optional<std::size_t> index_at(const std::vector<double>& column, std::size_t row, std::size_t end) {
  if (!column.empty() && column[row] >= 0 && column[row] < static_cast<double>(end)) return static_cast<std::size_t>(column[row]);
  return std::nullopt;
}

Metric metric_at(const Series& series, std::size_t row, const std::vector<std::string>& texts) {
  const auto at = [&](const std::vector<double>& values) {
    return values.empty() || std::isnan(values[row]) ? std::nullopt : std::optional(values[row]);
  };
  const auto text = [&](const std::vector<double>& indices) {
    const auto index = index_at(indices, row, texts.size());
    return index ? texts[*index] : std::string();
  };
  Metric metric = series.without_values;
  metric.value = at(series.value);
  metric.low = at(series.low);
  metric.high = at(series.high);
  metric.band_low = at(series.band_low);
  metric.band_high = at(series.band_high);
  metric.origin = static_cast<Origin>(index_at(series.origin, row, static_cast<std::size_t>(last_origin()) + 1).value_or(0));
  if (const std::size_t code = index_at(series.binding, row, static_cast<std::size_t>(last_resource()) + 2).value_or(0); code > 0)
    metric.binding = {static_cast<workload::Resource>(code - 1), text(series.place)};
  metric.detail = text(series.detail);
  migrate(metric);
  metric.exact = reads_as_exact(metric);
  return metric;
}

void each_row_in(const SweepColumns& columns, const SweepStream::Receiver& to) {
  std::map<std::size_t, std::vector<Alarm>> alarms;
  for (std::size_t r = 0; r < columns.alarm_points.size(); ++r) {
    const auto point = index_at(columns.alarm_points, r, columns.points), alarm = index_at(columns.alarm_indices, r, columns.alarms.size());
    if (point && alarm) alarms[*point].push_back(columns.alarms[*alarm]);
  }
  for (std::size_t r = 0; r < columns.counted.size(); ++r) {
    SweepRow row;
    row.replications = static_cast<std::uint64_t>(std::max(0.0, columns.runs[r]));
    row.expectations = verdict_of(columns.verdicts[r]);
    for (const Series& one : columns.series) {
      Metric metric = metric_at(one, r, columns.texts);
      if (has_figure(metric) || is_withheld(metric)) row.metrics.push_back(std::move(metric));
    }
    recognize_clusters(row.metrics);
    if (const auto raised = alarms.find(columns.counted[r]); raised != alarms.end()) row.alarms = std::move(raised->second);
    to(columns.counted[r], std::move(row));
  }
}

}  // namespace

bool is_sweep(const std::string& path) {
  if (!is_hdf5(path)) return false;
  const auto stored = read_stored_inputs(path);
  return stored && stored->kind == StoredInputs::Kind::sweep;
}

Result<SweepStream> stream_sweep(const std::string& path) {
  SweepStream out;
  SweepColumns columns;
  std::string missing;
  const bool is_whole = hdf5::read_guarded(path, [&](Reader& reader) {
    out.provenance = read_provenance(reader);
    out.provenance.question = reader.text("title");
    out.sweep_text = reader.text("sweep_text");
    columns = columns_in(reader);
    out.has_other_builds = reader.text("made_by", "flag_meanings").has_value();
    missing = reader.missing();
  });
  if (!is_whole) return fail(Place{}, "cannot read " + path + ": the file is damaged or incomplete");
  if (out.sweep_text == text_of_a_batch) return fail(Place{}, batch_not_read(path));
  if (!missing.empty())
    return fail(Place{},
                "cannot read " + path + ": it is not the file of a sweep: '" + missing + "' is missing or differs from what nines sweep writes");
  out.points = columns.points;
  out.each = [all = std::make_shared<const SweepColumns>(std::move(columns))](const SweepStream::Receiver& to) { each_row_in(*all, to); };
  return out;
}

Result<SweepReading> read_sweep(const std::string& path) {
  auto stream = stream_sweep(path);
  if (!stream) return fail(std::move(stream.error()));
  SweepReading out{.provenance = std::move(stream->provenance), .sweep_text = std::move(stream->sweep_text), .points = {}, .has_other_builds = stream->has_other_builds};
  out.points.resize(stream->points);
  stream->each([&](std::uint64_t point, SweepRow&& row) { out.points[point] = std::move(row); });
  return out;
}

}  // namespace nines::analysis
