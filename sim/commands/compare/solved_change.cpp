#include "sim/commands/compare/solved_change.hpp"

#include <algorithm>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

const SolvedChanges::Solution& SolvedChanges::solution(std::size_t side) {
  std::optional<Solution>& known = solutions_.at(side);
  if (known) return *known;
  Solution& solution = known.emplace();
  const Source* source = sides_.at(side)->source;
  if (source == nullptr) return solution;
  analysis::Reduced reduced = analysis::reduce(to_world(source->scenario()));
  for (const analysis::Omitted& omitted : reduced.omitted) {
    if (omitted.how != analysis::Omitted::How::needs_simulation) continue;
    if (omitted.what == analysis::Mechanism::script || omitted.what == analysis::Mechanism::trace)
      return solution;  // They are the faults themselves.
    solution.left_out.push_back(omitted.what);
  }
  Question question{.scenario = &source->scenario(), .world = std::move(reduced.solvable), .provenance = {}};
  question.provenance.seed = sides_.front()->seed;
  const Evaluation evaluation = Evaluator().evaluate(std::move(question), Request::Method::exact);
  if (evaluation.refusal().empty()) solution.metrics = evaluation.availability();
  return solution;
}

std::optional<Change> SolvedChanges::instead_of(const Change& simulated) {
  const std::string_view own = analysis::without_cluster(*simulated.head);
  if (own != analysis::named::downtime && own != analysis::named::requests_succeeded && !own.starts_with("capability.")) return std::nullopt;
  const auto solved = [&](std::size_t side, const analysis::Metric& metric) {
    const bool is_solved = sides_.at(side)->source == nullptr && metric.origin != analysis::Origin::simulated && metric.origin != analysis::Origin::unknown;
    return is_solved ? &metric : analysis::find(solution(side).metrics, metric.name);
  };
  const analysis::Metric *was = solved(0, *simulated.base), *is = solved(1, *simulated.head);
  if (was == nullptr || is == nullptr || !was->value || !is->value || solution(0).left_out != solution(1).left_out) return std::nullopt;
  const double by = *is->value - *was->value;
  if (by < simulated.by.low.value_or(by) || by > simulated.by.high.value_or(by)) return std::nullopt;
  std::string method = "solved";
  for (const analysis::Mechanism what : solution(1).left_out) method += std::string(", without ") + analysis::name_of(what);
  return Change{was, is, {by, by, by, method}, true};
}

}  // namespace nines::scenarios
