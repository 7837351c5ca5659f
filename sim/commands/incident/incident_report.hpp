// The report of an incident, for people and for programs.
#pragma once

#include <string>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

enum class Readers : std::uint8_t { people, programs };  // Programs get the whole timeline.

analysis::Book book_of(const Played& played, const Scenario& scenario, Readers readers);

// The timeline as CSV, with one line for each interval. The column names contain the units.
std::string csv_of(const Played& played);

}  // namespace nines::scenarios
