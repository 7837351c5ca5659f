#include "sim/commands/incident/observed/drill.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/services/writer.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/client_remedies.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/incident/incident_changes.hpp"
#include "sim/commands/incident/incident_programs.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* drill_form = R"(# Drill for {title}

{dangers}## What to expect

| | predicted | meaning |
|---|---|---|
| Recovery | {recovery} | the time from the fault until requests no longer fail or wait |
| Lost time | {lost} | the share of requests that fail or wait, times the duration (a third of them for 30 s counts as 10 s) |

The range allows for {clients}, random election times and model error.{caveats}

## Before

1. Use a test cluster with production settings, or agree on a maintenance window. Take a fresh backup.
2. Check that all replicas are up to date, that leaders are balanced, and that no update is in progress.
3. Start {clients} with **your application's own library and settings** ({library}), on other machines.
   Connect them the same way as your application. A load-testing tool would only measure its own reconnection behaviour.
4. Have each client send two typical writes per second, with a timeout of 5 s and without waiting for earlier responses.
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

Abort if another server fails, if real users are affected, or if requests still fail {abort} after the fault began.

## Afterwards

Check that the victims are running and have caught up. If you switched their automatic restarts off, switch
them on again. Then compare the log with the forecast:

```sh
{next}
```
)";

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

bool spares_local_clients(const Drill& drill, const Played& played) {
  const failure::Element place =
      failure::find_element(world::site_of(played.world), played.world.script.front().on).element;
  return world::seen_by_clients(played.world, played.incident.cluster, place, drill.effect).scope !=
         place.scope;
}

bool loses_writer(const Drill& drill, const Played& played) {
  const failure::ScriptedFault& fault = played.world.script.front();
  const failure::Element place = failure::find_element(world::site_of(played.world), fault.on).element;
  return services::writer_loss(played.world.services, played.incident.cluster, {&place, 1}, drill.effect,
                               fault.duration)
      .has_value();
}

std::string victims_said(const Product& product, const Drill& drill, const Played& played) {
  const std::vector<std::size_t> victims = victims_in(played);
  const std::string role = drill.hits_leader ? "the leader" : "a follower";
  const std::string one = product.is_one_group ? role : role + product.words.say(" of the first {partition}");
  const std::string place = Enum<failure::Scope>::word(drill.scope);
  const bool names_role = drill.hits_leader || drill.hits_follower;
  std::string words = !names_role ? "Break " + played.world.script.front().on.front()
                      : drill.scope == failure::Scope::broker ? "Break " + one
                                                              : "Break the " + place + " of " + one;
  if (!victims.empty())
    words += fmt::format(". In the simulation, that hits {}{} {}, counted from 0", product.words.broker,
                         victims.size() > 1 ? "s" : "", fmt::join(victims, ", "));
  words += names_role ? ". Look up the real leader just before the drill." : ".";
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

bool clients_give_up(const Scenario& scenario, const DrillForecast& forecast) {
  const world::ClientHistory history = client_history(scenario, forecast.example());
  return std::ranges::count(history.obstacles(), clients::Cause::gave_up, &world::Obstacle::cause) > 0;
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
  if (clients_give_up(scenario, forecast))
    all.push_back(
        "The clients give up permanently in this drill, and recover only when you restart them. The "
        "predicted recovery time is only the end of the observation period. To prevent this, " +
        remedy_for_giving_up(product_of(cluster).client) + '.');
  if (forecast.loses_quorum())
    all.emplace_back(
        "This design loses its quorum in this drill, so writes stop until the fault ends. Do not fail over "
        "during the drill.");
  std::vector<std::string> lost;
  for (const LostCapability& one : lost_capabilities(scenario, forecast.example()))
    if (seconds(one.length) > std::max(15.0, drill.fault_s() / 2))
      lost.push_back(analysis::function_called(one.name));
  if (!lost.empty() && !forecast.loses_quorum())
    all.push_back("This drill stops " + analysis::listed(lost) + " for most of its duration.");
  return all;
}

std::string untested_timer(const Drill& drill, const DrillForecast& forecast) {
  if (seconds(forecast.timer().most) < drill.fault_s()) return {};
  const Duration most = forecast.timer().most;
  return "The fault ends before all clients are expected to disconnect from the victim (" +
         (most >= clients::forever ? "they never do" : "after " + analysis::time_said(seconds(most))) +
         "), so the drill does not measure their timeout.";
}

Sampling sampling_for(const DrillForecast& forecast) {
  const double share = forecast.share_of_victims();
  return {.clients = share > 0 ? static_cast<std::uint32_t>(
                                     std::clamp<double>(std::round(4 / share), usual_drill_clients, 100))
                               : usual_drill_clients,
          .servers = forecast.servers_in_turn()};
}

std::string expected_said(const ExpectedTime& time) {
  return fmt::format("{} s ({} s to {} s)", analysis::said(time.median_s), analysis::said(time.low_s),
                     analysis::said(time.high_s));
}

std::vector<std::string> drill_caveats(const Drill& drill, const DrillForecast& forecast,
                                       const Sampling& sampling) {
  constexpr double notable = 0.05;
  std::vector<std::string> all;
  const double missed = std::pow(1 - forecast.share_of_victims(), sampling.clients);
  if (forecast.share_of_victims() > 0 && missed > notable) {
    const ExpectedTime if_used = forecast.expected(sampling, DrillForecast::Logs::with_victim).recovery;
    if (if_used.low_s > forecast.expected(sampling).recovery.low_s + 1)
      all.push_back(
          fmt::format("Each client uses one server, so there is a {:.0f} % chance that none uses the victim. "
                      "If one does, "
                      "expect a recovery after {}.",
                      100 * missed, expected_said(if_used)));
  }
  if (spares_local_clients(drill, forecast.example()))
    all.emplace_back(
        "The prediction assumes that clients in this region still reach its servers, but the commands drop "
        "their packets too. To test the prediction, block the link between the regions instead.");
  if (loses_writer(drill, forecast.example()))
    all.emplace_back(
        "The prediction assumes that the writer of the external database is lost too, but the commands do "
        "not touch it. Fail it over at the same time.");
  if (std::string untested = untested_timer(drill, forecast); !untested.empty())
    all.push_back(std::move(untested));
  return all;
}

std::string drill_text(const Scenario& scenario, const Drill& drill, const DrillForecast& forecast,
                       const Sampling& sampling, const DrillPods& pods, const std::string& next) {
  const Product& product = product_of(scenario.clusters[drill.incident.cluster]);
  const Expected expected = forecast.expected(sampling);
  const auto in_minutes = [](double time_s) { return fmt::format("{:.0f} min", std::ceil(time_s / 60)); };
  const std::vector<std::size_t> victims = victims_in(forecast.example());
  std::string dangers;
  for (const std::string& danger : drill_dangers(scenario, drill, forecast))
    dangers += "> **Warning.** " + analysis::escaped(danger) + "\n\n";
  std::string caveats;
  for (const std::string& caveat : drill_caveats(drill, forecast, sampling)) caveats += '\n' + caveat;
  const double watch_s = std::max(drill.fault_s(), expected.recovery.high_s) + 60;
  return fmt::format(
      drill_form, fmt::arg("title", analysis::escaped(drill_title(scenario, drill))),
      fmt::arg("dangers", dangers), fmt::arg("recovery", expected_said(expected.recovery)),
      fmt::arg("lost", expected_said(expected.lost)),
      fmt::arg("clients", analysis::number_of(sampling.clients, "client", "clients")),
      fmt::arg("caveats", caveats),
      fmt::arg("library", product.client.library
                              ? "the scenario uses " + analysis::escaped(product.client.library->title)
                              : "the scenario does not name one"),
      fmt::arg("watch", in_minutes(watch_s)),
      fmt::arg("victims", victims_said(product, drill, forecast.example())),
      fmt::arg("linux", linux_steps(drill)),
      fmt::arg("kubernetes", victims.empty()
                                 ? "The fault hits no server of this cluster, so there is no manifest.\n"
                                 : kubernetes_steps(drill, forecast.example(), victims, pods)),
      fmt::arg("abort", in_minutes(std::min(4 * expected.recovery.high_s, watch_s))),
      fmt::arg("next", analysis::plain(next)));
}

}  // namespace nines::scenarios
