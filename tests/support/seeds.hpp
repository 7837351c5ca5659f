// How many seeds a seeded test visits.
#pragma once

#include <cstdint>
#include <cstdlib>

namespace nines::testing_worlds {

// The `usual` number, or that of NINES_SEEDS. Programs with sanitizers are slow, and try a twentieth of either.
inline std::uint64_t seeds(std::uint64_t usual) {
  const char* text = std::getenv("NINES_SEEDS");
  const std::uint64_t wanted = text != nullptr ? std::strtoull(text, nullptr, 10) : usual;
#ifdef NINES_SANITIZED
  return (wanted + 19) / 20;
#else
  return wanted;
#endif
}

// The seed of a statistical test: 1, or NINES_TEST_SEED. Such a test must pass with any.
inline std::uint64_t test_seed() {
  const char* text = std::getenv("NINES_TEST_SEED");
  return text != nullptr ? std::strtoull(text, nullptr, 10) : 1;
}

// Whether long tests take their whole samples, as with `tests/run.sh --all`.
inline bool takes_whole_samples() { return std::getenv("NINES_WHOLE_SAMPLES") != nullptr; }

// The size of a sample that takes long: `all`, or a quarter of it.
inline int sample_size(int all) { return takes_whole_samples() ? all : (all + 3) / 4; }

// The distance between the cases that a long loop tries: 1, but `sanitized` under a sanitizer without --all. The plain build still tries each.
inline std::uint64_t stride([[maybe_unused]] std::uint64_t sanitized) {
#ifdef NINES_SANITIZED
  if (!takes_whole_samples()) return sanitized;
#endif
  return 1;
}

}  // namespace nines::testing_worlds
