// The reported figures of topics, which use episodes of rare faults, against raw years of another seed.
#include <cmath>
#include <iostream>
#include <memory>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/stats/detail/topic_sums.hpp"
#include "models/world/plan.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "tests/sim/run/topics.hpp"

namespace nines::scenarios::topics_figures_test {

using namespace testing_topics;

// Raw years cannot estimate their own error if a few very long outages make up much of the downtime, so the
// faults of the region get fixed durations and higher rates. Each comparison allows 4.5 standard errors. The
// probability of a false alarm is below 1 % in all.
TEST(TopicFigures, AgreeWithRawYears) {
  constexpr int raw_years = 1500;
  const std::vector<Setting> settings{{"simulation.replications", "300"},
                                      {"faults.site-loss", "{rate: 0.02/year, duration: 4h}"},
                                      {"faults.region-outage", "{rate: 0.05/year, duration: 2h}"}};
  const Evaluation evaluation = Evaluator().evaluate(with_topics(four_topics, settings), {});
  const std::vector<world::NamedTopic>& topics = evaluation.world().clusters.front().in_sync.value().named_topics;
  const auto plan = std::make_shared<const world::Plan>(evaluation.world());
  std::vector<double> sums(topics.size());
  std::vector<double> squares(topics.size());
  for (std::uint64_t r = 0; r < raw_years; ++r) {
    const world::Record record = world::simulate(plan, 77, r);
    for (std::size_t t = 0; t < topics.size(); ++t) {
      const double minutes = seconds_down(record, topics[t].first, topics[t].partitions) / 60;
      sums[t] += minutes;
      squares[t] += minutes * minutes;
    }
  }
  ASSERT_EQ(topics.size(), 4U);
  for (std::size_t t = 0; t < topics.size(); ++t) {
    const analysis::Metric& uptime = *analysis::find(evaluation.report().metrics, analysis::topic_uptime(topics[t].name));
    const double minutes_a_year = seconds(year) / 60;
    const double reported = (1 - uptime.value.value()) * minutes_a_year;
    const double reported_error = (uptime.high.value() - uptime.low.value()) / 3.92 * minutes_a_year;
    const double raw = sums[t] / raw_years;
    const double raw_error = std::sqrt((squares[t] / raw_years - raw * raw) / raw_years);
    std::cout << fmt::format("{}: reported {:.1f} +- {:.1f}, raw {:.1f} +- {:.1f} min a year\n", topics[t].name, reported, reported_error, raw, raw_error);
    EXPECT_NEAR(reported, raw, 4.5 * std::hypot(reported_error, raw_error)) << topics[t].name;
  }
}

}  // namespace nines::scenarios::topics_figures_test
