// Turns the settings of Kafka's brokers and topics into keys of a scenario, and names the others as not read.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/brokers.hpp"

namespace nines::scenarios {

struct KafkaValue : Said<std::string> {
  std::string setting{};  // Kafka's name for it.
};
using KafkaValues = std::map<std::string, KafkaValue, std::less<>>;  // By their keys below `cluster`.
inline constexpr const char* retention_key = "footprint.retention";
inline constexpr const char* unlimited_retention =
    "-1";  // That key may have this value, which no scenario has.

// A setting from any variable, file or flag of the broker.
std::optional<Node> value_of_broker(const SeenProgram& broker, std::string name, const ImportInputs& inputs);

class KafkaSettingsReader {
 public:
  // Both must outlive it.
  KafkaSettingsReader(const ImportInputs& inputs, std::vector<UnreadSetting>& unread)
      : inputs_(inputs), unread_(unread) {}

  KafkaValues of_broker(const SeenProgram& broker);
  KafkaValues of_topic(const Node& config);
  void note(UnreadSetting setting);  // Each name is listed once.

 private:
  void take(const std::string& name, const Node& value, KafkaValues& values);
  bool are_valid(const KafkaValues& values);
  void note_others(const SeenProgram& broker);

  const ImportInputs& inputs_;
  std::vector<UnreadSetting>& unread_;
  std::map<std::string, bool> is_valid_;  // Many topics have the same values.
};

}  // namespace nines::scenarios
