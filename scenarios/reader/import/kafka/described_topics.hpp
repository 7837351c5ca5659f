// Reads the output of `kafka-topics --describe`. Its lines may be indented, or have the prefix of a log.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/kafka/topics.hpp"

namespace nines::scenarios {

bool is_topic_description(std::string_view text);

struct DescribedTopics {
  std::vector<WrittenTopic> topics;
  std::set<std::string> brokers;  // The ids of those that hold replicas of these topics.
  Errors warnings;
};

// It fails at the first line that was cut off, such as by the width of a terminal.
Result<DescribedTopics> read_described_topics(std::string_view text, const std::string& file);

}  // namespace nines::scenarios
