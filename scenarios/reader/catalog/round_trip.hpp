// Network round trips as catalogues and scenarios write them.
#pragma once

#include <string>

#include "models/base/time.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

// The distribution of the round trip between two places, as it is measured and published.
struct RoundTrip {
  Duration p50{0};
  Duration p99{0};
  Duration max{0};                   // The longest round trip. The distribution is truncated here.
  double loss = 0;                   // The probability that a packet is lost.
  double bandwidth_bytes_per_s = 0;  // 0: no limit.
};

struct RoundTripDocument {
  Written<Duration> p50, p99, max;
  Written<double> loss, bandwidth;
};

// Computes values that the document leaves out from the others, and reports impossible combinations.
RoundTrip to_round_trip(const RoundTripDocument& document, Context& context);
std::string text(const RoundTrip& trip);  // "p50 0.6ms, p99 1ms, max 4.6ms"

}  // namespace nines::scenarios
