#include "sim/cli/enforce.hpp"

namespace nines::scenarios {

analysis::Enforced enforced_by(const Arguments& arguments) {
  return arguments.no_enforce ? analysis::Enforced::expectations : analysis::Enforced::verdict;
}

Exit exit_for(analysis::Verdict outcome) {
  switch (outcome) {
    case analysis::Verdict::failed: return Exit::expectation_failed;
    case analysis::Verdict::undecided: return Exit::expectation_undecided;
    case analysis::Verdict::passed: break;
  }
  return Exit::fine;
}

Exit enforced_exit(Exit usual, analysis::DesignVerdict::Kind verdict, analysis::Enforced enforced) {
  const bool is_open = usual == Exit::fine || usual == Exit::expectation_undecided;
  return is_open && enforced == analysis::Enforced::verdict ? graver(usual, exit_for(analysis::outcome_of(verdict))) : usual;
}

Exit graver(Exit one, Exit other) {
  using enum Exit;
  for (const Exit exit : {internal_error, interrupted, input_or_output, scenario_invalid, expectation_failed, expectation_undecided})
    if (one == exit || other == exit) return exit;
  return fine;
}

}  // namespace nines::scenarios
