// The one table of the settings of a Camunda broker, under their names up to 8.7 and since 8.8, and what they mean for a scenario. Every form of
// import uses it.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {

// Sets the brokers, the partitions, the replication and the compression where a property gives them, and fills `settings`, `replicas` and
// `named_zones`. Properties that bear on the answer and are not read go to `unread`. `release` is such as "8.9"; if it is empty, both names count.
// Set the CPU limit first, if there is one. Returns errors only for the size of the cluster.
Errors read_broker_properties(const BrokerProperties& properties, std::string_view release, Deployment& deployment);

// The secondary storage that the settings or the exporters name: "elasticsearch", "opensearch", "rdbms" or "none". Empty if they say nothing.
Said<std::string> storage_of(const BrokerProperties& properties);
bool has_exporter(const BrokerProperties& properties);  // Whether they name the class of one.

std::string retention_text(double kept_s);  // "30days"

}  // namespace nines::scenarios
