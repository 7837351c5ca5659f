#include "models/failure/detail/start.hpp"

#include <cmath>

namespace nines::failure {
namespace {

// Absurd sizes and rates must not overflow the clock.
Duration step_of(double s) { return from_seconds(std::min(s, seconds(year))); }

// E[min(duration, limit)]
double mean_up_to(const Law& duration, double limit_s) {
  if (limit_s <= std::max(0.0, seconds(duration.minimum))) return limit_s;
  if (limit_s >= seconds(duration.maximum)) return duration.sample_mean_s();
  return duration.truncated(duration.minimum, from_seconds(limit_s)).sample_mean_s();
}

// The most log that a follower is sent, in seconds. A snapshot replaces the older part, and it is half a period old on average.
double most_log_s(const StartSteps& steps) { return steps.period_s > 0 ? steps.kept_s + steps.period_s / 2 : infinity; }

}  // namespace

double StartCosts::transfer_rate(double round_trip_s, double bandwidth_bytes_per_s) const {
  const double rate = bandwidth_bytes_per_s > 0 ? std::min(bandwidth_bytes_per_s, transfer_bytes_per_s) : transfer_bytes_per_s;
  return window_bytes > 0 ? 1 / (1 / rate + round_trip_s / static_cast<double>(window_bytes)) : rate;
}

Start StartSteps::after(double age_s, double missed_s, Replays replays) const {
  Start start{.open = step_of(open_s), .sealed = step_of(sealed_s)};
  if (period_s > 0) {
    if (replays == Replays::yes) start.replay = step_of(replay_s * age_s / period_s);
    const double since_latest_s = std::fmod(age_s + missed_s, period_s);
    start.needs_snapshot = missed_s - since_latest_s > kept_s;
  }
  start.catch_up = step_of((missed_s > 0 ? connect_s : 0) + (start.needs_snapshot ? snapshot_s : 0) + log_share * std::min(missed_s, most_log_s(*this)));
  return start;
}

Start StartSteps::after(double age_s, double down_s) const {
  return takes_quorum ? after(age_s, 0, Replays::yes) : after(age_s, down_s + until_joined_s(), Replays::no);
}

// The time since the leader's latest snapshot is uniform, so the chance grows in a straight line over one period.
double StartSteps::snapshot_share(const Law& duration) const {
  if (takes_quorum || period_s <= 0) return 0;
  const double first_s = until_joined_s();
  return std::clamp((mean_up_to(duration, kept_s + period_s - first_s) - mean_up_to(duration, kept_s - first_s)) / period_s, 0.0, 1.0);
}

double StartSteps::mean_s(const Law& duration) const {
  const double first_s = until_joined_s();
  if (takes_quorum) return first_s + replay_s / 2;
  const double log_s = log_share > 0 ? log_share * (first_s + mean_up_to(duration, most_log_s(*this) - first_s)) : 0;
  return first_s + connect_s + snapshot_share(duration) * snapshot_s + log_s;
}

// At best the snapshot is new when it is sent. The log behind it goes with the first later snapshot that is more than `kept_s` ahead.
bool StartSteps::is_overtaken() const { return period_s > 0 && snapshot_s > period_s * (std::floor(kept_s / period_s) + 1); }

}  // namespace nines::failure
