#include "scenarios/reader/translate/thresholds.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/alarms.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

// A fault that remains at this share of the assumed values does not rest on them.
constexpr double least_assumed_share = 1e-4;

// Three significant digits in the largest fitting unit. It is rounded down, so that a limit holds as printed.
template <std::size_t count>
std::string limit_in(double value, const std::pair<double, const char*> (&units)[count]) {
  std::size_t unit = 0;
  while (unit + 1 < count && value < units[unit].first) ++unit;
  const double number = value / units[unit].first * (1 + 1e-9);
  const double digit = number > 0 ? std::pow(10, std::floor(std::log10(number)) - 2) : 1;
  return fmt::format("{:g}{}", digit * std::floor(number / digit), units[unit].second);
}

std::string limit_in_bytes(double bytes) { return limit_in(bytes, {{0x1p30, " GiB"}, {0x1p20, " MiB"}, {0x1p10, " KiB"}, {1, " B"}}); }

void scale_bytes(std::int64_t& bytes, double share) {
  bytes = std::max<std::int64_t>(1, static_cast<std::int64_t>(share * static_cast<double>(bytes)));
}

double assumed_rate_of(const Scenario& /*scenario*/, const Cluster& cluster) { return cluster.load.is_assumed ? demand_of(cluster) : 0; }

void scale_assumed_rate(Scenario& /*scenario*/, Cluster& cluster, double share) {
  cluster.load.process_instances_per_s *= share;
  cluster.load.appends_per_s *= share;
  if (!cluster.history) return;
  cluster.history->bytes -= (1 - share) * cluster.history->bytes_of_load;
  cluster.history->bytes_per_s *= share;
}

std::string rate_limit_said(const Cluster& cluster, double per_s) {
  if (cluster.load.kind == Load::Kind::appends && (command_bytes_of(cluster) > 0 || cluster.footprint.retention > 0ns))
    return limit_in_bytes(per_s * static_cast<double>(cluster.load.bytes)) + "/s";
  return limit_in(per_s, {{1, "/s"}, {1.0 / 3600, "/h"}});
}

double assumed_write_of(const Scenario& /*scenario*/, const Cluster& cluster) {
  constexpr std::int64_t imported_bytes = 1024;
  const Load& load = cluster.load;
  const bool is_assumed = load.is_assumed && load.kind == Load::Kind::appends && load.bytes == imported_bytes;
  return is_assumed ? static_cast<double>(load.bytes) : 0;
}

void scale_assumed_write(Scenario& /*scenario*/, Cluster& cluster, double share) { scale_bytes(cluster.load.bytes, share); }

double assumed_state_of(const Scenario& /*scenario*/, const Cluster& cluster) {
  return cluster.is_state_assumed ? static_cast<double>(cluster.state_bytes) : 0;
}

void scale_assumed_state(Scenario& /*scenario*/, Cluster& cluster, double share) { scale_bytes(cluster.state_bytes, share); }

std::string size_limit_said(const Cluster& /*cluster*/, double bytes) { return limit_in_bytes(bytes); }

// The longest one. A round trip that is estimated from the locations of two named regions is not assumed.
double assumed_trip_of(const Scenario& scenario, const Cluster& /*cluster*/) {
  const Topology& places = scenario.topology;
  const auto joins_regions = [](const topology::LinkBetween& link) { return link.from.find('/') == std::string::npos; };
  const std::size_t pairs = places.regions.size() * (places.regions.size() - 1) / 2;
  const bool has_unknown = std::cmp_less(std::ranges::count_if(places.between, joins_regions), pairs);
  const auto median_s = [](const topology::LinkLaw& law) { return 2 * seconds(law.minimum + law.jitter_median); };
  double longest_s = has_unknown ? median_s(places.other_region) : 0;
  for (const std::size_t link : places.assumed_links) longest_s = std::max(longest_s, median_s(places.between[link].law));
  return longest_s;
}

void scale_assumed_trips(Scenario& scenario, Cluster& /*cluster*/, double share) {
  const auto scale = [share](topology::LinkLaw& law) {
    for (Duration* time : {&law.minimum, &law.jitter_median, &law.maximum}) *time = from_seconds(share * seconds(*time));
  };
  scale(scenario.topology.other_region);
  for (const std::size_t link : scenario.topology.assumed_links) scale(scenario.topology.between[link].law);
}

std::string trip_limit_said(const Cluster& /*cluster*/, double trip_s) { return limit_in(trip_s, {{1, " s"}, {1e-3, " ms"}}); }

struct AssumedInput {
  const char* noun;
  const char* key;                                   // With a leading point, it is below the cluster.
  double (*value)(const Scenario&, const Cluster&);  // 0 if it is not assumed.
  void (*scale)(Scenario&, Cluster&, double share);
  std::string (*said)(const Cluster&, double value);
};
using AssumedInputs = std::vector<const AssumedInput*>;

// If several of them would each remove a fault, the alarm names the last.
constexpr AssumedInput all_assumed_inputs[] = {{"a write size", ".load.size", assumed_write_of, scale_assumed_write, size_limit_said},
                                               {"a round trip", "topology.distances", assumed_trip_of, scale_assumed_trips, trip_limit_said},
                                               {"a state", ".state", assumed_state_of, scale_assumed_state, size_limit_said},
                                               {"a load", "--load", assumed_rate_of, scale_assumed_rate, rate_limit_said}};

AssumedInputs assumed_inputs_of(const Scenario& scenario, std::size_t cluster) {
  AssumedInputs inputs;
  for (const AssumedInput& input : all_assumed_inputs)
    if (input.value(scenario, scenario.clusters[cluster]) > 0) inputs.push_back(&input);
  return inputs;
}

// Tries a fault with smaller assumed values.
struct ThresholdSearch {
  const Scenario& scenario;
  std::size_t cluster;
  const DesignFault& fault;

  bool occurs(const AssumedInputs& inputs, double share) const {
    if (inputs.empty()) return true;
    Scenario changed = scenario;
    for (const AssumedInput* input : inputs) input->scale(changed, changed.clusters[cluster], share);
    return fault.occurs(changed, to_world(changed));
  }

  // Inputs that together remove the fault, and of which none can be left out. Empty if there are none.
  AssumedInputs deciding_inputs() const {
    const AssumedInputs all = assumed_inputs_of(scenario, cluster);
    if (occurs(all, least_assumed_share)) return {};
    AssumedInputs needed = all;
    for (const AssumedInput* input : all) {
      AssumedInputs others = needed;
      std::erase(others, input);
      if (!occurs(others, least_assumed_share)) needed = std::move(others);
    }
    return needed;
  }

  double largest_share(const AssumedInputs& inputs) const {
    constexpr double precision = 1.001;
    double works = least_assumed_share;
    for (double fails = 1; fails > precision * works;) {
      const double middle = std::sqrt(works * fails);
      (occurs(inputs, middle) ? fails : works) = middle;
    }
    return works;
  }
};

}  // namespace

std::optional<analysis::Alarm> threshold_alarm(const Scenario& scenario, std::size_t cluster, const DesignFault& fault) {
  const ThresholdSearch search{scenario, cluster, fault};
  const AssumedInputs inputs = search.deciding_inputs();
  if (inputs.empty()) return std::nullopt;
  const double share = search.largest_share(inputs);
  const Cluster& own = scenario.clusters[cluster];
  std::vector<std::string> limits, values, keys;
  std::map<std::string, double> largest;
  for (const AssumedInput* input : inputs) {
    const double value = input->value(scenario, own);
    largest[input->noun] = share * value;
    limits.push_back(fmt::format("{} of {}", input->noun, input->said(own, share * value)));
    values.push_back(input->said(own, value));
    keys.push_back(*input->key == '.' ? own.path + input->key : input->key);
  }
  std::string text = scenario.clusters.size() > 1 ? analysis::plain(own.name) + ": " : "";
  text += fmt::format("{} up to {}. The figures assume {}.", fault.otherwise, analysis::listed(limits), analysis::listed(values));
  const Wording words = text + as_hint(" Set your own value with " + analysis::listed(keys) + '.');
  analysis::Alarm alarm = analysis::Alarm{analysis::Alarm::Kind::conditional, own.name, words, {fault.subject}};
  alarm.limits = std::move(largest);
  return alarm;
}

std::optional<analysis::Alarm> capacity_threshold(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const Cluster& own = scenario.clusters[cluster];
  if (demand_of(own) <= 0 || (!own.load.is_assumed && assumed_trip_of(scenario, own) <= 0)) return std::nullopt;
  const auto is_too_small = [cluster](const Scenario& tried, const world::Options& its_world) {
    const workload::Deployment deployment = deployment_of(tried, its_world, cluster);
    return workload::capacity(deployment, workload::healthy(deployment)).per_s < demand_of(tried.clusters[cluster]);
  };
  if (!is_too_small(scenario, world)) return std::nullopt;
  return threshold_alarm(scenario, cluster, {analysis::capacity_subject, "The cluster is large enough", is_too_small});
}

}  // namespace nines::scenarios
