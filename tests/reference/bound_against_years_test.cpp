// The lower bound of the failed requests, by which advice rules designs out, against raw simulated years.
#include <string>

#include <gtest/gtest.h>

#include "analysis/stats/summary.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::bound_against_years_test {

// The limit is one-sided at 97.5 %, and the bound leaves out all elections and a quarter of the clients' ways.
TEST(FailuresWithoutGaps, AreAtMostThoseOfSimulatedYears) {
  const std::uint64_t designs = testing_worlds::takes_whole_samples() ? 100 : 4;
  for (std::uint64_t number = 1; number <= designs; ++number) {
    const std::string text = reference::drawn_scenario(number % 4 == 0 ? reference::first_kafka_seed + number : number);
    const Scenario scenario = read_scenario(text, "drawn.yaml", embedded_catalogs(), {}).value();
    const Evaluation evaluation = Evaluator().evaluate(scenario);
    analysis::Summary raw(evaluation.world());
    for (std::uint64_t replication = 0; replication < 30; ++replication)
      raw.add(world::simulate(evaluation.world(), testing_worlds::test_seed(), replication));
    const analysis::Metrics metrics = raw.metrics();
    const analysis::Metric* served = find(metrics, "requests.succeeded");
    ASSERT_NE(served, nullptr);
    EXPECT_LE(evaluation.failures_without_gaps(0), 1 - served->low.value()) << text;
  }
}

}  // namespace nines::scenarios::bound_against_years_test
