// Compares the commands that are calculated to fail at a cut link with simulated ones. Seeds are fixed.
#include <array>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/exact/clients/ways.hpp"
#include "models/base/time.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::cut_links_figures_test {

// Three zones, between two of which the link is cut for much longer than an election takes. The first three products have neither pre-votes nor vote leases.
std::string drawn(std::uint64_t seed) {
  constexpr std::array profiles{"nats-2.14", "raft-paper", "nats-2.9", "etcd-3.4", "rabbitmq-4"};
  const std::string profile = profiles.at(seed % profiles.size());
  fuzz::Dice dice(seed, 0);
  const int replicas = dice.chance(0.6) ? 3 : 5;
  const bool is_one_group = profile.starts_with("etcd");
  const int brokers = is_one_group || dice.chance(0.5) ? replicas : 6;
  const char* load = dice.chance(0.5) ? "none" : "{appends: 5/s}";
  const char* effect = dice.chance(0.7) ? "cut-one-way" : "cut";
  return fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: cuts}}\ncatalogs: {{faults: none}}\ntopology:\n"
      "  regions: [{{name: eu-west-1, zones: [a, b, c]}}]\n  nodePools: {{nodes: {{zones: eu-west-1/*, nodes: 6}}}}\n"
      "cluster: {{profile: {}, brokers: {}, partitions: {}, replication: {}, spread: zone, state: 1MiB, load: {}}}\n"
      "faults: {{link: {{scope: zone-pair, effect: {}, rate: 20/year, duration: 10min}}}}\n",
      profile, brokers, is_one_group ? 1 : 3, replicas, load, effect);
}

TEST(CutLinks, FailAsManyCommandsAsCalculated) {
  for (std::uint64_t seed = 0; std::cmp_less(seed, testing_worlds::sample_size(64)); ++seed) {
    const std::string text = drawn(seed);
    const auto scenario = read_scenario(text, "cuts.yaml", embedded_catalogs());
    if (!scenario) throw std::runtime_error(scenario.error().front().what);
    world::Options options = to_world(*scenario);
    options.horizon = 10 * year;
    const world::Record record = world::simulate(options, seed, 0);
    double failed_s = 0;
    for (const world::FailedCommands& failed : record.failed_commands) failed_s += failed.failed_s;
    // The calculation leaves out the time without a leader.
    const auto partitions = static_cast<double>(options.clusters[0].partitions.size());
    for (const world::Outage& outage : record.outages) failed_s -= seconds(outage.end - outage.start) / partitions;
    const double calculated_s = analysis::lost_on_ways(options, 0, std::vector<double>(options.modes.size())).failed_s * seconds(options.horizon);
    // Elections may take more rounds than calculated, which may cost a second for each cut.
    const auto more_rounds_s = static_cast<double>(record.faults);
    EXPECT_NEAR(failed_s, calculated_s, analysis::ways_off * calculated_s + more_rounds_s) << text;
  }
}

}  // namespace nines::scenarios::cut_links_figures_test
