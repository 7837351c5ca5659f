// The load and the figures of single Kafka topics.
#include "tests/sim/run/topics.hpp"

#include <cmath>
#include <memory>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/report/alarms.hpp"
#include "analysis/report/kafka/topic_lines.hpp"
#include "analysis/stats/summary.hpp"
#include "models/world/plan.hpp"
#include "scenarios/reader/schema/kafka/topic_load.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios::topics_test {

using analysis::Alarm;
using testing::DoubleNear;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Pointwise;
using testing::StartsWith;
using namespace testing_topics;

std::vector<double> megabytes_of_topics(const Scenario& scenario) {
  const Cluster& cluster = scenario.clusters.front();
  std::vector<double> all;
  for (const Topic& topic : topics_of(cluster)) all.push_back(log_bytes_per_s(cluster.load) * share_of_load(cluster, topic) / 1e6);
  return all;
}

std::string error_of(const std::string& topics, const std::vector<Setting>& settings = {}) {
  const auto scenario = read_with_topics(topics, settings);
  return scenario ? "" : scenario.error().front().what;
}

std::optional<Alarm> alarm_on(const std::string& subject, const Scenario& scenario) {
  for (const Alarm& alarm : alarms_of_design(scenario, to_world(scenario)))
    if (alarm.subjects == std::vector{subject}) return alarm;
  return std::nullopt;
}

std::optional<Alarm::Kind> kind_of_disk_alarm(const Scenario& scenario) {
  const std::optional<Alarm> alarm = alarm_on("disk", scenario);
  return alarm ? std::optional(alarm->kind) : std::nullopt;
}

// Topics t0, t1 and so on. With `are_all_given`, their throughputs are scaled to the load.
std::string drawn_topics(fuzz::Dice& dice, bool are_all_given) {
  std::string text;
  const int topics = dice.between(2, 5);
  for (int t = 0; t < topics; ++t) {
    const bool is_given = are_all_given || dice.chance(0.3);
    const int partitions = dice.between(1, 9);
    const int replication = dice.between(1, 3);
    const int hours = dice.between(1, 400);
    const std::string load = is_given ? fmt::format(", throughput: {}kB/s", dice.between(1, 4000)) : "";
    text += fmt::format("{}{{name: t{}, partitions: {}, replication: {}, retention: {}h{}}}", t > 0 ? ", " : "[", t, partitions, replication, hours, load);
  }
  return text + ']';
}

TEST(TopicLoad, TopicsWithoutAThroughputShareTheRestByPartitions) {
  const Scenario scenario = with_topics("[{name: a, partitions: 10, throughput: 2MB/s}, {name: b, partitions: 3}]", {{"cluster.partitions", "19"}});
  EXPECT_THAT(megabytes_of_topics(scenario), Pointwise(DoubleNear(1e-9), {2.0, 6.0, 12.0}));
  EXPECT_TRUE(is_split_assumed(scenario.clusters.front()));
  const Scenario one_left = with_topics("[{name: a, partitions: 10, throughput: 2MB/s}, {name: b, partitions: 3}]");
  EXPECT_THAT(megabytes_of_topics(one_left), Pointwise(DoubleNear(1e-9), {2.0, 18.0}));
  EXPECT_FALSE(is_split_assumed(one_left.clusters.front()));
}

TEST(TopicLoad, TopicsThatAllHaveAThroughputKeepTheirProportions) {
  const Scenario scenario = with_topics("[{name: a, partitions: 3, throughput: 1MB/s}, {name: b, partitions: 3, throughput: 3MB/s}]");
  EXPECT_THAT(megabytes_of_topics(scenario), Pointwise(DoubleNear(1e-9), {5.0, 15.0}));
}

TEST(TopicLoad, ATopicCannotHaveMoreThanTheCluster) {
  const std::string topics = "[{name: a, partitions: 3, throughput: 30MB/s}, {name: b, partitions: 3}]";
  EXPECT_THAT(error_of(topics), HasSubstr("add up to 30MB/s, and the cluster's load is 20MB/s"));
  EXPECT_THAT(error_of(topics, {{"cluster.load", "none"}}), HasSubstr("load: {throughput: 30MB/s}"));
}

TEST(TopicLoad, TheDisksHoldEachTopicsThroughputTimesItsRetentionAndReplicas) {
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    fuzz::Dice dice(seed, 0);
    const Scenario scenario = with_topics(drawn_topics(dice, seed % 2 == 0));
    const std::vector<Topic> topics = topics_of(scenario.clusters.front());
    const std::vector<double> loads = megabytes_of_topics(scenario);
    double expected = 0;
    for (std::size_t t = 0; t < topics.size(); ++t) expected += 1e6 * loads[t] * seconds(topics[t].retention) * topics[t].replication;
    const BrokerDisks disks(scenario, to_world(scenario), 0);
    double held = 0;
    for (const BrokerDisk& disk : disks.all()) held += disk.log_per_s * disk.kept_s;
    EXPECT_NEAR(held, expected, 1e-9 * expected) << "seed " << seed;
  }
}

TEST(TopicLoad, ADiskFillsAtTheRateOfTheReplicasThatStillGrow) {
  const BrokerDisk disk{.name = {}, .pool = {}, .replicas = 2, .log_per_s = 10, .retained_s = {10, 1000}, .weights = {1.8, 0.2}};
  EXPECT_NEAR(disk.time_to_hold_s(50), 5, 1e-9);
  EXPECT_NEAR(disk.time_to_hold_s(200), 110, 1e-9);
  EXPECT_TRUE(std::isinf(disk.time_to_hold_s(1100)));
}

TEST(TopicLoad, AnEvenSplitIsNamedAndRulesNothingOut) {
  const Alarm alarm = alarm_on("disk", with_topics(four_topics)).value();
  EXPECT_EQ(alarm.kind, Alarm::Kind::conditional);
  EXPECT_THAT(alarm.text, HasSubstr("split evenly over the partitions (assumed)"));
  const std::vector<Setting> known{{"cluster.topics.payments.throughput", "0.2MB/s"}, {"cluster.topics.orders.throughput", "1MB/s"}};
  EXPECT_EQ(kind_of_disk_alarm(with_topics(four_topics, known)), std::nullopt);
}

TEST(TopicLoad, DisksThatNoSplitFitsRuleADesignOut) {
  EXPECT_EQ(kind_of_disk_alarm(with_topics(four_topics, {{"cluster.topics.payments.throughput", "5MB/s"}})), Alarm::Kind::cannot_work);
  EXPECT_EQ(kind_of_disk_alarm(with_topics("[{name: a, partitions: 6}, {name: b, partitions: 6}]")), Alarm::Kind::cannot_work);
}

TEST(TopicLoad, ADesignIsNotRuledOutIfSomeSplitFitsItsDisks) {
  int decided_by_split = 0;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    fuzz::Dice dice(seed, 0);
    const Scenario even = with_topics(drawn_topics(dice, false));
    const std::optional<Alarm::Kind> kind = kind_of_disk_alarm(even);
    decided_by_split += kind == Alarm::Kind::conditional ? 1 : 0;
    for (int trial = 0; trial < 10 && kind == Alarm::Kind::cannot_work; ++trial) {
      Scenario other = even;
      std::vector<Topic>& topics = other.clusters.front().topics;
      double rest = 1;
      for (const Topic& topic : topics) rest -= topic.load_share.value_or(0);
      for (Topic& topic : topics) {
        if (topic.load_share || std::ranges::count(topics, false, [](const Topic& one) { return one.load_share.has_value(); }) == 1) continue;
        topic.load_share = rest * std::round(2 * dice.uniform()) / 2;
        rest -= topic.load_share.value_or(0);
      }
      EXPECT_EQ(kind_of_disk_alarm(other), Alarm::Kind::cannot_work) << "seed " << seed;
    }
  }
  EXPECT_GT(decided_by_split, 3);
}

TEST(TopicLoad, ATopicWithFewerReplicasMayLetAClusterSustainItsLoad) {
  const std::string topics = "[{name: a, partitions: 12, retention: 1min}, {name: b, partitions: 12, replication: 1, retention: 1min}]";
  const double even_per_s = Evaluator().evaluate(with_topics(topics), {}).capacity(0);
  const auto alarm_at = [&](double times) {
    return alarm_on(analysis::capacity_subject, with_topics(topics, {{"cluster.load", fmt::format("{{appends: {:.0f}/s}}", times * even_per_s)}}));
  };
  EXPECT_EQ(alarm_at(0.9), std::nullopt);
  EXPECT_EQ(alarm_at(1.2).value().kind, Alarm::Kind::conditional);
  EXPECT_EQ(alarm_at(5), std::nullopt);  // The usual alarm then says that the cluster is too small.
}

TEST(TopicLoad, RequestsAndTheBillCountEachTopicByItsLoad) {
  const auto with_debug = [](const std::string& load) {
    return with_topics("[{name: a, partitions: 6}, {name: debug, partitions: 6, replication: 1, throughput: " + load + "}]",
                       {{"catalogs.faults", "none"}, {"script", "[{at: 1h, fault: stop, on: broker-0, for: 10h}]"}});
  };
  const auto failed_s = [&](const std::string& load) {
    double sum_s = 0;
    for (const world::FailedCommands& some : world::simulate(to_world(with_debug(load)), 1, 0).failed_commands) sum_s += some.failed_s;
    return sum_s;
  };
  // One of the six partitions of the topic is down for 10 h.
  EXPECT_NEAR(failed_s("10MB/s"), 36'000 * 0.5 / 6, 60);
  EXPECT_NEAR(failed_s("0.2MB/s"), 36'000 * 0.01 / 6, 1.2);
  const auto replication_cost = [&](const std::string& load) {
    return static_cast<double>(Evaluator().evaluate(with_debug(load), {}).costs().bill()->replication_micros);
  };
  EXPECT_NEAR(replication_cost("15MB/s") / replication_cost("10MB/s"), 0.5, 1e-3);
}

TEST(TopicLoad, TheWorstLossOfANodeIsThatOfTheBusiestPartitionWhereverItIs) {
  for (int busy = 0; busy < 6; ++busy) {
    std::string topics = "[";
    for (int t = 0; t < 6; ++t) topics += fmt::format("{{name: t{}, partitions: 1, replication: 1{}}}, ", t, t == busy ? ", throughput: 15MB/s" : "");
    const Evaluation evaluation = Evaluator().evaluate(with_topics(topics + "{name: rest, partitions: 1}]"), {});
    EXPECT_GT(evaluation.metric(0, "loss.node.share").value().value, 0.6) << busy;
  }
}

TEST(TopicFigures, AreThoseOfTheTopicsPartitionsInTheRecordsEvenIfTwinsAreOmitted) {
  for (std::uint64_t seed = 0; seed < 8; ++seed) {
    fuzz::Dice dice(seed, 0);
    const world::Options world = to_world(with_topics(seed == 0 ? "[{name: a, partitions: 7}, {name: b, partitions: 2}]" : drawn_topics(dice, false)));
    const auto brief = std::make_shared<world::Plan>(world);
    brief->omits_twins = true;
    analysis::Summary summary(world);
    summary.add(world::simulate(brief, seed, 0));
    const analysis::Metrics metrics = summary.metrics();
    const world::Record record = world::simulate(world, seed, 0);
    for (const world::NamedTopic& topic : world.clusters.front().in_sync.value().named_topics) {
      const double down_s = (1 - analysis::find(metrics, analysis::topic_uptime(topic.name))->value.value()) * seconds(year);
      EXPECT_NEAR(down_s, seconds_down(record, topic.first, topic.partitions), 1e-3) << "seed " << seed;
      const auto is_its = [&](const world::DataLoss& loss) { return loss.partition.value - topic.first < topic.partitions; };
      EXPECT_EQ(analysis::find(metrics, analysis::topic_data_loss(topic.name))->value.has_value(), std::ranges::any_of(record.data_losses, is_its));
    }
  }
}

TEST(TopicFigures, OfTheOnlyTopicAreThoseOfTheClusterAlsoWithEpisodes) {
  const Scenario scenario =
      with_topics("[{name: all, partitions: 3, replication: 2}]", {{"simulation.replications", "100"}, {"cluster.footprint.retention", "1h"}});
  const analysis::Metrics metrics = Evaluator().evaluate(scenario, {}).report().metrics;
  for (const auto& [own, whole] : {std::pair{"topic.all.uptime", "uptime.all"}, {"topic.all.data_loss.per_year", "data_loss.per_year"}}) {
    EXPECT_THAT(analysis::find(metrics, own)->method, HasSubstr("episodes"));
    EXPECT_NEAR(analysis::find(metrics, own)->value.value(), analysis::find(metrics, whole)->value.value(), 1e-9);
  }
}

TEST(TopicFigures, SurviveBytesAndMerges) {
  const Scenario scenario = with_topics(four_topics);
  const world::Options world = to_world(scenario);
  const Tally empty(scenario, world, promised_levels(scenario, world));
  Tally whole = empty;
  Tally merged = empty;
  for (std::uint64_t r = 0; r < 3; ++r) {
    const world::Record record = world::simulate(world, 1, r);
    whole.add(record);
    Tally part = empty;
    part.add(record);
    Tally read = empty;
    ASSERT_TRUE(read.read(part.bytes()));
    merged.merge(read);
  }
  ASSERT_NE(analysis::find(whole.summary().metrics(), "topic.debug.uptime"), nullptr);
  EXPECT_EQ(merged.summary().metrics(), whole.summary().metrics());
}

TEST(TopicFigures, AnExpectationNamesATopicOfTheScenario) {
  EXPECT_EQ(error_of(four_topics, {{"expect", "[topic.payments.uptime >= 99.99%, topic.debug.data_loss.per_year <= 20]"}}), "");
  EXPECT_THAT(error_of(four_topics, {{"expect", "[topic.payment.uptime >= 99.99%]"}}), HasSubstr("did you mean 'payments'"));
  EXPECT_EQ(error_of("[{name: a.b.uptime, partitions: 3}]", {{"expect", "[topic.a.b.uptime.uptime >= 99%]"}}), "");
}

TEST(TopicFigures, WithVeryManyTopicsTheWeakestAndTheExpectedOnesHaveThem) {
  std::string topics = "[";
  for (int t = 0; t < 300; ++t) topics += fmt::format("{{name: t{}, partitions: 1}}, ", t);
  const world::Options world =
      to_world(with_topics(topics + "{name: weak, partitions: 1, replication: 1}]", {{"expect", "[topic.t250.uptime >= 99%]"}}));
  const std::vector<world::NamedTopic>& named = world.clusters.front().in_sync.value().named_topics;
  ASSERT_EQ(named.size(), 201U);
  EXPECT_EQ(named[199].name, "t250");
  EXPECT_EQ(named[200].first, 300U);
}

TEST(TopicLines, ShowRequiredTopicsAndThenTheLeastAvailableIfThereAreTooMany) {
  analysis::Metrics metrics;
  analysis::ClusterFigures figures{.metrics = &metrics, .prefix = {}};
  analysis::InSyncFacts& facts = figures.cluster.in_sync.emplace();
  for (const auto& [name, uptime] : {std::pair{"a", 0.999}, {"b", 0.99975}, {"c", 0.99}, {"d", 0.9995}}) {
    facts.topics.push_back({.name = name, .partitions = 1, .bytes_per_s = 2e6, .is_load_assumed = uptime < 0.9997});
    metrics.push_back({.name = analysis::topic_uptime(name), .value = uptime, .low = {}, .high = {}, .unit = "1", .method = {}});
  }
  const std::vector<analysis::Expectation> required{{.text = {}, .because = {}, .metric = "topic.b.uptime"}};
  std::vector<std::string> rows;
  for (const analysis::AnswerLine& line : analysis::topic_lines(figures, required, 3)) rows.push_back(line.words);
  EXPECT_THAT(rows, ElementsAre("b: 99.975 %, 2 MB/s", "c: 99.0 %", StartsWith("2 more")));
  EXPECT_EQ(analysis::topic_lines(figures, required, 4).size(), 4U);
}

}  // namespace nines::scenarios::topics_test
