// The one-way delay of one message, from one keyed uniform, and the upper limit that every sample keeps to.
#pragma once

#include "models/base/time.hpp"
#include "models/topology/topology.hpp"

namespace nines::topology {

constexpr Duration greatest_delay(const LinkLaw& law) {
  return law.jitter_median > Duration{0} && law.maximum > law.minimum ? law.maximum : law.minimum;
}

// minimum + lognormal(jitter_median, jitter_sigma), inverted at u in (0, 1) and cut off at `maximum`. Non-decreasing in u.
Duration sample_delay(const LinkLaw& law, double u);

// Its mean, without losses. Seconds.
double mean_delay_s(const LinkLaw& law);

// How often TCP sends a packet that is lost with probability `loss`, and what that adds to the delay: the k-th resend follows after a time-out
// that starts at `first_timeout` and doubles (RFC 6298 5.5). u in (0, 1) decides how many are lost; at most 10 doublings.
Duration resend_delay(double loss, Duration first_timeout, double u);

// The mean of the longest such delay among `packets` packets, in seconds. TCP delivers in order, so all of them wait that long.
double mean_stall_s(double loss, Duration first_timeout, int packets);

inline constexpr Duration least_resend_timeout = 200ms;  // Of TCP in Linux.

}  // namespace nines::topology
