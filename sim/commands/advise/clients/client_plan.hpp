// What the clients of an advised design must be given so that they meet its requirements.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "scenarios/reader/schema/client_remedies.hpp"
#include "sim/commands/advise/needs.hpp"

namespace nines::scenarios {

struct ClientPlan {
  std::string value{};  // Of `cluster.client`. Empty if the defaults are kept.
  std::string words{};  // Empty if they are good enough.
};
// The mildest settings that are enough, or else the best that are known.
ClientPlan client_plan(const Needs& needs, std::size_t regions);

// Whether job workers with their defaults may wait longer than the RTO, also while requests succeed.
bool may_workers_miss_rto(const Needs& needs);

}  // namespace nines::scenarios
