// Programs that restart on other nodes: the solver against raw simulated years, for drawn pools.
#include <cmath>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/exact/capability.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/sim/run/operated.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::moving_programs_figures_test {

using operated::fault;
using operated::lognormal;

struct Pool {
  std::string zones;
  int nodes = 2, replicas = 2;
  std::string faults;

  std::string text() const {
    return fmt::format(
        "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: moving}}\ncatalogs: {{faults: none}}\ntopology:\n"
        "  regions: [{{name: a, zones: [a, b, c]}}, {{name: b, zones: [a]}}]\n  distances: [{{between: [a, b], rtt: 10ms}}]\n"
        "  nodePools: {{brokers: {{zones: [a/a], nodes: 1}}, programs: {{zones: [{}], nodes: {}}}}}\n"
        "cluster: {{profile: camunda-8.9, nodePool: brokers, brokers: 1, partitions: 1, replication: 1, load: none,\n"
        "          components: {{connectors: {{nodePool: programs, replicas: {}}}}}}}\nfaults:\n{}",
        zones, nodes, replicas, faults);
  }

  // Its only capability needs nothing but the program.
  world::Options world() const {
    const auto scenario = read_scenario(text(), "moving.yaml", embedded_catalogs());
    if (!scenario) throw std::runtime_error(scenario.error().front().what);
    world::Options options = to_world(*scenario);
    std::vector<services::Component>& components = options.services.components;
    const auto program = std::ranges::find(components, "connectors", &services::Component::name);
    program->needs = services::all_of({});
    options.services.capabilities = {{.name = "it", .cluster = 0, .works = services::component(static_cast<std::uint32_t>(program - components.begin()))}};
    options.horizon = 4 * year;
    return options;
  }
};

Pool drawn(std::uint64_t seed) {
  constexpr std::array zones{"a/a", "a/a, a/b", "a/*", "a/a, b/a"};
  fuzz::Dice dice(testing_worlds::test_seed(), seed);
  Pool pool{.zones = zones.at(seed % zones.size()), .nodes = dice.between(2, 4), .replicas = dice.between(1, 3), .faults = {}};
  pool.faults = fault("repair", "node", "stop", dice.between(1, 8), lognormal(dice.chance(0.5) ? "10min" : "8h")) +
                fault("zone", "zone", "stop", 2, lognormal("20min")) + fault("region", "region", "stop", 1, "10min") +
                fmt::format("  patch: {{scope: node, effect: planned-stop, rate: {}/year, arrival: regular, duration: 5min}}\n", dice.between(4, 50));
  return pool;
}

double solved_share(const world::Options& options) {
  const auto answers = analysis::capabilities_of(analysis::model_of(options).value(), options, std::vector<analysis::PartitionGaps>(1));
  return answers.front().value().without;
}

// The solver may be off by a tenth and a minute a year. With four standard errors on top, false alarms are rarer than one in 1,000 comparisons.
TEST(MovingPrograms, AreDownAsLongAsSolved) {
  constexpr int runs = 300;
  for (std::uint64_t seed = 0; std::cmp_less(seed, testing_worlds::sample_size(60)); ++seed) {
    const Pool pool = drawn(seed);
    const auto plan = std::make_shared<const world::Plan>(pool.world());
    double mean = 0, mean_square = 0;
    for (std::uint64_t r = 0; r < runs; ++r) {
      double share = 0;
      for (const auto& outage : world::simulate(plan, seed, r).capability_outages) share += seconds(outage.mean) / seconds(plan->options.horizon);
      mean += share / runs;
      mean_square += share * share / runs;
    }
    const double solved = solved_share(plan->options), error = std::sqrt((mean_square - mean * mean) / (runs - 1));
    EXPECT_NEAR(solved, mean, 0.1 * solved + 60 / seconds(year) + 4 * error) << pool.text();
  }
}

TEST(MovingPrograms, StayInTheirRegion) {
  const Pool pool{.zones = "a/a, b/a", .nodes = 4, .replicas = 1, .faults = fault("region", "region", "stop", 1, "10h")};
  EXPECT_NEAR(solved_share(pool.world()) * seconds(year) / 3600, 10, 0.1);
}

}  // namespace nines::scenarios::moving_programs_figures_test
