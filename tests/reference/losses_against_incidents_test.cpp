// Plays the fault of each row of the table of losses, command by command, and compares what clients see with the row. The table follows from rules;
// the incident simulates Raft and every command. --all takes the whole library and 30 drawn scenarios. NINES_DRAWN=FIRST-LAST chooses others.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <numeric>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/stats/replication.hpp"
#include "analysis/report/scorecard/rows.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/simulate.hpp"
#include "scenarios/incident/incident_outages.hpp"
#include "scenarios/run/figures/impact_metrics.hpp"
#include "scenarios/run/translate/translate.hpp"
#include "tests/reference/drawn_scenario.hpp"
#include "tests/scenarios/run/library.hpp"
#include "tests/support/seeds.hpp"
#include "scenarios/run/figures/parts.hpp"

namespace nines::scenarios {
namespace losses_against_incidents_test {

constexpr Duration longest_fault = 10min;
constexpr Duration before_fault = 150s;  // Half of the usual time between snapshots, so that a restart replays a mean amount.
constexpr double tolerance = 0.25;

Scenario with_short_faults(Scenario scenario) {
  for (failure::Mode& mode : scenario.faults) {
    mode.duration = Law::fixed(std::min(from_seconds(std::ceil(mode.duration.sample_mean_s())), longest_fault));
    mode.repair = {};
  }
  return scenario;
}

// People and elections take random times, and the table has their means. So the history is the one whose outages are nearest to the mean of many.
// A single partition may have its leader anywhere. The worst place is that of the leader, so histories without an outage do not count.
std::uint64_t typical_seed(const Scenario& scenario, const Incident& incident) {
  constexpr std::size_t histories = 24;
  const world::Options world = world_of(scenario, incident);
  std::vector<double> down_s(histories);
  for (std::size_t i = 0; i < histories; ++i)
    for (const world::Outage& outage : world::simulate(world, histories * testing_worlds::test_seed() + i, 0).outages)
      down_s[i] += seconds(outage.end - outage.start);
  const auto with_outages = static_cast<double>(histories) - static_cast<double>(std::ranges::count(down_s, 0));
  const double mean_s = std::accumulate(down_s.begin(), down_s.end(), 0.0) / std::max(1.0, with_outages);
  const auto nearest = std::ranges::min_element(down_s, {}, [&](double one) { return std::pair(one == 0, std::fabs(one - mean_s)); });
  return histories * testing_worlds::test_seed() + static_cast<std::uint64_t>(nearest - down_s.begin());
}

// A row of the table, and the mode that it shows.
struct Case {
  std::size_t cluster = 0;
  const failure::Mode* mode = nullptr;
  const FaultImpacts::OfMode* of = nullptr;
};

Incident incident_of(const Scenario& scenario, const Case& row) {
  constexpr double enough_commands = 6000;
  const analysis::ClientImpact& impact = row.of->impacts.front();
  const double lasts_s = world::mean_repair_s(*row.mode);
  Incident incident;
  incident.cluster = row.cluster;
  incident.length = before_fault + from_seconds(std::ceil(std::max(lasts_s + 90, (impact.time.value > 2 * lasts_s ? 4 : 2) * impact.time.value)));
  incident.script = {{.at = before_fault, .mode = row.mode->name, .on = row.of->place, .duration = from_seconds(lasts_s)}};
  incident.load = default_load(scenario.clusters[row.cluster]);
  const bool needs_whole_load = impact.cause == analysis::FailureCause::overload || impact.cause == analysis::FailureCause::full_disks;
  const double own_per_s = incident.load.rates.empty() ? 20 : incident.load.rates.front().per_s;
  incident.load.rates = {{Instant{}, needs_whole_load ? own_per_s : std::min(own_per_s, enough_commands / seconds(incident.length))}};
  return incident;
}

void expect_as_in_incident(const Scenario& scenario, const Case& row, double election_s) {
  const Incident incident = incident_of(scenario, row);
  const auto played = play(scenario, incident, typical_seed(scenario, incident));
  ASSERT_TRUE(played) << played.error().why;
  const std::vector<analysis::Cell> seen = requests_sheet(*played, scenario.clusters[row.cluster], "").rows.at(0);
  const analysis::ClientImpact& impact = row.of->impacts.front();
  const double seen_s = seen.at(1).value.value_or(0), failed_s = (1 - seen.at(0).value.value_or(0)) * seconds(incident.length);
  const std::string what = fmt::format("{}: {}: table {:.1f} s, {:.1f} failed ({}); incident {:.1f} s, {:.1f} failed ({})", scenario.metadata.name,
                                       row.of->method, impact.time.value, impact.failed_s(), words_of(impact.cause).name, seen_s, failed_s, seen.at(3).text);
  std::cout << what << '\n';
  for (const auto& [stated, found] : {std::pair{impact.time.value, seen_s}, {impact.failed_s(), failed_s}}) {
    const double allowed = std::max(tolerance * found, election_s);
    EXPECT_LE(stated, found + allowed) << what;
    EXPECT_GE(impact.may_last_longer ? found : stated, found - allowed) << what;
  }
}

// Returns the number of rows that were played.
int compare_rows(const Scenario& written) {
  const Scenario scenario = with_short_faults(written);
  const world::Options world = to_world(scenario);
  const FaultImpacts impacts(scenario, world);
  const analysis::Metrics metrics = impacts.metrics(world);
  int played = 0;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    for (const analysis::ScoreRow& row : analysis::score_rows()) {
      const analysis::Metric* time = row.loss ? find(metrics, metric_prefix(world, c) + row.metric) : nullptr;
      for (std::size_t m = 0; time != nullptr && m < world.modes.size(); ++m) {
        const FaultImpacts::OfMode& of = impacts.of(c, m);
        if (of.impacts.empty() || !time->method.ends_with(": " + of.method)) continue;
        expect_as_in_incident(scenario, {c, &world.modes[m], &of}, seconds(analysis::RepairTimes(world).election()));
        ++played;
      }
    }
  }
  return played;
}

std::vector<std::string> library_sample() {
  return testing_worlds::takes_whole_samples() ? library_names()
                                               : std::vector<std::string>{"camunda-eks", "camunda-two-regions-failover", "etcd-three-zones"};
}

std::vector<int> drawn_sample() {
  int first = 1, last = testing_worlds::takes_whole_samples() ? 30 : 3;
  if (const char* range = std::getenv("NINES_DRAWN")) {
    char* rest = nullptr;
    first = static_cast<int>(std::strtol(range, &rest, 10));
    last = *rest == '-' ? static_cast<int>(std::strtol(rest + 1, nullptr, 10)) : first;
  }
  std::vector<int> all(static_cast<std::size_t>(last - first + 1));
  std::iota(all.begin(), all.end(), first);
  return all;
}

class LossesOfLibrary : public testing::TestWithParam<std::string> {};
TEST_P(LossesOfLibrary, AgreeWithIncidents) { EXPECT_GT(compare_rows(library(GetParam())), 0); }
INSTANTIATE_TEST_SUITE_P(Scorecard, LossesOfLibrary, testing::ValuesIn(library_sample()));

class LossesOfDrawn : public testing::TestWithParam<int> {};
TEST_P(LossesOfDrawn, AgreeWithIncidents) {
  const std::string text = reference::drawn_scenario(static_cast<std::uint64_t>(GetParam()));
  SCOPED_TRACE(text);
  // An incident always begins at the same hour of the week, but the table has the mean wait for people.
  const auto scenario = read_scenario(text, "drawn.yaml", embedded_catalogs(), {{"operations.coverage", "24x7"}});
  ASSERT_TRUE(scenario);
  EXPECT_GT(compare_rows(*scenario), 0);
}
INSTANTIATE_TEST_SUITE_P(Scorecard, LossesOfDrawn, testing::ValuesIn(drawn_sample()));

}  // namespace losses_against_incidents_test
}  // namespace nines::scenarios
