#include "models/base/merge_runs.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <utility>
#include <vector>

namespace nines {
namespace merge_runs_test {

// The second number of an entry is its original place, which shows whether equal keys keep their order.
TEST(MergeRuns, EqualsAStableSort) {
  using Entry = std::pair<unsigned, unsigned>;
  const auto is_before = [](const Entry& a, const Entry& b) { return a.first < b.first; };
  std::mt19937 draw(11);
  std::vector<Entry> scratch;
  for (unsigned size = 0; size < 200; ++size) {
    std::vector<Entry> all;
    unsigned key = 0;
    for (unsigned place = 0; place < size; ++place) {
      const bool starts_run = draw() % (1 + size % 9) == 0;
      key = static_cast<unsigned>(starts_run ? draw() % 10 : key + draw() % 3);
      all.emplace_back(key, place);
    }
    std::vector<Entry> expected = all;
    std::ranges::stable_sort(expected, is_before);
    merge_runs(all, scratch, is_before);
    ASSERT_EQ(all, expected);
  }
}

}  // namespace merge_runs_test
}  // namespace nines
