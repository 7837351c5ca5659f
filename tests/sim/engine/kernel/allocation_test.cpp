// Counts every allocation of the test program: a warm loop makes none.
#include <gtest/gtest.h>

#include "sim/engine/kernel/loop.hpp"
#include "tests/support/allocations.hpp"

namespace nines::sim {
namespace allocation_test {

using testing_allocations::allocations;

TEST(Allocation, AWarmLoopAllocatesNothing) {
  enum class What : std::uint8_t { rings };
  using Event = Pending<What>;
  constexpr std::uint64_t no_rank = 0;
  Loop<What, 1> loop;
  for (std::uint32_t i = 0; i < 200; ++i) loop.add(Event(Instant{i * 1us}, no_rank, What::rings, i));
  std::uint64_t handled = 0;
  const auto answer = [&](Event event) {
    ++handled;
    const Event next(loop.now() + (event.index() % 2 == 0 ? 100us : 100us + event.index() * 1ns), no_rank, What::rings, event.index());
    event.index() % 2 == 0 ? loop.add(0, next) : loop.add(next);
    return true;
  };
  loop.run_before(Instant{10ms}, answer);
  const std::uint64_t warm = handled;
  const unsigned long before = allocations.load();
  loop.run_before(Instant{100ms}, answer);
  EXPECT_EQ(allocations.load(), before);
  EXPECT_GT(handled, warm + 100'000);
}

TEST(Allocation, TheCounterCounts) {
  const unsigned long before = allocations.load();
  const Heap heap(100);
  EXPECT_EQ(allocations.load(), before + 1);
  EXPECT_GE(heap.capacity(), 100u);
}

}  // namespace allocation_test
}  // namespace nines::sim
