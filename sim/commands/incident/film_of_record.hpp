// The tables of a film from the record of a history. A world with in-sync replicas has no messages to record, so this film shows
// roles, logs and the changes of the in-sync sets.
#pragma once

#include <vector>

#include "sim/commands/incident/film.hpp"

namespace nines::scenarios {

// Sets the film's replicas, roles and entries. Returns the captions of all partitions, each with its number.
std::vector<Film::Event> fill_from_record(const Played& played, std::size_t first_broker, Film& film);

}  // namespace nines::scenarios
