#include "scenarios/reader/catalog/round_trip.hpp"

#include <cmath>

namespace nines::scenarios {

RoundTrip to_round_trip(const RoundTripDocument& document, Context& context) {
  RoundTrip trip;
  trip.p50 = *document.p50;
  trip.p99 = document.p99.ok ? *document.p99 : trip.p50;
  trip.max = document.max.ok ? *document.max : trip.p50 + 10 * (trip.p99 - trip.p50);
  trip.loss = document.loss.ok ? *document.loss : 0;
  trip.bandwidth_bytes_per_s = document.bandwidth.ok ? *document.bandwidth : 0;
  if (trip.p99 < trip.p50) context.error(document.p99.place, "p99 is below p50");
  if (trip.max < trip.p99) context.error(document.max.place, "max is below p99");
  if (trip.p99 > trip.p50 && trip.p50 <= Duration{10}) context.error(document.p50.place, "if p99 is above p50, p50 must be more than 10ns");
  if (trip.loss > 0.5) context.error(document.loss.place, "the loss must be at most 50 %. For a broken link, use a fault with the effect cut");
  return trip;
}

std::string text(const RoundTrip& trip) {
  const auto ms = [](Duration d) { return number_text(std::round(seconds(d) * 1e6) / 1e3) + "ms"; };
  std::string out = "p50 " + ms(trip.p50) + ", p99 " + ms(trip.p99) + ", max " + ms(trip.max);
  if (trip.loss > 0) out += ", loss " + number_text(trip.loss);
  return out;
}

}  // namespace nines::scenarios
