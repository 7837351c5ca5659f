// Makes a film of a part of a history.
#pragma once

#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/film_recorder.hpp"

namespace nines::scenarios {

// `played` describes the time from `moment` on, and its instants count from there. The captions are those of `partition`, or of the first that goes
// down if it does not exist.
Film cut(const Scenario& scenario, const Played& played, Moment& moment, PartitionId partition = {});

}  // namespace nines::scenarios
