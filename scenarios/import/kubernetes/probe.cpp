#include "scenarios/import/kubernetes/probe.hpp"

#include <algorithm>
#include <cstdint>
#include <sstream>

#include <fmt/format.h>

#include "scenarios/import/kubernetes/programs.hpp"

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

// Such a probe succeeds as soon as the process exists, however long the rest of the start takes.
bool only_finds_process(const Node& probe) {
  std::string line;
  for (const Node& word : items_below(probe, {"exec", "command"})) line += word.text + ' ';
  line.erase(line.find_last_not_of(" \n") + 1);
  if (line.find_first_of(";\n") != std::string::npos || line.find("&&") != std::string::npos) return false;
  std::istringstream words(line);
  for (std::string word; words >> word;) {
    const std::string program = basename_of(word);
    if (program == "sh" || program == "bash" || program == "exec" || word.starts_with('-')) continue;
    if (program == "kill") return words >> word && word == "-0";
    return program == "pgrep" || program == "pidof" || program == "ps" || program == "true";
  }
  return false;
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
  Said<std::optional<int>> allowed;
  for (const char* kind : {"startupProbe", "livenessProbe"}) {
    const Node* probe = container.find(kind);
    if (probe == nullptr) continue;
    allowed = time_allowed_by(container, kind, probe_in_kubernetes);
    if (!only_finds_process(*probe)) break;
    allowed.value = 0;
    allowed.how += "; no limit, because it only looks for the process";
  }
  return allowed;
}

}  // namespace nines::scenarios
