#include "scenarios/reader/import/kubernetes/probe.hpp"

#include <algorithm>
#include <cstdint>
#include <sstream>

#include <fmt/format.h>

#include "scenarios/reader/import/products/members.hpp"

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

// Whether the probe passes without asking Raft. The paths are those of NATS (Monitoring, /healthz), etcd (Health Check) and Spring Boot's Actuator.
bool ignores_raft(const Node& probe) {
  if (probe.find("tcpSocket") != nullptr || only_finds_process(probe)) return true;
  if (probe.find("httpGet") == nullptr) {
    const auto tries_port = [](const Node& word) {
      return word.text == "nc" || word.text.find("nc -z") != std::string::npos || word.text.find("nc -vz") != std::string::npos ||
             word.text.find("/dev/tcp/") != std::string::npos;
    };
    return std::ranges::any_of(items_below(probe, {"exec", "command"}), tries_port);
  }
  const std::string path = text_below(probe, {"httpGet", "path"});
  const auto has = [&](const char* part) { return path.find(part) != std::string::npos; };
  const auto parts = {"js-server-only=true", "js-enabled-only=true", "/varz", "/livez", "serializable=true", "/liveness", "/metrics"};
  return path.empty() || path == "/" || std::ranges::any_of(parts, has);
}

struct ProbeWait {
  double seconds = 0;
  bool waits_for_raft = false;
};

// A probe that waits for Raft first fails, and then notices the change after half a period on average.
ProbeWait wait_by(Asked& asked, const std::string& path, const ProbeTimes& defaults, bool waits_for_raft) {
  Said<int> delay{.value = defaults.delay_s}, period{.value = defaults.period_s}, successes{.value = 1};
  asked.whole(path + ".initialDelaySeconds", 0, 1'000'000'000, delay);
  asked.whole(path + ".periodSeconds", 0, 1'000'000'000, period);
  asked.whole(path + ".successThreshold", 0, 1'000'000'000, successes);
  const double periods = std::max(successes.value, 1) - (waits_for_raft ? 0.5 : 1);
  return {delay.value + periods * period.value, waits_for_raft};
}

// The default probe of Camunda's chart waits longer than the assumption. Values and their rendered manifests both keep the assumption then.
bool is_default_of_chart(const ProbeWait& wait) {
  return wait.waits_for_raft && wait.seconds == probe_in_charts.delay_s + probe_in_charts.period_s / 2.0;
}

// A mistake in these keys does not stop the import.
void warn_of_unread_wait(const Error& error, Deployment& deployment) {
  deployment.warnings.push_back({error.place, error.what + "; the scenario assumes the default wait during updates"});
}

void take_wait(const ProbeWait& wait, const How& how, const Place& place, Deployment& deployment) {
  const double seconds = std::min<double>(wait.seconds, longest_probe_s);
  set_key(deployment, "cluster.start.readyAfter",
          {fmt::format("{}s", seconds), wait.waits_for_raft ? how + "; the probe is assumed to wait for Raft" : how, place, true});
  if (!wait.waits_for_raft)
    set_key(deployment, "cluster.start.readyWhen", {"running", how + ": nothing waits until the broker has joined its groups", place, true});
}

}  // namespace

void read_readiness_of_chart(Asked& values, const std::string& base, Deployment& deployment) {
  const Node* root = values.find("");
  if (root == nullptr) return;
  Asked asked(*root, {});
  ProbeWait wait;
  std::string source;
  for (const auto& [kind, is_usual] : {std::pair{".startupProbe", false}, {".readinessProbe", true}}) {
    const std::string path = base + kind;
    Said<bool> enabled{.value = is_usual};
    asked.yes_or_no(path + ".enabled", enabled);
    if (enabled.value) wait = {std::max(wait.seconds, wait_by(asked, path, probe_in_charts, true).seconds), true};
    if (asked.find(path) != nullptr) source = path;
  }
  if (!asked.errors().empty()) return warn_of_unread_wait(asked.errors().front(), deployment);
  if (const Node* probe = source.empty() ? nullptr : asked.find(source); probe != nullptr && !is_default_of_chart(wait))
    take_wait(wait, values.how(*probe, source), probe->place, deployment);
}

void read_readiness(const SeenProgram& broker, const Catalogs& catalogs, Deployment& deployment) {
  if (broker.set == nullptr || is_resource_of_operator(broker) || text_below(*broker.set, {"kind"}) != "StatefulSet" ||
      text_below(*broker.set, {"spec", "updateStrategy", "type"}) == "OnDelete")
    return;
  Asked container(*broker.container, {});
  const ProfileEntry* profile = catalogs.profile(deployment.profile.value);
  const double process_s = profile == nullptr ? 0 : seconds(profile->start.process);
  ProbeWait wait;
  const Node* source = broker.set;
  for (const char* kind : {"startupProbe", "readinessProbe"}) {
    const Node* probe = container.find(kind);
    if (probe == nullptr) continue;
    const ProbeWait own = wait_by(container, kind, probe_in_kubernetes, !ignores_raft(*probe));
    const double least_s = own.waits_for_raft || only_finds_process(*probe) ? 0 : process_s;  // A port opens when the process is up.
    wait = {std::max({wait.seconds, own.seconds, least_s}), wait.waits_for_raft || own.waits_for_raft};
    source = probe;
  }
  // The key works only with the feature gate MaxUnavailableStatefulSet (kubernetes.io, StatefulSets).
  if (const Node* most = below(*broker.set, {"spec", "updateStrategy", "rollingUpdate", "maxUnavailable"}); most != nullptr && most->text != "1")
    deployment.unread.push_back({"rollingUpdate.maxUnavailable", most->text, most->place, "the scenario updates one pod at a time"});
  Asked set(*broker.set, {});
  Said<int> stable;
  set.whole("spec.minReadySeconds", 0, 1'000'000'000, stable);
  for (Asked* asked : {&container, &set})
    if (!asked->errors().empty()) return warn_of_unread_wait(asked->errors().front(), deployment);
  wait.seconds += stable.value;
  if (broker.runs.is_zeebe() && is_default_of_chart(wait)) return;
  const char* what = source != broker.set ? "the probes and minReadySeconds"
                     : stable.is_given    ? "minReadySeconds, without a probe"
                                          : "no readiness probe";
  take_wait(wait, origin_of(*source, what), source->place, deployment);
}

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
