#include "sim/commands/sweep/result.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <utility>

#include "analysis/export/sweep_file.hpp"
#include "analysis/export/sweep_table.hpp"
#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "models/base/hash.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/commands/sweep/standings.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/source/stored_texts.hpp"

namespace nines::scenarios {
namespace {

analysis::SweepDimension dimension_of(const Dimension& from) {
  analysis::SweepDimension to{.name = from.name, .long_name = "", .unit = from.unit, .labels = from.labels, .numbers = from.numbers};
  to.is_condition = from.is_condition;
  for (const Dimension& also : from.also) to.also.push_back(dimension_of(also));
  return to;
}

analysis::SweepVerdict verdict_of(const Row& row) {
  if (row.expectations.empty()) return analysis::SweepVerdict::none;
  switch (worst(row.expectations)) {
    case analysis::Verdict::failed: return analysis::SweepVerdict::failed;
    case analysis::Verdict::undecided: return analysis::SweepVerdict::undecided;
    case analysis::Verdict::passed: break;
  }
  return analysis::SweepVerdict::passed;
}

// "0.1.0-e0fde44b42822576+0.2.0-21aa0312ff7e4c10": one word, as CF requires for a flag.
std::string joined(const std::vector<std::uint32_t>& which, const std::vector<std::string>& builds) {
  std::string all;
  for (const std::uint32_t build : which)
    if (all.find(builds[build]) == std::string::npos) all += (all.empty() ? "" : "+") + builds[build];
  return all;
}

void add(Hash& hash, const std::string& text) {
  hash.add(text.size());
  for (const char c : text) hash.add(static_cast<std::uint64_t>(static_cast<unsigned char>(c)));
}

void add(Hash& hash, const Row& row) {
  hash.add(row.point);
  hash.add(row.replications);
  add(hash, row.fingerprint);
  hash.add(row.metrics.size());
  for (const analysis::Metric& metric : row.metrics) {
    add(hash, metric.name);
    add(hash, metric.unit);
    // A missing number must have another hash than 0.
    for (const std::optional<double>& number : {metric.value, metric.low, metric.high}) {
      hash.add(std::uint64_t{number.has_value()});
      if (number) hash.add(std::bit_cast<std::uint64_t>(*number));
    }
  }
}

}  // namespace

analysis::SweepRow stored_row(Row&& row, std::size_t made_by) {
  const analysis::SweepVerdict verdict = verdict_of(row);
  return {.metrics = std::move(row.metrics), .replications = row.replications, .expectations = verdict, .made_by = made_by, .alarms = std::move(row.alarms)};
}

std::optional<std::string> taken_name(const Space& space, ResultKind kind) {
  if (kind != ResultKind::hdf5) return std::nullopt;
  analysis::SweepShape shape;
  for (const Dimension& dimension : space.dimensions()) shape.dimensions.push_back(dimension_of(dimension));
  // The metrics of the result are not known yet, so all known metric names are reserved.
  for (const Dimension& dimension : space.dimensions()) {
    std::vector<std::string> names{dimension.name};
    for (const Dimension& also : dimension.also) names.push_back(also.name);
    for (const std::string& name : names) {
      const std::string_view metric = analysis::SweepFile::without_suffix(name);
      if (!analysis::meaning(metric).empty() || can_get_worse(metric)) return name;
    }
  }
  return analysis::SweepFile::name_twice(shape);
}

SweepResult::SweepResult(const Space& space, EachRow rows) : rows_(std::move(rows)), overview_(space) { collect(space, {}, nullptr); }

SweepResult::SweepResult(const Space& space, const SweepRows& rows, const std::vector<std::string>& builds)
    : rows_([&rows](const std::function<void(Row&&)>& to) { rows.each(to); }), overview_(space) {
  collect(space, builds, &rows);
}

void SweepResult::collect(const Space& space, const std::vector<std::string>& builds, const SweepRows* rows) {
  for (const Dimension& dimension : space.dimensions()) shape_.dimensions.push_back(dimension_of(dimension));
  std::set<std::pair<std::string, std::string>> known;
  Hash hash;
  std::map<std::string, std::uint64_t> points_by_build;
  rows_([&](Row&& row) {
    overview_.add(row);
    if (builds.size() > 1) ++points_by_build[made_by_[row.point] = joined(rows->builds_of(row.point), builds)];
    add(hash, row);
    for (const analysis::Metric& metric : row.metrics)
      if (known.emplace(metric.name, metric.unit).second) shape_.metrics.push_back({.name = metric.name, .unit = metric.unit});
  });
  overview_.finish(rows_);
  fingerprint_ = analysis::hexadecimal(hash.value());
  if (builds.size() < 2 || (points_by_build.size() == 1 && points_by_build.contains(builds.front()))) {
    made_by_.clear();
    return;
  }
  for (const auto& [build, points] : points_by_build) {
    shape_.builds.push_back(build);
    std::string names = build;
    for (std::size_t at = names.find('+'); at != std::string::npos; at = names.find('+', at)) names.replace(at, 1, " and ");
    if (build != builds.front()) notes_.push_back(analysis::counted(points, "designs") + " evaluated by nines " + names + ".");
  }
  if (analysis::SweepFile::name_twice(shape_)) shape_.builds.clear();  // An axis has the name of the variable.
}

std::size_t SweepResult::build_of(std::uint64_t point) const {
  const auto found = made_by_.find(point);
  if (found == made_by_.end()) return 0;
  return static_cast<std::size_t>(std::find(shape_.builds.begin(), shape_.builds.end(), found->second) - shape_.builds.begin());
}

Result<void> SweepResult::write(const std::string& path, ResultKind kind, const analysis::Provenance& from, const std::string& sweep_text,
                                const analysis::SweepStandings* standings) const {
  if (kind == ResultKind::hdf5) {
    auto file = analysis::SweepFile::create(path, shape_);
    if (!file) return fail(std::move(file.error()));
    analysis::SweepStandings own = empty_standings();
    rows_([&](Row&& row) {
      const std::uint64_t point = row.point;
      if (standings == nullptr) own.points.push_back(ranked_point(row, overview_));
      file->add(point, stored_row(std::move(row), build_of(point)));
    });
    file->add(standings != nullptr ? *standings : own);
    return file->finish(without_comments(from), without_comments(sweep_text));
  }
  auto table = analysis::SweepTable::create(path, shape_, kind == ResultKind::csv ? analysis::SweepLines::Format::csv : analysis::SweepLines::Format::jsonl);
  if (!table) return fail(std::move(table.error()));
  rows_([&](Row&& row) {
    const std::uint64_t point = row.point;
    table->add(point, stored_row(std::move(row)));
  });
  return table->finish();
}

analysis::SweepStream SweepResult::stream(const analysis::Provenance& from, const std::string& sweep_text) const {
  const auto each = [this](const analysis::SweepStream::Receiver& to) {
    rows_([&](Row&& row) {
      const std::uint64_t point = row.point;
      std::erase_if(row.metrics, [](const analysis::Metric& metric) { return !metric.value && !metric.low && !metric.high; });
      to(point, stored_row(std::move(row)));
    });
  };
  return {.provenance = from, .sweep_text = sweep_text, .points = shape_.points(), .each = each, .has_other_builds = !made_by_.empty()};
}

void SweepResult::print(ResultKind kind, const std::function<void(const std::string&)>& to) const {
  SIM_CHECK(kind != ResultKind::hdf5, "HDF5 is not text");
  const analysis::SweepLines lines(shape_, kind == ResultKind::csv ? analysis::SweepLines::Format::csv : analysis::SweepLines::Format::jsonl);
  to(lines.head());
  rows_([&](Row&& row) {
    const std::uint64_t point = row.point;
    to(lines.lines(point, stored_row(std::move(row))));
  });
}

}  // namespace nines::scenarios
