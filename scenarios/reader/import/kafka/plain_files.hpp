// What an operator of Kafka has without containers: server.properties, and the output of `kafka-topics --describe`.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/kafka/described_topics.hpp"
#include "scenarios/reader/import/products/lookup.hpp"

namespace nines::scenarios {

bool is_server_properties(const std::string& text);

struct PlainKafkaFiles {
  std::vector<Node> servers;  // The text of each server.properties.
  std::vector<WrittenTopic> topics;
  std::set<std::string> brokers;  // The ids of those that hold replicas of these topics.
  Errors warnings;

  bool empty() const { return servers.empty() && topics.empty(); }
  Result<void> add(const SourceFile& file);  // It must have one of the two forms.
};

// One program for each file, or one without settings. The first broker also stands for those that have no file. They refer
// to `files` and `made`.
std::vector<SeenProgram> programs_of_plain_files(const PlainKafkaFiles& files, MadeNodes& made);

// How many different racks the brokers have. 0 unless the files give the rack of each in plain text.
int count_of_racks(const Brokers& brokers);

// The ids or hosts that the program's settings give for the controllers. Empty if they are not given, or computed.
std::set<std::string> listed_controllers(const SeenProgram& program);

}  // namespace nines::scenarios
