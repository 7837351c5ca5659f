// How often logs of the scenario itself are said to differ. Their histories have other seeds than the forecast,
// and their requests are drawn one by one, without its curves.
#include "sim/commands/incident/observed/agreement.hpp"

#include <algorithm>
#include <cmath>
#include <iostream>
#include <map>

#include <gtest/gtest.h>

#include "models/clients/departures.hpp"
#include "scenarios/reader/schema/shorthand/single_fault.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident_changes.hpp"
#include "sim/commands/incident/incident_script.hpp"
#include "sim/commands/incident/observed/period.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios::agreement_test {

constexpr std::uint64_t logs = 200;

// Clients send twice a second to a random partition. Each keeps one of three servers, or uses them in turn.
RequestLog drawn_log(const Scenario& scenario, const Drill& drill, const Sampling& sampling,
                     std::uint64_t seed) {
  Played played;
  played.incident = drill.incident;
  played.seed = seed;
  played.world = world_of(scenario, drill.incident);
  put_leaders(played, {});
  const world::Record record = world::simulate(played.world, seed, 0);
  using enum clients::Disruption::Kind;
  const auto kind = drill.symptom() == world::Symptom::closed    ? server_closed
                    : drill.symptom() == world::Symptom::silence ? server_silent
                                                                 : server_frozen;
  const clients::Departures departures(played.world.services.clients[0].rules,
                                       {.kind = kind, .servers = 1.0 / 3});
  const Stream random = Streams(seed).of(0, Purpose::test);
  RequestLog log{.clients = sampling.clients};
  for (std::uint32_t client = 0; client < log.clients; ++client) {
    const double stays_s =
        std::min(drill.fault_s(), seconds(departures.of_client(random.uniform({1, client}))));
    for (std::uint32_t turn = 0; turn < 600; ++turn) {
      const double sent_s = 0.5 * (turn + random.uniform({2, client}));
      const std::uint64_t partition =
          random.word({3, client, turn}) % played.world.clusters[0].partitions.size();
      const Instant sent{from_seconds(sent_s)};
      const auto hits = [&](const world::Outage& one) {
        return one.partition.index() == partition && one.start <= sent && sent < one.end;
      };
      const std::uint64_t server = (random.word({0, client}) % 3 + turn % sampling.servers) % 3;
      const bool has_victim = holds(played.world, played.world.script[0].on[0], server);
      const bool fails =
          (has_victim && sent_s >= 60 && sent_s < 60 + stays_s) || std::ranges::any_of(record.outages, hits);
      log.requests.push_back({sent_s, fails ? 5 : 0.01, client, fails});
    }
  }
  std::ranges::sort(log.requests, {}, &LoggedRequest::sent_s);
  return log;
}

// Half of the logs are of etcd, and half of NATS.
std::map<Agreement, double> verdicts_for(const char* fault, int times,
                                         std::uint32_t clients = usual_drill_clients,
                                         Duration length = 3min) {
  std::map<Agreement, double> shares;
  for (const bool is_etcd : {true, false}) {
    const auto with_timer = [&](int timer_s) {
      const std::string client =
          is_etcd ? "{library: etcd-go, options: {DialKeepAliveTime: 20s, DialKeepAliveTimeout: "
                  : "{options: {PingInterval: ";
      return Source::open(is_etcd ? "etcd-three-zones" : "nats-three-zones",
                          {{"cluster.client", client + std::to_string(timer_s) + "s}}"}})
          .value();
    };
    const Source believed = with_timer(10), real = with_timer(10 * times);
    Errors warnings;
    const Drill drill =
        drill_of(
            believed.scenario(),
            incident_of({fault, "", length}, {}, believed.scenario(), believed.catalogs(), warnings).value())
            .value();
    const DrillForecast forecast(believed.scenario(), drill);
    const Sampling sampling{.clients = clients, .servers = is_etcd ? 3u : 1u};
    EXPECT_EQ(forecast.servers_in_turn(), sampling.servers);
    for (std::uint64_t seed = 1000; seed < 1000 + logs / 2; ++seed) {
      const Observation seen =
          observation_of(drawn_log(real.scenario(), drill, sampling, seed), drill.fault_s(), {}, sampling);
      shares[verdict_on(seen, forecast, drill).agreement] += 1.0 / logs;
    }
  }
  for (const auto& [agreement, share] : shares)
    std::cout << fault << " x" << times << ' ' << word(agreement) << ' ' << share << '\n';
  return shares;
}

// With a true rate of 2 %, more than 8 % of 200 differ less than once in 100,000 runs.
TEST(ObservedRequests, OfTheScenarioItselfAgree) {
  for (const char* fault : {"broker-crash", "process-pause", "node-loss", "zone-outage"}) {
    auto shares = verdicts_for(fault, 1);
    EXPECT_LE(shares[Agreement::differs], 0.08) << fault;
    EXPECT_GE(shares[Agreement::agrees], 0.85) << fault;
  }
}

TEST(ObservedRequests, OfOneClientRarelyDiffer) {
  for (const char* fault : {"process-pause", "node-loss"})
    EXPECT_LE(verdicts_for(fault, 1, 1)[Agreement::differs], 0.08) << fault;
}

TEST(ObservedRequests, OfAShortFreezeWaitUntilItEnds) {
  EXPECT_LE(verdicts_for("process-pause", 1, usual_drill_clients, 10s)[Agreement::differs], 0.08);
}

TEST(ObservedRequests, DifferWithATripledTimer) {
  EXPECT_GE(verdicts_for("node-loss", 3)[Agreement::differs], 0.8);
}

TEST(ObservedOutages, DifferOnlyIfTheRatesDo) {
  const auto quarters = [](double times, std::uint64_t seed, std::uint64_t number) {
    world::Options world = to_world(Source::open("camunda-three-zones").value().scenario());
    world.horizon = year / 4;
    for (failure::Mode& mode : world.modes)
      if (mode.scope == failure::Scope::cluster) mode.up_time = mode.up_time.stretched(1 / times);
    const auto plan = std::make_shared<const world::Plan>(world);
    std::vector<PeriodOutages> all(number);
    for (std::uint64_t i = 0; i < number; ++i) all[i] = outages_in(world::simulate(plan, seed, i), 1min);
    return all;
  };
  const std::vector<PeriodOutages> forecast = quarters(1, 1, 1000);
  const auto differs = [&](const PeriodOutages& seen) {
    return verdict_on(seen, forecast).agreement == Agreement::differs;
  };
  const auto false_alarms = std::ranges::count_if(quarters(1, 2, logs), differs);
  std::cout << false_alarms << " of " << logs << " differ\n";
  EXPECT_LE(false_alarms, 16);
  EXPECT_GE(std::ranges::count_if(quarters(40, 3, logs), differs), 160);
}

}  // namespace nines::scenarios::agreement_test
