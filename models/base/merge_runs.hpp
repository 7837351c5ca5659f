// A stable sort that is fast for a sequence made of a few sorted runs, such as the outages of each partition.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

namespace nines {

// The result equals that of std::stable_sort. `scratch` only lends its memory.
template <class T, class IsBefore>
void merge_runs(std::vector<T>& all, std::vector<T>& scratch, const IsBefore& is_before) {
  if (std::is_sorted(all.begin(), all.end(), is_before)) return;
  std::vector<std::size_t> ends;
  for (std::size_t i = 1; i <= all.size(); ++i)
    if (i == all.size() || is_before(all[i], all[i - 1])) ends.push_back(i);
  scratch.resize(all.size());
  while (ends.size() > 1) {
    const T* from = all.data();
    std::size_t begin = 0;
    for (std::size_t run = 0; run < ends.size(); run += 2) {
      const std::size_t middle = ends[run];
      const std::size_t end = ends[std::min(run + 1, ends.size() - 1)];
      std::merge(from + begin, from + middle, from + middle, from + end, scratch.data() + begin, is_before);
      begin = ends[run / 2] = end;
    }
    ends.resize((ends.size() + 1) / 2);
    all.swap(scratch);
  }
}

}  // namespace nines
