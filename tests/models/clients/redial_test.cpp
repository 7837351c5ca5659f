// When clients return after a time without any server: cases calculated by hand, and laws over drawn clients.
#include "models/clients/redial.hpp"

#include <cstdint>

#include <gtest/gtest.h>

#include "sim/commands/fuzz/dice.hpp"

namespace nines::clients::redial_test {

constexpr double refused = 0, silent = 1;

Rules giving_up() {
  Rules rules{.keep_alive = {4min, 6min}};
  rules.library.redial = {.pause = 2s, .timeout = 2s, .addresses = 3, .rounds = 60, .restart = 15min};
  return rules;
}

Rules backing_off() {
  Rules rules;
  rules.library.redial = {.pause = 1s, .growth = 2, .longest_pause = 100s};
  return rules;
}

Disruption outage_of(Duration length, double silent_share) {
  return {.kind = Disruption::Kind::no_server, .length = length, .servers = silent_share};
}

Response after(const Rules& rules, Duration length, double silent_share) {
  Response response;
  respond(rules, outage_of(length, silent_share), 0ns, response);
  return response;
}

double failed_s(const Rules& rules, Duration length, double silent_share) {
  return losses_in(after(rules, length, silent_share)).failed_s;
}

TEST(Redial, ClientsWhoseRoundsAreUsedUpWaitForTheirRestart) {
  EXPECT_TRUE(after(giving_up(), 119s, refused).empty());
  const Response response = after(giving_up(), 5min, refused);
  ASSERT_EQ(response.size(), 1u);
  EXPECT_EQ(response[0].from, 5min);
  EXPECT_EQ(response[0].to, 20min);
  EXPECT_EQ(response[0].failed.mean(), 1);
  EXPECT_EQ(response[0].cause, Cause::gave_up);
}

// They notice after 4 to 6 min. Each of the 60 rounds then has three timeouts and a pause, which is 8 min.
TEST(Redial, SilentServersUseUpTheRoundsMoreSlowly) {
  EXPECT_EQ(failed_s(giving_up(), 12min, silent), 0);
  EXPECT_DOUBLE_EQ(failed_s(giving_up(), 13min, silent), 450);
  EXPECT_DOUBLE_EQ(failed_s(giving_up(), 14min, silent), 900);
}

TEST(Redial, AProxyThatClosesConnectionsMakesClientsGiveUpSooner) {
  Rules rules = giving_up();
  rules.via = {.kind = Via::Kind::proxy, .removes_after = 10s, .closes_connections = true};
  EXPECT_EQ(gives_up_after(rules, silent), (KeepAlive{130s, 130s}));
}

TEST(Redial, ClientsWithoutALimitNeverGiveUp) {
  Rules rules = giving_up();
  rules.library.redial.rounds = -1;
  EXPECT_FALSE(can_stay_away(rules.library.redial));
  EXPECT_TRUE(after(rules, 2 * forever, refused).empty());
}

// The attempts are at 1, 3, 7, 15 and 31 s.
TEST(Redial, ThePauseGrowsWithTheOutageUpToItsLimit) {
  EXPECT_DOUBLE_EQ(failed_s(backing_off(), 500ms, refused), 0.5);
  EXPECT_DOUBLE_EQ(failed_s(backing_off(), 20s, refused), 8);
  EXPECT_DOUBLE_EQ(failed_s(backing_off(), 24h, refused), 50);
  EXPECT_EQ(after(backing_off(), 20s, refused).at(0).cause, Cause::back_off);
}

// The solver relies on both laws.
TEST(Redial, ALongerOutageNeverCostsLessAndTheCostSettles) {
  for (std::uint64_t seed = 0; seed < 2000; ++seed) {
    fuzz::Dice dice(seed, 0);
    const auto some_time = [&] { return from_seconds(dice.magnitude(0.1, 1000.0)); };
    Rules rules = dice.chance(0.5) ? giving_up() : backing_off();
    Redial& redial = rules.library.redial;
    redial.pause = some_time();
    redial.longest_pause = some_time();
    if (redial.rounds >= 0) redial.rounds = dice.between(0, 100);
    const double share = dice.between(0, 3) / 3.0;
    const Duration length = some_time(), settled = settled_after(rules, outage_of(length, share));
    EXPECT_LE(failed_s(rules, length, share), failed_s(rules, length + some_time(), share)) << seed;
    EXPECT_DOUBLE_EQ(failed_s(rules, settled, share), failed_s(rules, settled + length, share)) << seed;
  }
}

}  // namespace nines::clients::redial_test
