// Tells the listeners that Kafka's servers use among themselves from those for clients, in a Compose service.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

enum class BrokerCount : std::uint8_t { one, several };

// True if the difference concerns Kafka's listeners or their published ports, leaves those between the
// servers as they are, and results in listeners with which Kafka can start. A single broker needs only the
// listener of its controller.
bool changes_only_client_listeners(const RawDifference& one, const ComparedFiles& files, BrokerCount brokers);

// Why a setting for TLS, SASL or JMX, or a published port, does not concern the traffic between the servers.
// Nothing if it may.
std::optional<std::string> why_unrelated_in_kafka(const RawDifference& one, const ComparedFiles& files);

}  // namespace nines::scenarios
