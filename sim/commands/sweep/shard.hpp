// Divides a sweep among several processes that do not communicate.
#pragma once

#include <cstdint>

namespace nines::scenarios {

// One of `of` processes: it processes every unit whose index modulo `of` is `number`.
struct Shard {
  std::uint32_t number = 0;  // Starts at 0.
  std::uint32_t of = 1;
};

inline constexpr std::uint32_t most_shards = 100'000;

}  // namespace nines::scenarios
