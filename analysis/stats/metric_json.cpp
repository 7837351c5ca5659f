#include "analysis/stats/metric_json.hpp"

#include <cmath>

#include <nlohmann/json.hpp>

#include "analysis/stats/extrapolation.hpp"

namespace nines::analysis {

template <class Json>
Json json_number(const std::optional<double>& value, WholeNumbers whole) {
  if (!value || !std::isfinite(*value)) return nullptr;
  constexpr double exact = 1e15;  // Up to here every whole number is a double.
  if (whole == WholeNumbers::as_integers && std::fabs(*value) < exact && *value == std::trunc(*value)) return static_cast<std::int64_t>(*value);
  return *value;
}

template <class Json>
Json json_of(const Metric& metric, WholeNumbers whole) {
  Json one = {{"value", json_number<Json>(metric.value, whole)},
              {"low", json_number<Json>(metric.low, whole)},
              {"high", json_number<Json>(metric.high, whole)},
              {"unit", metric.unit},
              {"method", metric.method},
              {"band_low", json_number<Json>(metric.band_low, whole)},
              {"band_high", json_number<Json>(metric.band_high, whole)},
              {"origin", key_of(metric.origin)}};
  if (!metric.detail.empty()) one["detail"] = metric.detail;
  if (metric.binding) one["binding"] = {{"resource", key_of(metric.binding->resource)}, {"place", metric.binding->place}};
  return one;
}

template <class Json>
Json json_of(const Metrics& metrics, WholeNumbers whole) {
  auto all = Json::object();
  for (const Metric& metric : metrics) {
    all[metric.name] = json_of<Json>(metric, whole);
    if (const auto is_beyond = is_beyond_measured(metric, metrics)) all[metric.name]["beyond_measured"] = *is_beyond;
  }
  return all;
}

template <class Json>
Json json_of(const std::vector<Alarm>& alarms) {
  auto all = Json::array();
  for (const Alarm& alarm : alarms) {
    const Wording parts = alarm.text;
    all.push_back({{"kind", key_of(alarm.kind)}, {"cluster", alarm.cluster}, {"text", alarm.text}, {"fact", parts.fact}, {"summary", parts.summary}});
  }
  return all;
}

template nlohmann::ordered_json json_number(const std::optional<double>&, WholeNumbers);
template nlohmann::ordered_json json_of(const Metric&, WholeNumbers);
template nlohmann::ordered_json json_of(const Metrics&, WholeNumbers);
template nlohmann::ordered_json json_of(const std::vector<Alarm>&);

}  // namespace nines::analysis
