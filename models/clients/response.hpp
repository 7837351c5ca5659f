// What clients make of a disruption: which of the requests that it affects fail, which only wait, and why.
// Simulated years, the solver, the table of losses and incidents all ask here.
#pragma once

#include <vector>

#include "models/clients/cause.hpp"
#include "models/clients/disruption.hpp"

namespace nines::clients {

// A share at the start and at the end of a time. It is linear in between.
struct Ramp {
  double first = 0, last = 0;

  double mean() const { return (first + last) / 2; }
  Ramp times(double factor) const { return {factor * first, factor * last}; }
};

struct Stretch {
  Duration from{0}, to{0};  // When the requests are sent, since the disruption began.
  Ramp failed, delayed;     // Their sum is at most 1. A delayed request succeeds.
  Cause cause = Cause::none;
};
using Response = std::vector<Stretch>;  // In the order of time.

// The response for the requests from `from` on. The caller reuses `out`, so that nothing is allocated.
void respond(const Rules& rules, const Disruption& disruption, Duration from, Response& out);

// The same as respond() for many disruptions. A server's long disruptions all get the same response, which is
// calculated only once.
class Responses {
 public:
  explicit Responses(const Rules& rules) : rules_(rules) {}

  // The result is valid until the next call.
  const Response& to(const Disruption& disruption, Duration from);
  // The age of a server's disruption at which its last client leaves.
  Duration last_departure(const Disruption& disruption) { return endless_like(disruption).last_departure; }

 private:
  struct Endless {
    Disruption disruption;
    Duration last_departure;
    Response response;
  };
  const Endless& endless_like(const Disruption& disruption);

  const Rules& rules_;
  std::vector<Endless> known_;
  Response latest_;
};

// Shares times seconds.
struct Losses {
  double failed_s = 0, delayed_s = 0;
};
Losses losses_in(const Response& response);

// A request that is sent at most so long before a partition's disruption ends is only delayed.
Duration grace(const Rules& rules, Disruption::Kind kind);

// The length beyond which a server's disruption costs no more.
Duration settled_after(const Rules& rules, const Disruption& disruption);

// The share of the requests that fail, from the shares of time in which all partitions and the mean
// partition are down.
constexpr double failing_share(double free_share, double all_down, double mean_down) {
  return free_share * all_down + (1 - free_share) * mean_down;
}

}  // namespace nines::clients
