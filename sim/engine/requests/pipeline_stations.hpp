// Where commands wait: the cores of a machine, servers of bytes and records, and the books from which Little's law can be checked.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "models/base/check.hpp"
#include "models/base/time.hpp"
#include "models/workload/detail/cpu_clock.hpp"

namespace nines::workload {

// A queue that allocates only when it holds more than ever before. A value.
template <class T>
class Ring {
 public:
  bool empty() const { return head_ == tail_; }
  std::size_t size() const { return static_cast<std::size_t>(tail_ - head_); }
  std::size_t places() const { return items_.size(); }
  T& operator[](std::size_t i) { return items_[(head_ + i) & mask_]; }
  const T& operator[](std::size_t i) const { return items_[(head_ + i) & mask_]; }
  T& front() { return items_[head_ & mask_]; }
  T& back() { return items_[(tail_ - 1) & mask_]; }
  void push(const T& item) {
    if (size() == items_.size()) [[unlikely]]
      grow();
    items_[tail_++ & mask_] = item;
  }
  T pop() { return items_[head_++ & mask_]; }
  T pop_back() { return items_[--tail_ & mask_]; }
  void clear() { head_ = tail_ = 0; }

 private:
  [[gnu::noinline]] void grow() {
    std::vector<T> larger(std::max<std::size_t>(4, 2 * items_.size()));
    const std::size_t kept = size();
    for (std::size_t i = 0; i < kept; ++i) larger[i] = (*this)[i];
    items_ = std::move(larger);
    mask_ = items_.size() - 1;
    head_ = 0;
    tail_ = kept;
  }

  std::vector<T> items_;  // A power of two, or empty.
  std::uint64_t mask_ = 0, head_ = 0, tail_ = 0;
};

// The books of one station. The number present is integrated over time where it changes; sojourns are summed where they are known: two ways to
// one quantity, which Little's law compares.
struct Meter {
  std::int64_t number = 0;
  std::uint64_t arrivals = 0, completions = 0;
  double area_ns = 0;
  double sojourn_ns = 0;
  double busy_ns = 0;  // Work that was done, in the unit of the station's capacity.
  Instant since{};

  void integrate(Instant now) {
    area_ns += static_cast<double>(number) * static_cast<double>((now - since).count());
    since = now;
  }
  void arrive(Instant now, std::int64_t more = 1) {
    integrate(now);
    number += more;
    arrivals += static_cast<std::uint64_t>(more);
  }
  void leave(Instant now, std::int64_t less = 1) {
    integrate(now);
    number -= less;
    completions += static_cast<std::uint64_t>(less);
  }
  void stayed(Duration sojourn) { sojourn_ns += static_cast<double>(sojourn.count()); }
  // What is here is gone without having been served.
  void vanish(Instant now, std::int64_t less) {
    integrate(now);
    number -= less;
  }
  // Measuring starts here; what is present stays.
  void reset(Instant now) {
    arrivals = completions = 0;
    area_ns = sojourn_ns = busy_ns = 0;
    since = now;
  }
};

// When each core of a machine has done the jobs that it was given.
class CoreTimes {
 public:
  explicit CoreTimes(std::size_t cores = 0) : free_(cores) {}
  std::size_t size() const { return free_.size(); }
  // Gives a job to the core that can begin it first, and returns when it is done. Any idle core will do, so the next in turn is tried first.
  Instant put(Instant now, Duration time) {
    turn_ = turn_ + 1 == free_.size() ? 0 : turn_ + 1;
    Instant& core = free_[turn_] <= now ? free_[turn_] : *std::min_element(free_.begin(), free_.end());
    return core = std::max(core, now) + time;
  }

 private:
  std::vector<Instant> free_;
  std::size_t turn_ = 0;
};

// The cores of one machine: first come, first served, each job on one core; jobs of threads that hold one at a time go first.
class Cores {
 public:
  Cores() = default;
  // `usable`: cores that all jobs together may use.
  Cores(int cores, double usable) : free_(static_cast<std::size_t>(cores)), first_(free_), usable_(usable) {}
  // Seconds of work that a core does in a second.
  void set_rate(double rate) {
    SIM_CHECK(rate > 0, "a machine has no CPU time left for its brokers");
    ns_per_s_ = 1e9 / rate;
  }
  // When a job of `work_s` seconds at speed 1 that comes now is done.
  Instant serve(Instant now, double work_s) {
    const Duration time = duration(work_s);
    const Instant from = clock.work_time(now);
    return booked(now, time, within_quota(all_, from, time, free_.put(from, time)));
  }
  // The same of a job that goes before all that wait, and waits only for others like it: of a thread that holds one job at a time. What it takes is
  // taken from those that come later, so that the cores together do no more than they can.
  Instant serve_first(Instant now, double work_s) {
    const Duration time = duration(work_s);
    const Instant from = clock.work_time(now);
    within_quota(all_, from, time, free_.put(from, time));
    return booked(now, time, within_quota(all_first_, from, time, first_.put(from, time)));
  }
  // A job that is done stays as long as another of `work_s` seconds takes.
  Duration wait_for(double work_s) {
    const Duration time = duration(work_s);
    meter.stayed(time);
    return time;
  }
  // When a wait of this length on the cores ends.
  Instant after(Instant from, Duration wait) const { return std::max(from, clock.real_time(clock.work_time(from) + wait)); }
  void done(Instant now) { meter.leave(now); }
  double time(double work_s) const { return work_s * ns_per_s_; }  // Of a job on a free core, in nanoseconds.
  std::size_t cores() const { return free_.size(); }
  double usable() const { return usable_; }

  Meter meter;
  CpuClock clock;

 private:
  Duration duration(double work_s) const { return Duration{static_cast<std::int64_t>(time(work_s) + 0.5)}; }
  // Jobs that run at once use up a quota of fewer cores sooner than time passes. Then they wait.
  Instant within_quota(Instant& used_up, Instant now, Duration time, Instant done) const {
    if (usable_ >= static_cast<double>(free_.size())) return done;
    used_up = std::max(used_up, now) + Duration{std::llround(static_cast<double>(time.count()) / usable_)};
    return std::max(done, used_up);
  }
  Instant booked(Instant now, Duration time, Instant work_done) {
    const Instant done = std::max(now, clock.real_time(work_done));
    meter.busy_ns += static_cast<double>(time.count());
    meter.arrive(now);
    meter.stayed(done - now);
    return done;
  }

  CoreTimes free_, first_;  // With all jobs, and with only those that go first.
  double usable_ = 0;
  Instant all_{}, all_first_{};  // When the quota has room for the next job, and for the next of those that go first.
  double ns_per_s_ = 1e9;
};

// One server for amounts (bytes, records) at a rate, first come, first served. Without a rate everything is done at once.
class Server {
 public:
  Server() = default;
  explicit Server(double rate) : ns_each_(rate > 0 ? 1e9 / rate : 0) {}
  bool limited() const { return ns_each_ > 0; }
  Instant serve(Instant now, double amount) {
    if (!limited()) return now;
    settle(now);
    const Duration time{static_cast<std::int64_t>(amount * ns_each_ + 0.5)};
    free_ = std::max(free_, now) + time;
    meter.busy_ns += static_cast<double>(time.count());
    meter.arrive(now);
    meter.stayed(free_ - now);
    departures_.push(free_);
    return free_;
  }
  // Brings the books up to date.
  void settle(Instant now) {
    while (!departures_.empty() && departures_.front() <= now) meter.leave(departures_.pop());
    meter.integrate(now);
  }
  std::size_t places() const { return departures_.places(); }

  Meter meter;

 private:
  double ns_each_ = 0;
  Instant free_{};
  Ring<Instant> departures_;
};

}  // namespace nines::workload
