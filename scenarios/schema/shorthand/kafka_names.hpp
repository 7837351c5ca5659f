// Kafka's own names of settings, for `--set` and `--vary`. Each stands for one key of the cluster.
#pragma once

#include <optional>
#include <string_view>

#include "scenarios/text/context.hpp"

namespace nines::scenarios {

// "inSync.minReplicas" for "min.insync.replicas". Empty for any other name.
std::string_view key_of_kafka_name(std::string_view name);

// The value of that key for a value as Kafka writes it: "9000ms" for "9000". Absent after an error.
std::optional<Node> value_of_kafka_name(std::string_view name, Node value, Context& context);

}  // namespace nines::scenarios
