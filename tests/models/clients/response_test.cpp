// Laws of respond() over drawn clients and disruptions, and departures that were calculated by hand.
#include "models/clients/response.hpp"

#include <algorithm>
#include <cstdint>

#include <gtest/gtest.h>

#include "models/clients/departures.hpp"
#include "sim/commands/fuzz/dice.hpp"

namespace nines::clients::response_test {

using Kind = Disruption::Kind;

struct Drawn {
  Rules rules;
  Disruption disruption;
};

Drawn drawn(std::uint64_t seed) {
  fuzz::Dice dice(seed, 0);
  // Whole seconds make corners coincide.
  const auto some_time = [&]() -> Duration { return 1s * static_cast<int>(dice.magnitude(0.7, 300.0)); };
  const auto time_or = [&](Duration other) { return dice.chance(0.3) ? other : some_time(); };
  const Duration least = some_time();
  const Rules rules{.keep_alive = {least, least + time_or(0s)},
                    .timeout = some_time(),
                    .resends = dice.chance(0.3),
                    .retries = dice.chance(0.3),
                    .library = {time_or(forever), time_or(forever), time_or(0s), time_or(0s),
                                time_or(forever), dice.chance(0.5), dice.chance(0.2)},
                    .via = {static_cast<Via::Kind>(dice.between(0, 3)), some_time(), dice.chance(0.3),
                            dice.chance(0.5), time_or(0s)}};
  const auto kind = static_cast<Kind>(dice.between(0, static_cast<int>(Kind::refused)));
  const Duration length = some_time();
  return {rules, {kind, length, length + time_or(0s), dice.between(0, 6) / 6.0, dice.chance(0.2)}};
}

Response response_to(const Drawn& input) {
  Response response;
  respond(input.rules, input.disruption, 0ns, response);
  return response;
}

double failed_s(const Drawn& input) { return losses_in(response_to(input)).failed_s; }

constexpr std::uint64_t draws = 10'000;
constexpr double rounding = 1e-9;

TEST(Responses, AreTheSameWhenTheyAreRemembered) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const Rules rules = drawn(seed).rules;
    Responses responses(rules);
    for (std::uint64_t other = 0; other < 100; ++other) {
      const Disruption disruption = drawn(seed + other).disruption;
      const Losses remembered = losses_in(responses.to(disruption, 0ns)),
                   fresh = losses_in(response_to({rules, disruption}));
      ASSERT_NEAR(remembered.failed_s, fresh.failed_s, rounding) << seed << ' ' << other;
      ASSERT_NEAR(remembered.delayed_s, fresh.delayed_s, rounding) << seed << ' ' << other;
    }
  }
}

bool are_shares(double failed, double delayed) {
  return failed >= -rounding && delayed >= -rounding && failed + delayed <= 1 + rounding;
}

TEST(Respond, GivesSharesInStretchesThatFollowEachOther) {
  for (std::uint64_t seed = 0; seed < draws; ++seed) {
    Duration end{0};
    for (const Stretch& one : response_to(drawn(seed))) {
      ASSERT_TRUE(one.from == end && one.to > one.from && one.cause != Cause::none) << seed;
      ASSERT_TRUE(are_shares(one.failed.first, one.delayed.first)) << seed;
      ASSERT_TRUE(are_shares(one.failed.last, one.delayed.last)) << seed;
      end = one.to;
    }
  }
}

TEST(Respond, NeverFailsMoreWithRetriesOrALongerTimeout) {
  for (std::uint64_t seed = 0; seed < draws; ++seed) {
    const Drawn input = drawn(seed);
    Drawn retrying = input, patient = input;
    retrying.rules.retries = true;
    patient.rules.timeout += 7s;
    ASSERT_LE(failed_s(retrying), failed_s(input) + rounding) << seed;
    ASSERT_LE(failed_s(patient), failed_s(input) + rounding) << seed;
  }
}

// The seconds of its requests that fail for one client, which leaves its server after this time.
Duration failed_of_client(const Drawn& input, Duration leaves) {
  const auto& [rules, disruption] = input;
  const Duration stays =
      disruption.kind == Kind::server_closed ? leaves : std::min(leaves, disruption.length);
  if (rules.retries) return std::max(Duration{0}, stays - rules.timeout);
  const bool is_answered =
      disruption.kind == Kind::server_frozen && (rules.library.has_pool || leaves > stays);
  return is_answered ? std::clamp(disruption.length - rules.timeout, Duration{0}, stays) : stays;
}

TEST(Respond, IsTheMeanOverSingleClients) {
  constexpr int clients = 5000;
  for (std::uint64_t seed = 0; seed < 600; ++seed) {
    const Drawn input = drawn(seed);
    if (!input.disruption.is_of_server()) continue;
    const Departures departures(input.rules, input.disruption);
    double mean_s = 0;
    for (int client = 0; client < clients; ++client)
      mean_s += seconds(failed_of_client(input, departures.of_client((client + 0.5) / clients))) / clients;
    // Each of at most nine waves is off by at most one client.
    ASSERT_NEAR(failed_s(input), mean_s, 9 * seconds(input.disruption.length) / clients + 1e-6) << seed;
  }
}

TEST(Departures, ClientsDialADeadServerUntilItsServiceRemovesIt) {
  const Rules rules{.keep_alive = {10s, 10s},
                    .library = {.dial_dead = 30s},
                    .via = {.kind = Via::Kind::service, .removes_after = 50s}};
  const Departures departures(rules, {.servers = 0.5});
  EXPECT_DOUBLE_EQ(departures.staying(39s), 0.5);
  EXPECT_DOUBLE_EQ(departures.staying(69s), 0.25);
  EXPECT_EQ(departures.last(), 70s);
}

TEST(Departures, WorkersThatNoticeEarlyMayDialTheDeadServer) {
  Rules rules{.keep_alive = {55s, 55s},
              .library = {.dial_dead = 31s, .worker_connections = 1, .workers_notice = 40s},
              .via = {.kind = Via::Kind::service, .removes_after = 50s}};
  EXPECT_EQ(Departures(rules, {.servers = 0.5}).last(), 55s);
  EXPECT_EQ(wait_of_workers(rules, {.servers = 0.5}).longest, 81s);
  rules.via.removes_after = 40s;
  EXPECT_EQ(wait_of_workers(rules, {.servers = 0.5}).longest, 55s);
}

TEST(Departures, AProxyHidesADeadServerUnlessItClosesConnections) {
  Rules rules{.keep_alive = {40s, 40s}, .library = {.unacknowledged = 10s}};
  EXPECT_EQ(Departures(rules, {}).last(), 10s);
  rules.via = {.kind = Via::Kind::proxy, .removes_after = 12s};
  EXPECT_EQ(Departures(rules, {}).last(), 40s);
  rules.via.closes_connections = true;
  EXPECT_EQ(Departures(rules, {}).last(), 12s);
  EXPECT_EQ(Departures(rules, {Kind::server_frozen}).last(), 40s) << "its kernel passes the health check";
}

TEST(Departures, NoClientLeavesARegionBeforeItsAddressDoes) {
  for (std::uint64_t seed = 0; seed < draws; ++seed) {
    const Rules rules = drawn(seed).rules;
    const Departures departures(rules, {.servers = 0.5, .is_region = true});
    ASSERT_NEAR(departures.staying_before(rules.via.fails_over_after), 1, rounding) << seed;
  }
}

}  // namespace nines::clients::response_test
