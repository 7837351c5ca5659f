// One number of an answer: its name, its value, how sure it is, and by which method it was found.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nines::workload {
enum class Resource : std::uint8_t;
}

namespace nines::analysis {

inline constexpr double largest_below_one = 0x1.fffffffffffffp-1;

// Of a share of time that is down. What is too small for a double must not read as 100 %.
inline double uptime_of(double down) { return std::clamp(1 - down, 0.0, largest_below_one); }
inline double nines_of(double down) { return std::max(0.0, -std::log10(std::min(1.0, down))); }  // down > 0
inline constexpr double confidence = 0.95;                                                       // Of every interval and bound that is printed.

// What the limits of a metric say. Never guessed from the method's text.
enum class Bound : std::uint8_t {
  none,       // A value without limits; the method says why.
  two_sided,  // low <= truth <= high with 95 %.
  at_least,   // truth >= low with 95 %; there is no upper limit.
  at_most,    // truth <= high with 95 %; there is no lower limit.
  exact,      // Computed, not estimated.
};

// How a figure was found. Metric::method says the same for people, in more detail.
enum class Origin : std::uint8_t {
  unknown,       // The result file does not store it.
  simulated,     // Estimated from simulated faults.
  calculated,    // Solved, or computed by a formula.
  approximated,  // Solved for a simplified model. The limits, if there are any, allow for the difference.
  combined,      // A solved part plus a simulated one, such as quorum losses plus elections.
  withheld,      // There is no figure, because the model leaves out a known problem of the design that makes it worse.
};

// The resource that limits a throughput.
struct Bottleneck {
  workload::Resource resource{};
  std::string place;  // "brokers-0" or "partition 2"; empty for the whole cluster.
  bool operator==(const Bottleneck&) const = default;
};

// The names in JSON and result files.
std::string_view key_of(Origin origin);
std::string_view key_of(workload::Resource resource);
std::optional<Origin> origin_of(std::string_view key);
std::optional<workload::Resource> resource_of(std::string_view key);

// A figure is an estimate if it has a value, a bound if it has only limits, and absent if it has neither. A bound never has a
// value, so code that reads `value` cannot take a bound for an estimate.
struct Metric {
  std::string name;             // As in `expect:`, JSON and HDF5, for example "uptime.all"; prefixed by the cluster where there are several.
  std::optional<double> value;  // Absent where an estimate would mislead: what was never seen has a bound, not a value.
  std::optional<double> low;
  std::optional<double> high;
  std::string unit;    // "1" for fractions, "s", "1/year", "min/year", "nines".
  std::string method;  // A phrase: "gamma interval (Fay-Feuer) over 1204 outages".
  bool exact = false;
  // Where the value moves when the catalogue's rates and durations move between their low and high ends. No confidence interval: more replications
  // do not narrow it. Both or none.
  std::optional<double> band_low{};
  std::optional<double> band_high{};
  Origin origin = Origin::unknown;
  std::optional<Bottleneck> binding{};  // Only for throughputs.
  // For tables: a few words on what is behind the figure, such as "4 of 9,974 outages", or the main causes of a capability's downtime.
  std::string detail{};
  std::string cluster{};  // The one whose name `name` begins with. Empty if there is only one, and for metrics of the whole scenario.

  Bound bound() const {
    if (exact) return Bound::exact;
    if (low && high) return Bound::two_sided;
    if (low) return Bound::at_least;
    if (high) return Bound::at_most;
    return Bound::none;
  }
  bool operator==(const Metric&) const = default;
};

// Which metrics a result has follows from its scenario and method. A metric of which a run saw nothing stays, with the reason as its method.
inline Metric without_figure(std::string name, std::string unit, std::string why) {
  return {.name = std::move(name), .value = {}, .low = {}, .high = {}, .unit = std::move(unit), .method = std::move(why)};
}
inline bool has_figure(const Metric& metric) { return metric.value || metric.low || metric.high; }
inline bool is_bound(const Metric& metric) { return !metric.value && has_figure(metric); }
// Turns a figure into a bound that has only this limit.
inline void keep_limit(std::optional<double> Metric::*limit, Metric& metric) {
  const std::optional<double> kept = metric.*limit;
  metric.value = metric.low = metric.high = metric.band_low = metric.band_high = std::nullopt;
  metric.*limit = kept;
  metric.exact = false;
}
inline bool is_withheld(const Metric& metric) { return metric.origin == Origin::withheld; }

using Metrics = std::vector<Metric>;

// The metric of this name, or nothing.
const Metric* find(const Metrics& metrics, std::string_view name);

// Sets Metric::cluster from the beginning of their names, such as "orders.". An empty prefix changes nothing.
void set_cluster(std::span<Metric> metrics, std::string_view prefix);

// Sets the cluster of `more`, and inserts them after the last metric of that cluster. `cluster` is a prefix; if it is empty, they are appended.
void add_to_cluster(Metrics& metrics, std::string_view cluster, Metrics more);

}  // namespace nines::analysis
