#include "scenarios/import/kafka/described_topics.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <boost/algorithm/string/split.hpp>

#include "scenarios/import/kafka/config_def.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* give_it_unchanged =
    "; give the unchanged output of 'kafka-topics --describe', and not a copy from a terminal that wraps "
    "lines";

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> pieces;
  boost::algorithm::split(pieces, text, [&](char c) { return c == separator; });
  return pieces;
}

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
  for (const std::string& item : split_at(list.text.substr(0, list.text.find("MarkedForDeletion:")), ',')) {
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

Result<void> add_partition(const std::string& line, const Place& place, DescribedTopics& all) {
  const std::string rest = after_label(line, "Replicas:", place).text;
  if (!contains(rest, "Isr:"))
    return fail(place, std::string("expected Replicas and Isr on this line") + give_it_unchanged);
  for (std::string& id : kafka_list(rest.substr(0, rest.find("Isr:")))) all.brokers.insert(std::move(id));
  return {};
}

// People also copy the shell's prompt, and the tool logs warnings between the topics.
bool may_be_rest_of_topic(const std::string& line) {
  const std::string text = kafka_string(line);
  const bool is_prompt = contains(text + ' ', "$ ") || contains(text + ' ', "# ");
  return !text.empty() && !is_prompt && !contains(text, "] WARN ");
}

}  // namespace

bool is_topic_description(std::string_view text) {
  if (!contains(text, "PartitionCount:") && !contains(text, "TopicId:")) return false;
  bool has_topic = false;
  for (const std::string& line : split_at(text, '\n')) {
    // A manifest or a Compose file may quote such a line, as a script does that looks for it.
    if (line.starts_with("apiVersion:") || line.starts_with("services:")) return false;
    const std::string rest = after_label(line, "Topic:", {}).text;
    has_topic = has_topic || (!kafka_string(line).starts_with('#') &&
                              (contains(rest, "PartitionCount:") || contains(rest, "TopicId:")));
  }
  return has_topic;
}

Result<DescribedTopics> read_described_topics(std::string_view text, const std::string& file) {
  constexpr std::array<std::string_view, 4> labels{
      "PartitionCount:", "ReplicationFactor:", "Configs:", "Leader:"};
  DescribedTopics all;
  Place place{file, 0, 1};
  bool follows_topic = false;
  for (const std::string& line : split_at(text, '\n')) {
    ++place.line;
    const bool has_topic = contains(line, "Topic:"), is_of_partition = contains(line, "Partition:");
    const bool has_label = std::ranges::any_of(labels, [&](auto label) { return contains(line, label); });
    if (!has_topic && (has_label || (follows_topic && may_be_rest_of_topic(line))))
      return fail(place, std::string("this line belongs to no topic") + give_it_unchanged);
    if (!has_topic) continue;
    follows_topic = !is_of_partition;
    const auto added = is_of_partition ? add_partition(line, place, all) : add_topic(line, place, all);
    if (!added) return fail(added.error());
  }
  return all;
}

}  // namespace nines::scenarios
