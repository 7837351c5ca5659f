#include "scenarios/import/kubernetes/probe.hpp"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

namespace nines::scenarios {
namespace {

struct ProbeTimes {
  int delay_s = 0, period_s = 0, failures = 0;
};
constexpr ProbeTimes probe_in_kubernetes{.delay_s = 0, .period_s = 10, .failures = 3};  // Its documentation: Configure Probes.
constexpr ProbeTimes probe_in_charts{.delay_s = 30, .period_s = 30, .failures = 5};     // values.yaml of Camunda's charts 8.5 and 8.9.
constexpr int longest_probe_s = 86'400;

Said<std::optional<int>> time_allowed_by(Asked& asked, const std::string& path, const ProbeTimes& defaults) {
  const auto read = [&](const char* key, int otherwise) {
    Said<int> number{.value = otherwise};
    asked.whole(path + '.' + key, 0, 1'000'000'000, number);
    return number.value;
  };
  const int delay_s = read("initialDelaySeconds", defaults.delay_s), period_s = read("periodSeconds", defaults.period_s);
  const int failures = read("failureThreshold", defaults.failures);
  const std::int64_t all_s = delay_s + std::int64_t{failures} * period_s;
  const Node* probe = asked.find(path);
  if (probe == nullptr) return {};
  return {static_cast<int>(std::min<std::int64_t>(all_s, longest_probe_s)),
          fmt::format("{}: {} s, then {} tries every {} s", asked.how(*probe, path), delay_s, failures, period_s), probe->place, true};
}

}  // namespace

Said<std::optional<int>> probe_of_chart(Asked& asked, const std::string& base) {
  for (const char* kind : {".startupProbe", ".livenessProbe"}) {
    Said<bool> enabled;
    asked.yes_or_no(base + kind + ".enabled", enabled);
    if (enabled.value) return time_allowed_by(asked, base + kind, probe_in_charts);
  }
  return {};
}

Said<std::optional<int>> probe_of_container(Asked& container) {
  for (const char* kind : {"startupProbe", "livenessProbe"})
    if (container.find(kind) != nullptr) return time_allowed_by(container, kind, probe_in_kubernetes);
  return {};
}

}  // namespace nines::scenarios
