// Repair crews, solved: against the machine repairman by hand, and against all states of unlike elements.
#include "analysis/exact/crew.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/textbook/chain.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/exact/worlds.hpp"
#include "models/failure/timeline.hpp"
#include "tests/analysis/exact/models.hpp"
#include "tests/support/worlds.hpp"

namespace nines::analysis {
namespace crew_test {

using failure::Scope;
using testing_worlds::cluster;
using testing_worlds::exponential_mode;
using testing_worlds::zeebe;

// One partition on n nodes; each fails every `up` and is repaired in `down`, `crews` at a time.
world::Options nodes(std::size_t n, Duration up, Duration down, int crews) {
  world::Options options = cluster(n, 1, 1, n, zeebe());
  options.modes = {exponential_mode("node-loss", Scope::node, failure::Effect::stop, up, down)};
  options.modes[0].repair.crew = "hands";
  options.modes[0].repair.crews = crews;
  return options;
}

Recurring lost(const world::Options& options) {
  const Model model = *model_of(options);
  return QuorumSolver(model, 0).some_lost(laws_of(model));
}

// Three machines that fail every 2,000 h, one crew that repairs one in 1 h: with a = 1/2000, two or more are down for
// (6 a^2 + 6 a^3) / (1 + 3 a + 6 a^2 + 6 a^3) of the time, and that begins as often as the second fails: 2 a * 3 a / (...) an hour.
TEST(Crew, LosesTheMajorityOfThreeAsOftenAsTheMachineRepairman) {
  const double a = 1.0 / 2000, all = 1 + 3 * a + 6 * a * a + 6 * a * a * a;
  const Recurring answer = lost(nodes(3, 2000h, 1h, 1));
  EXPECT_NEAR(answer.fraction / ((6 * a * a + 6 * a * a * a) / all), 1, 1e-12);
  EXPECT_NEAR(answer.fraction, 1.498500001124e-06, 1e-17);
  EXPECT_NEAR(answer.per_s * 3600 / (2 * a * 3 * a / all), 1, 1e-12);
}

// The Markov chain of how many are down knows nothing of worlds and weights.
TEST(Crew, AgreesWithTheChainOfHowManyAreDown) {
  for (const std::size_t n : {3u, 5u, 15u}) {
    for (const int crews : {1, 2, 4}) {
      for (const double load : {1e-5, 0.1}) {
        const Duration up = 1000h, down = from_seconds(load * 3.6e6);
        const std::size_t majority = n / 2 + 1;
        const double expected =
            repairman(n, static_cast<std::size_t>(crews), 1, 1 / load).stationary_of([&](std::size_t failed) { return failed >= majority; });
        EXPECT_NEAR(lost(nodes(n, up, down, crews)).fraction / expected, 1, 1e-9) << n << " nodes, " << crews << " crews, load " << load;
      }
    }
  }
}

TEST(Crew, OfEnoughHandsLetsNobodyWait) {
  world::Options many = nodes(3, 100h, 1h, 3), none = many;
  none.modes[0].repair = {};
  many.modes[0].duration = none.modes[0].duration = Law::lognormal(1h, 1);
  EXPECT_TRUE(model_of(many)->crews.empty());
  EXPECT_DOUBLE_EQ(lost(many).fraction, lost(none).fraction);
}

// Unlike elements, one of them shared by a zone, and one whose faults may grow: every set of faults by its weight, one after the other.
TEST(Crew, OfUnlikeElementsIsTheSumOverAllStates) {
  for (const std::size_t crews : {1u, 2u, 3u}) {
    Model model = test::model_of_places({0, 1, 2, 2}, {0, 0, 0});
    model.atoms = {test::atom(Scope::node, 0, 0.02),  test::atom(Scope::node, 1, 0.1),   test::atom(Scope::node, 2, 0.003),
                   test::atom(Scope::node, 3, 0.001), test::atom(Scope::zone, 1, 0.004), test::atom(Scope::zone, 2, 0.01)};
    for (Atom& atom : model.atoms) atom.per_s = (1 - atom.unavailability) / 50;  // All are up for 50 s.
    const std::size_t n = model.atoms.size(), waiting = n - 1;                   // The last one waits for nobody.
    for (std::size_t a = 0; a < waiting; ++a) model.atoms[a].crew = 0;
    const Factors factors = exponential_factors(crews, waiting);
    model.crews = {{.name = "hands", .kinds = {}, .paces = paces_of(factors, 3), .others = {}}};
    double all = 0, down = 0, per_s = 0;
    Watch watch(model);
    for (std::size_t state = 0; state < std::size_t{1} << n; ++state) {
      double weight = 1;
      std::size_t failed = 0;
      for (std::uint32_t a = 0; a < n; ++a) {
        const bool is_down = (state >> a & 1) != 0;
        watch.set(a, is_down);
        if (is_down) weight *= model.atoms[a].unavailability / (1 - model.atoms[a].unavailability);
        if (is_down && a < waiting) ++failed;
      }
      weight *= factors.values[failed];
      all += weight;
      if (watch.lost_of(0) > 0) {
        down += weight;
        continue;
      }
      for (std::uint32_t a = 0; a < n; ++a) {
        if (watch.down(a)) continue;
        watch.set(a, true);
        if (watch.lost_of(0) > 0) per_s += weight / 50;
        watch.set(a, false);
      }
    }
    const Recurring answer = QuorumSolver(model, 0).some_lost(laws_of(model));
    EXPECT_NEAR(answer.fraction / (down / all), 1, 1e-12) << crews;
    EXPECT_NEAR(answer.per_s / (per_s / all), 1, 1e-12) << crews;
    Many eight;
    std::vector<Many> laws(n);
    for (std::size_t a = 0; a < n; ++a) laws[a] = constant<Many>(model.atoms[a].unavailability);
    eight = QuorumSolver(model, 0).some_lost(laws);
    for (const double value : eight.value) EXPECT_DOUBLE_EQ(value, answer.fraction);
  }
}

// An element whose faults grow to its region with a chance of 30 % has three states. Two zones of two regions and a third; nobody else fails.
TEST(Crew, RepairsFaultsThatGrowLikeOthers) {
  world::Options options = nodes(3, 100h, 1h, 1);
  options.modes[0].escalation = failure::Escalation{.to = Scope::region, .probability = 0.3, .range = {}};
  const double a = 0.01, g = 0.3;  // One region holds all: any fault that grows loses the quorum.
  const double all = 1 + 3 * a + 6 * a * a + 6 * a * a * a, up = 1 + 3 * a * (1 - g);
  const Recurring answer = lost(options);
  EXPECT_NEAR(answer.fraction / (1 - up / all), 1, 1e-11);
  EXPECT_NEAR(answer.per_s * 3600 / ((3 * g / 100 + 3 * a * (1 - g) * 2 / 100) / all), 1, 1e-11);
}

// Two machines and one crew, repairs of any law: each repair begins while the other machine is up. With rate l and b = E[exp(-l S)], both are down for
// E[S] - (1 - b) / l of each repair, and a repair follows the last one after b / 2 l on average.
TEST(Crew, ApproximatesRepairsOfAnyLaw) {
  struct Case {
    Law repair;    // Of 1 s on average.
    double b = 0;  // Where machines fail every 50 s.
  };
  const double l = 0.02;
  for (const auto& [repair, b] : {Case{Law::fixed(1s), std::exp(-l)}, Case{Law::uniform(0s, 2s), -std::expm1(-2 * l) / (2 * l)},
                                  Case{Law::gamma(1s, 0.2), std::pow(1 + 5 * l, -0.2)}}) {
    const Factors factors = approximate_factors({{repair, 2, l}}, 1, 2);
    const double both = factors.values[2] * l * l, all = 1 + 2 * factors.values[1] * l + both;
    EXPECT_NEAR(both / all / ((1 - (1 - b) / l) / (1 + b / (2 * l))), 1, 0.02) << repair.text();
  }
}

// A partition of 3 among 60 nodes: any 2 of its own are down, of so many of all that the chain says.
TEST(Crew, CountsTheElementsThatAClusterDoesNotStandOn) {
  for (const int crews : {1, 2}) {
    const std::size_t n = 60;
    world::Options options = nodes(n, 1000h, 1h, crews);
    for (auto& partition : options.clusters[0].partitions) partition.resize(3);
    const std::vector<double> law = repairman(n, static_cast<std::size_t>(crews), 1, 1000).stationary();
    double expected = 0;
    for (std::size_t k = 2; k <= n; ++k) {  // Of k of 60, two or three are among those three.
      const double down = static_cast<double>(k), up = static_cast<double>(n - k), all = n * (n - 1.0) * (n - 2.0);
      expected += law[k] * (3 * down * (down - 1) * up + down * (down - 1) * (down - 2)) / all;
    }
    EXPECT_NEAR(lost(options).fraction / expected, 1, 1e-9) << crews;
  }
}

// How much of the time two of three nodes are down, from faults that are simulated one by one.
std::pair<double, double> simulated(const std::vector<failure::Mode>& modes, std::uint64_t replications, Duration horizon) {
  failure::Site site;
  site.nodes = {"a", "b", "c"};
  double sum = 0, squares = 0;
  for (std::uint64_t replication = 0; replication < replications; ++replication) {
    failure::Timeline timeline(modes, {}, site, Streams(5, replication));
    std::vector<int> faults(3, 0);
    for (const failure::Change& fault : timeline.active()) ++faults[fault.element.a];
    double lost_s = 0;
    Instant last{};
    for (failure::Change c = timeline.next(last); last < Instant{} + horizon; c = timeline.next(c.at)) {
      const Instant until = std::min(c.at, Instant{} + horizon);
      if (std::count(faults.begin(), faults.end(), 0) <= 1) lost_s += seconds(until - last);
      last = until;
      faults[c.element.a] += c.stage == failure::Stage::begin ? 1 : -1;
    }
    sum += lost_s / seconds(horizon);
    squares += lost_s / seconds(horizon) * lost_s / seconds(horizon);
  }
  const auto n = static_cast<double>(replications);
  return {sum / n, std::sqrt((squares / n - sum / n * sum / n) / (n - 1))};
}

// Repairs of servers (LANL: lognormal, sigma 1.4) wait for one crew, alone and with long repairs of another kind. Independent repair would cost a fifth of
// that. 3.3 standard errors: one seed in 1,000 fails.
TEST(Crew, AgreesWithSimulatedFaults) {
  world::Options options = nodes(3, 200h, 1h, 1);
  options.modes[0].duration = Law::lognormal(from_seconds(3600 * std::exp(-0.98)), 1.4);
  for (const bool shared : {false, true}) {
    if (shared) {
      options.modes.push_back(options.modes[0]);
      options.modes[1].name = "disk-loss";
      options.modes[1].up_time = Law::exponential(3000h);
      options.modes[1].duration = Law::fixed(8h);
    }
    const Recurring answer = lost(options);
    const auto [fraction, error] = simulated(options.modes, 1000, 4 * year);
    EXPECT_GT(answer.off, 0);
    EXPECT_LT(answer.off, 0.12 * answer.fraction);
    EXPECT_NEAR(answer.fraction, fraction, answer.off + 3.3 * error);
    EXPECT_LT(error, 0.05 * fraction);
    world::Options alone = options;
    for (failure::Mode& mode : alone.modes) mode.repair = {};
    EXPECT_LT(lost(alone).fraction, 0.25 * fraction);
  }
}

// Nobody comes at night and at weekends: on Monday morning two of three nodes are down more often than independent repairs of the same mean would have it.
TEST(Crew, WaitsForWorkingHours) {
  world::Options options = nodes(3, 1000h, 2h, 0);
  options.modes[0].repair = {.people = true, .shift = {.days = 5, .from_hour = 9, .to_hour = 17}, .crew = "", .crews = 0};
  const Recurring answer = lost(options);
  const auto [fraction, error] = simulated(options.modes, 1000, 4 * year);
  EXPECT_NEAR(answer.fraction, fraction, answer.off + 3.3 * error);
  EXPECT_LT(error, 0.03 * fraction);
  const double down = (2 + 5120.0 / 336) / (1000 + 2 + 5120.0 / 336);
  EXPECT_GT(answer.fraction, 1.5 * 3 * down * down);
}

}  // namespace crew_test
}  // namespace nines::analysis
