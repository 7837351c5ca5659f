#include "analysis/export/run_reading.hpp"

#include <cerrno>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include <unistd.h>

#include "analysis/export/guarded_reading.hpp"
#include "analysis/export/stored_values.hpp"
#include "analysis/export/sweep_reading.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {
namespace {

using hdf5::Reader;

tl::unexpected<Errors> damaged(const std::string& path) {
  return fail(Place{}, "cannot read " + path +
                           ": the file is damaged or incomplete. Restore it from a copy, or write it again with 'nines run SCENARIO -o " + path + "'");
}

std::optional<double> or_absent(double value) { return std::isnan(value) ? std::nullopt : std::optional<double>(value); }

}  // namespace

bool is_hdf5(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  // The beginning of a damaged file may be overwritten.
  const std::string extension = std::filesystem::path(path).extension().string();
  if (extension == ".h5" || extension == ".hdf5" || extension == ".nc") return true;
  constexpr std::string_view signature = "\x89HDF\r\n\x1a\n";
  std::string begins(signature.size(), ' ');
  std::ifstream(path, std::ios::binary).read(begins.data(), static_cast<std::streamsize>(begins.size()));
  return begins == signature;
}

bool reads_as_exact(const Metric& metric) {
  if (!metric.value) return false;
  if (metric.low && metric.high) return *metric.low == *metric.value && *metric.high == *metric.value;
  Metric typed = metric;
  migrate(typed);
  return !metric.low && !metric.high && typed.origin == Origin::calculated;
}

namespace {

void read_typed_values(Reader& reader, Metrics& metrics) {
  const std::size_t count = metrics.size();
  const auto origins = reader.texts("origin", count), resources = reader.texts("binding_resource", count),
             places = reader.texts("binding_place", count), details = reader.texts("detail", count);
  const std::vector<double> exact = reader.numbers("exact", count);
  for (std::size_t m = 0; m < exact.size(); ++m) {
    metrics[m].exact = exact[m] > 0;
    metrics[m].origin = origin_of(origins[m]).value_or(Origin::unknown);
    if (const auto resource = resource_of(resources[m])) metrics[m].binding = {*resource, places[m]};
    metrics[m].detail = details[m];
  }
}

Metrics read_metrics(Reader& reader) {
  const auto names = reader.texts("metric"), units = reader.texts("unit", names.size()), methods = reader.texts("method", names.size());
  std::vector<std::vector<double>> columns;
  for (const char* column : {"value", "low", "high", "band_low", "band_high"}) columns.push_back(reader.numbers(column, names.size()));
  Metrics metrics;
  if (!reader.missing().empty()) return metrics;
  const bool is_typed = reader.has("origin");
  for (std::size_t m = 0; m < names.size(); ++m) {
    Metric metric{
        .name = names[m], .value = or_absent(columns[0][m]), .low = or_absent(columns[1][m]), .high = or_absent(columns[2][m]), .unit = units[m], .method = methods[m]};
    metric.band_low = or_absent(columns[3][m]);
    metric.band_high = or_absent(columns[4][m]);
    if (!is_typed) {
      migrate(metric);
      metric.exact = reads_as_exact(metric);
    }
    metrics.push_back(std::move(metric));
  }
  if (is_typed) read_typed_values(reader, metrics);
  return metrics;
}

void read_clusters(Reader& reader, RunReading& out) {
  const std::vector<std::string> clusters = reader.texts("cluster");
  const std::uint64_t values = reader.size("replication") * clusters.size();
  const std::vector<double> down = reader.numbers("downtime_s", values);
  constexpr const char* beside_name = "downtime_beside_quorum_loss_s";
  const std::vector<double> beside = reader.has(beside_name) ? reader.numbers(beside_name, values) : std::vector<double>();
  std::vector<std::vector<double>> checks;
  for (const char* name : {"self_check_quorum_p", "self_check_gaps_p"})
    if (reader.has(name)) checks.push_back(reader.numbers(name, clusters.size()));
  if (!reader.missing().empty()) return;
  for (std::size_t c = 0; c < clusters.size() && checks.size() == 2; ++c)
    out.self_checks.push_back({.cluster = clusters[c], .quorum = or_absent(checks[0][c]), .gaps = or_absent(checks[1][c]), .quorum_over = {}, .gaps_over = {}});
  for (std::size_t c = 0; c < clusters.size(); ++c) {
    out.clusters.push_back({clusters[c], {}, {}});
    for (std::size_t i = c; i < down.size(); i += clusters.size()) out.clusters[c].down_s.push_back(down[i]);
    for (std::size_t i = c; i < beside.size(); i += clusters.size()) out.clusters[c].beside_s.push_back(beside[i]);
  }
}

// `kind` is what the file should be: "the file of a run".
Result<void> read_result(const std::string& path, const std::string& kind, const std::function<void(Reader&)>& read) {
  const auto cannot = [&](const std::string& why) { return fail(Place{}, "cannot read " + path + ": " + why); };
  if (::access(path.c_str(), R_OK) != 0) return cannot(std::generic_category().message(errno));
  std::string missing;
  bool is_batch = false;
  const bool is_whole = hdf5::read_guarded(path, [&](Reader& reader) {
    reader.expect_all_values();
    is_batch = reader.optional_text("sweep_text") == text_of_a_batch;
    if (!is_batch) read(reader);
    missing = reader.missing();
  });
  if (!is_whole) return damaged(path);
  if (is_batch) return fail(Place{}, batch_not_read(path));
  if (!missing.empty()) return cannot("it is not " + kind + ": '" + missing + "' is missing or differs from what nines run writes");
  return {};
}

}  // namespace

Result<RunReading> read_run(const std::string& path) {
  RunReading out;
  const auto done = read_result(path, "the file of a run", [&](Reader& reader) {
    out.provenance = read_provenance(reader);
    out.horizon_s = reader.number("horizon_s");
    out.metrics = read_metrics(reader);
    out.alarms = read_alarms(reader, "alarms");
    read_clusters(reader, out);
  });
  if (!done && is_sweep(path))
    return fail(Place{}, path + " contains several designs. Write the best one as a scenario: nines report " + path + " --write best.yaml");
  if (!done) return fail(done.error());
  std::vector<std::string> names;
  names.reserve(out.clusters.size());
  for (const auto& cluster : out.clusters) names.push_back(cluster.name);
  if (names.size() > 1) recognize_clusters(out.metrics, names);
  return out;
}

Result<StoredInputs> read_stored_inputs(const std::string& path) {
  StoredInputs out;
  const auto done = read_result(path, "a result of nines", [&](Reader& reader) {
    out.provenance = read_inputs(reader);
    out.sweep_text = reader.optional_text("sweep_text").value_or("");
    if (reader.has("reason")) out.kind = StoredInputs::Kind::incident;  // Only incidents have reasons of rejection.
    if (reader.optional_text("sweep_text")) out.kind = StoredInputs::Kind::sweep;
  });
  if (!done) return fail(done.error());
  return out;
}

bool is_file_of_batch(const std::string& path) {
  bool is_batch = false;
  return hdf5::read_guarded(path, [&](Reader& reader) { is_batch = reader.optional_text("sweep_text") == text_of_a_batch; }) && is_batch;
}

std::string batch_not_read(const std::string& path) {
  return path + " is the result of a batch, which only xarray and nines.open() in Python read. For a page, run the batch with -o FILE.html";
}

Result<std::vector<OutageRow>> read_outages(const std::string& path) {
  std::vector<double> replication, partition, start, end, phase;
  const auto done = read_result(path, "the file of a run", [&](Reader& reader) {
    if (!reader.has("outages")) return;
    const std::uint64_t outages = reader.size("outages/outage");
    replication = reader.numbers("outages/replication", outages);
    partition = reader.numbers("outages/partition", outages);
    start = reader.numbers("outages/start", outages);
    end = reader.numbers("outages/end", outages);
    phase = reader.numbers("outages/phase", outages);
  });
  if (!done) return damaged(path);
  std::vector<OutageRow> rows;
  rows.reserve(replication.size());
  for (std::size_t i = 0; i < replication.size(); ++i)
    rows.push_back({static_cast<std::uint64_t>(replication[i]), static_cast<std::uint32_t>(partition[i]), start[i], end[i],
                    phase[i] == static_cast<double>(world::Phase::full_disk)});
  return rows;
}

}  // namespace nines::analysis
