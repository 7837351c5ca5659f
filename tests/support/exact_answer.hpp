// The answer of `nines run --method exact` to a question that a test has built.
#pragma once

#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

inline Result<Answer> exact_answer(const Question& question) {
  const Evaluation evaluation = Evaluator().evaluate(question, Request::Method::exact);
  if (!evaluation.refusal().empty()) return fail(evaluation.refusal());
  return Answer{.report = evaluation.report(), .stop = evaluation.stop(), .broken = evaluation.broken(), .under_way = {}};
}

}  // namespace nines::scenarios
