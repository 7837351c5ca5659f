// When the clients of a lost server are connected to another one. They notice the loss and dial, and may get
// a silent server again for as long as their address leads to it.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>

#include "models/clients/disruption.hpp"

namespace nines::clients {

// The distribution of that time if the server never returns: a mixture of uniform distributions.
class Departures {
 public:
  struct Wave {
    double share = 0;  // Those of all waves add up to 1.
    KeepAlive time{};
  };

  Departures(const Rules& rules, const Disruption& disruption);

  std::span<const Wave> waves() const { return {waves_.data(), count_}; }
  double staying(Duration age) const;
  double staying_before(Duration age) const;  // Those that leave at exactly this age still count.
  double stayed_s(Duration age) const;        // The mean over the clients.
  Duration of_client(double draw) const;      // `draw` is uniform in (0, 1).
  Duration last() const;
  // No client stays longer. It is above last() if a few can fail to dial more often than is counted.
  Duration latest() const { return std::max(last(), latest_); }

 private:
  // The attempt after these is assumed to succeed. With one of three servers, 1 in 243 clients needs more.
  static constexpr std::size_t most_failed_dials = 4;

  void add(double share, KeepAlive time);
  void add_dials(KeepAlive first, double chance, Duration cost, Duration listed_until);

  std::array<Wave, 2 * most_failed_dials + 1> waves_{};
  std::size_t count_ = 0;
  Duration latest_{0};
};

// The longest time for which a client stays with a dead or cut-off server, wherever that is.
Duration longest_stay(const Rules& rules);

// Job workers fail no request while they get no job.
struct WorkerWait {
  Duration longest{0};
  double mean_s = 0;   // Over all workers, also those of other servers.
  Duration beyond{0};  // A few may wait so much longer than `longest`.
};
WorkerWait wait_of_workers(const Rules& rules, const Disruption& disruption);

}  // namespace nines::clients
