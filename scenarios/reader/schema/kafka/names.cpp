#include "scenarios/reader/schema/kafka/names.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

using Of = KafkaSetting::Of;

constexpr KafkaSetting omitted(std::string_view name, Of of, std::string_view why,
                               std::string_view usual = {}) {
  return {.name = name, .of = of, .why = why, .usual = usual};
}

constexpr std::string_view no_compaction = "compaction is not modelled, so the log may have another size";
constexpr std::string_view no_flush_timer = "set cluster.inSync.writeback if it is below 30 s";
constexpr std::string_view no_local_size = "give a time instead, as local.retention.ms";
constexpr std::string_view no_transactions = "transactions are not modelled";
constexpr std::string_view offsets_are_a_topic = "give the topic __consumer_offsets under cluster.topics";

// The session comes before the heartbeat, which must be shorter.
constexpr std::array kafka_names{
    KafkaSetting{"min.insync.replicas", Of::both, "inSync.minReplicas"},
    KafkaSetting{"acks", Of::option, "inSync.acks"},
    KafkaSetting{"unclean.leader.election.enable", Of::both, "inSync.uncleanElection"},
    KafkaSetting{"eligible.leader.replicas.version", Of::option, "inSync.eligibleLeaders"},
    KafkaSetting{"broker.session.timeout.ms", Of::broker, "inSync.session", "ms"},
    KafkaSetting{"broker.heartbeat.interval.ms", Of::broker, "inSync.heartbeat", "ms"},
    KafkaSetting{"replica.lag.time.max.ms", Of::broker, "inSync.lag", "ms"},
    KafkaSetting{"leader.imbalance.check.interval.seconds", Of::broker, "inSync.preferredLeadersEvery", "s"},
    KafkaSetting{"auto.leader.rebalance.enable", Of::broker, "inSync.preferredLeadersEvery"},
    KafkaSetting{"replica.selector.class", Of::broker, "inSync.followerFetching"},
    KafkaSetting{"log.flush.interval.messages", Of::broker, "inSync.writeback"},
    KafkaSetting{"flush.messages", Of::topic, "inSync.writeback"},
    KafkaSetting{"log.segment.bytes", Of::broker, "inSync.segment", "B"},
    KafkaSetting{"segment.bytes", Of::topic, "inSync.segment", "B"},
    KafkaSetting{"log.roll.hours", Of::broker, "inSync.segmentAge", "h"},
    KafkaSetting{"log.roll.ms", Of::broker, "inSync.segmentAge", "ms"},
    KafkaSetting{"segment.ms", Of::topic, "inSync.segmentAge", "ms"},
    KafkaSetting{"replica.fetch.max.bytes", Of::broker, "inSync.fetch", "B"},
    KafkaSetting{"replica.fetch.backoff.ms", Of::broker, "inSync.fetchBackoff", "ms"},
    KafkaSetting{"replica.socket.receive.buffer.bytes", Of::broker, "inSync.receiveBuffer", "B"},
    KafkaSetting{"socket.send.buffer.bytes", Of::broker, "inSync.sendBuffer", "B"},
    KafkaSetting{"num.replica.fetchers", Of::broker, "inSync.fetchers"},
    KafkaSetting{"batch.size", Of::option, "load.size", "B"},
    KafkaSetting{"log.retention.hours", Of::broker, "footprint.retention", "h"},
    KafkaSetting{"log.retention.minutes", Of::broker, "footprint.retention", "min"},
    KafkaSetting{"log.retention.ms", Of::broker, "footprint.retention", "ms"},
    KafkaSetting{"retention.ms", Of::topic, "footprint.retention", "ms"},
    KafkaSetting{"log.retention.bytes", Of::broker, "inSync.retentionBytes", "B"},
    KafkaSetting{"retention.bytes", Of::topic, "inSync.retentionBytes", "B"},
    KafkaSetting{"remote.storage.enable", Of::topic, "inSync.tiered"},
    KafkaSetting{"log.local.retention.ms", Of::broker, "inSync.localRetention", "ms"},
    KafkaSetting{"local.retention.ms", Of::topic, "inSync.localRetention", "ms"},
    KafkaSetting{"session.timeout.ms", Of::option, "inSync.groupSession", "ms"},
    KafkaSetting{"message.max.bytes", Of::broker, "footprint.maxWrite", "B"},
    KafkaSetting{"max.message.bytes", Of::topic, "footprint.maxWrite", "B"},
    KafkaSetting{"broker.rack", Of::option, "placement"},
    KafkaSetting{"controllers", Of::option, "controllers.count"},
    KafkaSetting{"delivery.timeout.ms", Of::option, "client.timeout", "ms"},
    KafkaSetting{"request.timeout.ms", Of::option, "client.keepAlive", "ms"},
    KafkaSetting{"metadata.max.age.ms", Of::option, "inSync.metadataAge", "ms"},
    omitted("log.cleanup.policy", Of::broker, no_compaction, "delete"),
    omitted("cleanup.policy", Of::topic, no_compaction, "delete"),
    omitted("log.flush.interval.ms", Of::broker, no_flush_timer),
    omitted("flush.ms", Of::topic, no_flush_timer),
    omitted("log.local.retention.bytes", Of::broker, no_local_size, "-2"),
    omitted("local.retention.bytes", Of::topic, no_local_size, "-2"),
    omitted("remote.log.copy.disable", Of::topic, "the disks then keep all new segments", "false"),
    omitted("remote.log.storage.system.enable", Of::option, "set remote.storage.enable"),
    omitted("transaction.state.log.replication.factor", Of::broker, no_transactions, "3"),
    omitted("transaction.state.log.min.isr", Of::broker, no_transactions, "2"),
    omitted("controlled.shutdown.enable", Of::broker, "without it, every planned stop is a crash", "true"),
    omitted("offsets.topic.replication.factor", Of::option, offsets_are_a_topic),
    omitted("offsets.topic.num.partitions", Of::option, offsets_are_a_topic),
    omitted("linger.ms", Of::option,
            "the wait of producers is not modelled; give the size of their batches as batch.size"),
    omitted("compression.type", Of::option, "compression is not modelled; give the load in compressed bytes"),
    omitted("enable.idempotence", Of::option, "duplicates are not modelled"),
    omitted("buffer.memory", Of::option, "producers have unlimited buffers here"),
    omitted("max.poll.interval.ms", Of::option, "the rebalancing of consumer groups is not modelled"),
    omitted("controller.quorum.fetch.timeout.ms", Of::option, "set cluster.raft.electionTimeout"),
    omitted("controller.quorum.election.timeout.ms", Of::option,
            "set cluster.raft.voteTimeoutMin and voteTimeoutMax"),
};

// The settings whose values are words.
struct KafkaWord {
  std::string_view name, theirs, ours;
};

constexpr std::array kafka_words{
    KafkaWord{"acks", "all", "all"},
    KafkaWord{"acks", "-1", "all"},
    KafkaWord{"acks", "1", "leader"},
    KafkaWord{"unclean.leader.election.enable", "true", "true"},
    KafkaWord{"unclean.leader.election.enable", "false", "false"},
    KafkaWord{"remote.storage.enable", "true", "true"},
    KafkaWord{"remote.storage.enable", "false", "false"},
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

int small_letter(char c) { return std::tolower(static_cast<unsigned char>(c)); }

}  // namespace

std::span<const KafkaSetting> kafka_settings() { return kafka_names; }

const KafkaSetting* kafka_setting(std::string_view name) {
  const auto found = std::ranges::find(kafka_names, name, &KafkaSetting::name);
  return found == kafka_names.end() ? nullptr : &*found;
}

std::string_view key_of_kafka_name(std::string_view name) {
  const KafkaSetting* setting = kafka_setting(name);
  return setting == nullptr ? std::string_view{} : setting->key;
}

std::optional<Node> value_of_kafka_name(std::string_view name, Node value, Context& context) {
  const KafkaSetting& setting = *kafka_setting(name);
  if (setting.key.empty()) {
    context.error(value.place, fmt::format("a scenario has no {}: {}", name, setting.why));
    return std::nullopt;
  }
  std::vector<std::string_view> allowed;
  for (const KafkaWord& word : kafka_words) {
    if (word.name != name) continue;
    allowed.push_back(word.theirs);
    if (!std::ranges::equal(word.theirs, value.text, {}, small_letter, small_letter)) continue;
    value.text = word.ours;
    return value;
  }
  if (!allowed.empty()) {
    context.error(value.place, fmt::format("{} can be {} here, not '{}'", name, fmt::join(allowed, " or "),
                                           shortened(value.text)));
    return std::nullopt;
  }
  if (value.text == "-1" && setting.key == "footprint.retention") {
    context.error(
        value.place,
        "an unlimited log has no known size, so give the retention that you plan for, such as 365days");
    return std::nullopt;
  }
  // No limit is -1 in Kafka, and 0 in a scenario.
  const bool is_local = setting.key == "inSync.localRetention";
  if ((setting.key == "inSync.retentionBytes" || is_local) && value.text == "0") value.text = "1";
  if (is_local && (value.text == "-1" || value.text == "-2")) value.text = "0";
  if ((setting.key == "inSync.retentionBytes" || setting.key.ends_with("Buffer")) && value.text == "-1")
    value.text = "0";
  if (read_whole(value.text)) value.text += setting.unit;
  return value;
}

}  // namespace nines::scenarios
