// The words for the steps of procedures, in tables, answers and films.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// Each text may have fields such as {at} and {region}; said_of() has them all.
struct StepWords {
  world::Step::Of procedure{};
  world::Step::What what{};
  const char* row = "";           // In the table of steps.
  const char* summary = nullptr;  // Sums up a run of the procedure, unless a later step has a summary too. Empty: the run is not mentioned.
  const char* caption = nullptr;  // In a film, with its reason and its mark on the timeline.
  const char* why = "";
  const char* mark = "";
  bool is_last = false;  // People have nothing left to do.
};
const StepWords& words_of(const world::Step& step);

// The steps of one run of a procedure.
using ProcedureRun = std::span<const world::Step>;
std::vector<ProcedureRun> runs_of(const world::Record& record, std::size_t cluster);

// Fills in the fields of a text about one step of a run.
std::string said_of(const char* text, const world::Step& step, ProcedureRun run, const Played& played);

}  // namespace nines::scenarios
