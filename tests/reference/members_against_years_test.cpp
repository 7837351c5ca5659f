// Healing, replacements and improvised recoveries: the solver's time without a quorum against raw simulated years. Seeds are fixed. Each comparison allows
// the solver's margin and four standard errors.
#include <cmath>
#include <iostream>
#include <memory>
#include <ostream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/exact/quorum.hpp"
#include "analysis/stats/replication.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::members_against_years_test {

struct Design {
  const char* name;
  int brokers;
  const char *cluster, *faults, *operations = "";
  // The mechanism must matter: without it, the solver's figure is at least so many times as large, or as small.
  double effect = 1.3;
};
std::ostream& operator<<(std::ostream& out, const Design& design) { return out << design.name; }

constexpr const char* dying_nodes = "dies: {scope: node, effect: stop, rate: 20/year, duration: {exponential: {mean: 3h}}}";
constexpr const char* nodes_and_zones =
    "dies: {scope: node, effect: stop, rate: 10/year, duration: {lognormal: {median: 40min, sigma: 1}}}, "
    "dark: {scope: zone, effect: stop, rate: 10/year, duration: {exponential: {mean: 4h}}}";
constexpr const char* lost_disks =
    "wiped: {scope: node, effect: replace, rate: 10/year, duration: 10min}, "
    "dies: {scope: node, effect: stop, rate: 40/year, duration: 20min}";

world::Options world_of(const Design& design) {
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: s}}\ncatalogs: {{faults: none}}\n"
      "topology: {{regions: [{{name: eu-west-1, zones: [a, b, c]}}], nodePools: {{main: {{zones: eu-west-1/*, nodes: {0}}}}}}}\n"
      "cluster: {{brokers: {0}, state: 1MiB, load: {{appends: 1/s}}, {1}}}\nfaults: {{{2}}}\noperations: {{{3}}}\n",
      design.brokers, design.cluster, design.faults, design.operations);
  const auto scenario = read_scenario(text, "s.yaml", embedded_catalogs());
  if (!scenario) throw std::runtime_error(scenario.error().front().what + '\n' + text);
  return to_world(*scenario);
}

analysis::Recurring solved(const world::Options& world) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::QuorumSolver(model, 0).some_lost(analysis::laws_of(model));
}

class MembersAgainstYears : public testing::TestWithParam<Design> {};

TEST_P(MembersAgainstYears, AgreeWithinTheMargin) {
  const auto most_events = static_cast<std::uint64_t>(testing_worlds::sample_size(30'000'000));
  constexpr std::uint64_t most_years = 3000;
  world::Options world = world_of(GetParam());
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Reducer reducer(world);
  double sum = 0, squares = 0, years = 0;
  for (std::uint64_t number = 0, events = 0; number < most_years && events < most_events; ++number, ++years) {
    const world::Record record = world::simulate(plan, 1, number);
    events += record.events;
    double share = 0;
    for (const analysis::Episode& loss : reducer.reduce(record).front().quorum_loss) share += seconds(loss.length) / seconds(world.horizon);
    sum += share;
    squares += share * share;
  }
  const double mean = sum / years, error = std::sqrt((squares / years - mean * mean) / (years - 1));
  const analysis::Recurring with = solved(world);
  world.clusters[0].members.healing = {};
  world.member_replacements.clear();
  world.last_replicas.clear();
  const double without = solved(world).fraction;
  std::cout << fmt::format("solved {:.3g} +- {:.2g}, simulated {:.3g} +- {:.2g} in {} years; without the mechanism {:.3g}\n", with.fraction, with.off,
                           mean, error, years, without);
  EXPECT_NEAR(with.fraction, mean, 4 * error + with.off);
  EXPECT_GT(std::abs(std::log(without / with.fraction)), std::log(GetParam().effect));
  EXPECT_GT(std::abs(without - mean), 2 * error) << "too few years to tell the two apart";
}

INSTANTIATE_TEST_SUITE_P(Designs, MembersAgainstYears,
                         testing::Values(Design{"three_voters_removed", 3, "profile: consul-1, replication: 3", dying_nodes},
                                         Design{"five_voters_removed", 5, "profile: consul-1, replication: 5",
                                                "dies: {scope: node, effect: stop, rate: 30/year, duration: 8h}"},
                                         Design{"redundancy_zones", 6, "profile: consul-1, replication: 3, learners: 3", nodes_and_zones},
                                         Design{"promoted_by_hand", 4, "profile: etcd-3.6, replication: 3, learners: 1", dying_nodes},
                                         Design{"copies", 6, "profile: tikv, replication: 3, partitions: 2", dying_nodes},
                                         Design{"replaced_by_people", 3, "profile: etcd-3.6, replication: 3", lost_disks,
                                                "memberReplacement: {takes: 2h}"},
                                         Design{"improvised", 4, "profile: etcd-3.6, replication: 4",
                                                "wiped: {scope: zone, effect: replace, rate: 2/year, duration: 5min}"}),
                         testing::PrintToStringParamName());

}  // namespace nines::scenarios::members_against_years_test
