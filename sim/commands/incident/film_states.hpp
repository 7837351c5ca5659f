// What lasts in a film: the quorum of each group, and the captions that replace that of an event when it is over.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident_outages.hpp"

namespace nines::scenarios {

// One row for each group at the start, and one for each change. A replica of a Raft group is up if it votes, runs, is not paused, and
// belongs to the largest set of such replicas that one of them reaches in both directions.
std::vector<Film::Quorum> film_quorums(const Played& played, std::size_t first_broker);

// The periods of failing commands that need captions of their own. The captions of the partitions tell of elections and lost quorums.
std::vector<OutageStatement> failures_to_caption(const Played& played, const Cluster& cluster);

// Inserts captions that say how things are between the events of the film, so that no caption outlives its subject. It needs the film's
// events, in the order of time, and its quorums.
void add_state_captions(const Played& played, const Cluster& cluster, Film& film);

}  // namespace nines::scenarios
