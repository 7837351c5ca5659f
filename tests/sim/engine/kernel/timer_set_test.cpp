#include "sim/engine/kernel/timer_set.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <vector>

namespace nines::sim {
namespace timer_set_test {

TEST(TimerSet, NoneIsDueAtFirst) {
  for (const std::size_t timers : {0U, 1U, 5U}) EXPECT_EQ(TimerSet(timers).first().due, never);
}

// There are few distinct instants, so that many timers are due together.
TEST(TimerSet, TheFirstIsTheEarliestWithTheLowestNumber) {
  std::mt19937 draw(7);
  for (std::uint32_t size = 1; size <= 40; ++size) {
    TimerSet timers(size);
    std::vector<Instant> due(size, never);
    for (int step = 0; step < 500; ++step) {
      const auto number = static_cast<std::uint32_t>(draw() % size);
      due[number] = draw() % 3 == 0 ? never : Instant{} + static_cast<int>(draw() % 8) * 1s;
      timers.set(number, due[number]);
      const auto expected = std::ranges::min_element(due);
      ASSERT_EQ(timers.first().due, *expected);
      if (*expected == never) continue;
      ASSERT_EQ(timers.first().number, expected - due.begin());
    }
  }
}

}  // namespace timer_set_test
}  // namespace nines::sim
