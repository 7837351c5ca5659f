#include "scenarios/reader/import/fit/fit.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/stats/interval.hpp"
#include "analysis/stats/metric.hpp"
#include "models/base/characters.hpp"
#include "models/base/hash.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/import/fit/fit_faults.hpp"

namespace nines::scenarios {

namespace {

// Above this sigma, a simulation would rarely draw the long faults that make up most of the downtime.
constexpr double widest_sigma = 2;

using FaultsOfMode = std::vector<const IncidentRecord*>;

double length_s(const IncidentRecord* fault) { return seconds(fault->end - fault->start); }

struct FaultLengths {
  double count = 0, mean_s = 0;
  double mean_of_logs = 0, variance_of_logs = 0;

  explicit FaultLengths(const FaultsOfMode& faults) : count(static_cast<double>(faults.size())) {
    for (const IncidentRecord* fault : faults) {
      mean_s += length_s(fault) / count;
      mean_of_logs += std::log(length_s(fault)) / count;
    }
    for (const IncidentRecord* fault : faults) variance_of_logs += std::pow(std::log(length_s(fault)) - mean_of_logs, 2) / std::max(1.0, count - 1);
  }

  // The sigma of the lognormal distribution that has this mean, and the geometric mean as its median.
  double sigma() const { return std::sqrt(std::max(0.0, 2 * (std::log(mean_s) - mean_of_logs))); }
};

// The downtime depends on the mean duration alone, so the distribution always gets the log's mean.
void fit_durations(const FaultLengths& lengths, FittedMode& mode) {
  constexpr double least_sigma = 0.01;
  mode.sigma = lengths.sigma() < least_sigma ? 0 : std::min(lengths.sigma(), widest_sigma);
  mode.median_s = lengths.mean_s / std::exp(mode.sigma * mode.sigma / 2);
  if (mode.sigma == 0) return;
  // Cox estimates the logarithm of the mean as mean + variance / 2 of the logarithms. The limits reach around both that and the log's mean.
  const double n = lengths.count, variance = std::max(lengths.variance_of_logs, mode.sigma * mode.sigma);
  const double shift = lengths.mean_of_logs + lengths.variance_of_logs / 2 - std::log(lengths.mean_s);
  const analysis::Interval of_log = analysis::student(0, std::sqrt(variance + n * variance * variance / (2 * (n - 1))), mode.faults, analysis::confidence);
  mode.mean_low = std::exp(of_log.low + std::min(shift, 0.0));
  mode.mean_high = std::exp(of_log.high + std::max(shift, 0.0));
}

// Removes the long faults and returns them, if one distribution cannot describe all. The cut leaves the least variance of the logarithms in both parts.
FaultsOfMode take_long_faults(FaultsOfMode& faults) {
  const FaultLengths lengths(faults);
  if (faults.empty() || lengths.sigma() <= widest_sigma) return {};
  std::stable_sort(faults.begin(), faults.end(), [](const IncidentRecord* a, const IncidentRecord* b) { return length_s(a) < length_s(b); });
  std::size_t best = 1;
  double most_explained = 0, deviations = 0;
  for (std::size_t cut = 1; cut < faults.size(); ++cut) {
    deviations += std::log(length_s(faults[cut - 1])) - lengths.mean_of_logs;
    const double explained = deviations * deviations / static_cast<double>(cut * (faults.size() - cut));
    if (explained > most_explained) std::tie(best, most_explained) = std::pair(cut, explained);
  }
  FaultsOfMode taken(faults.begin() + static_cast<std::ptrdiff_t>(best), faults.end());
  faults.resize(best);
  return taken;
}

// `observed_s` is the time in which such faults could occur, summed over the elements.
FittedMode fit_mode(std::string name, const FaultsOfMode& faults, double observed_s) {
  FittedMode mode{.name = std::move(name), .faults = faults.size()};
  if (faults.empty()) return mode;
  const FaultLengths lengths(faults);
  mode.open = static_cast<std::uint64_t>(std::count_if(faults.begin(), faults.end(), [](const IncidentRecord* fault) { return fault->is_open; }));
  const double up = std::max(1.0, observed_s - lengths.count * lengths.mean_s) / seconds(year);
  const analysis::Interval limits = analysis::garwood(mode.faults, analysis::confidence);
  mode.rate = writable_rate(lengths.count / up);
  mode.rate_low = std::min(mode.rate, limits.low / up);
  mode.rate_high = writable_rate(limits.high / up);
  fit_durations(lengths, mode);
  return mode;
}

// Whether a scenario accepts this name without quotes. YAML takes names such as "404" and "no" for something else.
bool can_be_key(const std::string& name) {
  Node node;
  node.kind = Node::Kind::scalar;
  node.text = name;
  std::string out;
  Context quiet;
  return Name::read(node, out, quiet);
}

// The name of the failure mode for a cause.
std::string mode_name_of(const std::string& cause) {
  std::string name = hyphenated(cause);
  if (name.empty()) return "outage";
  if (name == "trace") return "trace-fault";  // In a scenario, 'trace' has another meaning among the faults.
  constexpr std::size_t longest = 80;         // Scenarios accept up to 100 bytes.
  if (name.size() > longest) {                // A sentence. The number keeps causes apart that begin with the same words.
    Hash hash;
    for (const char c : name) hash.add(static_cast<unsigned char>(c));
    std::size_t end = 0;
    while (end + first_character(std::string_view(name).substr(end)).length <= longest)
      end += first_character(std::string_view(name).substr(end)).length;
    name = name.substr(0, end) + '-' + std::to_string(hash.value() % 100'000'000);
  }
  return can_be_key(name) ? name : "cause-" + name;
}

std::map<std::string, FaultsOfMode> by_mode_name(const std::vector<IncidentRecord>& faults) {
  std::map<std::string, FaultsOfMode> causes;
  for (const IncidentRecord& fault : faults) causes[mode_name_of(fault.cause)].push_back(&fault);
  return causes;
}

// Adds a suffix to a name, and a number if a cause has that name already.
std::string derived_name(const std::string& name, const char* suffix, std::set<std::string>& taken) {
  std::string derived = mode_name_of(name + suffix);
  for (int number = 2; !taken.insert(derived).second; ++number) derived = mode_name_of(name + suffix + '-' + std::to_string(number));
  return derived;
}

}  // namespace

double writable_rate(double per_year) { return std::clamp(per_year, 1.001e-5, 0.999 * seconds_a_year); }

std::vector<FittedMode> fit(const std::vector<IncidentRecord>& records, const Exposure& exposure) {
  const SortedFaults sorted = sort_faults(element_faults(records), exposure);
  std::map<std::string, FaultsOfMode> single = by_mode_name(sorted.single);
  std::map<std::string, std::uint64_t> without_length;
  for (const IncidentRecord& record : records)
    if (record.end == record.start) ++without_length[single.try_emplace(mode_name_of(record.cause)).first->first];
  std::set<std::string> names;
  for (const auto& cause : single) names.insert(cause.first);

  std::vector<FittedMode> modes;
  const auto add = [&](const std::string& name, FaultsOfMode& faults, std::optional<failure::Scope> shared) {
    const double observed_s = observed_seconds(exposure) * (shared ? 1 : static_cast<double>(exposure.elements));
    const FaultsOfMode long_faults = take_long_faults(faults);
    modes.push_back(fit_mode(name, faults, observed_s));
    modes.back().without_length = without_length[name];
    modes.back().shared_scope = shared;
    if (long_faults.empty()) return;
    modes.push_back(fit_mode(derived_name(name, "-long", names), long_faults, observed_s));
    modes.back().shared_scope = shared;
  };
  for (auto& [name, faults] : single) add(name, faults, std::nullopt);
  for (auto& [name, faults] : by_mode_name(sorted.shared)) add(derived_name(name, "-shared", names), faults, shared_scope(exposure));
  std::stable_sort(modes.begin(), modes.end(), [](const FittedMode& a, const FittedMode& b) { return a.faults > b.faults; });
  return modes;
}

}  // namespace nines::scenarios
