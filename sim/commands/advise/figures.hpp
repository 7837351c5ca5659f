// The price and the capacity of each design. They need no solution of its availability, so they rule out most designs in a short time.
#pragma once

#include <limits>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

struct Figures {
  double cost = std::numeric_limits<double>::quiet_NaN();  // Of a month, in the currency of the bill. NaN without prices.
  // Commands a second, by the bottleneck law. 0 if the scenario of the design is invalid, for example because each partition gets too much load.
  double healthy = 0;
};

Figures figures_of(const Scenario& scenario);

// The capacity after the loss of the worst region, zone or machine: the largest of these that the cluster survives.
struct Left {
  const char* lost = "";  // "region"; empty if the cluster survives none of these losses.
  double per_s = 0;
  bool operator==(const Left&) const = default;
};
Left left_after_loss(const Scenario& scenario);

// The figures of all points, on `jobs` threads.
std::vector<Figures> figures_of(const Space& space, int jobs);

}  // namespace nines::scenarios
