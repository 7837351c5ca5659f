#include "sim/parallel/in_order.hpp"

#include <atomic>
#include <mutex>
#include <set>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace in_order_test {

using namespace std::chrono_literals;

// Later indices of each group of eight finish first.
std::uint64_t slow_square(std::uint64_t index) {
  std::this_thread::sleep_for(std::chrono::microseconds(100 * (7 - index % 8)));
  return index * index;
}

TEST(InOrder, TheCallerReceivesResultsByIndexForAnyNumberOfThreads) {
  for (const int jobs : {0, 1, 2, 7}) {
    std::vector<std::uint64_t> taken;
    in_order<std::uint64_t>(100, jobs, slow_square, [&](std::uint64_t index, std::uint64_t&& square) {
      EXPECT_EQ(square, index * index);
      taken.push_back(index);
    });
    ASSERT_EQ(taken.size(), 100u);
    for (std::uint64_t i = 0; i < taken.size(); ++i) EXPECT_EQ(taken[i], i);
  }
}

TEST(InOrder, TheExceptionOfTheLowestIndexReachesTheCaller) {
  const auto make = [](std::uint64_t index) {
    if (index == 9) std::this_thread::sleep_for(5ms);
    if (index >= 9) throw std::runtime_error(std::to_string(index));
    return index;
  };
  std::uint64_t taken = 0;
  try {
    in_order<std::uint64_t>(100, 4, make, [&](std::uint64_t, std::uint64_t&&) { ++taken; });
    FAIL() << "no exception";
  } catch (const std::runtime_error& error) {
    EXPECT_STREQ(error.what(), "9");
  }
  EXPECT_EQ(taken, 9u);
}

TEST(InOrder, NothingBeyondTheLimitIsComputedBeforeTheCallerTakesAResult) {
  std::mutex mutex;
  std::set<std::uint64_t> begun;
  InOrder<int> work({.first = 5, .end = 1000, .ahead = 10}, 4, [&](std::uint64_t index) {
    const std::lock_guard lock(mutex);
    begun.insert(index);
    return 0;
  });
  while (!work.next(1s)) {
  }
  EXPECT_EQ(work.stop(1s), nullptr);
  EXPECT_EQ(*begun.begin(), 5u);
  EXPECT_LT(*begun.rbegin(), 15u);
}

TEST(InOrder, ASingleWorkerRestsWhileTheCallerTakesAResult) {
  std::atomic<int> busy{0}, overlaps{0};
  const auto work = [&](std::uint64_t index) {
    if (++busy > 1) ++overlaps;
    const std::uint64_t square = slow_square(index);
    --busy;
    return square;
  };
  InOrder<std::uint64_t> squares({.first = 0, .end = 50, .ahead = 8}, 1, work);
  for (std::uint64_t index = 0; index < 50; ++index) {
    const auto square = squares.next(1h);
    EXPECT_EQ(square, work(index));
  }
  EXPECT_EQ(overlaps, 0);
}

TEST(InOrder, OneJobRunsOnTheCallersThread) {
  std::vector<std::thread::id> threads;
  const auto make = [](std::uint64_t) { return std::this_thread::get_id(); };
  in_order<std::thread::id>(3, 1, make, [&](std::uint64_t, std::thread::id&& id) { threads.push_back(id); });
  EXPECT_EQ(threads, std::vector(3, std::this_thread::get_id()));
}

TEST(InOrder, ACallThatDoesNotEndKeepsItsThreadUntilTheCallerDropsIt) {
  std::atomic<bool> begun{false}, may_end{false}, ended{false};
  InOrder<int> work({.first = 0, .end = 1, .ahead = 1}, 1, [&](std::uint64_t) {
    begun = true;
    while (!may_end) std::this_thread::yield();
    ended = true;
    return 0;
  });
  EXPECT_FALSE(work.next(0ms));
  while (!begun) std::this_thread::yield();
  std::shared_ptr<void> threads = work.stop(1ms);
  ASSERT_NE(threads, nullptr);
  may_end = true;
  threads.reset();
  EXPECT_TRUE(ended);
}

}  // namespace in_order_test
}  // namespace nines::scenarios
