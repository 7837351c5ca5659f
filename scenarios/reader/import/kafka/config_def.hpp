// Reads the value of a setting by the rules of Kafka's ConfigDef.parseType().
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nines::scenarios {

std::string kafka_string(std::string_view text);
std::vector<std::string> kafka_list(std::string_view text);  // It keeps empty items.
// These two give nothing if Kafka refuses the value.
std::optional<std::int64_t> kafka_long(std::string_view text);
std::optional<bool> kafka_boolean(std::string_view text);

// The value in its plainest spelling, such as "broker,controller" or "2". A value that Kafka refuses is only
// trimmed. The name of the setting has '_' for '.'.
std::string as_kafka_reads(std::string_view setting, std::string_view text);

}  // namespace nines::scenarios
