// Compares the downtime that one fault causes in three commands: `nines run` simulates it, `nines explain` solves and samples it, and `nines
// incident` measures it at the clients. The test uses three nodes, all failure modes of all catalogues that affect brokers, and two effects that no
// catalogue contains.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <initializer_list>
#include <set>
#include <tuple>

#include <gtest/gtest.h>

#include "analysis/exact/quorum.hpp"
#include "analysis/exact/rates.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/incident/incident_facts.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "sim/sampling/gaps.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace one_fault_figures_test {

constexpr const char* three_zones = "[{name: r, zones: [a, b, c]}]";
constexpr const char* three_racks = "[{name: r, zones: [{name: a, racks: [k]}, {name: b, racks: [k]}, {name: c, racks: [k]}]}]";
constexpr const char* three_regions = "[{name: r, zones: [a]}, {name: s, zones: [b]}, {name: t, zones: [c]}]";

Scenario three_nodes(const std::string& regions, const std::string& profile, const std::string& faults) {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: one-fault, question: \"What does one fault cost?\"}\n"
      "catalogs: {prices: none, faults: " +
      faults + "}\ntopology:\n  regions: " + regions +
      "\n  nodePools: {p: {zones: '*/*', nodes: 3}}\n"
      "cluster: {profile: " +
      profile + ", brokers: 3, partitions: 1, replication: 3, load: {appends: 50/s, size: 1KiB}}\n";
  const auto scenario = read_scenario(text, "one-fault.yaml", embedded_catalogs());
  EXPECT_TRUE(scenario.has_value()) << (scenario ? "" : scenario.error().front().what);
  return *scenario;
}

// Returns a world with this mode only. Its faults have a fixed duration, and they are so rare that they do not overlap.
world::Options only(const world::Options& world, failure::Mode mode, Duration lasts) {
  mode.up_time = Law::exponential(1000h);
  mode.duration = Law::fixed(lasts);
  mode.escalation.reset();
  mode.repair = {};
  mode.most_unavailable = 0;
  world::Options options = world;
  options.modes = {mode};
  options.member_replacements.clear();  // While people replace a member, the next fault would overlap.
  options.last_replicas.clear();        // And the hours of a lost majority would outweigh how rare an overlap is.
  return options;
}

double down_s(const world::Record& record) {
  double down = 0;
  for (const world::Outage& outage : record.outages) down += seconds(outage.end - outage.start);
  return down;
}

// With cut or lossy links and with hung disks, groups are rarely asleep, so the simulation is slow.
bool is_slow_to_simulate(failure::Effect effect) {
  using enum failure::Effect;
  return effect == cut || effect == lossy || effect == hung_disk || effect == replace;
}

double simulated_s(world::Options options) {
  const double faults = is_slow_to_simulate(options.modes[0].effect) ? 300 : 6000;
  options.horizon = std::min(from_seconds(faults / analysis::fault_rates(world::site_of(options), options.modes)[0]), 200 * year);
  const world::Record record = world::simulate(options, 1, 0);
  return down_s(record) / static_cast<double>(record.faults);
}

double explained_s(const world::Options& options) {
  const auto model = analysis::model_of(options);
  const double rate = analysis::fault_rates(world::site_of(options), options.modes)[0];
  const double lost = model->atoms.empty() ? 0 : analysis::QuorumSolver(*model, 0).some_lost(analysis::laws_of(*model)).fraction / rate;
  const analysis::GapSampler sampler(std::make_shared<const world::Plan>(options), 1);
  const int lives = is_slow_to_simulate(options.modes[0].effect) ? 20 : 200;  // Each sampled run has one leader, and each node fails once in it.
  double gaps = 0;
  for (int life = 0; life < lives; ++life) gaps += sampler.life(static_cast<std::uint64_t>(life), {3})[0].some_s / lives;
  return lost + gaps;
}

// Simulates many histories without commands for the average downtime. A few histories with commands give the ratio between the downtime at the
// clients and the simulated one.
double seen_s(const Scenario& scenario, const world::Options& world, const failure::Mode& mode, Duration lasts) {
  const failure::Site site = world::site_of(world);
  const std::vector<failure::Element> elements = failure::elements_of(site, mode);
  constexpr std::uint64_t histories = 60, with_clients = 2;
  double all = 0, seen = 0, of_these = 0;
  for (const failure::Element& element : elements) {
    Incident incident;
    incident.name = "one fault";
    incident.length = 5s + lasts + 12s;
    incident.load = default_load(scenario.clusters[0]);
    const std::vector<std::string>& names = failure::names_of(site, element.scope);
    incident.script = {{.at = 5s, .mode = mode.name, .on = {names[element.a]}, .duration = lasts}};
    if (failure::is_pair(element.scope)) incident.script[0].on.push_back(names[element.b]);
    for (std::uint64_t seed = 1; seed <= histories; ++seed) all += down_s(world::simulate(world_of(scenario, incident), seed, 0));
    for (std::uint64_t seed = 1; seed <= with_clients; ++seed) {
      const auto played = play(scenario, incident, seed);
      // The gap is measured in intervals of 0.1 s, so 0.05 s is added on average. With 50 commands per second, shorter gaps also occur without a
      // fault.
      const Gap gap = longest_gap(played->timeline);
      seen += gap.length() > 300ms ? seconds(gap.length() + 50ms) : 0;
      of_these += down_s(played->record);
    }
  }
  const double mean = all / histories / static_cast<double>(elements.size());
  return of_these > 0 ? mean * seen / of_these : mean + seen / with_clients / static_cast<double>(elements.size());
}

using Compared = std::set<std::string>;

// Returns the names of the failure modes that affect some element of this scenario.
Compared compare(const std::string& regions, const std::string& profile, std::initializer_list<const char*> catalogues, const Compared& but = {}) {
  Compared names;
  std::set<std::tuple<failure::Scope, failure::Effect, Duration>> compared;
  for (const char* faults : catalogues) {
    const Scenario scenario = three_nodes(regions, profile, faults);
    const world::Options world = to_world(scenario);
    std::vector<failure::Mode> modes = world.modes;
    for (const auto& [name, effect] : {std::pair{"hung-disk", failure::Effect::hung_disk}, {"cut", failure::Effect::cut}}) {
      modes.push_back(modes.front());
      modes.back().name = name;
      modes.back().scope = failure::Scope::node;
      modes.back().effect = effect;
      modes.back().pools.clear();
    }
    for (const failure::Mode& mode : modes) {
      if (but.count(mode.name) > 0 || failure::elements_of(world::site_of(world), mode).empty()) continue;
      names.insert(mode.name);
      // A longer fault causes no additional downtime, except for the time without a quorum.
      const Duration lasts = std::min(from_seconds(std::round(mode.duration.sample_mean_s())), Duration{16s});
      if (!compared.insert({mode.scope, mode.effect, lasts}).second) continue;
      const world::Options alone = only(world, mode, lasts);
      const double run = simulated_s(alone), explain = explained_s(alone), incident = seen_s(scenario, world, mode, lasts);
      std::printf("%-10s %-17s %4.0f s   run %7.3f   explain %7.3f   incident %7.3f\n", profile.c_str(), mode.name.c_str(), seconds(lasts), run, explain, incident);
      // Allows for 10 %, and for 0.05 s because the clients' downtime is measured in steps of 0.1 s.
      EXPECT_NEAR(explain, run, 0.05 + 0.1 * run) << profile << ' ' << mode.name;
      // An incident starts with the leaders of a new cluster, and it ends before leaders are rebalanced. With priority election, this changes the
      // result.
      const double off = scenario.clusters[0].profile.priority_election ? 0.4 : 0.1;
      // A command whose packet is lost waits until it is sent again. Clients see that as a short gap, and `run` counts it in `demand_met`.
      const double resent = mode.effect == failure::Effect::lossy ? 0.2 : 0;
      EXPECT_NEAR(incident, run, 0.05 + resent + off * run) << profile << ' ' << mode.name;
    }
  }
  return names;
}

TEST(OneFault, CostsTheSameInRunExplainAndIncident) {
  const std::initializer_list<const char*> all = {"public-cloud", "cloud-vm", "on-prem", "local-dev"};
  Compared compared = compare(three_zones, "etcd-3.5", all);
  compared.merge(compare(three_racks, "etcd-3.5", all, compared));
  compared.merge(compare(three_regions, "etcd-3.5", all, compared));
  for (const char* faults : all)
    for (const failure::Mode& mode : to_world(three_nodes(three_zones, "etcd-3.5", faults)).modes) {
      const bool beside = mode.scope == failure::Scope::component || mode.scope == failure::Scope::external;
      EXPECT_TRUE(beside || compared.count(mode.name) > 0) << mode.name << " is not compared";
    }
}

// A machine that loses power closes no connections, so the loss of the leader is not reported. The same member wins about a third of the elections.
TEST(OneFault, AnswersResumeAlsoIfTheVanishedLeaderIsElectedAgain) {
  for (const char* profile : {"etcd-3.5", "raft-paper", "consul-1", "zeebe-8.9"}) {
    const Scenario scenario = three_nodes(three_zones, profile, "none");
    for (const char* effect : {"stop", "replace"}) {
      Incident incident;
      incident.length = 90s;
      incident.load = default_load(scenario.clusters[0]);
      incident.script = {{.at = 5s, .mode = effect, .on = {"r"}, .duration = 10s}};
      for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const auto played = play(scenario, incident, seed);
        ASSERT_TRUE(played);
        ASSERT_LT(down_s(played->record), 60);
        EXPECT_LT(seconds(longest_gap(played->timeline).length()), down_s(played->record) + 15) << profile << ", " << effect << ", seed " << seed;
      }
    }
  }
}

TEST(OneFault, OfZeebeCostsTheSameInRunExplainAndIncident) { compare(three_zones, "zeebe-8.9", {"public-cloud"}); }

}  // namespace one_fault_figures_test
}  // namespace nines::scenarios
