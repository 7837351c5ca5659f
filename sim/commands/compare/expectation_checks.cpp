// The gate's checks of HEAD's `expect:`.
#include <algorithm>

#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/compare/worsening.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

using analysis::Verdict;

std::vector<analysis::Expectation> verdicts_of_side(const Side& side) {
  return side.scenario != nullptr ? judge(side.scenario->expect, side.metrics) : side.stored_verdicts;
}

// Spaces do not make another line.
bool is_same_line(std::string one, std::string other) {
  std::erase(one, ' ');
  std::erase(other, ' ');
  return one == other;
}

const analysis::Expectation* find_line(const std::vector<analysis::Expectation>& lines, const std::string& text) {
  const auto found = std::find_if(lines.begin(), lines.end(), [&](const analysis::Expectation& line) { return is_same_line(line.text, text); });
  return found == lines.end() ? nullptr : &*found;
}

// The line with this text, from a side that has a scenario. It has no metric if there is none.
Expectation written_line(const std::string& text, const Side& base, const Side& head) {
  for (const Side* side : {&head, &base})
    if (side->scenario != nullptr)
      for (const Expectation& line : side->scenario->expect)
        if (is_same_line(line.text, text)) return line;
  return {};
}

bool gets_clearly_worse(const std::string& metric, const Side& base, const Side& head, const GateRules& rules) {
  const std::vector<Pair> pairs = pairs_of(base, head, metric);
  return std::any_of(pairs.begin(), pairs.end(), [&](const Pair& pair) {
    if (pair.base == nullptr || pair.head == nullptr || pair.base->unit != pair.head->unit) return false;
    const double allowed = std::max(default_allowance(rules, *pair.base).amount, allowance_of(rules, *pair.head, *pair.base, base).amount);
    return worsening(by_values(change_of(base, head, *pair.base, *pair.head), rules), rules.further).exceeds(allowed);
  });
}

const char* verdict_cell(const analysis::Expectation* line) {
  if (line == nullptr) return "-";
  return line->verdict == Verdict::passed ? "met" : line->verdict == Verdict::failed ? "missed" : "uncertain";
}

Check expectation_check(const analysis::Expectation* was, const analysis::Expectation& is, const Side& base, const Side& head, const GateRules& rules) {
  const Expectation line = written_line(is.text, base, head);
  Check check{.gate = {.text = is.text, .verdict = is.verdict, .because = is.because, .place = is.place, .row = {is.text, verdict_cell(was), verdict_cell(&is)}},
              .finding = Check::Finding::same,
              .metric = line.metric,
              .cluster = line.cluster};
  check.group = group_of(check.name());
  if (is.verdict == Verdict::passed) return check;
  const bool is_old = was != nullptr && was->verdict != Verdict::passed && !gets_clearly_worse(check.metric, base, head, rules);
  const bool is_unchanged = is_old || (was != nullptr && is_one_design(base, head, check.name()));
  if (is.verdict == Verdict::undecided) {
    const bool needs_more_years = !is_unchanged && part_of(check.name()) != Part::bill && !pairs_of(head, head, check.metric).empty();
    check.finding = needs_more_years ? Check::Finding::uncertain : Check::Finding::incomparable;
    check.gate.counts = rules.strict && !is_unchanged;
  } else if (is_unchanged) {
    check.gate.verdict = Verdict::undecided;
    check.gate.counts = false;
    check.gate.because = "it is not met, but this change is not the cause: " + is.because;
    check.gate.row.remark = "as before";
  } else {
    check.finding = Check::Finding::worse;
    check.gate.summary = "the expectation '" + is.text + "' is missed";
  }
  return check;
}

}  // namespace

Checks expectation_checks(const Side& base, const Side& head, const GateRules& rules) {
  const std::vector<analysis::Expectation> before = verdicts_of_side(base);
  Checks checks;
  for (const analysis::Expectation& line : verdicts_of_side(head))
    checks.push_back(expectation_check(find_line(before, line.text), line, base, head, rules));
  return checks;
}

std::vector<std::string> dropped_expectations(const Side& base, const Side& head) {
  const std::vector<analysis::Expectation> after = verdicts_of_side(head);
  std::vector<std::string> dropped;
  for (const analysis::Expectation& line : verdicts_of_side(base))
    if (find_line(after, line.text) == nullptr) dropped.push_back(line.text);
  return dropped;
}

}  // namespace nines::scenarios
