// Updates the rates of a catalogue with the faults that a log counts, by Bayes' theorem with a Poisson likelihood (Atwood et al., Handbook of
// Parameter Estimation for Probabilistic Risk Assessment, NUREG/CR-6823, 2003, section 6.2).
//
// The prior of a rate is the distribution that `nines run` draws it from: its median is the base, its 2.5 % and 97.5 % quantiles are the bounds, and
// its logarithm is normal on either side of the median. This prior is not conjugate, so the posterior is integrated numerically.
//
// Faults that come in clusters say less about their rate. Their number has a negative binomial likelihood with the same mean and a larger variance.
#pragma once

#include <cstdint>
#include <vector>

namespace nines::scenarios {

// Faults per element and year: the median, and the 95 % range.
struct UncertainRate {
  double low = 0, base = 0, high = 0;
};

struct RateEvidence {
  UncertainRate prior;
  std::uint64_t faults = 0;  // Those that the log attributes to this failure mode.
  double dispersion = 1;     // The variance of their number, divided by its mean. At least 1.
};

inline constexpr std::uint64_t update_most_faults = 200;  // The effort grows with the faults that no mode claims.

// Returns the posterior of each rate. `unclaimed` faults may belong to any of the modes, so they only show the sum of the rates.
std::vector<UncertainRate> updated_rates(const std::vector<RateEvidence>& modes, std::uint64_t unclaimed, double element_years);

}  // namespace nines::scenarios
