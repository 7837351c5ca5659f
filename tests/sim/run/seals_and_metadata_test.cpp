// Sealed starts and metadata groups: the solver against raw simulated years, over drawn designs. Seeds are fixed. Each comparison allows four standard
// errors, so it raises a false alarm with a probability of about 0.0001.
#include <cmath>
#include <functional>
#include <iostream>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/exact/capability.hpp"
#include "analysis/exact/quorum.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::seals_and_metadata_test {

world::Options world_of(int regions, int brokers, const std::string& cluster, const std::string& rest) {
  std::string places, zones;
  for (int r = 1; r <= regions; ++r) {
    places += fmt::format("{}{{name: eu-west-{}, zones: [a, b, c]}}", r > 1 ? ", " : "", r);
    zones += fmt::format("{}eu-west-{}/*", r > 1 ? ", " : "", r);
  }
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: s}}\ncatalogs: {{faults: none}}\n"
      "topology: {{regions: [{}], nodePools: {{main: {{zones: [{}], nodes: {}}}}}}}\ncluster: {{brokers: {}, load: none, {}}}\n{}\n",
      places, zones, std::max(brokers, 3 * regions), brokers, cluster, rest);
  const auto scenario = read_scenario(text, "s.yaml", embedded_catalogs());
  if (!scenario) throw std::runtime_error(scenario.error().front().what + '\n' + text);
  return to_world(*scenario);
}

// `margin` is the share by which the solver may be off.
void expect_as_simulated(double solved, double margin, const world::Options& world, int years, const std::function<Duration(const world::Record&)>& down) {
  const auto plan = std::make_shared<const world::Plan>(world);
  double sum = 0, squares = 0;
  for (int y = 0; y < years; ++y) {
    const double share = seconds(down(world::simulate(plan, 1, static_cast<std::uint64_t>(y)))) / seconds(world.horizon);
    sum += share;
    squares += share * share;
  }
  const double mean = sum / years, error = std::sqrt((squares / years - mean * mean) / (years - 1));
  std::cout << "solved " << solved << ", simulated " << mean << " +- " << error << '\n';
  EXPECT_LT(error, 0.1 * mean);
  EXPECT_NEAR(solved, mean, 4 * error + margin * mean);
}

double without_quorum(const world::Options& world) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::QuorumSolver(model, 0).some_lost(analysis::laws_of(model, world.modes)).fraction;
}

Duration time_without_quorum(const world::Record& record) {
  Duration sum{0};
  for (const world::QuorumLoss& loss : record.quorum_losses) sum += loss.end - loss.start;
  return sum;
}

TEST(SealedStarts, TheSolverAgreesWithSimulatedYearsUnderEveryCoverage) {
  std::uint64_t seed = 0;
  for (const std::string coverage : {"24x7", "16x7", "12x5", "8x5"})
    for (const int servers : {1, 3}) {
      fuzz::Dice dice(++seed, 0);
      const double per_year = dice.magnitude(10.0, 20.0) * (coverage == "24x7" ? 5 : 1), stop_s = dice.magnitude(30.0, 3000.0);
      const std::string rest = fmt::format(
          "operations: {{coverage: {}}}\nfaults:\n  crash: {{scope: broker, effect: stop, rate: {:.1f}/year, duration: {{exponential: {{mean: "
          "{:.0f}s}}}}}}\n"
          "  outage: {{scope: zone, effect: stop, rate: 1/year, duration: 3h}}\n  patch: {{scope: node, effect: planned-stop, rate: 12/year, "
          "duration: 2min}}",
          coverage, per_year, stop_s);
      SCOPED_TRACE(rest);
      const world::Options world = world_of(1, servers, fmt::format("profile: vault, replication: {}, start: {{callOut: 1h}}", servers), rest);
      expect_as_simulated(without_quorum(world), coverage == "24x7" ? 0 : 0.05, world, servers == 1 ? 150 : 800, time_without_quorum);
    }
}

TEST(SealedStarts, LongerHoursAndAutoUnsealNeverHarm) {
  const auto loss = [](const char* unseal, const char* coverage) {
    return without_quorum(world_of(
        1, 3, fmt::format("profile: vault, replication: 3, unseal: {}", unseal),
        fmt::format("operations: {{coverage: {}}}\nfaults: {{crash: {{scope: node, effect: stop, rate: 5/year, duration: 5min}}}}", coverage)));
  };
  EXPECT_EQ(loss("auto", "8x5"), loss("auto", "24x7"));
  double before = loss("auto", "24x7");
  for (const char* coverage : {"24x7", "16x7", "12x5", "8x5"}) {
    EXPECT_GT(loss("by-hand", coverage), before) << coverage;
    before = loss("by-hand", coverage);
  }
}

TEST(SealedStarts, AScriptedStopWaitsForWorkingHoursUnlessItIsPlanned) {
  const auto mean_h = [](const char* fault) {
    constexpr int runs = 400;
    world::Options world = world_of(1, 1, "profile: vault, replication: 1",
                                    fmt::format("operations: {{coverage: 8x5}}\nscript: [{{at: 1h, fault: {}, on: broker-0, for: 1min}}]", fault));
    world.horizon = 100h;
    double sum_s = 0;
    for (std::uint64_t run = 0; run < runs; ++run) sum_s += seconds(time_without_quorum(world::simulate(world, 1, run)));
    return sum_s / runs / 3600;
  };
  EXPECT_NEAR(mean_h("planned-stop"), 0.1, 0.001);
  EXPECT_NEAR(mean_h("stop"), 15.24 + 0.35, 3.7);  // The wait has a standard deviation of 18 h.
}

TEST(MetadataGroup, TheSolverAgreesWithSimulatedYears) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    fuzz::Dice dice(seed, 0);
    const int regions = dice.between(1, 3), servers = dice.between(3, 8);
    const std::string cluster = fmt::format("profile: {}, partitions: 1, replication: 3", seed % 2 == 0 ? "nats-2.14" : "rabbitmq-4");
    SCOPED_TRACE(fmt::format("{} servers in {} regions, {}", servers, regions, cluster));
    const world::Options world = world_of(regions, servers, cluster, R"(faults:
  crash: {scope: node, effect: stop, rate: 5/year, duration: 20h}
  outage: {scope: region, effect: stop, rate: 4/year, duration: 20h}
  split: {scope: region-pair, effect: cut, rate: 2/year, duration: 2h}
  backbone: {scope: backbone, effect: cut, rate: 4/year, duration: 5h})");
    const std::vector<analysis::PartitionGaps> gaps(1);
    const double solved = analysis::capabilities_of(analysis::model_of(world).value(), world, gaps).at(0).value().without;
    // The solver counts a cut only if it costs the quorum by itself.
    expect_as_simulated(solved, 0.02, world, 50, [](const world::Record& record) {
      Duration sum{0};
      for (const services::CapabilityOutage& outage : record.capability_outages) sum += outage.mean;
      return sum;
    });
  }
}

}  // namespace nines::scenarios::seals_and_metadata_test
