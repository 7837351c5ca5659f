// The verdict on a design as gates, from which JUnit and annotations are made.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/gate.hpp"

namespace nines::analysis {

// What can fail a build.
enum class Enforced : std::uint8_t { expectations, verdict };

Verdict outcome_of(DesignVerdict::Kind kind);  // Each ✗ has failed.

// Remarks on what was left out. They fail nothing. `file` is their place if they have none.
std::vector<Gate> left_out_gates(const VerdictScope& scope, const std::string& file);

Gate unread_gate(const VerdictScope& scope, const std::string& file);  // It is undecided.

// The remarks, and a gate for each line of `expect:`. If the verdict is enforced, the worst gate has its outcome.
std::vector<Gate> verdict_gates(const DesignVerdict& verdict, std::span<const Expectation> expectations, Enforced enforced, const std::string& file);

}  // namespace nines::analysis
