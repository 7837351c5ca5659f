// Evaluates the designs of a comparison, and applies the gates if there are two.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/commands/compare/gate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

struct Contender {
  std::optional<Source> source;  // Absent for a result file without a scenario.
  bool is_stored = false;        // `side` holds the figures of a result file, so nothing is evaluated.
  Side side;
  analysis::Provenance provenance{};
  std::optional<Inputs> outlined{};  // Set instead of `source` if the model cannot express its files. See Basis::limits.

  const Inputs& inputs() const { return source ? source->inputs() : outlined.value(); }  // It needs one of the two.
};

struct Contest {
  Gated gated;
  Outcome outcome;  // After an interruption or a broken invariant, the sides are incomplete.
};

// `one` only compares, and `until_decided` applies the gate, first to a small sample.
// With a deadline, two simulated designs are repeated with twice the replications until every gate is decided or the time is up.
// Testing the same gate several times raises the chance of a false alarm, so from the second time on the limits are wider.
enum class Rounds : std::uint8_t { one, until_decided };

// Fills the sides of the contenders. Fails if the requested method refuses one of them.
Result<Contest> hold_contest(std::vector<Contender>& all, const Request& request, GateRules rules = {}, Rounds rounds = Rounds::one);

// The gate without any evaluation. Nothing if the two contenders differ in what the model reads, or if the rules ask for a figure.
// Under a policy, they may differ by a longer retention of Kafka that fits the disks.
std::optional<Gated> gate_of_same_model(std::vector<Contender>& both, const GateRules& rules);

// The method of a policy whose user names none: the solver, if it can answer every design and every line of their `expect:`.
Request::Method quickest_method(const std::vector<Contender>& all);

}  // namespace nines::scenarios
