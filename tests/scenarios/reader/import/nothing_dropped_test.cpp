// A text with more blanks, wrapped lines, an indentation or a prefix gives the same cluster, or a message with its place.
#include <random>
#include <regex>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/split.hpp>
#include <gmock/gmock.h>

#include "scenarios/reader/text/comments.hpp"
#include "tests/scenarios/reader/import/imports.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::nothing_dropped_test {

using testing::HasSubstr;
using testing::Not;

constexpr const char* server = R"(process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
log.dirs=/var/lib/kafka
default.replication.factor=3
min.insync.replicas=2
unclean.leader.election.enable=true
log.segment.bytes=536870912)";
constexpr const char* described =
    "Topic: audit\tTopicId: q1\tPartitionCount: 2\tReplicationFactor: 3\t"
    "Configs: cleanup.policy=compact,delete,min.insync.replicas=1,segment.bytes=1073741824\n"
    "\tTopic: audit\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
    "\tTopic: audit\tPartition: 1\tLeader: 2\tReplicas: 2,3,4\tIsr: 2,3,4\n"
    "Topic: jobs\tTopicId: q2\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: retention.ms=3600000\n"
    "\tTopic: jobs\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2";

constexpr const char* application = R"(zeebe.broker.cluster.clusterSize=3
zeebe.broker.cluster.partitionsCount=12
zeebe.broker.cluster.replicationFactor=3
zeebe.broker.cluster.electionTimeout=15000ms)";
constexpr const char* status = R"(Cluster size: 2
Partitions count: 1
Replication factor: 2
Gateway version: 8.7.10
Brokers:
  Broker 0 - zeebe-0:26501
    Version: 8.7.10
    Partition 1 : Follower, Healthy
  Broker 1 - zeebe-1:26501
    Version: 8.7.10
    Partition 1 : Leader, Healthy)";

using Dice = std::mt19937_64;

// Blanks around signs, an indentation, the prefix of a log, or the width of a terminal.
std::string as_people_save(const std::string& text, Dice& dice) {
  const std::vector<std::string> prefixes{"  ", "\t", "kafka-1  | ", "2026-05-04T10:00:00.1234567Z "};
  const std::size_t kind = dice() % 4, width = 20 + dice() % 110;
  const std::string& prefix = prefixes[dice() % prefixes.size()];
  std::vector<std::string> lines;
  boost::algorithm::split(lines, text, [](char c) { return c == '\n'; });
  for (std::string& line : lines) {
    if (kind == 0 || kind == 3)
      for (std::size_t at = line.size(); at-- > 0;)
        if ((line[at] == ',' || line[at] == '=') && dice() % 2 == 0) line.insert(at + dice() % 2, " ");
    if (kind == 1 || kind == 3) line.insert(0, prefix);
    if (kind == 2)
      for (std::size_t at = width; at < line.size(); at += width + 1) line.insert(at, "\n");
  }
  return boost::algorithm::join(lines, dice() % 2 == 0 ? "\n" : "\r\n");
}

void expect_nothing_dropped(std::vector<SourceFile> files, std::size_t changed) {
  const Imported clean = import_files(files);
  ASSERT_EQ(clean.errors, "");
  const SourceFile original = files[changed];
  const std::regex places(original.name + ":\\d+:\\d+: ");
  Dice dice(testing_worlds::test_seed());
  int equal = 0;
  for (int i = 0; i < testing_worlds::sample_size(400); ++i) {
    files[changed].text = as_people_save(original.text, dice);
    const Imported imported = import_files(files);
    const bool is_equal = without_comments(imported.text) == without_comments(clean.text);
    equal += is_equal ? 1 : 0;
    if (is_equal) continue;
    SCOPED_TRACE(files[changed].text);
    EXPECT_THAT(imported.errors, Not(testing::AnyOf(HasSubstr("YAML"), HasSubstr("is not recognised"))));
    const auto count = [&](const std::string& text) { return std::distance(std::sregex_iterator(text.begin(), text.end(), places), {}); };
    EXPECT_GT(count(imported.errors + imported.warnings), imported.errors.empty() ? count(clean.warnings) : 0) << imported.warnings;
  }
  EXPECT_GT(equal, testing_worlds::sample_size(400) / 4);
}

TEST(NothingIsDropped, FromKafkasProperties) { expect_nothing_dropped({{"server.properties", server}, {"topics.txt", described}}, 0); }

TEST(NothingIsDropped, FromDescribedTopics) { expect_nothing_dropped({{"server.properties", server}, {"topics.txt", described}}, 1); }

TEST(NothingIsDropped, FromCamundasProperties) { expect_nothing_dropped({{"application.properties", application}}, 0); }

TEST(NothingIsDropped, FromTheStatusOfZeebe) { expect_nothing_dropped({{"status.txt", status}}, 0); }

}  // namespace nines::scenarios::nothing_dropped_test
