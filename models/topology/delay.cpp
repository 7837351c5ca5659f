#include "models/topology/delay.hpp"

#include <algorithm>
#include <cmath>

#include "models/base/law.hpp"

namespace nines::topology {

Duration sample_delay(const LinkLaw& law, double u) {
  const Duration longest = greatest_delay(law);
  if (longest == law.minimum) return law.minimum;
  return std::min(longest, law.minimum + Law::lognormal(law.jitter_median, law.jitter_sigma).truncated(Duration{0}, longest - law.minimum).sample(u));
}

double mean_delay_s(const LinkLaw& law) {
  const Duration longest = greatest_delay(law);
  if (longest == law.minimum) return seconds(law.minimum);
  return seconds(law.minimum) + Law::lognormal(law.jitter_median, law.jitter_sigma).truncated(Duration{0}, longest - law.minimum).sample_mean_s();
}

Duration resend_delay(double loss, Duration first_timeout, double u) {
  Duration total{0};
  Duration timeout = first_timeout;
  double lost = loss;  // The probability that the first k + 1 copies are all lost.
  for (int k = 0; k < 10 && u < lost; ++k, lost *= loss, timeout *= 2) total += timeout;
  return total;
}

double mean_stall_s(double loss, Duration first_timeout, int packets) {
  if (loss <= 0) return 0;
  double total = 0, timeout_s = seconds(first_timeout), lost = loss;
  for (int k = 0; k < 10; ++k, lost *= loss, timeout_s *= 2) total += timeout_s * (1 - std::pow(1 - lost, packets));
  return total;
}

}  // namespace nines::topology
