// Finds the nodes that a node of RabbitMQ joins. Its settings have numbered keys or Erlang's syntax, and scripts and hooks join nodes too.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/import/kubernetes/programs.hpp"

namespace nines::scenarios {

struct RabbitPeers {
  std::vector<std::string> addresses;  // Of nodes, or of the service that lists them. One with a '$' is only known at run time.
  // Nodes need the same Erlang cookie to be joined. It is empty if its value is not in the files. It is a secret: only compare it.
  std::optional<std::string> cookie;
  bool runs_unread_script = false;
};
RabbitPeers peers_of_rabbitmq(const SeenProgram& node);

}  // namespace nines::scenarios
