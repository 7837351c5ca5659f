// Flow control, retries, slow links and disks, gateways and exports in the simulation of every command.
#include <gtest/gtest.h>

#include "tests/models/workload/loads.hpp"
#include "tests/support/requests.hpp"

namespace nines::workload {
namespace pipeline_flow_control_test {

using Kind = Change::Kind;

std::uint64_t rejected(const Counts& counts, Rejected reason) { return counts.rejected[static_cast<std::size_t>(reason)]; }

PipelineOptions steady(double per_s, int seconds, std::vector<Change> changes = {}) {
  PipelineOptions o;
  o.load.kind = Load::Kind::spaced;
  o.load.rates = {{Instant{}, per_s}};
  o.edges = every(1s, seconds);
  o.changes = std::move(changes);
  return o;
}

// A commit takes 100 ms, so an instance takes three times the target of 200 ms.
TEST(RequestLimitInAPipeline, TimesOneCommitAndNotAWholeInstance) {
  Deployment d = cluster(3, 1, 3, 50ms);
  d.service.rounds = 6;
  d.replication.window = 100;
  PipelineOptions o = steady(40, 60);
  o.flow.requests.kind = RequestLimitOptions::Kind::aimd;
  const Timeline near = simulate(d, o);
  EXPECT_GT(near.latency.quantile(0.5), 600ms);
  EXPECT_EQ(near.total.rejected_in_all(), 0u);
  for (auto& link : d.links) link.minimum = link.maximum = 110ms;
  EXPECT_LT(simulate(d, o).intervals.back().counts.completed, 10u) << "each commit misses the target";
}

TEST(RequestLimitInAPipeline, CountsEveryRequestOfAnInstance) {
  Deployment d = cluster(3, 1, 3, 10ms);
  d.service.rounds = 6;
  d.replication.window = 100;
  PipelineOptions o = steady(500, 5);
  o.flow.requests = {.kind = RequestLimitOptions::Kind::fixed, .fixed = 3};
  EXPECT_NEAR(static_cast<double>(simulate(d, o).intervals.back().counts.completed), 3 / (3 * 0.021), 4);
}

// A leader that could not commit reached its request limit, and its rejections were reported as overload.
TEST(RejectionCauses, AreTheLackOfAQuorumOrOfALeader) {
  PipelineOptions o = steady(
      100, 6,
      {{Instant{1s}, Kind::broker_vanishes, 1}, {Instant{1s}, Kind::broker_vanishes, 2}, {Instant{3s}, Kind::leader_lost}, {Instant{5s}, Kind::broker_returns, 1}});
  o.flow.requests = {.kind = RequestLimitOptions::Kind::fixed, .fixed = 5};
  o.load.keep_alive = {};
  const Timeline t = simulate(cluster(3, 1, 3), o);
  EXPECT_EQ(t.total.rejected_in_all(), rejected(t.total, Rejected::no_leader));
  EXPECT_EQ(t.intervals[2].counts.without_quorum, 100u);
  EXPECT_EQ(t.intervals[4].counts.without_quorum, 100u);
  EXPECT_EQ(rejected(t.intervals[5].counts, Rejected::no_leader), 100u);
  EXPECT_EQ(t.intervals[5].counts.without_quorum, 0u);
}

TEST(RejectionCauses, AreTheFullDisksOfFollowers) {
  Deployment d = cluster(3, 1, 3);
  d.machines[1].disk_bytes = d.machines[2].disk_bytes = 1 << 20;
  PipelineOptions o = steady(100, 4);
  o.flow.requests = {.kind = RequestLimitOptions::Kind::fixed, .fixed = 5};
  EXPECT_EQ(rejected(simulate(d, o).intervals.back().counts, Rejected::disk_full), 100u);
}

TEST(ClientRetries, PauseAsTheJavaClientDoes) {
  const Retries retries;
  EXPECT_EQ(retries.pause(1, 0.5), 100ms);
  EXPECT_EQ(retries.pause(4, 0.5), 2700ms);
  EXPECT_EQ(retries.pause(9999, 0.5), 5s);
  EXPECT_EQ(retries.pause(1, 0), 80ms);
  EXPECT_EQ(retries.pause(1, 1), 120ms);
}

// The five attempts are 0, 0.1, 0.4, 1.3 and 4 s after the first.
TEST(ClientRetries, BridgeAnElectionOnlyWithBackOff) {
  PipelineOptions o = steady(100, 12, {{Instant{1s}, Kind::leader_lost}, {Instant{4s}, Kind::leader_serves, 1}});
  o.load.retries = {.attempts = 5, .jitter = 0};
  const Timeline patient = simulate(cluster(3, 1, 3), o);
  EXPECT_EQ(patient.total.rejected_in_all(), 0u);
  EXPECT_NEAR(static_cast<double>(patient.total.completed_by_retry), 300, 2);
  EXPECT_NEAR(static_cast<double>(patient.total.client_retries), 10 * 1 + 30 * 2 + 90 * 3 + 170 * 4, 8);
  EXPECT_NEAR(seconds(patient.latency.max()), 4, 0.1) << "latency counts from the first attempt";
  o.load.retries.backoff = 0s;
  const Timeline hasty = simulate(cluster(3, 1, 3), o);
  EXPECT_NEAR(static_cast<double>(hasty.total.rejected_in_all()), 300, 2);
  EXPECT_NEAR(static_cast<double>(hasty.total.client_retries), 1200, 8);
}

TEST(ClientRetries, FollowATimeoutOnlyIfAskedAndThenRepeatTheWork) {
  PipelineOptions o = steady(100, 8, {{Instant{1s}, Kind::broker_pauses, 0}, {Instant{3s}, Kind::broker_resumes, 0}});
  o.load.timeout = 1s;
  o.load.retries.attempts = 5;
  const Timeline once = simulate(cluster(3, 1, 3), o);
  EXPECT_EQ(once.total.client_retries, 0u);
  EXPECT_NEAR(static_cast<double>(once.total.timed_out), 100, 4);
  o.load.retries.after_timeout = true;
  const Timeline again = simulate(cluster(3, 1, 3), o);
  EXPECT_EQ(again.total.timed_out, 0u);
  EXPECT_NEAR(static_cast<double>(again.committed - once.committed), 100, 4);
}

TEST(ClientRetries, KeepThePartitionOfAKey) {
  PipelineOptions o = steady(200, 5, {{Instant{}, Kind::leader_lost}});
  o.load.routing = Routing::even;
  o.load.retries = {.attempts = 20, .backoff = 0s};
  EXPECT_NEAR(static_cast<double>(simulate(cluster(3, 2, 3), o).total.rejected_in_all()), 500, 60);
}

TEST(Slowdowns, OfLinksLeaveOneWindowForEachRoundTrip) {
  Deployment d = cluster(3, 1, 3);
  d.service.bytes = d.replication.batch_bytes;
  d.replication.window = 2;
  const auto slow = [](Duration at, std::uint16_t to, Duration delay) {
    return Change{.at = Instant{at}, .kind = Kind::link_quality, .to = to, .extra_delay = delay};
  };
  PipelineOptions o = steady(100, 12, {slow(1s, 1, 50ms), slow(3s, 2, 50ms), slow(8s, 1, 0ms)});
  o.load.gateways = {0};
  const Timeline t = simulate(d, o);
  EXPECT_LT(t.intervals[2].latency.p99, 10ms) << "the quorum does without one slow follower";
  EXPECT_NEAR(static_cast<double>(t.intervals[7].counts.completed), 2 / 0.1, 2);
  EXPECT_LT(t.intervals[11].latency.p99, 10ms);
}

// The formula left out the time to write a batch, and promised a fifth more than KRaft, with one batch of 8 MiB in flight, carries.
TEST(OneLargeBatchInFlight, CarriesWhatTheFormulaSays) {
  Deployment d = cluster(3, 1, 3);
  d.service = {.bytes = 1024, .follower_s = 20e-6};
  d.replication.batch_bytes = 1 << 20;
  for (Machine& machine : d.machines) machine.disk_bytes_per_s = 1e8;
  const Capacity law = capacity(d, healthy(d));
  EXPECT_EQ(law.binding.resource, Resource::replication_window);
  const Interval seen = saturated(d, law.per_s, 1, 5000).intervals[0];
  EXPECT_NEAR(seen.per_s(seen.counts.completed), law.per_s, 0.03 * law.per_s);
}

TEST(Slowdowns, OfDisksAndLostPacketsDelayCommands) {
  const Timeline disk = simulate(cluster(1, 1, 1), steady(5, 4, {{.at = Instant{2s}, .kind = Kind::disk_speed, .extra_delay = 80ms}}));
  EXPECT_NEAR(disk.intervals[3].latency.mean_s - disk.intervals[0].latency.mean_s, 0.08, 0.002);
  // A twentieth of the messages to and from clients is sent again after 200 ms.
  const Timeline lossy = simulate(cluster(1, 1, 1), steady(200, 10, {{.kind = Kind::link_quality, .loss = 0.05}}));
  EXPECT_LT(lossy.latency.quantile(0.87), 10ms);
  EXPECT_GT(lossy.latency.quantile(0.93), 190ms);
}

TEST(StandaloneGateways, CostADipWhenOneIsLostAndEverythingWhenAllAre) {
  for (const Kind how : {Kind::gateway_stops, Kind::gateway_vanishes}) {
    PipelineOptions o = steady(100, 8, {{Instant{1s}, how, 0}, {Instant{4s}, Kind::gateway_stops, 1}, {Instant{6s}, Kind::gateway_returns, 0}});
    o.load.standalone_gateways = 2;
    o.load.timeout = 2s;
    o.load.keep_alive = {1s, 1s};
    Deployment d = cluster(3, 1, 3, 20ms);
    d.replication.window = 100;
    const Timeline t = simulate(d, o);
    EXPECT_NEAR(static_cast<double>(t.intervals[1].counts.completed), 50, 3);
    EXPECT_NEAR(static_cast<double>(t.intervals[2].counts.completed), how == Kind::gateway_stops ? 150 : 100, 6);
    EXPECT_EQ(t.intervals[1].counts.failed > 0, how == Kind::gateway_stops);
    EXPECT_EQ(t.total.timed_out > 0, how == Kind::gateway_vanishes);
    EXPECT_EQ(t.intervals[5].counts.failed, 100u);
    EXPECT_NEAR(static_cast<double>(t.intervals[7].counts.completed), 100, 3);
  }
}

// Each command writes ten records, of which exporters store five.
Deployment exporting(double stored_per_s) {
  Deployment d = cluster(3, 1, 3);
  d.service.exporter_s = 20e-6;
  d.service.exported = 5;
  d.service.records = 10;
  d.storage.records_per_s = stored_per_s;
  return d;
}

TEST(ExportPositions, ReachFollowersButDoNotSurviveARestart) {
  const auto repeated_s = [](std::vector<Change> changes) {
    changes.push_back({Instant{40s}, Kind::export_stops});
    changes.push_back({Instant{40s}, Kind::leader_serves, 1});
    PipelineOptions o = steady(10, 41, std::move(changes));
    o.log.snapshot_every = 22s;
    return static_cast<double>(simulate(exporting(1000), o).intervals.back().export_backlog) / 100 - 1;
  };
  EXPECT_NEAR(repeated_s({}), 40 - 30, 0.3);
  EXPECT_NEAR(repeated_s({{Instant{32s}, Kind::broker_stops, 1}, {Instant{35s}, Kind::broker_returns, 1}}), 40 - 22, 0.3);
}

TEST(SlowStorage, HoldsCommandsBackOnlyWhileItRunsAndFallsBehind) {
  PipelineOptions o = steady(
      50, 60, {{Instant{5s}, Kind::export_stops}, {Instant{15s}, Kind::export_resumes}, {.at = Instant{30s}, .kind = Kind::storage_speed, .loss = 0.75}});
  o.flow.requests.kind = RequestLimitOptions::Kind::aimd;
  o.flow.writes.acceptable_backlog = 2000;
  const Timeline t = simulate(exporting(500), o);
  EXPECT_NEAR(static_cast<double>(t.intervals[14].export_backlog), 5000, 50);
  for (std::size_t s = 0; s < 35; ++s) EXPECT_EQ(t.intervals[s].counts.rejected_in_all(), 0u) << s;
  std::uint64_t completed = 0;
  for (std::size_t s = 45; s < 60; ++s) completed += t.intervals[s].counts.completed;
  EXPECT_NEAR(static_cast<double>(completed) / 15, 25, 2);
  o.flow = {};
  EXPECT_EQ(simulate(exporting(500), o).total.rejected_in_all(), 0u);
}

}  // namespace pipeline_flow_control_test
}  // namespace nines::workload
