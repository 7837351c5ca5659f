// Arithmetic on the durations of faults and of the steps that people take. All times are in seconds.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <vector>

#include "models/base/law.hpp"
#include "models/failure/calendar.hpp"

namespace nines::analysis {

// A distribution as equally likely lengths, ascending.
using Quantiles = std::vector<double>;

double average_of(const Quantiles& lengths);
// `count` quantiles of a law. The last one is adjusted so that their average is the law's mean.
Quantiles quantiles_of(const Law& law, std::size_t count);
// The wait for a shift from a random instant of the week, plus up to four independent steps.
Quantiles time_of_steps(const failure::Shift& shift, std::initializer_list<const Law*> steps);

// E[min(duration, limit)]
double capped_mean_s(const Law& duration, double limit_s);
double capped_mean_s(const Law& duration, const Quantiles& limit);
// E[min(duration + start, limit)]
double capped_with_start_s(const Law& duration, double start_s, double limit_s);
double capped_with_start_s(const Law& duration, double start_s, Quantiles limits);
// P(duration > limit)
double chance_to_outlast(const Law& duration, const Quantiles& limit);

// The mean time for work that starts again after each interruption, without the interruptions themselves: E[exp(rate x work) - 1] / rate.
double with_restarts_s(const Quantiles& work, double interruptions_per_s);

}  // namespace nines::analysis
