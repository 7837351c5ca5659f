#include "sim/engine/kernel/loop.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "models/base/random.hpp"

namespace nines::sim {
namespace loop_test {

enum class What : std::uint8_t { rings, answers };
using Event = Pending<What>;
constexpr std::uint64_t no_rank = 0;

Event rings(Duration at, std::uint32_t whose = 0) { return {Instant{at}, no_rank, What::rings, whose}; }

std::vector<std::uint32_t> order_of(Loop<What> loop) {
  std::vector<std::uint32_t> order;
  while (!loop.empty()) order.push_back(loop.take().index());
  return order;
}

TEST(Pending, HoldsWhatItWasMadeOf) {
  const Event event(Instant{3s}, 77, What::answers, Event::index_limit - 1);
  EXPECT_EQ(event.at(), Instant{3s});
  EXPECT_EQ(event.rank(), 77u);
  EXPECT_EQ(event.kind(), What::answers);
  EXPECT_EQ(event.index(), Event::index_limit - 1);
  EXPECT_EQ(event.moved_to(Instant{5s}).at(), Instant{5s});
  EXPECT_EQ(event.moved_to(Instant{5s}).index(), event.index());
}

TEST(Loop, HandsOverWhatComesBeforeTheEndInOrder) {
  Loop<What> loop;
  for (const auto at : {5s, 2s, 9s, 3s}) loop.add(rings(at));
  std::vector<Instant> seen;
  const auto note = [&](Event event) {
    EXPECT_EQ(loop.now(), event.at());
    seen.push_back(event.at());
    if (event.at() == Instant{2s}) loop.add(rings(4s));  // What is added meanwhile counts too.
    return true;
  };
  EXPECT_TRUE(loop.run_before(Instant{5s}, note));
  EXPECT_EQ(seen, (std::vector<Instant>{Instant{2s}, Instant{3s}, Instant{4s}}));
  EXPECT_EQ(loop.now(), Instant{4s});
  EXPECT_EQ(loop.next().at(), Instant{5s});
}

TEST(Loop, StopsWhenItsHandlerSaysSoAndGoesOnLater) {
  Loop<What> loop;
  for (std::uint32_t i = 1; i <= 3; ++i) loop.add(rings(i * 1s, i));
  EXPECT_FALSE(loop.run_before(never, [](Event event) { return event.index() != 2; }));
  EXPECT_EQ(loop.now(), Instant{2s});
  EXPECT_EQ(order_of(loop), std::vector<std::uint32_t>{3});
  EXPECT_TRUE(loop.run_before(never, [](Event) { return true; }));
  EXPECT_TRUE(loop.empty());
}

TEST(Loop, EventsOfOneInstantLeaveByRankWhateverTheirWay) {
  Loop<What, 1> loop;
  for (const std::uint64_t rank : {4u, 1u, 3u, 2u}) {
    const Event event(Instant{1s}, rank, What::rings, static_cast<std::uint32_t>(rank));
    rank % 2 == 0 ? loop.add(0, event) : loop.add(event);
  }
  std::vector<std::uint64_t> ranks;
  loop.run_before(never, [&](Event event) {
    ranks.push_back(event.rank());
    return true;
  });
  EXPECT_EQ(ranks, (std::vector<std::uint64_t>{1, 2, 3, 4}));
}

TEST(Loop, IsCopiedInTheMiddleOfAnEvent) {
  Loop<What> loop;
  for (std::uint32_t i = 1; i <= 9; ++i) loop.add(rings(i * 1s, i));
  Loop<What> copy;
  loop.run_before(never, [&](Event event) {
    if (event.index() == 4) copy = loop;
    return true;
  });
  EXPECT_EQ(copy.now(), Instant{4s});
  EXPECT_EQ(order_of(copy), (std::vector<std::uint32_t>{5, 6, 7, 8, 9}));
}

TEST(Loop, CanBeUsedAgainAfterItWasMovedFrom) {
  Loop<What> loop;
  for (std::uint32_t i = 1; i <= 3; ++i) loop.add(rings(i * 1s, i));
  loop.run_before(never, [](Event) { return false; });
  Loop<What> other = std::move(loop);
  loop = Loop<What>();
  loop.add(rings(1s, 7));
  EXPECT_EQ(order_of(loop), std::vector<std::uint32_t>{7});
  EXPECT_EQ(order_of(other), (std::vector<std::uint32_t>{2, 3}));
}

// While an event is handled its place in the heap is open. Looking, clearing and taking out must not find it.
TEST(Loop, ShowsAndRemovesWhatIsPendingWhileAnEventIsHandled) {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Loop<What> loop;
    std::multiset<std::uint32_t> expected;
    const Stream draws = Streams(seed).of(0, Purpose::test);
    for (std::uint64_t i = 0; i < 1 + seed % 20; ++i) {
      const auto index = static_cast<std::uint32_t>(draws.word({.index = i}) % 100);
      loop.add(rings(1s + Duration{index}, index));
      expected.insert(index);
    }
    loop.run_before(never, [&](Event event) {
      expected.erase(expected.find(event.index()));
      std::multiset<std::uint32_t> shown;
      for (const Event other : loop.pending()) shown.insert(other.index());
      EXPECT_EQ(shown, expected) << seed;
      EXPECT_EQ(loop.pending().size(), expected.size());
      if (!expected.empty()) {
        EXPECT_EQ(loop.next().index(), *expected.begin());
      }
      if (event.index() % 4 == 0) {
        loop.remove_if([](Event other) { return other.index() % 3 == 0; });
        std::erase_if(expected, [](std::uint32_t index) { return index % 3 == 0; });
      }
      if (event.index() % 16 == 1) {
        loop.clear();
        expected.clear();
      }
      return true;
    });
    EXPECT_TRUE(expected.empty()) << seed;
  }
}

}  // namespace loop_test
}  // namespace nines::sim
