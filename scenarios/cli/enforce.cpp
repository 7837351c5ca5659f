#include "scenarios/cli/enforce.hpp"

#include <string>

#include <fmt/format.h>

#include "scenarios/cli/commands.hpp"
#include "scenarios/cli/log.hpp"

namespace nines::scenarios {

analysis::Enforced enforced_by(const Arguments& arguments) {
  return arguments.enforce ? analysis::Enforced::verdict : analysis::Enforced::expectations;
}

Exit exit_for(analysis::Verdict outcome) {
  switch (outcome) {
    case analysis::Verdict::failed: return Exit::expectation_failed;
    case analysis::Verdict::undecided: return Exit::expectation_undecided;
    case analysis::Verdict::passed: break;
  }
  return Exit::fine;
}

Exit enforced_exit(Exit usual, const analysis::DesignVerdict& verdict) {
  if (usual != Exit::fine && usual != Exit::expectation_undecided) return usual;
  return exit_for(analysis::outcome_of(verdict.kind));
}

Exit suggest_enforce(const Arguments& arguments, Exit actual, Exit enforced) {
  if (actual == enforced) return Exit::fine;
  const std::string line = fmt::format("Exit code {}. With --enforce, nines would exit with code {}.\n", static_cast<int>(actual), static_cast<int>(enforced));
  if (arguments.format.value_or(Format::table) == Format::table) return print(line);
  if (!arguments.quiet) log_plain(line);
  return Exit::fine;
}

}  // namespace nines::scenarios
