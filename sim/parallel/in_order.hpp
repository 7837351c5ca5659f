// Results that several threads compute and one caller receives in the order of their indices, so that an answer does not depend on the number of threads.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace nines::scenarios {

// Calls `make` for first, first + 1, ... up to `end` (exclusive) on `jobs` threads. At most `ahead` results are computed before the caller takes the first.
class OrderedWork {
 public:
  using Result = std::shared_ptr<void>;
  struct Range {
    std::uint64_t first = 0, end = 0, ahead = 1;
  };

  OrderedWork(Range range, int jobs, std::function<Result(std::uint64_t)> make);
  OrderedWork(const OrderedWork&) = delete;
  OrderedWork& operator=(const OrderedWork&) = delete;
  ~OrderedWork();  // Waits for calls of `make` that have begun, unless stop() was called.

  // The result of the next index; null if it is not ready after `patience`. Throws what `make` threw for this index.
  Result next(std::chrono::milliseconds patience);

  // Starts no further calls of `make`, and waits up to `patience` for the running ones. Returns null if all of them have ended. Otherwise returns an
  // object that owns their threads and waits for them in its destructor. These threads use nothing but `make`.
  std::shared_ptr<void> stop(std::chrono::milliseconds patience);

 private:
  struct Shared;
  struct Threads;
  std::shared_ptr<Shared> shared_;
  std::unique_ptr<Threads> threads_;
  Range left_;  // `first` is the next index for the caller.
  std::uint64_t posted_;
};

template <class T>
class InOrder : public OrderedWork {
 public:
  InOrder(Range range, int jobs, std::function<T(std::uint64_t)> make)
      : OrderedWork(range, jobs, [make = std::move(make)](std::uint64_t index) { return std::make_shared<T>(make(index)); }) {}

  std::optional<T> next(std::chrono::milliseconds patience) {
    const Result result = OrderedWork::next(patience);
    if (!result) return std::nullopt;
    return std::move(*static_cast<T*>(result.get()));
  }
};

// Calls `take` on the caller's thread with the results of `make` for 0, 1, ..., count - 1. An exception of either ends the work and is thrown here; if several
// calls of `make` fail, the exception of the lowest index. One job starts no thread.
template <class T>
void in_order(std::uint64_t count, int jobs, const std::function<T(std::uint64_t)>& make, const std::function<void(std::uint64_t, T&&)>& take) {
  if (jobs <= 1) {
    for (std::uint64_t index = 0; index < count; ++index) take(index, make(index));
    return;
  }
  InOrder<T> work({.first = 0, .end = count, .ahead = 8 * static_cast<std::uint64_t>(jobs)}, jobs, make);
  for (std::uint64_t index = 0; index < count;)
    if (std::optional<T> result = work.next(std::chrono::hours(1))) take(index++, std::move(*result));
}

}  // namespace nines::scenarios
