#include "scenarios/reader/import/kafka/described_topics.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* give_it_unchanged =
    "; give the unchanged output of 'kafka-topics --describe', and not a copy from a terminal that wraps "
    "lines";

bool contains(std::string_view line, std::string_view part) {
  return line.find(part) != std::string_view::npos;
}

// The rest of the line after a label such as "Topic:". It is missing if the line has no such label.
Node after_label(const std::string& line, std::string_view label, Place place) {
  std::size_t at = line.find(label);
  if (at == std::string::npos) return {};
  at = std::min(line.find_first_not_of(' ', at + label.size()), line.size());
  place.column = static_cast<int>(at) + 1;
  return scalar_node(line.substr(at), place);
}

Node word_after(const std::string& line, std::string_view label, const Place& place) {
  Node word = after_label(line, label, place);
  word.text.resize(std::min(word.text.find_first_of(" \t\r"), word.text.size()));
  return word;
}

// A value may hold commas and blanks, as in "cleanup.policy=compact, delete".
Result<Node> described_config(const Node& list) {
  Node config = map_node(list.place);
  Place place = list.place;
  for (const std::string& item : split(list.text.substr(0, list.text.find("MarkedForDeletion:")), ',')) {
    const std::size_t sign = item.find('=');
    const std::string value = kafka_string(item.substr(sign + 1));
    if (sign != std::string::npos)
      put(config, kafka_string(item.substr(0, sign)), scalar_node(value, place));
    else if (!config.entries.empty())
      config.entries.back().value.text += ',' + value;
    else if (!value.empty())
      return fail(place, std::string("expected NAME=VALUE after Configs") + give_it_unchanged);
    place.column += static_cast<int>(item.size()) + 1;
  }
  return config;
}

Result<void> add_topic(const std::string& line, const Place& place, DescribedTopics& all) {
  WrittenTopic topic{word_after(line, "Topic:", place), word_after(line, "PartitionCount:", place),
                     word_after(line, "ReplicationFactor:", place)};
  const Node list = after_label(line, "Configs:", place);
  if (topic.partitions.text.empty() || topic.replicas.text.empty() || list.kind == Node::Kind::missing)
    return fail(place, std::string("expected PartitionCount, ReplicationFactor and Configs on this line") +
                           give_it_unchanged);
  auto config = described_config(list);
  if (!config) return fail(std::move(config.error()));
  topic.config = std::move(*config);
  topic.exists = true;
  all.topics.push_back(std::move(topic));
  return {};
}

void add_partition(const std::string& line, const Place& place, DescribedTopics& all) {
  const std::string rest = after_label(line, "Replicas:", place).text;
  const std::vector<std::string> ids = kafka_list(rest.substr(0, rest.find("Isr:")));
  all.brokers.insert(ids.begin(), ids.end());
  const bool is_weaker =
      !ids.empty() && !all.topics.empty() && std::ssize(ids) < kafka_long(all.topics.back().replicas.text);
  if (is_weaker && all.warnings.empty())
    all.warnings.push_back({place,
                            "this partition has fewer replicas than its topic, but the scenario uses the "
                            "topic's replication factor for it"});
}

// People also copy the shell's prompt, and the tool logs warnings between the topics.
bool may_be_rest_of_line(const std::string& line) {
  const std::string text = kafka_string(line);
  const bool is_prompt = contains(text + ' ', "$ ") || contains(text + ' ', "# ");
  return !text.empty() && !is_prompt && !contains(text, "] WARN ");
}

}  // namespace

bool is_topic_description(std::string_view text) {
  if (!contains(text, "PartitionCount:") && !contains(text, "TopicId:")) return false;
  for (const std::string& line : split(text, '\n')) {
    const std::string plain = kafka_string(line), rest = after_label(line, "Topic:", {}).text;
    if (plain.starts_with('#')) continue;
    if (contains(rest, "PartitionCount:") || contains(rest, "TopicId:"))
      return line.find_first_of("\"'{") > line.find("Topic:");
    // YAML may quote such a line below one of its keys.
    const bool is_key = !contains(plain.substr(0, plain.find(':')), " ") &&
                        (plain.ends_with(':') || plain.ends_with(": |") || plain.starts_with("apiVersion:"));
    if (is_key) return false;
  }
  return false;
}

Result<DescribedTopics> read_described_topics(std::string_view text, const std::string& file) {
  constexpr std::array<std::string_view, 4> labels{
      "PartitionCount:", "ReplicationFactor:", "Configs:", "Leader:"};
  DescribedTopics all;
  Place place{file, 0, 1};
  bool may_be_cut = false;  // The last line of a topic may have more that the import would read.
  for (const std::string& line : split(text, '\n')) {
    ++place.line;
    const bool has_topic = contains(line, "Topic:"), is_of_partition = contains(line, "Partition:");
    const bool has_label = std::ranges::any_of(labels, [&](auto label) { return contains(line, label); });
    if (!has_topic && (has_label || (may_be_cut && may_be_rest_of_line(line))))
      return fail(place, std::string("this line belongs to no topic") + give_it_unchanged);
    if (!has_topic) continue;
    may_be_cut = !is_of_partition || !contains(line, "Isr:");
    if (is_of_partition)
      add_partition(line, place, all);
    else if (const auto added = add_topic(line, place, all); !added)
      return fail(added.error());
  }
  return all;
}

}  // namespace nines::scenarios
