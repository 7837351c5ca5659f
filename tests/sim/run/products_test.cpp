// Each product follows the rules of its profile, whatever the profile is called.
#include <string>

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "analysis/report/product_lines.hpp"
#include "scenarios/reader/catalog/profile_names.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/subject.hpp"
#include "sim/run/source/catalog_files.hpp"

namespace nines::scenarios {
namespace products_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Settings = std::vector<Setting>;

const char* const three_brokers = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: s}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}}
cluster: {profile: none, brokers: 3, replication: 3}
)";

Scenario with(const std::string& profile, Settings settings = {}, const Catalogs& catalogs = embedded_catalogs()) {
  settings.insert(settings.begin(), {{"cluster.profile", profile}, {"load", "10/s"}});
  auto scenario = read_scenario(three_brokers, "s.yaml", catalogs, settings);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return std::move(*scenario);
}

Settings brokers(int number, Settings more = {}) {
  const std::string text = std::to_string(number);
  more.insert(more.begin(), {{"cluster.brokers", text}, {"topology.nodePools.pool.nodes", text}, {"cluster.partitions", "12"}});
  return more;
}

std::string warnings_of(const Scenario& scenario) {
  std::string all;
  for (const Error& warning : scenario.warnings) all += warning.what + '\n';
  return all;
}

std::vector<std::string> alarms_of(const Scenario& scenario) { return cannot_work(scenario, to_world(scenario), 0); }

// An answer without figures.
analysis::Report report_of(const Scenario& scenario) {
  analysis::Report report;
  report.provenance.scenario = "s";
  report.metrics.push_back({.name = "uptime.all", .value = 0.999, .low = {}, .high = {}, .unit = "1", .method = {}});
  report.subject.clusters.push_back(subject_of(scenario.clusters[0], to_world(scenario), 0));
  return report;
}

std::vector<std::string> lines_of(const Scenario& scenario) { return analysis::sentences(analysis::short_answer(report_of(scenario))); }

std::string profile_text(const std::string& name) {
  for (const SourceFile& file : embedded_files("catalog"))
    if (file.name.ends_with("profiles/" + name + ".yaml")) return file.text;
  throw std::runtime_error("no profile " + name);
}

std::string without(std::string text, const std::string& from, const std::string& up_to) {
  const std::size_t begin = text.find(from);
  return begin == std::string::npos ? text : text.erase(begin, text.find(up_to, begin + 1) - begin);
}

SharedCatalogs with_copy(std::string text, const std::string& old_name, const std::string& name) {
  text.replace(text.find("  name: " + old_name), 8 + old_name.size(), "  name: " + name);
  return catalogs_with(embedded_catalogs(), {{"copy.yaml", without(text, "\n  aliases:", "\n")}});
}

// All that the rules of a product decide about a scenario, as text. Messages may name the profile.
std::string behaviour_of(const std::string& profile, const Settings& settings, const Catalogs& catalogs) {
  const Scenario scenario = with(profile, settings, catalogs);
  const Cluster& cluster = scenario.clusters[0];
  const world::Options world = to_world(scenario);
  std::string all = warnings_of(scenario) + analysis::json(report_of(scenario));
  for (const std::string& alarm : alarms_of(scenario)) all += alarm;
  for (const auto& partition : world.clusters[0].partitions)
    for (const world::Replica& replica : partition) all += std::to_string(replica.broker.index()) + ':' + std::to_string(replica.priority) + ' ';
  for (const double number : {cluster.load.appends_per_s, seconds(world.clusters[0].rebalancing.every), cluster.request.cpu, backup_bytes(scenario, cluster)})
    all += std::to_string(number) + ' ';
  for (std::size_t at = all.find(profile); at != std::string::npos; at = all.find(profile)) all.replace(at, profile.size(), "PROFILE");
  return all;
}

const Settings& equal_zones() {
  static const Settings settings =
      brokers(6, {{"cluster.placement",
                   "{zoneAware: [{zone: us-east-1/a, replicas: 1, priority: 2}, {zone: us-east-1/b, replicas: 1, priority: 2}, "
                   "{zone: us-east-1/c, replicas: 1, priority: 1}]}"},
                  {"operations.backup", "{every: 1h, continuous: true}"}});
  return settings;
}

TEST(Products, ARenamedCopyOfAProfileBehavesAsTheOriginal) {
  for (const auto& [name, copy] :
       {std::pair{"zeebe-8.9", "ours"}, {"redpanda-24", "zeebe-8.7x"}, {"kafka-kraft-4", "camunda-mine"}, {"nats-2.14", "etcd-9"}}) {
    const SharedCatalogs catalogs = with_copy(profile_text(name), name, copy);
    for (const Settings& settings : {brokers(5), equal_zones()})
      EXPECT_EQ(behaviour_of(copy, settings, *catalogs), behaviour_of(name, settings, *catalogs));
  }
}

TEST(Products, AProfileWithoutTheSectionKeepsTheRulesOfItsName) {
  const auto older = [](const char* name, const char* copy) { return with_copy(without(profile_text(name), "\nproduct:", "\nraft:"), name, copy); };
  const Scenario built_in = with("zeebe-8.9", equal_zones());
  for (const char* name : {"zeebe-8.9", "zeebe-mine"}) {
    const Scenario scenario = with(name, equal_zones(), *older("zeebe-8.9", name));
    EXPECT_EQ(scenario.clusters[0].load.kind, Load::Kind::process_instances);
    EXPECT_THAT(warnings_of(scenario), HasSubstr("Zeebe puts all preferred leaders into us-east-1/a"));
    EXPECT_EQ(warnings_of(scenario) == warnings_of(built_in), std::string(name) == "zeebe-8.9") << "only the release has continuous backups";
    EXPECT_TRUE(product_of(scenario.clusters[0]).compresses);
    EXPECT_THAT(lines_of(scenario), testing::Contains(HasSubstr("the profile does not say")));
  }
  const Scenario redpanda = with("redpanda-24", brokers(5), *older("redpanda-24", "redpanda-24"));
  EXPECT_GT(partitions_wasting_zones(redpanda, 0), 0);
  EXPECT_EQ(to_world(redpanda).clusters[0].rebalancing.every, 0s);
}

TEST(Products, AClusterThatAProgramBuiltNeedsNoProduct) {
  Scenario scenario = with("redpanda-24", brokers(5));
  scenario.clusters[0].product = nullptr;
  EXPECT_THAT(alarms_of(scenario), IsEmpty());
  EXPECT_EQ(analysis::short_answer(report_of(scenario)).title, "s: 5 brokers in 3 zones of us-east-1, 12 partitions, 3 replicas");
}

TEST(Products, EveryBuiltInProfileSaysWhatWasMeasuredAndAcceptsItsOwnValues) {
  for (const ProfileEntry& entry : embedded_catalogs().profiles) {
    EXPECT_NE(entry.product->evidence.elections, analysis::Grounds::unknown) << entry.profile.name;
    EXPECT_NE(entry.product->evidence.capacity, analysis::Grounds::unknown) << entry.profile.name;
    Cluster cluster;
    cluster.profile = entry.profile;
    cluster.product = entry.product;
    EXPECT_TRUE(rejections_of(cluster).empty()) << entry.profile.name;
  }
}

TEST(Products, AnAnswerSaysWhatWasMeasured) {
  EXPECT_THAT(lines_of(with("nats-2.9")), testing::Contains("Evidence: election times are measured. The capacity is assumed, not measured"));
  EXPECT_THAT(lines_of(with("nats-2.14")), testing::Contains("Evidence: election times and capacity are assumed, not measured"));
  const auto json = nlohmann::json::parse(analysis::json(report_of(with("rabbitmq-4"))));
  EXPECT_EQ(json["clusters"][0]["evidence"], (nlohmann::json{{"elections", "measured"}, {"capacity", "published"}}));
}

TEST(Products, TheFirstLineUsesTheWordsOfTheProduct) {
  const auto title = [](const Scenario& scenario) { return analysis::short_answer(report_of(scenario)).title; };
  EXPECT_EQ(title(with("nats-2.9", brokers(6))), "s: 6 servers in 3 zones of us-east-1, 12 streams, 3 replicas");
  EXPECT_EQ(title(with("etcd-3.6")), "s: 3 members in 3 zones of us-east-1");
  EXPECT_EQ(title(with("kafka-kraft-4")), "s: 3 controllers in 3 zones of us-east-1 (Kafka's controllers only, not its data partitions)");
}

TEST(Products, PartitionsOfAProductWithOneGroupRaiseAnAlarm) {
  EXPECT_THAT(alarms_of(with("kafka-kraft-4", {{"cluster.partitions", "12"}})), ElementsAre(HasSubstr("not its data partitions")));
  for (const char* profile : {"etcd-3.4", "consul-1"}) {
    EXPECT_THAT(alarms_of(with(profile, {{"cluster.partitions", "2"}})), ElementsAre(HasSubstr("has one Raft group, not 2")));
    EXPECT_THAT(alarms_of(with(profile)), IsEmpty());
  }
  EXPECT_THAT(warnings_of(with("etcd-3.6", {{"cluster.replication", "1"}})), HasSubstr("every member of etcd has a replica"));
}

TEST(Products, RejectNumbersOfReplicas) {
  EXPECT_THAT(alarms_of(with("redpanda-24", {{"cluster.replication", "2"}})), ElementsAre(HasSubstr("only odd numbers")));
  EXPECT_THAT(alarms_of(with("nats-2.9", brokers(7, {{"cluster.replication", "7"}}))), ElementsAre(HasSubstr("at most 5 replicas of a stream")));
  EXPECT_THAT(alarms_of(with("nats-2.9", brokers(7, {{"cluster.replication", "5"}}))), IsEmpty());
}

TEST(Products, RejectTimers) {
  EXPECT_THAT(warnings_of(with("etcd-3.5", {{"cluster.raft.heartbeat", "500ms"}})), HasSubstr("below 5 heartbeats"));
  EXPECT_THAT(warnings_of(with("etcd-3.5", {{"cluster.raft.heartbeat", "200ms"}})), IsEmpty());
  EXPECT_THAT(warnings_of(with("etcd-3.6", {{"cluster.raft.electionTimeout", "60s"}})), HasSubstr("above 50 s"));
  EXPECT_THAT(warnings_of(with("etcd-3.6", {{"cluster.raft.electionTimeout", "50s"}})), IsEmpty());
  EXPECT_THAT(alarms_of(with("consul-1", {{"cluster.raft.electionTimeout", "11s"}})), ElementsAre(HasSubstr("above 10 s")));
  EXPECT_THAT(alarms_of(with("nats-2.14", {{"cluster.raft.electionTimeout", "2s"}})), ElementsAre(HasSubstr("has no settings for its timers")));
}

TEST(Products, RackAwarenessKeepsReplicasApartAtAnyNumberOfBrokers) {
  for (const char* profile : {"redpanda-24", "cockroachdb", "tikv"}) {
    const Scenario scenario = with(profile, brokers(5));
    EXPECT_EQ(partitions_wasting_zones(scenario, 0), 0) << profile;
    EXPECT_THAT(warnings_of(scenario), HasSubstr("the figures assume that"));
  }
  EXPECT_THAT(warnings_of(with("redpanda-24", brokers(5, {{"cluster.placement", "across-zones"}}))), IsEmpty());
  EXPECT_GT(partitions_wasting_zones(with("redpanda-24", brokers(5, {{"cluster.placement", "round-robin"}})), 0), 0);
  EXPECT_GT(partitions_wasting_zones(with("zeebe-8.9", brokers(5)), 0), 0);
  EXPECT_THAT(warnings_of(with("zeebe-8.9", brokers(5, {{"cluster.placement", "across-zones"}}))), HasSubstr("Camunda has no rule"));
}

TEST(Products, ALeaderBalancerRunsUnlessItIsSwitchedOff) {
  const auto every = [](const Scenario& scenario) { return to_world(scenario).clusters[0].rebalancing.every; };
  EXPECT_EQ(every(with("redpanda-24")), 2min);
  EXPECT_EQ(every(with("redpanda-24", {{"operations.rebalance", "never"}})), 0s);
  EXPECT_EQ(every(with("rabbitmq-4")), 0s);
  EXPECT_THAT(warnings_of(with("redpanda-24", {{"operations.rebalance", "daily"}})), HasSubstr("own balancer"));
}

TEST(Products, NatsSaysThatAPowerFailureLosesDataAndHowToPreventIt) {
  EXPECT_THAT(
      lines_of(with("nats-2.14")),
      testing::Contains(testing::AllOf(HasSubstr("Power loss: up to 2 min of acknowledged data is lost if a majority of the replicas lose power"),
                                       HasSubstr("sync_interval"))));
  EXPECT_THAT(lines_of(with("nats-2.14", {{"cluster.raft.flushDelay", "0"}})), Not(testing::Contains(HasSubstr("Power loss"))));
  const Settings faults{{"catalogs.faults", "none"},
                        {"faults.region", "{scope: region, effect: stop, rate: 0.1/year, duration: 1h}"},
                        {"faults.zone", "{scope: zone, effect: stop, rate: 1/year, duration: 1h}"}};
  EXPECT_NEAR(report_of(with("nats-2.9", faults)).subject.clusters[0].unsynced.value().per_year, 0.1, 1e-3) << "a zone has no majority";
}

TEST(Products, TheBackupOfAStreamHoldsItsRetentionAndIsNotReplayed) {
  const Scenario scenario = with("nats-2.14", {{"operations.backup.every", "24h"}});
  EXPECT_DOUBLE_EQ(backup_bytes(scenario, scenario.clusters[0]), 0x1p30 + 86'400 * 10 * 1024.0);
  const Backup& backup = *scenario.operations->backup;
  EXPECT_EQ(start_time(backup, scenario, scenario.clusters[0]).mean_s(), start_of(backup, 0).mean_s());
}

TEST(Products, AnUnknownReleaseLeadsToTheNearestOne) {
  for (const auto& [name, meant] : {std::pair{"etcd-3.8", "etcd-3.7"},
                                    {"etcd-3.5.21", "etcd-3.5"},
                                    {"nats-2.10", "nats-2.9"},
                                    {"nats", "nats-2.15"},
                                    {"kafka", "kafka-4"},
                                    {"rabbitmq-4.2", "rabbitmq-4"},
                                    {"camunda-8.11", "camunda-8.10"},
                                    {"redpnda-24", "redpanda-24"}})
    EXPECT_EQ(profile_meant_by(name, embedded_catalogs()), std::string("; did you mean '") + meant + "'?");
}

TEST(Products, AWrongSectionIsAnErrorWithItsLine) {
  const auto error_of = [](const std::string& line) {
    std::string text = profile_text("nuraft");
    const auto read = read_catalogs({{"p.yaml", text.insert(text.find("\nraft:"), "\n  " + line)}});
    return read || read.error().front().place.line == 0 ? "" : read.error().front().what;
  };
  EXPECT_THAT(error_of("balancesEvery: {value: 1min, source: s}"), HasSubstr("raft.rebalance"));
  EXPECT_THAT(error_of("sizes: {value: [{cores: 4}, {upTo: 1/s, cores: 2}], source: s}"), HasSubstr("ascending"));
  EXPECT_THAT(error_of("placement: {value: across-zone, source: s}"), HasSubstr("did you mean 'across-zones'"));
}

TEST(Products, WarnThatAFailoverBetweenRegionsIsCamundasProcedure) {
  const Settings two_regions{{"topology.regions", "[{name: us-east-1, zones: [a, b]}, {name: us-east-2, zones: [a]}]"},
                             {"topology.nodePools.pool.zones", "[us-east-1/*, us-east-2/*]"},
                             {"operations.failover", "{}"}};
  EXPECT_THAT(warnings_of(with("redpanda-24", two_regions)), HasSubstr("Check that Redpanda can continue without"));
  EXPECT_THAT(warnings_of(with("zeebe-8.9", two_regions)), Not(HasSubstr("can continue without")));
}

TEST(Products, AWriteAboveTheLimitRaisesAnAlarmUntilTheLimitIsRaised) {
  int limited = 0;
  for (const ProfileEntry& entry : embedded_catalogs().profiles) {
    const std::int64_t most = entry.footprint.largest_write;
    if (most == 0) continue;
    ++limited;
    const auto alarms = [&](std::int64_t bytes, Settings settings) {
      settings.push_back({entry.product->counts_instances() ? "cluster.load.payload" : "cluster.load.size", std::to_string(bytes) + 'B'});
      return alarms_of(with(entry.profile.name, settings));
    };
    const auto too_large = testing::Contains(HasSubstr("in one write"));
    EXPECT_THAT(alarms(most, {}), Not(too_large)) << entry.profile.name;
    EXPECT_THAT(alarms(most + 1, {}), too_large) << entry.profile.name;
    EXPECT_THAT(alarms(most + 1, {{"cluster.footprint.maxWrite", "1GiB"}}), Not(too_large)) << entry.profile.name;
  }
  EXPECT_GE(limited, 18);
}

TEST(Products, DoNotNameCamundaForContinuousBackups) {
  EXPECT_THAT(warnings_of(with("nats-2.14", {{"operations.backup", "{every: 1h, continuous: true}"}})), HasSubstr("NATS has no continuous backups"));
}

}  // namespace products_test
}  // namespace nines::scenarios
