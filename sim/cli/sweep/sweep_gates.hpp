// What decides whether a sweep passes. Its exit code, JUnit and annotations all come from these gates.
#pragma once

#include <vector>

#include "analysis/report/verdict_gates.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/result.hpp"

namespace nines::scenarios {

class SweepGates {
 public:
  // `setup` and `result` must outlive the object.
  SweepGates(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result);

  analysis::Verdict outcome() const;
  std::vector<analysis::Gate> annotations() const;
  std::vector<analysis::Gate> test_cases() const;  // If one design is enough, each design is a test too.

 private:
  bool asks_for_fit() const;
  bool counts_obstacles() const;
  bool counts_unread() const;
  analysis::Verdict outcome_of_designs() const;

  const SweepSetup* setup_;
  const SweepResult* result_;
  Pass pass_;
  analysis::Enforced enforced_;
};

}  // namespace nines::scenarios
