// The timers of clients, and what lies between them and their servers. response.hpp says what follows.
#pragma once

#include <cstdint>

#include "models/base/time.hpp"

namespace nines::clients {

inline constexpr Duration forever = year;  // The time of a timer that is off. Sums of a few do not overflow.

enum class Way : std::uint8_t {
  gateway,     // Through a standalone gateway. If the cluster has none, every broker is one.
  any_member,  // Through any broker, which passes the command on.
  leader,      // Straight to the leader of each partition.
};

// A machine that is dead, frozen or cut off closes no connection. Its clients notice that after a time that
// is uniform between these two.
struct KeepAlive {
  Duration least{0}, most{0};

  Duration patience(double u) const;    // Of one client; `u` is uniform in (0, 1).
  double staying(Duration age) const;   // The share of the clients that have not left after so long.
  double stayed_s(Duration age) const;  // The mean time that a client has stayed until then.
  bool operator==(const KeepAlive&) const = default;
};

// A time in which a server does not answer.
struct Silence {
  Duration length{0};
  bool holds = false;  // The server only stands still, and afterwards answers what it was sent.
};

// How a client library tries to connect while none of its servers answers. A round tries each address once.
struct Redial {
  Duration pause{0};          // The pause after the first round.
  double growth = 1;          // Each further pause is so many times longer than the one before.
  Duration longest_pause{0};  // The pauses grow up to this time.
  Duration timeout{0};        // An attempt at a silent server ends after this time.
  int addresses = 1;          // The client knows so many addresses.
  int rounds = -1;            // After so many rounds, the client closes for good. If negative, it never does.
  Duration restart{0};        // The time from the servers' return until a closed client has been restarted.
  bool operator==(const Redial&) const = default;
};

// What a client library adds to its keep-alive. With the defaults, a client is served as soon as that ends.
struct Library {
  Duration tcp_gives_up = forever;    // On a dead server, in the client or in a proxy.
  Duration unacknowledged = forever;  // TCP_USER_TIMEOUT. Frozen servers and proxies still acknowledge.
  Duration reconnect{0};              // The pause before a new connection, in which requests fail.
  Duration dial_dead{0};              // What an attempt to connect to a dead server costs.
  Duration dial_frozen{0};
  bool avoids_lost_server = false;  // If it has the addresses of all servers.
  // Each request takes a connection from a pool, so a silent server fails one request for each connection.
  // Rules::keep_alive is then the time between two requests of a client.
  bool has_pool = false;
  int worker_connections = 0;  // How many a job worker uses in turn. 0: the library has no workers.
  Duration poll{0};            // With a pool: the timeout of a worker's request for jobs.
  Duration workers_notice =
      forever;  // From then on, workers may notice a silent server before other clients.
  Redial redial{};
  bool operator==(const Library&) const = default;
};

// What lies between clients and their servers.
struct Via {
  enum class Kind : std::uint8_t {
    direct,   // Nothing: clients have the addresses of all servers.
    service,  // One address that forwards packets, such as a Kubernetes Service.
    proxy,    // One address with connections of its own to the servers.
    global,   // A service in each region, behind an address that fails over between them.
  };
  Kind kind = Kind::direct;
  Duration removes_after{0};        // From then on, a silent server gets no new connections.
  bool closes_connections = false;  // Those of a server that it removes.
  bool finds_frozen = false;        // Its health check needs an answer of the process.
  Duration fails_over_after{0};     // Until the address leads out of a silent region.
  bool operator==(const Via&) const = default;
};

struct Rules {
  Way way = Way::gateway;
  KeepAlive keep_alive{};
  Duration timeout{0};  // Of one command.
  // The share of the commands that any partition can take, such as starts of process instances. The others
  // belong to one partition.
  double free_share = 0;
  // While a partition elects a leader, the client's server keeps its commands, and then sends them to the new
  // one. They fail only by their timeout.
  bool resends = false;
  // The client itself sends a command again after any error, until its timeout.
  bool retries = false;
  Library library{};
  Via via{};

  // For how long before the end of a silence commands are only delayed, if their client stays to the end.
  Duration delayed(const Silence& silence) const;
  // The share of the commands that fail while this share of the partitions has no leader.
  double failing(double partitions, bool is_all) const { return is_all ? 1 : (1 - free_share) * partitions; }
  bool operator==(const Rules&) const = default;
};

// The share of the clients without a valid token when their identity provider has been down for so long.
// Tokens have all ages equally often.
double expired_share(Duration down, Duration lifetime);

}  // namespace nines::clients
