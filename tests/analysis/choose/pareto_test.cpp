// The frontier over cost, downtime, quorum losses and throughput.
#include "analysis/choose/pareto.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <vector>

#include "models/base/hash.hpp"

namespace nines::analysis::pareto_test {

TEST(ParetoFrontier, EachAimAloneKeepsADearerDesign) {
  const std::vector<Aims> designs{{500, 60, 1, 300}, {600, 30, 1, 300}, {600, 60, 0.5, 300}, {600, 60, 1, 400}, {600, 60, 1, 300}, {500, 60, 1, 300}};
  EXPECT_EQ(pareto_frontier(designs), (std::vector<bool>{true, true, true, true, false, true}));
}

TEST(ParetoFrontier, IgnoresDigitsThatNoTablePrints) {
  const std::vector<Aims> designs{{500, 58.1, 1.01, 300.1}, {900, 57.9, 1.009, 300.2}};
  EXPECT_EQ(pareto_frontier(designs), (std::vector<bool>{true, false}));
}

TEST(ParetoFrontier, TakesAnUnknownFigureForTheWorst) {
  const std::vector<Aims> designs{{.downtime = 60}, {.downtime = 30}, {.cost = 1}, {.cost = 900, .downtime = 60}};
  EXPECT_EQ(pareto_frontier(designs), (std::vector<bool>{false, true, false, true}));
}

TEST(ParetoFrontier, AgreesWithTheComparisonOfAllPairs) {
  std::vector<Aims> designs;
  Hash hash;
  const auto draw = [&] {
    hash.add(designs.size());
    return static_cast<double>(1 + (hash.value() >> 32U) % 9);
  };
  while (designs.size() < 400) {
    const double downtime = draw(), losses = draw(), throughput = draw();
    designs.push_back({30 - downtime - losses + throughput + draw(), 100 * downtime, losses, throughput});
  }
  std::vector<bool> expected;
  expected.reserve(designs.size());
  for (const Aims& own : designs) {
    expected.push_back(std::none_of(designs.begin(), designs.end(), [&](const Aims& other) {
      return other.cost <= own.cost && other.downtime <= own.downtime && other.quorum_losses <= own.quorum_losses && other.throughput >= own.throughput &&
             (other.cost < own.cost || other.downtime < own.downtime || other.quorum_losses < own.quorum_losses || other.throughput > own.throughput);
    }));
  }
  EXPECT_GT(std::count(expected.begin(), expected.end(), true), 20);
  EXPECT_GT(std::count(expected.begin(), expected.end(), false), 20);
  EXPECT_EQ(pareto_frontier(designs), expected);
}

}  // namespace nines::analysis::pareto_test
