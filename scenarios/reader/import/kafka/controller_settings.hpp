// Separate controllers decide some settings for the whole cluster, whatever the files of the brokers say.
// Sources: kafka.apache.org, "Eligible Leader Replicas" and "Broker Configs".
#pragma once

#include "scenarios/reader/import/brokers.hpp"

namespace nines::scenarios {

// Makes find_value() give the controller's values for these settings of the broker.
void let_controller_decide(const SeenProgram& controller, SeenProgram& broker);

// Warns of the broker's settings that have no effect, and of controllers whose settings are not in the files.
void note_controller_settings(const SeenProgram& broker, const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
