// How clients find a leader, and what they do when their server falls silent or their identity provider is down.
#pragma once

#include <cstdint>

#include "sim/base/time.hpp"

namespace nines::clients {

enum class Way : std::uint8_t {
  gateway,     // Through a standalone gateway. If the cluster has none, every broker is one.
  any_member,  // Through any broker, which passes the command on.
  leader,      // Straight to the leader of each partition.
};

// A process that ends closes its connections, and its clients move at once. A machine that is dead, frozen or cut off closes nothing. Its clients
// leave it after a time that is uniform between these two.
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

struct Rules {
  Way way = Way::gateway;
  KeepAlive keep_alive{};
  Duration timeout{0};  // Of one command.
  // The share of the commands that any partition can take, such as starts of process instances. The others belong to one partition.
  double free_share = 0;
  // While a partition elects a leader, the client's server keeps its commands, and then sends them to the new one. They fail only by their timeout.
  bool resends = false;
  // The client itself sends a command again after any error, until its timeout. An outage is then a delay, as for Kafka's producers.
  bool retries = false;

  // For how long before the end of a silence commands are only delayed, if their client stays to the end.
  Duration delayed(const Silence& silence) const;
  // How many seconds of its commands a client of that server loses, on average.
  double lost_s(const Silence& silence) const;
  // The share of the commands that fail while this share of the partitions has no leader. `is_all`: none has one.
  double failing(double partitions, bool is_all) const { return is_all ? 1 : (1 - free_share) * partitions; }
  bool operator==(const Rules&) const = default;
};

// The share of the clients without a valid token when their identity provider has been down for so long. Tokens have all ages equally often.
double expired_share(Duration down, Duration lifetime);

}  // namespace nines::clients
