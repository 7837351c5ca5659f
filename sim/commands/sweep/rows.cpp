#include "sim/commands/sweep/rows.hpp"

#include <bit>
#include <cmath>
#include <optional>
#include <utility>

#include "analysis/export/stored_wording.hpp"
#include "analysis/report/format.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

// Flags for the numbers that a metric has.
enum Part : unsigned {
  has_value = 1,
  has_low = 2,
  has_high = 4,
  has_band_low = 8,
  has_band_high = 16,
  is_exact = 32,
  limits_are_the_value = 64,
  has_typed_values = 128
};

// Alarms are stored in the list of expectations, with this byte in place of a verdict. So rows of releases without alarms have the same format.
constexpr std::uint8_t alarm_mark = 0x81;
constexpr std::uint8_t old_alarm_mark = 0x80;  // Earlier releases stored no fact and no summary.

bool same_bits(const std::optional<double>& a, const std::optional<double>& b) {
  return a && b && std::bit_cast<std::uint64_t>(*a) == std::bit_cast<std::uint64_t>(*b);
}

unsigned parts_of(const Metric& metric) {
  unsigned parts = (metric.value ? has_value : 0u) | (metric.low ? has_low : 0u) | (metric.high ? has_high : 0u) |
                   (metric.band_low ? has_band_low : 0u) | (metric.band_high ? has_band_high : 0u) | (metric.exact ? is_exact : 0u);
  if (same_bits(metric.value, metric.low) && same_bits(metric.value, metric.high)) parts |= limits_are_the_value;
  if (metric.origin != analysis::Origin::unknown || metric.binding || !metric.detail.empty()) parts |= has_typed_values;
  return parts;
}

class Texts {
 public:
  std::string read(ByteReader& from) {
    const std::uint64_t index = from.number();
    if (index == 0) {
      known_.emplace_back(from.text());
      return known_.back();
    }
    if (index > known_.size()) {
      from.fail();
      return {};
    }
    return known_[static_cast<std::size_t>(index - 1)];
  }

 private:
  std::vector<std::string> known_;
};

Metric read_metric(ByteReader& from, Texts& texts) {
  Metric metric;
  metric.name = texts.read(from);
  metric.unit = texts.read(from);
  metric.method = texts.read(from);
  const unsigned parts = from.byte();
  metric.exact = (parts & is_exact) != 0;
  if ((parts & has_value) != 0) metric.value = from.real();
  if ((parts & limits_are_the_value) != 0) {
    metric.low = metric.high = metric.value;
  } else {
    if ((parts & has_low) != 0) metric.low = from.real();
    if ((parts & has_high) != 0) metric.high = from.real();
  }
  if ((parts & has_band_low) != 0) metric.band_low = from.real();
  if ((parts & has_band_high) != 0) metric.band_high = from.real();
  if ((parts & has_typed_values) == 0) return metric;
  metric.origin = analysis::origin_of(texts.read(from)).value_or(analysis::Origin::unknown);
  const auto resource = analysis::resource_of(texts.read(from));
  std::string place = texts.read(from);
  if (resource) metric.binding = {*resource, std::move(place)};
  metric.detail = texts.read(from);
  return metric;
}

void read_expectation_or_alarm(ByteReader& from, Texts& texts, Row& row) {
  std::string text = texts.read(from);
  const std::uint8_t verdict = from.byte();
  if (verdict <= static_cast<std::uint8_t>(analysis::Verdict::undecided)) {
    row.expectations.push_back({.text = std::move(text), .verdict = static_cast<analysis::Verdict>(verdict), .because = std::string(from.text())});
  } else if (const auto kind = analysis::alarm_kind_of(texts.read(from)); kind && verdict == alarm_mark) {
    std::string cluster = texts.read(from), fact = texts.read(from), summary = texts.read(from);
    const Wording parts = analysis::stored_wording(std::move(text), std::move(fact), std::move(summary));
    row.alarms.push_back({*kind, std::move(cluster), parts});
  } else if (kind && verdict == old_alarm_mark) {
    row.alarms.push_back({*kind, texts.read(from), wording_of_old_alarm(*kind, text)});
  } else {
    from.fail();
  }
}

}  // namespace

const Metric* most_down(const analysis::Metrics& metrics) {
  const Metric* most = nullptr;
  double by_most = 0;
  for (const Metric& metric : metrics) {
    if (analysis::without_cluster(metric) != analysis::named::downtime) continue;
    const std::optional<double> by = metric.value ? metric.value : metric.high ? metric.high : metric.low;
    if (!by || std::isnan(*by) || (most != nullptr && *by <= by_most)) continue;
    most = &metric;
    by_most = *by;
  }
  return most;
}

// Writes 0 and the text if the text is new, otherwise its number. Numbers start at 1.
void RowWriter::add(const std::string& text) {
  const auto [at, fresh] = texts_.try_emplace(text, texts_.size() + 1);
  bytes_.number(fresh ? 0 : at->second);
  if (fresh) bytes_.text(text);
}

void RowWriter::add(const Metric& metric) {
  add(metric.name);
  add(metric.unit);
  add(metric.method);
  const unsigned parts = parts_of(metric);
  bytes_.byte(static_cast<std::uint8_t>(parts));
  if (metric.value) bytes_.real(*metric.value);
  if ((parts & limits_are_the_value) == 0) {
    if (metric.low) bytes_.real(*metric.low);
    if (metric.high) bytes_.real(*metric.high);
  }
  if (metric.band_low) bytes_.real(*metric.band_low);
  if (metric.band_high) bytes_.real(*metric.band_high);
  if ((parts & has_typed_values) == 0) return;
  add(std::string(analysis::key_of(metric.origin)));
  add(std::string(metric.binding ? analysis::key_of(metric.binding->resource) : ""));
  add(metric.binding ? metric.binding->place : "");
  add(metric.detail);
}

void RowWriter::add(const Row& row) {
  bytes_.number(row.point);
  bytes_.number(row.replications);
  bytes_.real(row.years);
  bytes_.text(row.fingerprint);
  bytes_.number(row.metrics.size());
  for (const Metric& metric : row.metrics) add(metric);
  bytes_.number(row.expectations.size() + row.alarms.size());
  for (const analysis::Expectation& line : row.expectations) {
    add(line.text);
    bytes_.byte(static_cast<std::uint8_t>(line.verdict));
    bytes_.text(line.because);
  }
  for (const analysis::Alarm& alarm : row.alarms) {
    add(alarm.text);
    bytes_.byte(alarm_mark);
    add(std::string(analysis::key_of(alarm.kind)));
    add(alarm.cluster);
    add(alarm.text.fact);
    add(alarm.text.summary);
  }
  bytes_.number(row.warnings.size());
  for (const std::string& warning : row.warnings) add(warning);
}

bool read_rows(std::string_view bytes, const std::function<void(Row&&)>& to) {
  ByteReader from(bytes);
  Texts texts;
  while (from.good() && !from.finished()) {
    Row row;
    row.point = from.number();
    row.replications = from.number();
    row.years = from.real();
    row.fingerprint = from.text();
    for (std::size_t left = from.count(4); left > 0; --left) row.metrics.push_back(read_metric(from, texts));
    analysis::recognize_clusters(row.metrics);
    for (std::size_t left = from.count(3); left > 0; --left) read_expectation_or_alarm(from, texts, row);
    for (std::size_t left = from.count(1); left > 0; --left) row.warnings.push_back(texts.read(from));
    if (!from.good()) return false;
    to(std::move(row));
  }
  return from.good();
}

}  // namespace nines::scenarios
