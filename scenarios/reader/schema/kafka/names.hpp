// The one table of Kafka's settings. `--set`, `--vary` and all imports read it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

struct KafkaSetting {
  enum class Of : std::uint8_t { broker, topic, both, option };  // The last: imports do not look for it.

  std::string_view name;
  Of of = Of::broker;
  std::string_view
      key{};  // Below the cluster. Empty if the setting changes the answer, and a scenario does not have it.
  std::string_view unit{};   // Of a bare number.
  std::string_view why{};    // Without a key: what is left out, or what to write instead.
  std::string_view usual{};  // Without a key: the value that changes nothing.
};

// A later one overrides an earlier one with the same key.
std::span<const KafkaSetting> kafka_settings();
const KafkaSetting* kafka_setting(std::string_view name);  // May be null.

// "inSync.minReplicas" for "min.insync.replicas". Empty for any other name.
std::string_view key_of_kafka_name(std::string_view name);

// The value of that key for a value as Kafka writes it: "9000ms" for "9000". Absent after an error.
std::optional<Node> value_of_kafka_name(std::string_view name, Node value, Context& context);

}  // namespace nines::scenarios
