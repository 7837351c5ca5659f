// Tests that the film of an incident shows what the simulation did, in its order.
#include "sim/commands/incident/film.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/replay.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace film_test {

Instant at(Duration time) { return Instant{} + time; }

Film film(const std::string& name, std::vector<failure::ScriptedFault> faults, Duration length = 30s, const std::vector<Setting>& settings = {}) {
  const Scenario scenario = library(name, settings);
  Incident incident;
  incident.script = std::move(faults);
  incident.length = length;
  incident.load = default_load(scenario.clusters[0]);
  return film_of(scenario, *play(scenario, incident, 1));
}

// The first event from `from` on whose caption contains these words. Fails if there is none.
const Film::Event& event(const Film& film, const std::string& words, Instant from = {}) {
  const auto found = std::find_if(film.events.begin(), film.events.end(),
                                  [&](const Film::Event& one) { return one.at >= from && (one.text + ' ' + one.why).find(words) != std::string::npos; });
  if (found != film.events.end()) return *found;
  static const Film::Event none{never, "", "", ""};
  ADD_FAILURE() << "no event says: " << words;
  return none;
}

// The trace of the same story is tests/golden/zeebe_crash.txt.
TEST(Film, ShowsHowZeebeReplacesAPrimaryThatCrashed) {
  const Film crash = film("camunda-three-zones", {{.at = 5s, .mode = "stop", .on = {"cluster/0"}, .duration = 15s}});
  const char* story[] = {"Broker 0 crashes",
                         "waits, because another broker has a higher priority",
                         "Broker 1 asks the others",
                         "Broker 2 would vote for broker 1",
                         "Broker 1 starts term 2",
                         "Broker 2 votes for broker 1",
                         "Broker 1 is elected",
                         "Broker 2 gets the first entry of term 2",
                         "first entry of term 2 is committed",
                         "Clients can use partition 1 again",
                         "s to load the state",
                         "Broker 0 runs again",
                         "Broker 0 has caught up"};
  Instant last = at(5s) - 1ns;
  for (const char* words : story) {
    const Film::Event& one = event(crash, words);
    EXPECT_GT(one.at, last) << words;
    last = one.at;
  }
  const Film::Event& poll = event(crash, "Broker 1 asks the others");
  EXPECT_EQ(poll.mark, "noticed after 5 s");
  EXPECT_NE(poll.why.find("It has heard nothing from a leader for 5 s."), std::string::npos) << poll.why;
  EXPECT_EQ(event(crash, "Clients can use").mark, "writable again after 5 s");
}

TEST(Film, HasTheMessagesAndRolesOfTheElection) {
  const Film crash = film("camunda-three-zones", {{.at = 5s, .mode = "stop", .on = {"cluster/0"}, .duration = 15s}});
  const auto message = [&](Film::Kind kind, int from, int to) {
    const auto found = std::find_if(crash.messages.begin(), crash.messages.end(),
                                    [&](const Film::Message& one) { return one.kind == kind && one.from == from && one.to == to && one.at > at(5s); });
    return found == crash.messages.end() ? Film::Message{never} : *found;
  };
  // Replicas 0, 1 and 2 are those of partition 1 on brokers 0, 1 and 2.
  const Film::Message poll = message(Film::Kind::poll, 1, 2), answer = message(Film::Kind::yes, 2, 1), lost = message(Film::Kind::poll, 1, 0);
  EXPECT_EQ(poll.at, event(crash, "Broker 1 asks the others").at);
  EXPECT_EQ(poll.at + poll.took, event(crash, "Broker 2 would vote for broker 1").at);
  EXPECT_EQ(answer.at, poll.at + poll.took);
  EXPECT_EQ(lost.took, 0ns) << "broker 0 does not run";

  std::vector<Film::Role> roles;
  for (const Film::RoleChange& change : crash.roles)
    if (change.replica == 1) roles.push_back(change.role);
  using Role = Film::Role;
  EXPECT_EQ(roles, (std::vector<Role>{Role::follower, Role::waits, Role::asks, Role::starts, Role::leader}));
}

TEST(Film, DescribesTheLossOfAMajority) {
  const Film lost = film("camunda-two-zones", {{.at = 5s, .mode = "stop", .on = {"us-east-1/a"}, .duration = 10s}});
  EXPECT_NE(event(lost, "Zone a is lost").why.find("lose the quorum"), std::string::npos) << event(lost, "Zone a is lost").why;
  EXPECT_GT(event(lost, "is elected").at, at(15s));
}

// The broker with the second turn waits for two timeouts of 2.5 s, so it starts the election after 5 s.
TEST(Film, SaysWhenTheTurnOfAWaitingBrokerComes) {
  const Film crash = film("camunda-three-zones", {{.at = 5s, .mode = "stop", .on = {"cluster/0"}, .duration = 15s}}, 12s);
  const Film::Event& waits = event(crash, "waits, because another broker has a higher priority");
  const bool is_next = waits.text.starts_with("Broker 1");
  EXPECT_NE(waits.why.find(is_next ? "at the second timeout" : "at the third timeout"), std::string::npos) << waits.text << waits.why;
  EXPECT_EQ(waits.partition, 1);
  EXPECT_EQ(event(crash, "Broker 0 crashes").partition, 0);
}

TEST(Film, NamesItsScenarioAndTheSpansToZoomTo) {
  using Kind = Film::Span::Kind;
  const Film twice = film("camunda-three-zones",
                          {{.at = 1s, .mode = "stop", .on = {"cluster/0"}, .duration = 7s}, {.at = 10s, .mode = "stop", .on = {"cluster"}, .duration = 2s}},
                          25s, {{"cluster.load", "{processInstances: 1/s}"}});
  EXPECT_EQ(twice.scenario, "camunda-three-zones");
  EXPECT_EQ(twice.title, "Broker 0 crashes, and 1 more fault");
  EXPECT_EQ(twice.subtitle, "3 brokers in 3 zones, 3 partitions, 3 replicas");
  ASSERT_EQ(twice.spans.size(), 3u);
  const Film::Span &failover = twice.spans[0], &outage = twice.spans[1], &recovery = twice.spans[2];
  EXPECT_EQ(std::tuple(failover.kind, failover.at), std::tuple(Kind::failover, at(1s)));
  EXPECT_GE(failover.until, event(twice, "Clients can use").at);
  EXPECT_LT(failover.until, at(7s));
  const Instant writable = event(twice, "Clients can use", at(12s)).at;
  EXPECT_EQ(std::tuple(outage.kind, outage.at, outage.until), std::tuple(Kind::outage, at(10s), writable));
  EXPECT_EQ(std::tuple(recovery.kind, recovery.at, recovery.until), std::tuple(Kind::recovery, event(twice, "run again", at(12s)).at, writable));
}

TEST(Film, IsWrittenAsColumnsInWholeMicroseconds) {
  const Film crash = film("camunda-three-zones", {{.at = 2s, .mode = "stop", .on = {"cluster/0"}, .duration = 2s}}, 5s);
  const auto log = nlohmann::json::parse(json(crash));
  EXPECT_EQ(log["length"], 5'000'000);
  for (const char* table : {"roles", "messages", "entries", "clients", "events", "spans"}) {
    const auto& at = log[table]["at"];
    EXPECT_TRUE(std::is_sorted(at.begin(), at.end())) << table;
    EXPECT_GE(at.front(), 0) << table;
    EXPECT_LE(at.back(), 5'000'000) << table;
    for (const auto& [name, column] : log[table].items()) {
      if (name == "names") continue;
      EXPECT_EQ(column.size(), at.size()) << table << ' ' << name;
    }
  }
  const std::vector<std::int64_t> instants = log["events"]["at"];
  EXPECT_EQ(std::set<std::int64_t>(instants.begin(), instants.end()).size(), instants.size()) << "a caption is never shown";
}

TEST(Film, CountsTheCommandsOfTheIncident) {
  const Scenario scenario = library("camunda-three-zones");
  Incident incident = default_incident(scenario, 1, 60s);
  const auto played = play(scenario, incident, 1);
  const Film whole = film_of(scenario, *played);
  std::uint64_t answered = 0, unanswered = 0;
  for (const Film::Clients& row : whole.clients) {
    answered += row.answered;
    unanswered += row.unanswered;
  }
  EXPECT_EQ(answered, played->timeline.total.completed);
  const auto& total = played->timeline.total;
  EXPECT_EQ(unanswered, total.failed + total.timed_out + total.rejected_in_all());
}

// Clients give up after the fine rows have ended. Their commands were once put into every tenth row, which a zoomed time line showed as spikes.
TEST(Film, SpreadsUnansweredCommandsOverTheFailover) {
  const Film crash = film("camunda-three-zones", {{.at = 2500ms, .mode = "stop", .on = {"us-east-1/a"}, .duration = 30s}}, 25s);
  int rows = 0;
  for (const Film::Clients& row : crash.clients) {
    if (row.at < at(2400ms)) {
      EXPECT_EQ(row.unanswered, 0u) << seconds(row.at - Instant{});
    } else if (row.at >= at(2500ms) && row.at < at(7s)) {
      EXPECT_GT(row.unanswered, 0u) << seconds(row.at - Instant{});
      ++rows;
    }
  }
  EXPECT_EQ(rows, 45);
}

// Between changes the group sleeps; film_of() checks that the history stays the same.
TEST(Film, SkipsTheQuietTimeOfALongIncident) {
  const Scenario scenario = library("camunda-three-zones", {{"cluster.load", "none"}});
  Incident incident;
  incident.script = {{.at = 1h, .mode = "stop", .on = {"us-east-1/a"}, .duration = 10h}};
  incident.length = 12h;
  incident.load.rates = {{Instant{}, 0.01}};
  const Film day = film_of(scenario, *play(scenario, incident, 1));
  EXPECT_LT(event(day, "Clients can use partition 1 again").at, at(1h + 6s));
  EXPECT_EQ(event(day, "Broker 0 runs again").at, at(11h));
  EXPECT_LT(day.messages.size(), 20'000u);
}

TEST(Film, ShowsHowOperatorsContinueWithoutARegion) {
  const Film lost = film("camunda-two-regions-failover", {{.at = 1min, .mode = "replace", .on = {"eu-west-2"}, .duration = 1h}}, 20min,
                         {{"cluster.load", "{processInstances: 1/s}"}});
  const Film::Event& removed = event(lost, "remove the brokers of region eu-west-2");
  EXPECT_EQ(removed.mark, "region removed");
  const Film::Event& votes = event(lost, "starts term 2", removed.at);
  EXPECT_NE(votes.why.find("needs 2 of 2 votes"), std::string::npos) << votes.why;
}

TEST(Replay, ShowsAnOutageOfARun) {
  const Scenario scenario = library("camunda-three-zones");
  const world::Record record = world::simulate(to_world(scenario), scenario.simulation.seed, 3);
  ASSERT_FALSE(record.outages.empty());
  for (std::size_t i = 0; i < record.outages.size(); i += record.outages.size() / 5 + 1) {
    const world::Outage& outage = record.outages[i];
    const OutageKey key{3, outage.partition.value, outage.start - Instant{}, outage.end - Instant{}};
    const auto film = replay(scenario, key);
    ASSERT_TRUE(film) << film.error().front().what;
    const std::string again = "lients can use partition " + std::to_string(outage.partition.index() + 1) + " again";
    const Instant end = std::min(at(5s), outage.start) + (outage.end - outage.start);
    EXPECT_EQ(event(*film, again).at, end);
    EXPECT_TRUE(film->subtitle.ends_with(" into replication 3")) << film->subtitle;
  }
}

TEST(Replay, RefusesAnOutageThatThisProgramDoesNotSimulate) {
  const auto film = replay(library("camunda-three-zones"), {0, 0, 1000s, 1005s});
  ASSERT_FALSE(film);
  EXPECT_EQ(film.error().front().what, "this version of nines simulates different events than the original run");
}

// "r/" is also the end of "cluster/", and must stay there.
TEST(Film, ShortensNamesAndNothingElse) {
  const std::vector<Setting> names{
      {"topology.regions", "[{name: r, zones: [a, b, c]}]"}, {"topology.nodePools.brokers.zones", "r/*"}, {"catalogs.prices", "none"}};
  const Film crash = film("camunda-three-zones", {{.at = 1s, .mode = "stop", .on = {"cluster/0"}, .duration = 1s}}, 3s, names);
  EXPECT_EQ(crash.title, "Broker 0 crashes");
  EXPECT_EQ(event(crash, "Broker 0 crashes").why.find("as a result"), std::string::npos);
  const Film zone = film("camunda-three-zones", {{.at = 1s, .mode = "stop", .on = {"r/a"}, .duration = 1s}}, 3s, names);
  EXPECT_EQ(zone.title, "Zone a is lost");
  event(zone, "Broker 0 stops as a result. Partition 1 loses its leader.");
  const Film all = film("camunda-three-zones", {{.at = 1s, .mode = "stop", .on = {"cluster"}, .duration = 1s}}, 3s, names);
  EXPECT_EQ(all.title, "The cluster is lost");
  event(all, "Brokers 0, 1 and 2 stop as a result. All partitions lose the quorum");
}

}  // namespace film_test
}  // namespace nines::scenarios
