#include "sim/parallel/in_order.hpp"

#include <algorithm>
#include <condition_variable>
#include <exception>
#include <map>
#include <mutex>

// Boost 1.74 would use std::result_of, which C++20 has removed and libc++ lacks.
#define BOOST_ASIO_HAS_STD_INVOKE_RESULT 1
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "sim/parallel/thread_group.hpp"

namespace nines::scenarios {

// The threads keep this alive, because they can outlive the OrderedWork.
struct OrderedWork::Shared {
  struct Finished {
    Result result;
    std::exception_ptr thrown;
  };
  std::function<Result(std::uint64_t)> make;
  std::mutex mutex;
  std::condition_variable changed;
  std::map<std::uint64_t, Finished> finished;
  std::uint64_t running = 0;
  bool stopped = false;
  // A single worker takes turns with the caller, so that only one thread is busy.
  bool takes_turns = false, is_workers_turn = false;

  void run(std::uint64_t index) {
    {
      const std::lock_guard lock(mutex);
      if (stopped) return;
      ++running;
    }
    Finished one;
    try {
      one.result = make(index);
    } catch (...) {
      one.thrown = std::current_exception();
    }
    const std::lock_guard lock(mutex);
    --running;
    finished.emplace(index, std::move(one));
    if (!takes_turns || stopped) changed.notify_all();
  }

  // A turn has several calls if they are short, because changing threads takes time too.
  void run_turn(Range left) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(10);
    for (std::uint64_t index = left.first; index < left.end && index - left.first < left.ahead; ++index) {
      run(index);
      if (std::chrono::steady_clock::now() >= end) break;
    }
    const std::lock_guard lock(mutex);
    is_workers_turn = false;
    changed.notify_all();
  }
};

// The pool starts no threads itself: if the system refuses one, Asio's constructor waits forever for the others.
struct OrderedWork::Threads {
  explicit Threads(int jobs) : group(std::max(1, jobs), [this] { pool.attach(); }) {}
  Threads(const Threads&) = delete;
  Threads& operator=(const Threads&) = delete;
  ~Threads() { pool.stop(); }  // Then `group` waits for the calls that have begun.

  boost::asio::thread_pool pool{0};
  ThreadGroup group;
};

OrderedWork::OrderedWork(Range range, int jobs, std::function<Result(std::uint64_t)> make)
    : shared_(std::make_shared<Shared>()), threads_(std::make_unique<Threads>(jobs)), left_(range), posted_(range.first) {
  shared_->make = std::move(make);
  shared_->takes_turns = jobs <= 1;
}

OrderedWork::~OrderedWork() {
  const std::lock_guard lock(shared_->mutex);
  shared_->stopped = true;
}

OrderedWork::Result OrderedWork::next(std::chrono::milliseconds patience) {
  for (; !shared_->takes_turns && posted_ < left_.end && posted_ - left_.first < left_.ahead; ++posted_)
    boost::asio::post(threads_->pool, [shared = shared_, index = posted_] { shared->run(index); });
  std::unique_lock lock(shared_->mutex);
  const auto is_ready = [&] { return shared_->finished.contains(left_.first); };
  const auto deadline = std::chrono::steady_clock::now() + patience;
  if (!shared_->takes_turns) shared_->changed.wait_until(lock, deadline, is_ready);
  while (shared_->takes_turns && left_.first < left_.end && !is_ready()) {
    if (!std::exchange(shared_->is_workers_turn, true))
      boost::asio::post(threads_->pool, [shared = shared_, left = left_] { shared->run_turn(left); });
    if (!shared_->changed.wait_until(lock, deadline, [&] { return !shared_->is_workers_turn; })) break;
  }
  const auto ready = shared_->finished.extract(left_.first);
  if (ready.empty()) return nullptr;
  ++left_.first;
  if (ready.mapped().thrown) std::rethrow_exception(ready.mapped().thrown);
  return ready.mapped().result;
}

std::shared_ptr<void> OrderedWork::stop(std::chrono::milliseconds patience) {
  std::unique_lock lock(shared_->mutex);
  shared_->stopped = true;
  const bool all_ended = shared_->changed.wait_for(lock, patience, [&] { return shared_->running == 0; });
  lock.unlock();
  const std::shared_ptr<Threads> threads = std::move(threads_);
  threads->pool.stop();
  return all_ended ? nullptr : threads;
}

}  // namespace nines::scenarios
