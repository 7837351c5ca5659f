// Two designs under the same fault, side by side.
//
// The fault is the same if its kind, its start and its duration are. It hits the leader's place in each design, or a place that both
// designs call by the same name.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

struct PairedDesign {
  std::string name;
  Scenario scenario;
  Played played;             // Both designs are played for the same time.
  bool hits_leader = false;  // The script names the leader or its place, not a fixed place.
};
using DesignPair = std::array<PairedDesign, 2>;

bool names_the_leader(const Incident& incident);

// Whether two incidents, which belong to different scenarios, have the same script.
bool have_same_faults(const Incident& one, const Incident& other);

// The figures of both in one table. Programs get them as the sheet "designs".
analysis::Book pair_book(const DesignPair& pair);

std::string pair_film(const DesignPair& pair);  // One page that plays both on one clock.

}  // namespace nines::scenarios
