// What piles up while something is away, in closed form: records that wait to be exported, and the disk that fills because they wait.
#pragma once

#include <cstdint>
#include <vector>

#include "models/base/time.hpp"
#include "models/workload/limiter.hpp"

namespace nines::workload {

// A flow of records, the same all the time: Q' = in - out.
struct Backlog {
  double in_per_s = 0;   // Records that are written and must be exported.
  double out_per_s = 0;  // Records that the secondary storage takes when it works.
};

double after(const Backlog& backlog, Duration outage);  // Records that wait at its end.
// How long until they are exported, new ones included: in x T / (out - in). `Duration::max()` where it never catches up.
Duration drain_time(const Backlog& backlog, Duration outage);

// How much log a partition writes while nothing is exported, in seconds of its load. A limit of writes slows that down, and throttling does so more and
// more as the backlog grows.
class StoppedExports {
 public:
  StoppedExports(double records_per_s, const WriteLimitOptions& limit);

  double written_s(Duration stop) const;
  Duration time_to_write(double load_s) const;  // The inverse. `Duration::max()`: never.
  // Until throttling admits less than it did before the stop. `Duration::max()`: never.
  Duration throttles_after() const { return throttles_after_; }

 private:
  std::vector<double> written_s_{0};  // After each of the first seconds.
  double last_share_ = 1;             // The share of the load that is admitted after these.
  Duration throttles_after_ = Duration::max();
};

// What a partition keeps: whole segments, up to the oldest that is still needed.
std::int64_t kept_bytes(std::int64_t written_bytes, std::int64_t needless_bytes, std::int64_t segment_bytes);

}  // namespace nines::workload
