// The mark that sums up what a failure does. The table of failures and the board show the same marks.
#pragma once

#include <cstdint>
#include <string>

#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::analysis {

// From the best to the worst.
enum class FailureMark : std::uint8_t {
  good,     // The cluster recovers by itself within a minute, keeps all acknowledged data, and still sustains the load.
  limited,  // It recovers while the failure lasts, but more slowly, by a manual step, with some data lost, or with too little capacity.
  down,     // It stays down until the failure ends, or loses all data.
};

FailureMark mark_of(const LossOutcome& loss);
const char* symbol_of(FailureMark mark);

bool stays_overloaded(const LossOutcome& loss);  // The servers that are left never catch up with the load.

// Whether the cluster recovers by itself with all its data. After a manual step or a restore, it has only recovered.
bool survives(const LossOutcome& loss);

inline constexpr const char* marks_explained = "✓ recovers within a minute  ▲ slowly, by hand or partly  ✗ stays down";

}  // namespace nines::analysis
