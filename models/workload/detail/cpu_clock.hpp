// The clock of a machine's cores, which runs slower while a fault takes a share of their time.
#pragma once

#include <algorithm>
#include <cmath>
#include <iterator>
#include <vector>

#include "models/base/time.hpp"

namespace nines::workload {

// Jobs are booked on the cores when they arrive, possibly far ahead. They are booked in the time of this clock,
// so a job that waits during a fault runs at full speed after it.
class CpuClock {
 public:
  // From `at` on, the cores get this share of their time. It must be above 0, and `at` must not decrease.
  void set_speed(Instant at, double share) { spans_.push_back({at, work_time(at), share}); }

  Instant work_time(Instant real) const {
    const Span* span = last_before(real, &Span::real);
    return span == nullptr ? real : span->work + scaled(real - span->real, span->share);
  }
  Instant real_time(Instant work) const {
    const Span* span = last_before(work, &Span::work);
    return span == nullptr ? work : span->real + scaled(work - span->work, 1 / span->share);
  }

 private:
  struct Span {
    Instant real, work;  // Its beginning, on both clocks.
    double share = 1;
  };
  const Span* last_before(Instant at, Instant Span::*clock) const {
    if (spans_.empty()) [[likely]]
      return nullptr;
    const auto next = std::ranges::upper_bound(spans_, at, {}, clock);
    return next == spans_.begin() ? nullptr : &*std::prev(next);
  }
  static Duration scaled(Duration time, double factor) {
    return Duration{std::llround(static_cast<double>(time.count()) * factor)};
  }

  std::vector<Span> spans_;
};

}  // namespace nines::workload
