// The settings of a client library that shorten its wait at a dead server. Each choice must have a library.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/catalog/client_library.hpp"

namespace nines::scenarios {

// Until the last client has left one of three servers, or of three regions.
struct ClientWait {
  Duration requests{0};
  Duration all{0};              // With job workers.
  bool is_lower_bound = false;  // Of `all`.

  bool is_shorter_than(ClientWait other) const { return all != other.all ? all < other.all : requests < other.requests; }
};
ClientWait wait_at_server(const ClientChoice& choice);
ClientWait wait_at_server(const clients::Rules& rules);
ClientWait wait_at_region(const ClientChoice& choice);

// The least time in which the library leaves a dead and a frozen server, with any options that servers accept.
Duration shortest_wait(const ClientChoice& choice);

struct ClientRemedy {
  ClientChoice choice;
  std::string what;         // "in nats.go, set PingInterval to 20 s"
  ClientWait wait;          // At a server.
  bool fails_more = false;  // It helps job workers at the expense of requests.
};
// Those of the catalogue that library and server accept and that save time. Each saves more than the one before.
std::vector<ClientRemedy> client_remedies(const ClientChoice& choice);

// "in nats.go, set MaxReconnects to -1". Empty unless the clients give up during a long outage.
std::string remedy_for_giving_up(const ClientChoice& choice);

// A product without a usual library gets the first one that can talk to it, if there is any.
ClientChoice with_a_library(ClientChoice choice);

std::string seconds_value(Duration time);                 // "20s"
std::string options_value(const ClientOptions& options);  // "{PingInterval: 20s}"

}  // namespace nines::scenarios
