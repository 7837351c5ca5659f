#include "scenarios/incident/observed/drill.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/world/site.hpp"
#include "scenarios/catalog/reader/mode_document.hpp"
#include "scenarios/incident/incident_changes.hpp"
#include "scenarios/incident/incident_programs.hpp"
#include "scenarios/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* drill_form = R"(# Drill for {title}

{dangers}## What should be seen

| | predicted | means |
|---|---|---|
| Recovery | {recovery} | from the fault until requests no longer fail or wait |
| Lost time | {lost} | a third of the requests for 30 s would be 10 s |

The range allows for {clients} clients, for chance in elections and for the error of the model. {untested}

## Before

1. Use a test cluster with the settings of production, or agree on a time. Have a fresh backup.
2. Check that all replicas are up to date, that leaders are balanced, and that no update runs.
3. Start {clients} clients with **your application's own library and settings** ({library}), on other machines.
   A load tool measures only its own connections. Connect them as the application does.
4. Let each send two usual writes a second, with a timeout of 5 s and without waiting for earlier answers.
5. Log each request to `requests.csv`, from a minute before the fault until {watch} after it begins:

```csv
sent_s,latency_s,result,client
61.250,0.012,ok,3
61.750,5.001,timeout,3
```

## What to break

{victims}

### Linux

{linux}
### Kubernetes

{kubernetes}
## When to abort

Abort if another server fails, if real users are hurt, or if requests still fail {abort} after the fault began.

## Afterwards

Check that the victims run and are up to date, and switch their automatic restarts on again. Then compare:

```sh
{next}
```
)";

// The kernel removes the ports from the set, whatever becomes of the shell.
constexpr const char* drop_form = R"(nft -f - <<RULES
add table inet nines_drill
delete table inet nines_drill
table inet nines_drill {{
  set ports {{ type inet_service; timeout {0}s; elements = {{ $PORTS }}; }}
  chain lost {{ tcp dport @ports drop; tcp sport @ports drop; udp dport @ports drop; udp sport @ports drop; }}
  chain received {{ type filter hook prerouting priority -300; jump lost; }}
  chain sent {{ type filter hook postrouting priority 300; jump lost; }}
}}
RULES
)";

constexpr const char* chaos_form =
    R"(With Chaos Mesh 2.8, replace `NAMESPACE` and `STATEFULSET`, check that these pods are the victims, and apply the file.
{where}{note}

```yaml
apiVersion: chaos-mesh.org/v1alpha1
kind: {kind}
metadata: {{name: nines-drill, namespace: NAMESPACE}}
spec:
{action}
  mode: all
  selector:
    pods:
      NAMESPACE: [STATEFULSET-{pods}]
```
)";

std::string linux_steps(const Drill& drill) {
  const long length_s = std::lround(drill.fault_s());
  const failure::EffectTraits does = traits(drill.effect);
  std::vector<std::string> needs, undo;
  std::string checks, script;
  const auto need = [&](const char* variable, const char* meaning) {
    needs.push_back(fmt::format("`{}` to {}", variable, meaning));
    checks += fmt::format(" \"${{{}:?}}\"", variable);
  };
  const auto later = [&](const char* command, const char* variable) {
    script += fmt::format("setsid -f sh -c 'sleep {}; {} \"$1\"' - \"${}\" </dev/null >/dev/null 2>&1\n",
                          length_s, command, variable);
    undo.push_back(fmt::format("kill the `sleep {}` that it has started", length_s));
  };
  if (!does.cuts) {
    need("PID", "the server's process");
    script += "test \"$PID\" -gt 1; kill -0 \"$PID\"\n";  // 0 and -1 stand for many processes.
  }
  if (drill.symptom() == world::Symptom::silence) {
    need("PORTS", "its ports for clients and peers (with commas; all programs on that machine lose them)");
    script += fmt::format(drop_form, length_s);
    undo.emplace_back("run `nft delete table inet nines_drill`");
  }
  if (does.stops) {
    need("START", "its start command, such as `systemctl start NAME`");
    later("sh -c", "START");
  }
  if (does.pauses) later("kill -CONT", "PID");
  if (!does.cuts)
    script += fmt::format("kill -{} \"$PID\"\n", does.pauses ? "STOP" : does.planned ? "TERM" : "KILL");
  return fmt::format(
      "On each victim, set {}.\n{}Run this as root, on all at once. It ends by itself after {} s, even if "
      "you log out.\n\n```sh\n(set -e; :{}\n{})\n```\n\nTo abort: {}.\n",
      analysis::listed(needs), does.cuts ? "" : "Switch off automatic restarts for the drill. ", length_s,
      checks, script, analysis::listed(undo));
}

// Each region has a StatefulSet of its own, whose pods count from 0.
std::vector<std::ptrdiff_t> ordinals_of(const std::vector<std::size_t>& victims,
                                        const std::vector<RegionId>& regions) {
  std::vector<std::ptrdiff_t> all;
  all.reserve(victims.size());
  for (const std::size_t victim : victims)
    all.push_back(std::ranges::count(std::span(regions).first(victim), regions[victim]));
  return all;
}

std::string kubernetes_steps(const Drill& drill, const Played& played,
                             const std::vector<std::size_t>& victims) {
  std::vector<RegionId> regions;
  for (const BrokerId broker : played.world.services.clients[played.incident.cluster].brokers)
    regions.push_back(world::region_of(played.world, broker));
  const std::string region =
      analysis::escaped(played.world.topology.regions[regions[victims.front()].index()].name);
  const std::string where =
      played.world.topology.regions.size() > 1 ? "The pods are those of " + region + ". " : "";
  if (drill.symptom() == world::Symptom::standstill)
    return "Chaos Mesh cannot freeze a process. Use the commands above on the pod's node, with the process's "
           "number there.\n";
  const auto manifest = [&](const char* kind, const std::string& action, const char* note) {
    return fmt::format(
        chaos_form, fmt::arg("where", where), fmt::arg("note", note), fmt::arg("kind", kind),
        fmt::arg("action", action),
        fmt::arg("pods", fmt::to_string(fmt::join(ordinals_of(victims, regions), ", STATEFULSET-"))));
  };
  const std::string duration = fmt::format("\n  duration: {:.0f}s", drill.fault_s());
  if (drill.symptom() == world::Symptom::silence)
    return manifest("NetworkChaos", "  action: partition\n  direction: both" + duration,
                    "It ends by itself, or when you delete it. The node stays ready, so only the pod's probe "
                    "takes it out of a Service.");
  if (traits(drill.effect).planned)
    return manifest("PodChaos", "  action: pod-failure" + duration,
                    "It ends by itself, or when you delete it.");
  return manifest("PodChaos", "  action: pod-kill\n  gracePeriod: 0",
                  "Kubernetes starts the pod again at once: give the time that this took as `--for` below.");
}

// By their numbers in the cluster.
std::vector<std::size_t> victims_in(const Played& played) {
  const std::vector<BrokerId>& brokers = played.world.services.clients[played.incident.cluster].brokers;
  std::vector<std::size_t> all;
  for (std::size_t b = 0; b < brokers.size(); ++b)
    if (holds(played.world, played.world.script.front().on.front(), brokers[b].index())) all.push_back(b);
  return all;
}

// The other processes that the fault hits.
std::vector<std::string> bystanders_in(const Played& played) {
  const world::Options& world = played.world;
  const failure::Site site = world::site_of(world);
  const failure::Element place = failure::find_element(site, world.script.front().on).element;
  const std::vector<BrokerId>& ours = world.services.clients[played.incident.cluster].brokers;
  std::vector<std::string> all;
  for (std::size_t b = 0; b < world.brokers.size(); ++b)
    if (std::ranges::count(ours, BrokerId{b}) == 0 && holds(world, world.script.front().on.front(), b))
      all.push_back(world.brokers[b].name);
  for (const services::Process& process : world.services.processes)
    if (process.node.exists() && is_inside(site, world::Server{process.node}, place.scope, place.a))
      all.push_back(process.name);
  return all;
}

std::string victims_said(const Product& product, const Drill& drill, const Played& played) {
  const std::vector<std::size_t> victims = victims_in(played);
  const std::string leader =
      product.is_one_group ? "the leader" : product.words.say("the leader of the first {partition}");
  const std::string place = Enum<failure::Scope>::word(drill.scope);
  std::string words = !drill.hits_leader ? "Break " + played.world.script.front().on.front()
                      : drill.scope == failure::Scope::broker ? "Break " + leader
                                                              : "Break the " + place + " of " + leader;
  if (!victims.empty())
    words += fmt::format(". In the simulation, that hits {}{} {}, counted from 0", product.words.broker,
                         victims.size() > 1 ? "s" : "", fmt::join(victims, ", "));
  words += drill.hits_leader ? "; look up the real leader just before the drill." : ".";
  if (const std::vector<std::string> others = bystanders_in(played); !others.empty())
    words += " The prediction also takes down " + analysis::listed(others) +
             ", so treat them as victims too, and add their pods to a manifest.";
  return analysis::escaped(words);
}

}  // namespace

std::string drill_title(const Scenario& scenario, const Drill& drill) {
  const failure::EffectTraits does = traits(drill.effect);
  const char* state = does.pauses                                 ? "frozen"
                      : does.cuts                                 ? "cut-off"
                      : does.planned                              ? "stopped"
                      : drill.symptom() == world::Symptom::closed ? "crashed"
                                                                  : "dead";
  const std::string what = drill.scope == failure::Scope::broker
                               ? product_of(scenario.clusters[drill.incident.cluster]).words.broker
                               : Enum<failure::Scope>::word(drill.scope);
  return fmt::format("{}: a {} {} for {}", analysis::plain(scenario.metadata.name), state, what,
                     analysis::exact_time_said(drill.fault_s()));
}

std::vector<std::string> drill_dangers(const Scenario& scenario, const Drill& drill,
                                       const DrillForecast& forecast) {
  const Cluster& cluster = scenario.clusters[drill.incident.cluster];
  const auto is_in_memory = [&](const NodePool& pool) {
    return pool.disk.type == "memory" && std::ranges::count(cluster.pools, pool.name) > 0;
  };
  const bool erases_majority = forecast.loses_quorum() && traits(drill.effect).stops &&
                               std::ranges::any_of(scenario.topology.pools, is_in_memory);
  std::vector<std::string> all;
  if (forecast.loses_data() || erases_majority)
    all.emplace_back("This fault can lose acknowledged data in this design. Do not cause it in production.");
  if (forecast.loses_quorum())
    all.emplace_back(
        "This design loses its quorum in this drill: writes stop until the fault ends. Do not fail over "
        "meanwhile.");
  std::vector<std::string> lost;
  for (const LostCapability& one : lost_capabilities(scenario, forecast.example()))
    if (seconds(one.length) > std::max(15.0, drill.fault_s() / 2))
      lost.push_back(analysis::function_called(one.name));
  if (!lost.empty() && !forecast.loses_quorum())
    all.push_back("This drill stops " + analysis::listed(lost) + " for most of its time.");
  return all;
}

std::string untested_timer(const Drill& drill, const DrillForecast& forecast) {
  if (seconds(forecast.timer().most) < drill.fault_s()) return {};
  const Duration most = forecast.timer().most;
  return "The fault ends before all clients should leave the victim (" +
         (most >= clients::forever ? "they never do" : "after " + analysis::time_said(seconds(most))) +
         "), so it does not measure their timer.";
}

Sampling sampling_for(const DrillForecast& forecast) {
  const double share = forecast.share_of_victims();
  return {.clients = share > 0 ? static_cast<std::uint32_t>(
                                     std::clamp<double>(std::round(4 / share), usual_drill_clients, 100))
                               : usual_drill_clients};
}

std::string expected_said(const ExpectedTime& time) {
  return fmt::format("{} s ({} to {})", analysis::said(time.median_s), analysis::said(time.low_s),
                     analysis::said(time.high_s));
}

std::string drill_text(const Scenario& scenario, const Drill& drill, const DrillForecast& forecast,
                       const Sampling& sampling, const std::string& next) {
  const Product& product = product_of(scenario.clusters[drill.incident.cluster]);
  const Expected expected = forecast.expected(sampling);
  const auto in_minutes = [](double time_s) { return fmt::format("{:.0f} min", std::ceil(time_s / 60)); };
  const std::vector<std::size_t> victims = victims_in(forecast.example());
  std::string dangers;
  for (const std::string& danger : drill_dangers(scenario, drill, forecast))
    dangers += "> **Warning.** " + analysis::escaped(danger) + "\n\n";
  const double watch_s = std::max(drill.fault_s(), expected.recovery.high_s) + 60;
  return fmt::format(
      drill_form, fmt::arg("title", analysis::escaped(drill_title(scenario, drill))),
      fmt::arg("dangers", dangers), fmt::arg("recovery", expected_said(expected.recovery)),
      fmt::arg("lost", expected_said(expected.lost)), fmt::arg("clients", sampling.clients),
      fmt::arg("untested", untested_timer(drill, forecast)),
      fmt::arg("library", product.client.library
                              ? "the scenario has " + analysis::escaped(product.client.library->title)
                              : "the scenario names none"),
      fmt::arg("watch", in_minutes(watch_s)),
      fmt::arg("victims", victims_said(product, drill, forecast.example())),
      fmt::arg("linux", linux_steps(drill)),
      fmt::arg("kubernetes", victims.empty()
                                 ? "The fault hits no server of this cluster, so there is no manifest.\n"
                                 : kubernetes_steps(drill, forecast.example(), victims)),
      fmt::arg("abort", in_minutes(std::min(4 * expected.recovery.high_s, watch_s))),
      fmt::arg("next", analysis::plain(next)));
}

}  // namespace nines::scenarios
