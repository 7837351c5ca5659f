// How a resolved script holds what its text leaves open: a fault without an end, and a fault of the leader or a follower.
#pragma once

#include <array>
#include <string_view>

#include "models/base/time.hpp"
#include "models/failure/mode.hpp"
#include "scenarios/reader/schema/documents/incident_document.hpp"

namespace nines::scenarios {

// A fault without `for` lasts until this time. No run is longer.
inline constexpr Duration end_of_all_runs = 200 * year;
inline Duration duration_of(const ScriptDocument& fault) { return fault.lasts.given ? *fault.lasts : end_of_all_runs - *fault.at; }

// For `on: leader`, ScriptedFault::on has one of these names, which no element can have. play() replaces it with the element of that scope.
struct LeaderPlace {
  failure::Scope scope;
  std::string_view name;
};
inline constexpr std::array<LeaderPlace, 4> leader_places{{{failure::Scope::broker, "the leader"},
                                                           {failure::Scope::node, "the leader's node"},
                                                           {failure::Scope::zone, "the leader's zone"},
                                                           {failure::Scope::region, "the leader's region"}}};

// The same for `on: follower`. The place holds a replica of the first partition, but not its leader.
inline constexpr std::array<LeaderPlace, 4> follower_places{{{failure::Scope::broker, "a follower"},
                                                             {failure::Scope::node, "a follower's node"},
                                                             {failure::Scope::zone, "a follower's zone"},
                                                             {failure::Scope::region, "a follower's region"}}};

}  // namespace nines::scenarios
