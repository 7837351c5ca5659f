// Collects the settings of a Camunda broker from the variables, the files and the start script of its container.
#pragma once

#include <string_view>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {

// Of the files, only those count that Spring Boot loads: application.yaml, that of an active profile, and imported ones.
BrokerProperties properties_of(const SeenProgram& broker, const ImportInputs& inputs);

Said<std::string> property_named(const BrokerProperties& properties, std::string_view name);  // The value is empty if there is no such property.

bool has_only_old_names(const BrokerProperties& properties);  // They are below `zeebe.broker`, as up to Camunda 8.7.

// Camunda's chart computes the id of a broker as "ordinal * regions + regionId" in its start script. Not `is_given` if there is no such line.
Said<int> regions_in_script(const SeenProgram& broker);

}  // namespace nines::scenarios
