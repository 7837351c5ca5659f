#include "models/workload/backlog.hpp"

#include <algorithm>

namespace nines::workload {

double after(const Backlog& backlog, Duration outage) { return backlog.in_per_s * seconds(outage); }

Duration drain_time(const Backlog& backlog, Duration outage) {
  if (after(backlog, outage) <= 0) return Duration{0};
  if (backlog.out_per_s <= backlog.in_per_s) return Duration::max();
  return from_seconds(after(backlog, outage) / (backlog.out_per_s - backlog.in_per_s));
}

// Zeebe's RateLimitThrottle sets the limit to acceptable / actual backlog x the rate of exports over the last five minutes.
StoppedExports::StoppedExports(double records_per_s, const WriteLimitOptions& limit) {
  if (records_per_s <= 0) return;
  const double usual = limit.per_s > 0 ? std::min(1.0, limit.per_s / records_per_s) : 1;
  last_share_ = usual;
  if (!limit.throttling) return;
  last_share_ = std::min(usual, limit.least_per_s / records_per_s);
  constexpr int window_s = 300;
  for (int second = 0; second < window_s; ++second) {
    const double backlog = std::max(1.0, written_s_.back() * records_per_s), exported = usual * (window_s - second) / window_s;
    const double share = std::clamp(limit.acceptable_backlog / backlog * exported, last_share_, usual);
    if (share < usual) throttles_after_ = std::min<Duration>(throttles_after_, second * 1s);
    written_s_.push_back(written_s_.back() + share);
  }
  if (last_share_ < usual) throttles_after_ = std::min<Duration>(throttles_after_, window_s * 1s);
}

double StoppedExports::written_s(Duration stop) const {
  const auto whole = std::min(static_cast<std::size_t>(stop / 1s), written_s_.size() - 1);
  const double share = whole + 1 < written_s_.size() ? written_s_[whole + 1] - written_s_[whole] : last_share_;
  return written_s_[whole] + share * (seconds(stop) - static_cast<double>(whole));
}

Duration StoppedExports::time_to_write(double load_s) const {
  if (load_s <= 0) return Duration{0};
  const auto whole = static_cast<std::size_t>(std::lower_bound(written_s_.begin(), written_s_.end(), load_s) - written_s_.begin()) - 1;
  const double share = whole + 1 < written_s_.size() ? written_s_[whole + 1] - written_s_[whole] : last_share_;
  return share > 0 ? from_seconds(static_cast<double>(whole) + (load_s - written_s_[whole]) / share) : Duration::max();
}

std::int64_t kept_bytes(std::int64_t written_bytes, std::int64_t needless_bytes, std::int64_t segment_bytes) {
  const std::int64_t needless = std::min(written_bytes, needless_bytes);
  return written_bytes - (segment_bytes > 0 ? needless / segment_bytes * segment_bytes : needless);
}

}  // namespace nines::workload
