#include "sim/engine/cluster/history.hpp"

#include <algorithm>
#include <tuple>

#include <gtest/gtest.h>

#include "sim/engine/cluster/simulate.hpp"
#include "tests/support/random_world.hpp"
#include "tests/support/seeds.hpp"

namespace nines::world {
namespace history_test {

std::shared_ptr<const Plan> drawn_plan(std::uint64_t seed) {
  testing_worlds::RandomWorld drawn = testing_worlds::random_world(seed);
  if (seed % 2 == 0) testing_worlds::let_disks_fail(drawn, seed);
  for (failure::Mode& mode : drawn.options.modes)
    if (traits(mode.effect).planned && seed % 3 == 0) mode.most_unavailable = 1;
  return std::make_shared<const Plan>(drawn.options);
}

std::vector<std::tuple<PartitionId, Instant, Instant>> outages_from(Instant from, const Record& record) {
  std::vector<std::tuple<PartitionId, Instant, Instant>> all;
  for (const Outage& outage : record.outages)
    if (outage.start >= from) all.emplace_back(outage.partition, outage.start, outage.end);
  return all;
}

TEST(History, NeitherStepsNorBranchesChangeWhatHappens) {
  for (std::uint64_t seed = 1; seed <= testing_worlds::seeds(20); ++seed) {
    const auto plan = drawn_plan(seed);
    const Instant horizon = Instant{} + plan->options.horizon;
    const Record expected = simulate(plan, seed, 0);
    History history(plan, Streams(seed));
    for (const int third : {1, 2}) {
      const Instant at = Instant{} + plan->options.horizon * third / 3;
      history.run_until(at);
      EXPECT_EQ(outages_from(at, history.branch().finish(horizon)), outages_from(at, expected)) << seed;
    }
    const Record record = history.finish(horizon);
    EXPECT_EQ(std::tie(record.history, record.trace, record.faults), std::tie(expected.history, expected.trace, expected.faults)) << seed;
  }
}

std::shared_ptr<const Plan> plan_with_one_mode(const Law& up_time, const failure::Repair& repair) {
  Options options = testing_worlds::random_world(1).options;
  options.script.clear();
  options.modes.assign(1, {});
  failure::Mode& mode = options.modes.front();
  mode.name = "power";
  mode.scope = failure::Scope::cluster;
  mode.up_time = up_time;
  mode.duration = Law::uniform(1h, 3h);
  mode.repair = repair;
  return std::make_shared<const Plan>(options);
}

TEST(History, AForcedFaultWaitsForPeopleAndLastsAsItsDrawSays) {
  failure::Repair repair;
  repair.people = true;
  repair.shift = {5, 9, 17};
  const auto plan = plan_with_one_mode(Law::exponential(200 * year), repair);
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    History history(plan, Streams(seed));
    history.run_until(Instant{1min});
    const Duration wait = failure::wait_for(repair.shift, (failure::hour_of_start(Streams(seed)) + 1min) % failure::week);
    EXPECT_EQ(history.force(ModeList::machines, {.duration_draw = 0.25}, never), Instant{1min + wait + 90min});
  }
}

TEST(History, AnElementThatIsDownCannotBeForcedToFail) {
  History history(plan_with_one_mode(Law::exponential(1ms), {}), Streams(1));
  EXPECT_FALSE(history.force(ModeList::machines, {}, never));
}

}  // namespace history_test
}  // namespace nines::world
