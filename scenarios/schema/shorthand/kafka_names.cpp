#include "scenarios/schema/shorthand/kafka_names.hpp"

#include <algorithm>
#include <array>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/text/quantity.hpp"
#include "scenarios/text/shortened.hpp"

namespace nines::scenarios {
namespace {

struct KafkaName {
  std::string_view name, key;
  std::string_view unit{};  // Of a bare number.
};

constexpr std::array kafka_names{
    KafkaName{"min.insync.replicas", "inSync.minReplicas"},
    KafkaName{"acks", "inSync.acks"},
    KafkaName{"unclean.leader.election.enable", "inSync.uncleanElection"},
    KafkaName{"eligible.leader.replicas.version", "inSync.eligibleLeaders"},
    KafkaName{"broker.heartbeat.interval.ms", "inSync.heartbeat", "ms"},
    KafkaName{"broker.session.timeout.ms", "inSync.session", "ms"},
    KafkaName{"replica.lag.time.max.ms", "inSync.lag", "ms"},
    KafkaName{"auto.leader.rebalance.enable", "inSync.preferredLeadersEvery"},
    KafkaName{"leader.imbalance.check.interval.seconds", "inSync.preferredLeadersEvery", "s"},
    KafkaName{"replica.selector.class", "inSync.followerFetching"},
    KafkaName{"log.flush.interval.messages", "inSync.writeback"},
    KafkaName{"flush.messages", "inSync.writeback"},
    KafkaName{"log.segment.bytes", "inSync.segment", "B"},
    KafkaName{"segment.bytes", "inSync.segment", "B"},
    KafkaName{"log.roll.hours", "inSync.segmentAge", "h"},
    KafkaName{"log.roll.ms", "inSync.segmentAge", "ms"},
    KafkaName{"segment.ms", "inSync.segmentAge", "ms"},
    KafkaName{"replica.fetch.max.bytes", "inSync.fetch", "B"},
    KafkaName{"replica.fetch.backoff.ms", "inSync.fetchBackoff", "ms"},
    KafkaName{"batch.size", "load.size", "B"},
    KafkaName{"log.retention.hours", "footprint.retention", "h"},
    KafkaName{"log.retention.minutes", "footprint.retention", "min"},
    KafkaName{"log.retention.ms", "footprint.retention", "ms"},
    KafkaName{"retention.ms", "footprint.retention", "ms"},
    KafkaName{"message.max.bytes", "footprint.maxWrite", "B"},
    KafkaName{"max.message.bytes", "footprint.maxWrite", "B"},
    KafkaName{"broker.rack", "placement"},
    KafkaName{"delivery.timeout.ms", "client.timeout", "ms"},
    KafkaName{"request.timeout.ms", "client.keepAlive", "ms"},
};

// The settings whose values are words.
struct KafkaWord {
  std::string_view name, theirs, ours;
};

constexpr std::array kafka_words{
    KafkaWord{"acks", "all", "all"},
    KafkaWord{"acks", "-1", "all"},
    KafkaWord{"acks", "1", "leader"},
    KafkaWord{"eligible.leader.replicas.version", "0", "false"},
    KafkaWord{"eligible.leader.replicas.version", "1", "true"},
    KafkaWord{"auto.leader.rebalance.enable", "true", "300s"},
    KafkaWord{"auto.leader.rebalance.enable", "false", "0s"},
    KafkaWord{"replica.selector.class", "none", "false"},
    KafkaWord{"replica.selector.class", "RackAwareReplicaSelector", "true"},
    KafkaWord{"replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector", "true"},
    KafkaWord{"log.flush.interval.messages", "1", "0s"},
    KafkaWord{"log.flush.interval.messages", "never", "30s"},
    KafkaWord{"flush.messages", "1", "0s"},
    KafkaWord{"flush.messages", "never", "30s"},
    KafkaWord{"broker.rack", "zone", "across-zones"},
    KafkaWord{"broker.rack", "none", "random"},
};

}  // namespace

std::string_view key_of_kafka_name(std::string_view name) {
  const auto found = std::ranges::find(kafka_names, name, &KafkaName::name);
  return found == kafka_names.end() ? std::string_view{} : found->key;
}

std::optional<Node> value_of_kafka_name(std::string_view name, Node value, Context& context) {
  std::vector<std::string_view> allowed;
  for (const KafkaWord& word : kafka_words) {
    if (word.name != name) continue;
    allowed.push_back(word.theirs);
    if (word.theirs != value.text) continue;
    value.text = word.ours;
    return value;
  }
  if (!allowed.empty()) {
    context.error(value.place, fmt::format("{} can be {} here, not '{}'", name, fmt::join(allowed, " or "), shortened(value.text)));
    return std::nullopt;
  }
  if (value.text == "-1" && key_of_kafka_name(name) == "footprint.retention") {
    context.error(value.place, "a log without a limit has no size; give the time for which you plan, such as 365days");
    return std::nullopt;
  }
  if (read_whole(value.text)) value.text += std::ranges::find(kafka_names, name, &KafkaName::name)->unit;
  return value;
}

}  // namespace nines::scenarios
