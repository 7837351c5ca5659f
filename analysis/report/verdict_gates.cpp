#include "analysis/report/verdict_gates.hpp"

#include <utility>

#include "analysis/report/verdict_scope.hpp"

namespace nines::analysis {
namespace {

Gate gate_of_line(const Expectation& line) { return {.text = line.text, .verdict = line.verdict, .because = line.because, .place = line.place}; }

Gate gate_of_obstacles(const DesignVerdict& verdict, const std::string& file) {
  Gate gate{.text = "the design works and is supported", .verdict = Verdict::passed, .place = {file}};
  for (const Alarm& obstacle : verdict.obstacles) {
    gate.verdict = Verdict::failed;
    gate.summary = verdict_text(verdict);
    gate.because += (gate.because.empty() ? "" : " ") + obstacle.text;
  }
  if (verdict.obstacles.empty()) gate.because = "No obstacle was found.";
  gate.details = verdict.scope.decided_by;
  for (const std::string& input : verdict.scope.assumed) gate.details.push_back("Assumed: " + input);
  return gate;
}

}  // namespace

Verdict outcome_of(DesignVerdict::Kind kind) {
  if (kind == DesignVerdict::Kind::met) return Verdict::passed;
  return kind == DesignVerdict::Kind::undecided ? Verdict::undecided : Verdict::failed;
}

std::vector<Gate> left_out_gates(const VerdictScope& scope, const std::string& file) {
  if (scope.left_out.empty()) return {};
  Gate gate{.text = "left out", .place = scope.left_out.front().place, .counts = false, .kind = Gate::Kind::remark};
  if (gate.place.file.empty()) gate.place = {file};
  for (const std::string& sentence : left_out_said(scope.left_out)) gate.because += (gate.because.empty() ? "" : " ") + sentence;
  return {std::move(gate)};
}

Gate unread_gate(const VerdictScope& scope, const std::string& file) {
  Gate gate{.text = "the unread settings change nothing", .place = {file}};
  for (const Gate& remark : left_out_gates(scope, file)) {
    gate.because = remark.because + ' ';
    gate.place = remark.place;
  }
  gate.because += unread_advice;
  return gate;
}

std::vector<Gate> verdict_gates(const DesignVerdict& verdict, std::span<const Expectation> expectations, Enforced enforced, const std::string& file) {
  std::vector<Gate> gates = left_out_gates(verdict.scope, file);
  for (const Expectation& line : expectations) gates.push_back(gate_of_line(line));
  if (enforced == Enforced::expectations) return gates;
  if (verdict.service_level) gates.emplace_back(gate_of_line(*verdict.service_level)).place = {file};
  if (verdict.depends_on_unread()) gates.push_back(unread_gate(verdict.scope, file));
  gates.push_back(gate_of_obstacles(verdict, file));
  return gates;
}

}  // namespace nines::analysis
