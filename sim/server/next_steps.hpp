// The changes that the page offers as buttons.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "sim/commands/explain/improve.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/server/changes.hpp"

namespace nines::scenarios::serve {

struct NextStep {
  std::string what;                // "keep five copies of each partition"
  std::vector<std::string> gains;  // "saves 12 min a year"
  std::string price;               // "38 USD a month more". Empty if it is not known.
  std::string doubt;               // Empty unless other failure rates could reverse the gain.
  FieldChange change;
  std::vector<std::string> changes{};  // Everything that it changes: "Replicas: 2 → 3".
};
NextStep next_step_of(const Improvement& change, const Source& source);  // Without gains.

struct NextSteps {
  std::vector<NextStep> steps;  // A remedy for missed requirements comes first, then the order is that of `nines explain`.
  bool lacks_remedy = false;    // The verdict is a ✗, and no change that was tried removes it.
  analysis::ShortAnswer explanation;
};

// The changes and the short answer of `nines explain`. Each change is evaluated, so this takes several times as long as the design.
// A design that cannot work or is not supported gets only its repair.
Result<NextSteps> next_steps_of(const Source& source, const Request& request);

// Brokers that cost money and hold no replica.
struct IdleBrokers {
  std::string note;
  std::optional<int> partitions{};  // With so many, every broker has a replica.
};
std::optional<IdleBrokers> idle_brokers_of(const Source& source, const world::Options& world);  // Only of a scenario with one cluster.

}  // namespace nines::scenarios::serve
