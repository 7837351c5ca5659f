// Draws random numbers one after the other from a seed. Used to generate plans and random tests.
#pragma once

#include <cstdint>

#include "models/base/random.hpp"
#include "models/base/time.hpp"

namespace nines::fuzz {

class Dice {
 public:
  Dice(std::uint64_t seed, std::uint64_t which) : stream_(seed, 0, which, Purpose::test) {}
  double uniform() { return stream_.uniform({0, next_++}); }
  int between(int low, int high) { return low + static_cast<int>(uniform() * (high - low + 1)); }  // Both limits are included.
  bool chance(double probability) { return uniform() < probability; }
  std::uint64_t word() { return stream_.word({0, next_++}); }
  // Returns a value between `low` and `high` with a uniformly distributed logarithm.
  double magnitude(double low, double high);
  Duration magnitude(Duration low, Duration high) { return from_seconds(magnitude(seconds(low), seconds(high))); }

 private:
  Stream stream_;
  std::uint64_t next_ = 0;
};

}  // namespace nines::fuzz
