// Plays the steps of recorded/sequences.csv, one a minute. A broker whose log is truncated later loses its power with the kill.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/engine/cluster/simulate.hpp"
#include "tests/real/kafka/simulated.hpp"
#include "tests/reference/trust.hpp"

namespace nines::real_kafka {
namespace sequences_test {

constexpr double step_s = 60;

double time_of(const Row& step) { return step_s * std::stod(step.at("step")); }

std::vector<std::string> script_of(const std::vector<Row>& steps) {
  std::vector<std::string> script;
  for (const Row& step : steps) {
    const std::string& action = step.at("action");
    if (action != "stop" && action != "kill") continue;
    for (const int broker : numbers_in(step.at("brokers"))) {
      const auto next = [&](const char* wanted) {
        return std::ranges::find_if(steps, [&](const Row& one) { return one.at("action") == wanted && brokers_in(one.at("brokers")).contains(broker); });
      };
      const double end_s = next("start") == steps.end() ? 1e4 : time_of(*next("start"));
      const char* place = next("truncate") == steps.end() ? "broker" : "node";
      script.push_back(fault_line(time_of(step), action == "stop" ? "planned-stop" : "stop", fmt::format("{}-{}", place, broker), end_s - time_of(step)));
    }
  }
  return script;
}

// Returns whether the simulation is right about the partition's return and about lost records.
bool expect_same(const std::vector<Row>& steps) {
  const Row& first = steps.front();
  const std::string rules = fmt::format("writeback: 1h, minReplicas: {}, uncleanElection: {}, eligibleLeaders: {}", first.at("min_isr"),
                                        first.at("unclean_election") == "on", first.at("eligible_replicas") == "on");
  const Setup setup{.controllers = 1, .replicas = {{0, 1, 2}}, .in_sync = rules};
  const world::Record record = world::simulate(world_of(setup, script_of(steps), 1h), 1, 0);
  bool returns = false;
  bool was_down = false;
  bool is_by_chance = false;  // If several brokers die at once, their last heartbeats decide which is fenced last.
  for (const Row& step : steps) {
    const Instant settled{from_seconds(time_of(step) + step_s / 2)};
    is_by_chance = is_by_chance || (step.at("action") == "kill" && numbers_in(step.at("brokers")).size() > 1);
    EXPECT_TRUE(is_by_chance || in_sync_at(record, PartitionId{0U}, settled) == brokers_in(step.at("isr"))) << "step " << step.at("step");
    was_down = was_down || step.at("leader").empty();
    returns = returns || (was_down && step.at("writable") == "yes");
  }
  const bool loses = std::ranges::any_of(steps, [](const Row& step) { return !step.at("missing").empty() && step.at("missing") != "0"; });
  const bool returns_here = record.outages.back().end < Instant{record.horizon};
  EXPECT_EQ(returns_here, returns);
  EXPECT_EQ(returns_here && !record.data_losses.empty(), loses);  // Only a partition that returns shows its records.
  return returns_here == returns && (returns_here && !record.data_losses.empty()) == loses;
}

TEST(RealKafka, ReturnsAndLosesRecordsInTheSameSequences) {
  std::map<int, std::vector<Row>> sequences;
  const Table table("sequences.csv");
  for (const Row& step : table.rows) sequences[std::stoi(step.at("sequence"))].push_back(step);
  ASSERT_GE(sequences.size(), 10U);
  int wrong = 0;
  for (const auto& [number, steps] : sequences) {
    SCOPED_TRACE(testing::Message() << "sequence " << number);
    wrong += expect_same(steps) ? 0 : 1;
  }
  reference::record_trust({"Whether a partition of a live Kafka returns after all replicas have stopped, and loses records", "`tests/real/kafka`"},
                          reference::counted(sequences.size(), "sequences"), wrong);
}

}  // namespace sequences_test
}  // namespace nines::real_kafka
