// The commands that fail in a history, against calculations by hand and against a count instant by instant.
#include "models/world/clients/requests.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/world/clients/obstacles.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/support/worlds.hpp"
#include "models/clients/response.hpp"

namespace nines::world {
namespace requests_test {

using testing_worlds::at;

// Four brokers in four zones. Only the first three hold the one partition, so the fourth matters to its clients alone.
Options with_idle_broker(const clients::Rules& rules) {
  Options options = testing_worlds::cluster(4, 4, 1, 3, testing_worlds::zeebe());
  for (const Replica& replica : options.clusters[0].partitions[0]) EXPECT_NE(replica.broker, BrokerId{3u});
  options.clusters[0].profile.client_timeout = rules.timeout;
  options.services.clients = {{.rules = rules, .brokers = {BrokerId{0u}, BrokerId{1u}, BrokerId{2u}, BrokerId{3u}}}};
  options.horizon = 2h;
  return options;
}

double failed_s(const Options& options) {
  double sum = 0;
  for (const FailedCommands& failed : simulate(options, 1, 0).failed_commands) sum += failed.failed_s;
  return sum;
}

TEST(FailedCommands, AreThoseOfTheClientsThatWaitAtASilentServer) {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    fuzz::Dice dice(seed, 0);
    const Duration most = from_seconds(dice.magnitude(5.0, 600.0)), length = from_seconds(dice.magnitude(1.0, 1200.0));
    const clients::Rules rules{.keep_alive = {dice.chance(0.5) ? most : most / 3, most}, .timeout = 15s};
    // Each client by itself: it loses what it sends until it leaves. If it stays, a frozen server answers the last 15 s in time.
    const auto by_client_s = [&](Duration answered) {
      constexpr int count = 20'000;
      double sum = 0;
      for (int c = 0; c < count; ++c) {
        const Duration patience = rules.keep_alive.patience((c + 0.5) / count);
        sum += seconds(patience <= length ? patience : std::max(Duration{0}, length - answered)) / count;
      }
      return sum;
    };
    for (const std::string fault : {"stop", "cut", "pause"}) {
      Options options = with_idle_broker(rules);
      options.script = {{.at = 1min, .mode = fault, .on = {options.topology.nodes[options.brokers[3].node.index()].name}, .duration = length}};
      const double expected_s = by_client_s(fault == "pause" ? 15s : 0s);
      EXPECT_NEAR(failed_s(options), expected_s / 4, 1e-3) << fault << ", seed " << seed;
      using enum clients::Disruption::Kind;
      clients::Response response;
      respond(rules, {fault == "pause" ? server_frozen : server_silent, length}, 0ns, response);
      EXPECT_NEAR(losses_in(response).failed_s, expected_s, 4e-3) << fault << ", seed " << seed;
    }
  }
}

TEST(FailedCommands, AreNoneIfAProcessClosesItsConnections) {
  Options options = with_idle_broker({.keep_alive = {5min, 5min}, .timeout = 15s});
  options.script = {{.at = 1min, .mode = "stop", .on = {options.brokers[3].name}, .duration = 10min}};
  EXPECT_EQ(failed_s(options), 0);
}

TEST(FailedCommands, GoOnWhileAMemberIsKeptDownAfterItsMachineHasReturned) {
  using failure::Scope;
  using failure::Stage;
  const Options options = with_idle_broker({.keep_alive = {5min, 5min}, .timeout = 15s});
  const failure::Element node{Scope::node, options.brokers[3].node.value, 0}, broker{Scope::broker, 3, 0};
  const std::vector<failure::Change> changes{{.at = at(1min), .element = node, .stage = Stage::begin},
                                             {.at = at(1min), .element = broker, .stage = Stage::begin},
                                             {.at = at(2min), .element = node, .stage = Stage::end},
                                             {.at = at(4min), .element = broker, .stage = Stage::end}};
  Record record;
  record.horizon = 1h;
  put_commands(Plan(options), changes, {}, record);
  ASSERT_EQ(record.failed_commands.size(), 1U);
  EXPECT_NEAR(record.failed_commands.front().failed_s, 180.0 / 4, 1e-6);
}

TEST(FailedCommands, IncludeThoseOfAServerThatIsCutOnlyFromTheLeader) {
  Options options = with_idle_broker({.keep_alive = {1s, 1s}, .timeout = 15s});
  for (std::size_t b = 0; b < 3; ++b)
    options.script.push_back({.at = 1min, .mode = "cut", .on = {options.brokers[b].name, options.brokers[3].name}, .duration = 10min});
  EXPECT_NEAR(failed_s(options), 600.0 / 4, 1e-6);
  options.services.clients[0].rules.way = clients::Way::leader;
  EXPECT_EQ(failed_s(options), 0);
}

TEST(FailedCommands, GrowAsTokensExpire) {
  for (const auto& [down, expected_s] : {std::pair{Duration{30min}, 1800.0 - 150}, std::pair{Duration{100s}, 100.0 * 100 / 600}}) {
    Options options = with_idle_broker({});
    services::Services& services = options.services;
    services.processes = {{.name = "provider/0", .component = "provider", .node = options.brokers[3].node}};
    services.components = {{.name = "provider", .processes = {0}}};
    services::Expression token = services::component(0, 300s);
    token.fades = true;
    services.capabilities = {{.name = "write", .cluster = 0, .works = token, .load_share = 1}};
    options.script = {{.at = 1min, .mode = "stop", .on = {options.topology.nodes[options.brokers[3].node.index()].name}, .duration = down}};
    EXPECT_NEAR(failed_s(options), expected_s, 1e-3);
    EXPECT_NEAR(seconds(simulate(options, 1, 0).capability_outages.at(0).mean), expected_s, 1e-3);
  }
}

TEST(Obstacles, AddUpAsIfEachInstantWereCounted) {
  using Kind = Obstacle::Kind;
  const clients::Rules rules{.free_share = 0.25};
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    fuzz::Dice dice(seed, 0);
    std::vector<Obstacle> all;
    for (int i = 0; i < 12; ++i) {
      const Instant start = at(1s * dice.between(-10, 90));
      const Instant end = start + 1s * dice.between(1, 40);
      const double first = dice.between(0, 10) / 100.0;
      Obstacle& one = all.emplace_back(Obstacle{static_cast<Kind>(dice.between(0, 3)), start, end, {first, dice.between(0, 10) / 100.0}});
      if (one.kind == Kind::leaderless) one.failed = {1, 1};
    }
    double expected_s = 0;
    for (Instant now = at(5ms); now < at(100s); now += 10ms) {
      std::array<double, 4> sums{};
      for (const Obstacle& one : all)
        if (one.start <= now && now < one.end)
          sums.at(static_cast<std::size_t>(one.kind)) +=
              one.failed.first + (one.failed.last - one.failed.first) * seconds(now - one.start) / seconds(one.end - one.start);
      const double unwritten = std::min(1.0, sums[2] + (sums[3] >= 3 ? 1 : 0.75 * sums[3] / 3));
      expected_s += 0.01 * (1 - (1 - sums[0]) * (1 - sums[1]) * (1 - unwritten));
    }
    // With odd seeds, some obstacles only delay their commands.
    for (Obstacle& one : all)
      if (seed % 2 == 1 && dice.chance(0.5)) std::swap(one.failed, one.delayed);
    Record record;
    record.horizon = 100s;
    add_up(all, rules, 0, 3, record);
    EXPECT_EQ(record.delayed_commands.empty(), seed % 2 == 0);
    double sum_s = 0;
    for (const FailedCommands& one : record.failed_commands) sum_s += one.failed_s;
    for (const DelayedCommands& one : record.delayed_commands) sum_s += one.delayed_s;
    EXPECT_NEAR(sum_s, expected_s, 1e-3) << "seed " << seed;
  }
}

}  // namespace requests_test
}  // namespace nines::world
