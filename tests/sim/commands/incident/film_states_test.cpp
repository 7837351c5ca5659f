// Tests the quorum meters of a film, the ends of its captions, its first leader and its result.
#include "sim/commands/incident/film_states.hpp"

#include <algorithm>
#include <random>
#include <set>
#include <string>
#include <tuple>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/schema/shorthand/single_fault.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios::film_states_test {

using testing::HasSubstr;
using Outcome = IncidentResult::Outcome;

// The fault begins after a third of the film, and lasts for another third.
struct Filmed {
  Scenario scenario;
  Played played;
  Film film;

  Filmed(const std::string& name, const SingleFault& fault, const std::vector<Setting>& settings = {}, Duration length = 90s, double per_s = 20,
         std::uint64_t seed = 1)
      : scenario(library(name, settings)) {
    Errors warnings;
    Incident incident = incident_of(fault, length, scenario, embedded_catalogs(), warnings).value();
    incident.length = length;
    incident.load.rates = {{Instant{}, per_s}};
    played = play(scenario, incident, seed).value();
    film = film_of(scenario, played);
  }

  Film::Quorum quorum(int partition, Duration at) const {
    Film::Quorum found;
    for (const Film::Quorum& row : film.quorums)
      if (row.partition == partition && row.at <= Instant{at}) found = row;
    return found;
  }
  std::string meter(int partition, Duration at) const {
    const Film::Quorum row = quorum(partition, at);
    return fmt::format("{} of {}, {} needed", row.up, row.of, row.needed);
  }
  std::string caption(Duration at) const {
    const Film::Event& shown = *std::prev(std::ranges::upper_bound(film.events, Instant{at}, {}, &Film::Event::at));
    return shown.text + ' ' + shown.why;
  }
  std::string answer() const {
    std::string all;
    for (const analysis::AnswerLine& line : answer_of(played, scenario).lines) all += line.figure + ": " + line.words + '\n';
    return all;
  }
};

TEST(FilmQuorum, CountsTheMembersThatAZoneLeaves) {
  const Filmed five("etcd-five-nodes", {"stop", "us-east-1/a"});
  EXPECT_EQ(five.meter(1, 29s), "5 of 5, 3 needed");
  EXPECT_EQ(five.meter(1, 30s), "3 of 5, 3 needed");
  EXPECT_EQ(five.meter(1, 89s), "5 of 5, 3 needed");
}

TEST(FilmQuorum, LeavesOutMembersThatAreCutOffOrPaused) {
  for (const char* effect : {"cut", "pause"}) EXPECT_EQ(Filmed("etcd-three-zones", {effect, "broker-1"}).meter(1, 40s), "2 of 3, 2 needed") << effect;
  EXPECT_EQ(Filmed("etcd-three-zones", {"cut", "broker-0,broker-1"}).meter(1, 40s), "3 of 3, 2 needed") << "the third reaches both";
}

TEST(FilmQuorum, CountsInSyncReplicasAndControllersForKafka) {
  const Filmed kafka("kafka-three-zones", {"stop", "us-east-1/a"}, {}, 180s);
  EXPECT_TRUE(kafka.film.has_write_minimum);
  EXPECT_EQ(kafka.meter(1, 100s), "2 of 3, 2 needed");
  EXPECT_EQ(kafka.meter(0, 100s), "2 of 3, 2 needed");
  EXPECT_THAT(kafka.caption(110s), HasSubstr("has 2 of 3 replicas in sync and needs 2"));
  EXPECT_EQ(kafka.meter(1, 179s), "3 of 3, 2 needed");
}

TEST(FilmCaptions, EndWhenClientsHaveLeftTheSilentServer) {
  const Filmed five("etcd-five-nodes", {"stop", "us-east-1/a"});
  EXPECT_THAT(five.caption(38s), HasSubstr("Clients stay connected to an unresponsive server"));
  EXPECT_EQ(five.caption(55s), "The cluster accepts writes. Zone a is lost. The cluster has 3 of 5 replicas up and needs 3, so no more may fail.");
  EXPECT_EQ(five.caption(89s), "The cluster accepts writes. The cluster has 5 of 5 replicas up and needs 3, so 2 may fail.");
}

// An election without a quorum once kept its last caption for the whole outage.
TEST(FilmCaptions, SayThatTheQuorumIsMissingForAsLongAsItIs) {
  const Filmed two("camunda-two-zones", {"stop", "us-east-1/a"});
  EXPECT_THAT(two.caption(55s), HasSubstr("No partition has a quorum. Zone a is lost."));
  EXPECT_EQ(two.film.result.outcome, Outcome::stays_down);
  EXPECT_EQ(two.film.result.verdict, "Down until the fault ends");
}

void expect_true_states(const Filmed& one) {
  const std::vector<OutageStatement> failing = failure_statements(one.played, one.scenario.clusters.front());
  for (Duration at = 250ms; at < one.film.length; at += 500ms) {
    const auto is_now = [&](const auto& loss) { return loss.start <= Instant{at} && Instant{at} < loss.end; };
    const auto is_around = [&](const auto& loss) { return loss.start + 100ms <= Instant{at} && Instant{at} + 100ms < loss.end; };
    const std::string caption = one.caption(at);
    if (caption.starts_with("All partitions accept") || caption.starts_with("The cluster accepts writes")) {
      EXPECT_TRUE(std::ranges::none_of(one.played.record.outages, is_around)) << seconds(at) << ": " << caption;
    }
    for (const OutageStatement& period : failing)
      EXPECT_FALSE(caption.ends_with(period.words + '.') && Instant{at} > period.to + 100ms) << seconds(at) << ": " << caption;
    for (const world::QuorumLoss& loss : one.played.record.quorum_losses) {
      const Film::Quorum row = one.quorum(static_cast<int>(loss.partition.index()) + 1, at);
      EXPECT_TRUE(!is_now(loss) || row.is_lost) << seconds(at);
    }
    // A partition that takes writes has enough replicas.
    for (std::size_t p = 0; p < one.played.deployment.partitions.size(); ++p) {
      const auto stops = [&](const world::Outage& outage) { return outage.partition.index() == p && is_now(outage); };
      const Film::Quorum row = one.quorum(static_cast<int>(p) + 1, at);
      EXPECT_TRUE(row.up >= row.needed || std::ranges::any_of(one.played.record.outages, stops)) << seconds(at) << ", partition " << p;
    }
  }
}

TEST(FilmStates, AgreeWithTheSimulationForDrawnFaults) {
  const std::vector<std::string> names{"camunda-two-zones", "camunda-three-zones", "camunda-six-brokers",    "etcd-five-nodes",
                                       "nats-three-zones",  "kafka-three-zones",   "consul-redundancy-zones"},
      effects{"stop", "pause", "cut", "planned-stop"}, places{"leader", "follower", "leader/node", "leader/zone", "leader/region"};
  std::mt19937 random(1);
  const auto any = [&](const std::vector<std::string>& all) { return all[random() % all.size()]; };
  for (std::uint64_t seed = 1; seed <= 25; ++seed) {
    const std::string name = any(names);
    const SingleFault fault{any(effects), any(places)};
    SCOPED_TRACE(fmt::format("{} --fault {} --on {} --seed {}", name, fault.mode, fault.on, seed));
    const Filmed one(name, fault, {}, 90s, 10, seed);
    expect_true_states(one);
    EXPECT_EQ(std::ranges::adjacent_find(one.film.events, std::greater_equal{}, &Film::Event::at), one.film.events.end());
    const IncidentResult& result = one.film.result;
    if (result.stopped.value > 0.0) {
      EXPECT_THAT(one.answer(), HasSubstr(result.stopped.text));
    }
    if (result.recovery.value > 0.0) {
      EXPECT_THAT(one.answer(), testing::ContainsRegex("Recovery: [^\n]*[ (]" + result.recovery.text));
    }
  }
}

TEST(FilmLeader, IsThatOfThePictureUnlessAnotherSeedIsGiven) {
  const auto first_leader = [](const std::string& name, std::uint64_t seed) {
    const Filmed one(name, {"stop", "leader"}, {}, 3s, 1, seed);
    const std::vector<world::Replica>& replicas = one.played.world.clusters.front().partitions.front();
    return std::pair(one.played.record.leaderships.front().leader, std::ranges::max_element(replicas, {}, &world::Replica::priority)->broker);
  };
  for (const char* name : {"etcd-three-zones", "etcd-five-nodes", "nats-three-zones", "rabbitmq-three-zones", "kraft-three-zones",
                           "consul-redundancy-zones", "nuraft-two-sites-witness", "kafka-three-zones", "camunda-three-regions-2-2-1"}) {
    const auto [leader, preferred] = first_leader(name, 1);
    EXPECT_EQ(leader, preferred) << name;
  }
  std::set<std::size_t> drawn;
  for (std::uint64_t seed = 2; seed <= 30; ++seed) drawn.insert(first_leader("etcd-three-zones", seed).first.index());
  EXPECT_EQ(drawn.size(), 3U);
}

TEST(IncidentResult, CountsAllFailedCommandsAndTheLongestOutage) {
  const Filmed three("camunda-three-zones", {"stop", "leader/zone"}, {}, 180s);
  const IncidentResult& result = three.film.result;
  const workload::Counts& all = three.played.timeline.total;
  EXPECT_EQ(result.failed.value, static_cast<double>(all.offered - all.completed) - static_cast<double>(three.played.timeline.in_flight));
  EXPECT_NEAR(result.stopped.value.value(), 5, 0.2) << "two timeouts of 2.5 s";
  EXPECT_EQ(std::tuple(result.stopped.label, result.stopped.note), std::tuple("without a leader", "1 of 3 partitions"));
  EXPECT_EQ(std::tuple(result.outcome, result.verdict), std::tuple(Outcome::recovers, "Recovers in " + result.recovery.text));
}

TEST(IncidentResult, NeedsNoUsualLatency) {
  const Filmed quiet("camunda-three-zones", {"stop", "leader"}, {}, 90s, 0.5);
  EXPECT_NEAR(quiet.film.result.recovery.value.value(), 5, 1.5);
  EXPECT_THAT(quiet.answer(), HasSubstr("too few commands before the fault to judge the latency"));
}

// Its latency returns to normal only with the fault's end, which must not look like an outage of that length.
TEST(IncidentResult, TellsASlowerClusterFromOneThatFails) {
  const Filmed slow("etcd-three-zones", {"slow-disk", "leader"});
  EXPECT_EQ(std::tuple(slow.film.result.outcome, slow.film.result.verdict), std::tuple(Outcome::slowly, "Keeps working, but slower"));
}

TEST(FilmPlaces, AreMarkedOnlyByTheirOwnFaults) {
  EXPECT_TRUE(Filmed("etcd-three-zones", {"stop", "leader"}).film.place_faults.empty());
  const Film zone = Filmed("etcd-three-zones", {"cut", "us-east-1/b"}).film;
  ASSERT_EQ(zone.place_faults.size(), 1U);
  const Film::PlaceFault& fault = zone.place_faults.front();
  EXPECT_EQ(std::tuple(fault.at, fault.until, zone.places.at(static_cast<std::size_t>(fault.place)).name),
            std::tuple(Instant{30s}, Instant{60s}, "b"));
}

TEST(IncidentResult, NamesLostDataBeforeAnyTime) {
  const Filmed emptied("camunda-single-node", {"stop-empty", "leader"});
  EXPECT_EQ(std::tuple(emptied.film.result.outcome, emptied.film.result.verdict), std::tuple(Outcome::stays_down, "Loses data"));
}

}  // namespace nines::scenarios::film_states_test
