#include "sim/cli/sweep/sweep_gates.hpp"

#include <string>
#include <utility>

#include "analysis/stats/text.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/summary.hpp"
#include "sim/commands/sweep/standings.hpp"

namespace nines::scenarios {
namespace {

using analysis::Enforced;
using analysis::Gate;
using analysis::Verdict;

constexpr std::size_t most_details = 20;  // The most points that a gate lists.

// The place of an expectation: in the sweep or in the scenario.
Place place_of(const SweepSetup& setup, const std::string& text) {
  for (const WrittenText& line : setup.loaded.source.sweep.expect)
    if (line.text == text) return line.place;
  for (const Expectation& line : setup.loaded.scenario.expect)
    if (line.text == text) return line.place;
  return {};
}

// One gate for each expectation. It passes if the expectation holds at all points.
std::vector<Gate> gates_for_all(const SweepSetup& setup, const Overview& overview) {
  std::vector<Gate> gates;
  for (const Overview::Line& line : overview.lines()) {
    Gate gate{.text = line.text, .verdict = line.failed > 0 ? Verdict::failed : line.undecided > 0 ? Verdict::undecided : Verdict::passed};
    const std::uint64_t all = line.passed + line.failed + line.undecided;
    gate.because = line.failed > 0      ? "fails for " + analysis::grouped(line.failed) + " of " + analysis::counted(all, "designs")
                   : line.undecided > 0 ? "is undecided for " + analysis::grouped(line.undecided) + " of " + analysis::counted(all, "designs")
                                        : "passes for " + analysis::counted(all, "designs");
    if (line.failed > 0 && line.undecided > 0) gate.because += ", and is undecided for " + analysis::grouped(line.undecided);
    for (const Overview::Missed& missed : line.missed) {
      if (gate.details.size() == most_details) {
        gate.details.push_back("and for further designs");
        break;
      }
      if (line.failed > 0 && missed.line.verdict != Verdict::failed) continue;
      gate.details.push_back(setup.points->space().label(missed.point) + ": " + missed.line.because);
    }
    gate.place = place_of(setup, line.text);
    gates.push_back(std::move(gate));
  }
  return gates;
}

// It passes if some design works and meets every expectation.
Gate gate_for_any(const SweepSetup& setup, const Overview& overview) {
  const bool has_lines = !overview.lines().empty();
  Gate gate{.text = has_lines ? "some design meets every expectation" : "some design works and is supported", .verdict = overview.verdict_of_fit()};
  gate.place = has_lines ? place_of(setup, overview.lines().front().text) : Place{setup.loaded.source.file};
  const std::optional<Overview::Pick>& pick = overview.pick();
  const bool has_passed = gate.verdict == Verdict::passed;
  if (!pick) {
    gate.because = has_passed                        ? "at least one does"
                   : gate.verdict == Verdict::failed ? "each design is ruled out"
                                                     : "figures are missing, or a setting was not read";
    return gate;
  }
  gate.because = (has_passed ? "met by " : "the closest is ") + setup.points->space().label(pick->point);
  for (const analysis::Alarm& obstacle : analysis::verdict_of({}, pick->alarms).obstacles) gate.details.push_back(obstacle.text);
  for (const analysis::Expectation& missed : pick->missed) gate.details.push_back(missed.text + ": " + missed.because);
  if (!pick->missed.empty()) gate.place = place_of(setup, pick->missed.front().text);
  return gate;
}

Gate gate_for_obstacles(const SweepSetup& setup, const SweepResult& result) {
  const Overview& overview = result.overview();
  Gate gate{.text = "every design works and is supported", .verdict = overview.verdict_of_obstacles(), .place = {setup.loaded.source.file}};
  const std::string all = analysis::counted(overview.points(), "designs");
  gate.because = gate.verdict == Verdict::passed ? "passes for " + all : "figures are missing, or a setting was not read";
  if (gate.verdict != Verdict::failed) return gate;
  std::uint64_t failed = 0;
  result.rows()([&](const Row& row) {
    const analysis::DesignVerdict verdict = analysis::verdict_of({}, row.alarms);
    if (!verdict.is_ruled_out() || ++failed > most_details) return;
    gate.details.push_back(setup.points->space().label(row.point) + ": " + analysis::verdict_said(verdict));
  });
  gate.because = "fails for " + analysis::grouped(failed) + " of " + all;
  return gate;
}

}  // namespace

// With --vary alone, the user asks which design is enough, so it is no failure that some are not.
SweepGates::SweepGates(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result)
    : setup_(&setup), result_(&result), pass_(arguments.sweep.pass.value_or(setup.loaded.is_ad_hoc ? Pass::any : Pass::all)), enforced_(enforced_by(arguments)) {}

bool SweepGates::asks_for_fit() const { return pass_ == Pass::any && (enforced_ == Enforced::verdict || !result_->overview().lines().empty()); }

// With --no-enforce, obstacles fail only a sweep with expectations in which they leave no design.
bool SweepGates::counts_obstacles() const {
  if (pass_ == Pass::any) return false;
  if (enforced_ == Enforced::verdict) return true;
  const Overview& overview = result_->overview();
  return overview.verdict_of_any() == Verdict::failed && overview.verdict_of_obstacles() == Verdict::failed;
}

Verdict SweepGates::outcome_of_designs() const {
  const Overview& overview = result_->overview();
  if (pass_ == Pass::any) return asks_for_fit() ? overview.verdict_of_fit() : overview.verdict_of_any();
  const Verdict of_obstacles = counts_obstacles() ? overview.verdict_of_obstacles() : Verdict::passed;
  return overview.verdict() == Verdict::failed || of_obstacles == Verdict::passed ? overview.verdict() : of_obstacles;
}

bool SweepGates::counts_unread() const { return enforced_ == Enforced::verdict && result_->overview().depends_on_unread(); }

Verdict SweepGates::outcome() const {
  const Verdict of_designs = outcome_of_designs();
  return of_designs == Verdict::passed && counts_unread() ? Verdict::undecided : of_designs;
}

std::vector<Gate> SweepGates::annotations() const {
  const Overview& overview = result_->overview();
  std::vector<Gate> gates = left_out_gates(overview.scope(), setup_->loaded.source.file);
  if (asks_for_fit()) gates.push_back(gate_for_any(*setup_, overview));
  if (pass_ == Pass::all)
    for (Gate& gate : gates_for_all(*setup_, overview)) gates.push_back(std::move(gate));
  if (counts_obstacles()) gates.push_back(gate_for_obstacles(*setup_, *result_));
  if (counts_unread()) gates.push_back(unread_gate(overview.scope(), setup_->loaded.source.file));
  return with_workspace_paths(std::move(gates));
}

// A design that does not fit is skipped, because it does not fail the sweep.
std::vector<Gate> SweepGates::test_cases() const {
  std::vector<Gate> tests = annotations();
  if (pass_ != Pass::any) return tests;
  constexpr std::uint64_t most_tests = 1000;
  std::uint64_t designs = 0;
  PointVerdicts verdicts(setup_->points->space());
  result_->rows()([&](const Row& row) {
    if (++designs > most_tests) return;
    const analysis::DesignVerdict verdict = verdicts.of(row);
    const bool is_met = verdict.is_met() && !row.expectations.empty();
    tests.push_back({.text = setup_->points->space().label(row.point),
                     .verdict = is_met ? Verdict::passed : Verdict::undecided,
                     .because = analysis::verdict_said(verdict),
                     .counts = is_met});
  });
  if (designs > most_tests)
    tests.push_back({.text = analysis::counted(designs - most_tests, "further designs"), .because = "To see all designs, write a .csv file with -o.", .counts = false});
  return tests;
}

}  // namespace nines::scenarios
