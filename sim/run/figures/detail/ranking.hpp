// How sure it is that one design is down less than another, given that the failure rates are uncertain.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace nines::scenarios {

// Each draw takes all rates and durations from their plausible ranges, the same for both designs.
struct Ranking {
  enum class Verdict : std::uint8_t { open, likely, certain };
  // The input whose range moves the difference most in favour of the other design.
  struct Decider {
    enum class Of : std::uint8_t { rate, duration, simulation_noise };
    Of of = Of::rate;
    std::string mode{};                // Empty for simulation noise.
    double base = 0;                   // The rate a year, or the mean duration in seconds.
    std::optional<double> turns_at{};  // The value at which the other design wins, if its range includes one.
  };

  std::uint64_t wins = 0, draws = 0;
  std::optional<Decider> decider{};  // Only if the ranking is open.

  std::optional<Decider> assumed{};  // An assumed rate that can turn it too, if the decider is another one.

  // Open below 80 % of the draws, or if the difference is within the simulation noise; certain from 99 % of at least 100 draws.
  Verdict verdict() const;
};

struct RankedPair {
  std::string winner, loser;
  Ranking ranking;
};

}  // namespace nines::scenarios
