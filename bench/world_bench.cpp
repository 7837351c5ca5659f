// The simulated world: every heartbeat executed, beside the bare loop that only counts them; and sleeping groups, in cluster-years a CPU second.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "bench/bounds.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::bench {
namespace {

using world::Fidelity;
using world::Options;

// `brokers` brokers on nodes of their own in so many zones of one region.
std::string scenario(int brokers, int partitions, const std::string& faults, int zones = 3) {
  std::string names;
  for (int z = 0; z < zones; ++z) names += (z == 0 ? "z" : ", z") + std::to_string(z);
  return "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: bench, question: \"How fast?\"}\n"
         "topology:\n  regions: [{name: us-east-1, zones: [" +
         names +
         "]}]\n"
         "  nodePools: {brokers: {zones: us-east-1/*, nodes: " +
         std::to_string(brokers) +
         ", type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}\n"
         "cluster: {profile: zeebe-8.9, nodePool: brokers, brokers: " +
         std::to_string(brokers) + ", partitions: " + std::to_string(partitions) + ", replication: 3, load: none}\n" + faults;
}

Options options_of(const std::string& text) {
  const auto catalogs = scenarios::read_catalogs(scenarios::embedded_files("catalog"));
  SIM_CHECK(catalogs.has_value(), "the built-in catalogues can be read");
  const auto read = scenarios::read_scenario(text, "bench", *catalogs);
  SIM_CHECK(read.has_value(), read ? "" : read.error().front().what.text.c_str());
  return scenarios::to_world(*read);
}

failure::Mode exponential(const char* name, failure::Scope scope, Duration up, Duration down) {
  failure::Mode mode;
  mode.name = name;
  mode.scope = scope;
  mode.up_time = Law::exponential(up);
  mode.duration = Law::exponential(down);
  return mode;
}

constexpr std::chrono::hours hour{1};

// Node MTBF 30 days, MTTR 1 h; zone 1 year, 4 h.
Options nodes_and_zones(int brokers, int partitions) {
  Options options = options_of(scenario(brokers, partitions, ""));
  options.modes = {exponential("node", failure::Scope::node, 720 * hour, hour), exponential("zone", failure::Scope::zone, 8766 * hour, 4 * hour)};
  return options;
}

// Every heartbeat of `groups` calm groups for `seconds`: ticks, heartbeats and acknowledgements, as the bare loop counts them.
void full(benchmark::State& state, int groups, int seconds) {
  Options options = options_of(scenario(3, groups, ""));
  options.modes.clear();
  options.fidelity = Fidelity::full;
  options.horizon = std::chrono::seconds{seconds};
  const auto plan = std::make_shared<const world::Plan>(options);
  const Streams streams(1);
  world::World world(plan, streams, {});
  std::uint64_t events = 0;
  for (auto _ : state) {                                                           // Once; building the world is not counted.
    for (Instant t{}; t < Instant{} + options.horizon; t += 1s) world.advance(t);  // As when something happens every second.
    events = world.finish(Instant{} + options.horizon, 0).events;
  }
  report(state, events, 0);
}

// Cluster-years, one a replication.
void years(benchmark::State& state, const Options& options, std::uint64_t count) {
  const auto plan = std::make_shared<const world::Plan>(options);
  std::uint64_t history = 0;
  for (auto _ : state)
    for (std::uint64_t r = 0; r < count; ++r) history += world::simulate(plan, 1, r).history;
  report(state, count, history & 0xffff'ffff);
}

#define NINES_BENCH(name, ...) \
  const auto* const registered_##name [[maybe_unused]] = benchmark::RegisterBenchmark(__VA_ARGS__)->Iterations(1)->Unit(benchmark::kMillisecond)

NINES_BENCH(full_64, "world-full/64", [](benchmark::State& s) { full(s, 64, 1400); });
NINES_BENCH(full_4096, "world-full/4096", [](benchmark::State& s) { full(s, 4096, 25); });
const bool full_64_bound = at_most("world-full/64", "heartbeat/64/floor", 3);
const bool full_4096_bound = at_most("world-full/4096", "heartbeat/4096/floor", 3);

NINES_BENCH(nine, "world-years/nine-nodes", [](benchmark::State& s) { years(s, nodes_and_zones(9, 12), 600); });
const bool nine_bound = at_least_per_second("world-years/nine-nodes", 1000, "cluster-years");

NINES_BENCH(cloud, "world-years-with/public-cloud",
            [](benchmark::State& s) { years(s, options_of(scenario(9, 12, "catalogs: {prices: aws, distances: aws, faults: public-cloud}\n")), 100); });
const bool cloud_bound = at_least_per_second("world-years-with/public-cloud", 150, "cluster-years");

NINES_BENCH(one, "world-years-of/one-partition", [](benchmark::State& s) {
  Options options = options_of(scenario(3, 1, ""));
  options.modes = {exponential("node", failure::Scope::node, 2000 * hour, hour)};
  years(s, options, 10'000);
});
const bool one_bound = at_least_per_second("world-years-of/one-partition", 30'000, "cluster-years");

// A year of more and more brokers with ten partitions each; an "event" is a replica-year, so equal figures are linear cost.
void scale(benchmark::State& state, int brokers) {
  const int partitions = 10 * brokers, count = 3000 / brokers;
  const auto plan = std::make_shared<const world::Plan>(nodes_and_zones(brokers, partitions));
  std::uint64_t history = 0;
  for (auto _ : state)
    for (int r = 0; r < count; ++r) history += world::simulate(plan, 1, static_cast<std::uint64_t>(r)).history;
  report(state, static_cast<std::uint64_t>(count) * static_cast<std::uint64_t>(partitions) * 3, history & 0xffff'ffff);
}
NINES_BENCH(scale_30, "world-size/30-brokers", [](benchmark::State& s) { scale(s, 30); });
NINES_BENCH(scale_100, "world-size-100/100-brokers", [](benchmark::State& s) { scale(s, 100); });
NINES_BENCH(scale_300, "world-size-300/300-brokers", [](benchmark::State& s) { scale(s, 300); });
NINES_BENCH(scale_1000, "world-size-1000/1000-brokers", [](benchmark::State& s) { scale(s, 1000); });
const bool linear = at_most("world-size-1000/1000-brokers", "world-size/30-brokers", 1.5);

// A year of 90 brokers and all faults of a public cloud, which also part every two zones; an "event" is a cluster-year.
void zones(benchmark::State& state, int count) {
  years(state, options_of(scenario(90, 90, "catalogs: {prices: aws, distances: aws, faults: public-cloud}\n", count)), 10);
}
NINES_BENCH(zones_9, "world-zones/9-zones", [](benchmark::State& s) { zones(s, 9); });
NINES_BENCH(zones_90, "world-zones-90/90-zones", [](benchmark::State& s) { zones(s, 90); });
const bool many_zones = at_most("world-zones-90/90-zones", "world-zones/9-zones", 12);

}  // namespace
}  // namespace nines::bench
