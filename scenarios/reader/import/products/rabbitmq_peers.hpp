// Finds the nodes that a node of RabbitMQ joins. Its settings have numbered keys or Erlang's syntax, and scripts and hooks join nodes too.
#pragma once

#include "scenarios/reader/import/products/table.hpp"

namespace nines::scenarios {

FoundPeers peers_of_rabbitmq(const SeenProgram& node);

}  // namespace nines::scenarios
