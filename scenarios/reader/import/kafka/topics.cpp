#include "scenarios/reader/import/kafka/topics.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kafka/settings.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_topic_replicas = 15;
constexpr int most_topic_partitions = 20'000;
constexpr const char* minimum_key = "inSync.minReplicas";
constexpr const char* unclean_key = "inSync.uncleanElection";
constexpr const char* size_key = "inSync.retentionBytes";
constexpr const char* tiered_key = "inSync.tiered";
constexpr const char* local_key = "inSync.localRetention";
// A topic of a scenario has the last part of these.
constexpr std::array<std::string_view, 6> keys_of_a_topic{minimum_key, unclean_key, retention_key,
                                                          size_key,    tiered_key,  local_key};

struct ReadTopic {
  Topic topic;  // With the values that it takes from the brokers.
  KafkaValues own{};
  Said<int> partitions{}, replicas{};
  bool keeps_old_records = false;  // It deletes nothing for its age.

  auto kind() const {
    return std::tie(topic.replication, topic.min_replicas, topic.unclean_election, topic.retention,
                    topic.retention_bytes, topic.is_tiered, topic.local_retention);
  }
};

// A cleanup policy is a list, and an empty one keeps all records (Kafka 4.4, the description of cleanup.policy).
bool deletes_by_age(const Node& policy) { return policy.flow().find("delete") != std::string::npos; }

class TopicsReader {
 public:
  TopicsReader(const SeenProgram& broker, const ImportInputs& inputs, Deployment& deployment)
      : broker_(broker),
        inputs_(inputs),
        deployment_(deployment),
        settings_(inputs, deployment.unread),
        of_brokers_(settings_.of_broker(broker)) {
    usual_.partitions = number_of_broker("num.partitions", 1, most_topic_partitions);
    usual_.replicas = number_of_broker("default.replication.factor", 1, most_topic_replicas);
    const std::optional<Node> policy = value_of_broker(broker, "log.cleanup.policy", inputs);
    usual_.keeps_old_records = policy && !deletes_by_age(*policy);
    resolve(usual_);
    offsets_.topic.name = offsets_topic;
    offsets_.partitions = number_of_broker("offsets.topic.num.partitions", 50, most_topic_partitions);
    offsets_.replicas = number_of_broker("offsets.topic.replication.factor", 3, most_topic_replicas);
    if (offsets_.replicas.is_given) offsets_.topic.places = {offsets_.replicas.place};
    resolve(offsets_);
  }

  // A later declaration replaces an earlier one.
  void add(const WrittenTopic& written) {
    const std::string& name = written.name.text;
    if (!is_topic_name(name))
      return settings_.note({"the topic " + first_word(name), {}, written.name.place, topic_name_expected});
    ReadTopic read{.topic = {.name = name, .places = {written.name.place}},
                   .partitions = usual_.partitions,
                   .replicas = usual_.replicas};
    take_number(written.partitions, "partitions", most_topic_partitions, read.partitions, read.topic);
    take_number(written.replicas, "replicas", std::min(most_topic_replicas, deployment_.brokers.value),
                read.replicas, read.topic);
    if (!written.exists && read_whole(written.replicas.text) > deployment_.brokers.value)
      deployment_.warnings.push_back(
          {written.name.place,
           "Kafka refuses the topic " + name + ", because it has more replicas than there are brokers"});
    if (name == "__transaction_state" || name == "__share_group_state") {
      settings_.note({"the topic " + name,
                      {},
                      written.name.place,
                      "it is not modelled",
                      read.replicas.value < 3 ? Bearing::large : Bearing::small});
      return;
    }
    Node config = written.config;
    if (read.topic.holds_offsets())
      std::erase_if(config.entries, [](const Node::Entry& one) { return one.key == "cleanup.policy"; });
    read.own = settings_.of_topic(config);
    if (!written.exists) check_tiers(read);
    read.topic.places.insert(read.topic.places.end(), written.places.begin(), written.places.end());
    resolve(read);
    const Node* policy = config.find("cleanup.policy");
    read.keeps_old_records = policy != nullptr ? !deletes_by_age(*policy) : usual_.keeps_old_records;
    if (read.topic.holds_offsets()) {
      offsets_ = read;
      return;
    }
    const auto [known, is_new] = index_of_.emplace(name, topics_.size());
    if (!is_new)
      deployment_.warnings.push_back(
          {written.name.place,
           "the topic " + name + " is declared twice, and the scenario uses this declaration"});
    (is_new ? topics_.emplace_back() : topics_[known->second]) = read;
  }

  Result<void> finish() {
    for (const ReadTopic& read : topics_) {
      deployment_.topics.push_back(read.topic);
      if (read.keeps_old_records) deployment_.topics.back().retention = Duration::max();
    }
    deployment_.topics.insert(deployment_.topics.end(), {usual_.topic, offsets_.topic});
    if (topics_.empty()) assume_topic();
    if (auto counted = put_numbers(); !counted) return counted;
    const auto is_like_first = [&](const ReadTopic& one) { return one.kind() == topics_.front().kind(); };
    const bool are_alike = std::ranges::all_of(topics_, is_like_first);
    put_keys(are_alike);
    if (!are_alike)
      for (const ReadTopic& read : topics_) put_line(read);
    put_offsets();
    return {};
  }

 private:
  Said<int> number_of_broker(const char* name, int usual, int most) {
    const std::optional<Node> value = value_of_broker(broker_, name, inputs_);
    if (!value) return {usual, "Kafka's default"};
    const std::int64_t number = read_whole(value->text).value_or(0);
    if (number >= 1 && number <= most)
      return {static_cast<int>(number), origin_of(*value, name), value->place, true};
    settings_.note({name, value->text, value->place, "scenarios do not support this value"});
    return {usual, assumed("Kafka's default")};
  }

  void take_number(const Node& value, const char* what, int most, Said<int>& out, Topic& topic) {
    if (value.kind == Node::Kind::missing) return;
    const std::string name = fmt::format("the number of {} of {}", what, topic.name);
    const std::int64_t number = read_whole(value.text).value_or(0);
    if (number >= 1 && number <= most) {
      out = {static_cast<int>(number), origin_of(value, name), value.place, true};
      topic.places.push_back(value.place);
      return;
    }
    out = {number > most ? most : 1, assumed("the nearest valid number"), value.place};
    settings_.note({name, value.text, value.place,
                    fmt::format("expected a whole number from 1 to {} for this cluster", most)});
  }

  // Measured with Kafka 4.4.0.
  void check_tiers(ReadTopic& read) {
    const auto tiered = read.own.find(tiered_key);
    const std::optional<Node> system = value_of_broker(broker_, "remote.log.storage.system.enable", inputs_);
    if (tiered == read.own.end() || tiered->second.value != "true" || (system && system->text == "true"))
      return;
    deployment_.warnings.push_back(
        {tiered->second.place,
         "Kafka refuses the topic " + read.topic.name +
             ", because its brokers have no tiered storage. The "
             "scenario keeps all its records on the disks; add tieredStorage to the Kafka resource"});
    read.own.erase(tiered);
    read.own.erase(local_key);
  }

  // Null if Kafka's default applies.
  const KafkaValue* value_for(const ReadTopic& read, std::string_view key) const {
    for (const KafkaValues* values : {&read.own, &of_brokers_})
      if (const auto found = values->find(key); found != values->end()) return &found->second;
    return nullptr;
  }

  std::string text_for(const ReadTopic& read, std::string_view key, const char* usual = "") const {
    const KafkaValue* value = value_for(read, key);
    return value == nullptr ? usual : value->value;
  }

  void resolve(ReadTopic& read) const {
    Topic& topic = read.topic;
    topic.partitions = read.partitions.value;
    topic.replication = read.replicas.value;
    topic.min_replicas =
        std::min(topic.replication, static_cast<int>(read_whole(text_for(read, minimum_key)).value_or(1)));
    topic.unclean_election = text_for(read, unclean_key) == "true";
    topic.is_tiered = text_for(read, tiered_key) == "true";
    topic.local_retention = from_seconds(read_seconds(text_for(read, local_key)).value_or(0));
    const std::string time = text_for(read, retention_key, "168h");
    topic.retention =
        time == unlimited_retention ? Duration::max() : from_seconds(read_seconds(time).value_or(0));
    topic.retention_bytes = static_cast<std::int64_t>(read_bytes(text_for(read, size_key, "0B")).value_or(0));
    for (const std::string_view key : keys_of_a_topic)
      if (const auto own = read.own.find(key);
          own != read.own.end() && own->second.value != unlimited_retention)
        topic.places.push_back(own->second.place);
  }

  void assume_topic() {
    topics_.push_back(usual_);
    Said<int>& partitions = topics_.back().partitions;
    if (partitions.value > 1)
      partitions.how += ", for one topic";
    else
      partitions = {deployment_.brokers.value, assumed("one partition for each broker")};
    settings_.note({"the list of topics",
                    {},
                    broker_.replicas.place,
                    "the files have no KafkaTopic, and no output of 'kafka-topics --describe'; give all "
                    "files together to 'nines import'"});
  }

  // The cluster gets the replication of most partitions.
  Result<void> put_numbers() {
    std::map<int, int> by_replicas;
    deployment_.partitions = topics_.front().partitions;
    deployment_.partitions.value = 0;
    for (const ReadTopic& read : topics_) {
      by_replicas[read.replicas.value] += read.partitions.value;
      deployment_.partitions.value += read.partitions.value;
      if (deployment_.partitions.value > most_topic_partitions)
        return fail_at_limit(read.partitions.place,
                             "the topics have more than 20,000 partitions; give fewer");
    }
    if (topics_.size() > 1) deployment_.partitions.how += fmt::format(", and of {} more", topics_.size() - 1);
    const auto weight = [&](const ReadTopic& one) {
      return std::pair(by_replicas.at(one.replicas.value), one.replicas.value);
    };
    deployment_.replication = std::ranges::max_element(topics_, {}, weight)->replicas;
    return {};
  }

  // Empty if a scenario cannot have it.
  std::string scenario_text_of(const KafkaValue& said, const Topic& topic) {
    if (said.value != unlimited_retention) return said.value;
    if (topic.retention_bytes > 0) return "365days";  // The size decides.
    settings_.note({said.setting, said.value, said.place,
                    "an unlimited log has no known size, so give the retention that you plan for"});
    return {};
  }

  void put_keys(bool are_alike) {
    KafkaValues values = of_brokers_;
    std::set<std::string> seen;
    for (const ReadTopic& read : topics_) {
      for (const auto& entry : read.own) {
        if (!seen.insert(entry.first).second) continue;
        const bool is_of_topics = std::ranges::count(keys_of_a_topic, entry.first) > 0;
        const auto agrees = [&](const ReadTopic& other) {
          return text_for(other, entry.first) == entry.second.value;
        };
        if (is_of_topics && !are_alike) continue;  // Its line in the list has it.
        if (!is_of_topics && !std::ranges::all_of(topics_, agrees))
          note_difference(entry.first, entry.second);
        else if (text_for(usual_, entry.first) != entry.second.value)
          values[entry.first] = entry.second;
      }
    }
    for (auto& [key, said] : values) {
      said.value = scenario_text_of(said, (are_alike ? topics_.front() : usual_).topic);
      if (!said.value.empty())
        set_key(deployment_, "cluster." + key, {said.value, said.how, said.place, true});
    }
  }

  void note_difference(const std::string& key, const KafkaValue& said) {
    settings_.note({said.setting + " of single topics", said.value, said.place,
                    "a scenario has one value for all topics",
                    key == "inSync.writeback" ? Bearing::large : Bearing::small});
  }

  void put_line(const ReadTopic& read) {
    const Topic& topic = read.topic;
    std::string line = fmt::format("{{name: \"{}\", partitions: {}", topic.name, topic.partitions);
    if (topic.replication != deployment_.replication.value)
      line += fmt::format(", replication: {}", topic.replication);
    for (const std::string_view key : keys_of_a_topic) {
      const KafkaValue* said = value_for(read, key);
      if (said == nullptr || (!read.own.contains(key) && said->value != unlimited_retention)) continue;
      if (const std::string text = scenario_text_of(*said, topic); !text.empty())
        line += fmt::format(", {}: {}", key.substr(key.find('.') + 1), text);
    }
    const Place place = topic.places.empty() ? Place{} : topic.places.front();
    const std::string how =
        place.file.empty() ? "Kafka's default" : fmt::format("{}:{}", basename_of(place.file), place.line);
    deployment_.topic_lines.push_back({line + '}', how, place, true});
  }

  // It is left out if it is no weaker than any other topic.
  void put_offsets() {
    const Topic& offsets = offsets_.topic;
    if (offsets.replication > deployment_.brokers.value) {
      settings_.note(
          {"offsets.topic.replication.factor",
           {},
           offsets_.replicas.is_given ? offsets_.replicas.place : broker_.replicas.place,
           fmt::format("it is {}, and with fewer brokers no consumer group can start", offsets.replication)});
      return;
    }
    const auto tolerates_more = [&](const ReadTopic& one) {
      return one.topic.tolerated() > offsets.tolerated();
    };
    if (std::ranges::none_of(topics_, tolerates_more)) return;
    offsets_.own.clear();
    offsets_.own[minimum_key].value = std::to_string(offsets.min_replicas);
    put_line(offsets_);
  }

  const SeenProgram& broker_;
  const ImportInputs& inputs_;
  Deployment& deployment_;
  KafkaSettingsReader settings_;
  KafkaValues of_brokers_;
  ReadTopic usual_, offsets_;
  std::vector<ReadTopic> topics_;
  std::map<std::string, std::size_t> index_of_;
};

}  // namespace

Result<void> read_topics(const SeenProgram& broker, const std::vector<WrittenTopic>& written,
                         const ImportInputs& inputs, Deployment& deployment) {
  TopicsReader reader(broker, inputs, deployment);
  for (const WrittenTopic& topic : written) reader.add(topic);
  return reader.finish();
}

}  // namespace nines::scenarios
