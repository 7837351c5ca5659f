// A broker with one replica loses its data exactly when their holder ends. The table of failures, the solver, simulated years and an incident must
// all say so, for each lifetime, product and fault.
#include <algorithm>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/why/data_loss.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/shorthand/single_fault.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::lifetime_law_test {

using failure::Holder;

struct Fault {
  const char* name;
  Holder ends;  // The longest-lived holder that it ends on Kubernetes.
};

// These are all modes of the catalogue that stop brokers. The racks and neighbouring regions that two others need are not in the scenario.
constexpr Fault stops[] = {{"broker-crash", Holder::container}, {"common-software", Holder::container}, {"region-outage", Holder::container},
                           {"rolling-upgrade", Holder::pod},    {"node-patching", Holder::pod},         {"node-loss", Holder::pod},
                           {"zone-outage", Holder::pod},        {"operator-slip", Holder::pod},         {"operator-error", Holder::pod},
                           {"node-replacement", Holder::node},  {"volume-loss", Holder::volume},        {"zone-loss", Holder::volume},
                           {"site-loss", Holder::volume},       {"data-deletion", Holder::volume}};
constexpr const char* lifetimes[] = {"container", "pod", "node", "volume"};

// CI takes one release of each kind of protocol, and Vault, which is still sealed when the incident ends.
std::vector<std::string> products() {
  if (!testing_worlds::takes_whole_samples()) return {"zeebe-8.9", "etcd-3.5", "nats-2.14", "kafka-4", "vault"};
  std::vector<std::string> all;
  for (const ProfileEntry& entry : embedded_catalogs().profiles) all.push_back(entry.profile.name);
  return all;
}

Scenario one_broker(const std::string& product, const char* lifetime) {
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: s}}\n"
      "topology:\n  regions: [{{name: eu-west-1, zones: [a]}}]\n"
      "  nodePools: {{main: {{zones: eu-west-1/a, nodes: 1, disk: {{size: 500Gi, lifetime: {}}}}}}}\n"
      "cluster: {{profile: {}, brokers: 1, partitions: 1, replication: 1, state: 1MiB, load: {{appends: 1/s}}}}\n",
      lifetime, product);
  auto scenario = read_scenario(text, "s.yaml", embedded_catalogs());
  if (!scenario) throw std::runtime_error(scenario.error().front().what + '\n' + text);
  return *std::move(scenario);
}

// The world has only this mode. It strikes once a day for ten minutes.
world::Options with_only(const Scenario& scenario, const std::string& name) {
  world::Options world = to_world(scenario);
  std::erase_if(world.modes, [&](const failure::Mode& mode) { return mode.name != name; });
  failure::Mode& mode = world.modes.at(0);
  mode.up_time = Law::fixed(24h);
  mode.duration = Law::fixed(10min);
  mode.repair = {};
  world.services = {};
  world.horizon = 10 * 24h;
  return world;
}

bool table_says_lost(const world::Options& world) {
  const std::vector<world::Consequence> hits = world::Consequences(world, 0).of(world.modes.front());
  return hits.at(0).lost == world::DataLost::all;
}

// A power cut can cost the last minutes of some products. Only a lost holder costs hours.
std::ptrdiff_t simulated_losses(const world::Options& world) {
  constexpr std::uint64_t an_hour_of_writes = 3600;
  const world::Record record = world::simulate(world, 1, 0);
  return std::ranges::count_if(record.data_losses, [](const world::DataLoss& loss) { return loss.entries > an_hour_of_writes; });
}

bool incident_says_lost(const Scenario& scenario, const std::string& name) {
  Errors warnings;
  Incident incident = incident_of({.mode = name, .on = {}, .lasts = 20s}, 3min, scenario, embedded_catalogs(), warnings).value();
  incident.length = 3min;
  const analysis::ShortAnswer answer = answer_of(play(scenario, incident, 1).value(), scenario);
  return std::ranges::any_of(answer.lines, [](const analysis::AnswerLine& line) {
    return line.figure == "Data loss" && line.words.text.find("all data") != std::string::npos;
  });
}

void expect_agreement(const Scenario& scenario, const std::string& fault, bool is_lost) {
  const world::Options world = with_only(scenario, fault);
  EXPECT_EQ(table_says_lost(world), is_lost);
  EXPECT_EQ(incident_says_lost(scenario, fault), is_lost);
  const double expected = is_lost ? 10 : 0;
  EXPECT_NEAR(static_cast<double>(simulated_losses(world)), expected, expected / 5);  // The first and the last one may be cut off.
  if (world.clusters.front().in_sync) return;                                         // Its losses are only simulated.
  EXPECT_NEAR(analysis::data_loss_of(world, 0).value().lost.per_s * seconds(world.horizon), expected, expected / 20);
}

class LifetimeLaw : public testing::TestWithParam<std::tuple<std::string, int>> {};

TEST_P(LifetimeLaw, DataEndWithTheirHolder) {
  const auto& [product, lifetime] = GetParam();
  const Scenario scenario = one_broker(product, lifetimes[lifetime]);
  for (const Fault& fault : stops) {
    SCOPED_TRACE(fault.name);
    expect_agreement(scenario, fault.name, static_cast<Holder>(lifetime) <= fault.ends);
  }
  SCOPED_TRACE("a pause ends nothing");
  expect_agreement(scenario, "vm-freeze", false);
}

INSTANTIATE_TEST_SUITE_P(Products, LifetimeLaw, testing::Combine(testing::ValuesIn(products()), testing::Range(0, 4)));

TEST(LifetimeLawFaults, IncludeABrokerThatAFullDiskStops) {
  EXPECT_TRUE(incident_says_lost(one_broker("etcd-3.5", "container"), "full-disk"));
  EXPECT_FALSE(incident_says_lost(one_broker("etcd-3.5", "pod"), "full-disk"));
}

TEST(LifetimeLawFaults, CoverTheCatalogue) {
  for (const failure::Mode& mode : to_world(one_broker("etcd-3.5", "pod")).modes) {
    if (!traits(mode.effect).stops || mode.scope == failure::Scope::rack) continue;
    EXPECT_TRUE(std::ranges::any_of(stops, [&](const Fault& fault) { return mode.name == fault.name; })) << mode.name;
  }
}

}  // namespace nines::scenarios::lifetime_law_test
