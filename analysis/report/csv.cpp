#include "analysis/report/csv.hpp"

#include <cmath>
#include <string_view>

#include "analysis/report/report.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

std::string field(std::string_view text) { return csv_field(text); }

std::string field(const std::optional<double>& value) { return value && std::isfinite(*value) ? shortest(*value) : std::string(); }

}  // namespace

std::string csv_row(const Metric& metric) {
  return field(metric.name) + ',' + field(metric.value) + ',' + field(metric.low) + ',' + field(metric.high) + ',' + field(metric.unit) + ',' +
         field(metric.method) + ',' + field(metric.band_low) + ',' + field(metric.band_high) + '\n';
}

std::string csv(const Report& report) {
  std::string out = csv_columns_of_metrics;
  for (const Metric& metric : report.metrics) out += csv_row(metric);
  return out;
}

std::string csv(const std::vector<DesignFigures>& designs) {
  std::string out = std::string("design,") + csv_columns_of_metrics;
  for (const DesignFigures& design : designs)
    for (const Metric& metric : design.metrics) out += field(design.name) + ',' + csv_row(metric);
  return out;
}

}  // namespace nines::analysis
