#include "sim/run/exact_point.hpp"

#include <stdexcept>
#include <utility>

#include "sim/run/evaluation.hpp"
#include "sim/run/shared_work.hpp"

namespace nines::scenarios {

struct ExactPoints::Memory {
  Evaluator evaluator;
  std::uint64_t seed = 0;
  int jobs = 1;
};

ExactPoints::ExactPoints(const world::Options& base, std::uint64_t seed, std::size_t memory_bytes, int jobs)
    : memory_(new Memory{Evaluator(base, seed, memory_bytes), seed, jobs}) {}

ExactPoints::~ExactPoints() = default;

Result<analysis::Report> ExactPoints::operator()(const Scenario& scenario, const world::Options& world) const {
  Question question{.scenario = &scenario, .world = world, .provenance = {}, .jobs = memory_->jobs};
  question.provenance.scenario = scenario.metadata.name;
  question.provenance.question = scenario.metadata.question;
  question.provenance.seed = memory_->seed;
  const Evaluation evaluation = memory_->evaluator.evaluate(std::move(question), Request::Method::exact, Request::Effort::ranking);
  if (!evaluation.refusal().empty()) return fail(evaluation.refusal());
  const analysis::Report& report = evaluation.report();
  if (!evaluation.broken().empty()) throw std::logic_error(evaluation.broken().front().what);
  return report;
}

ExactPoints::Counts ExactPoints::counts() const { return memory_->evaluator.shared().counts(); }

}  // namespace nines::scenarios
