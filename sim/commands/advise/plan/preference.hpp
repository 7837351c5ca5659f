// Which of several designs with about the same price a team would rather run: the one with fewer machines, and
// with the same number of brokers in each zone.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/commands/advise/judge.hpp"

namespace nines::scenarios {

inline constexpr double price_of_simplicity = 0.03;  // How much more a simpler design may cost.

int machines_of(const Design& design);  // Without those of a standby.

// Only designs with the same location and the same number of replicas are compared.
bool is_simpler(const Choices& choices, std::uint64_t one, std::uint64_t other);

struct Preferred {
  std::uint64_t design = 0;
  std::uint64_t cheapest = 0;  // It differs from `design` if a simpler one has won.
};

Aim without_availability(Aim aim);  // The part of the aim that formulas can judge.

// The simplest design that meets the aim and costs about as much as the cheapest one. Where
// Judge::must_simulate(), the availability of that cheapest design may be unknown.
std::optional<Preferred> preferred_design(const Choices& choices, PriceList& prices, Judge& judge,
                                          const Aim& aim, const Judge::Among& among);

}  // namespace nines::scenarios
