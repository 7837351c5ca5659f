#include "sim/run/figures/design_scorecard.hpp"

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios {

analysis::Scorecard design_scorecard(const analysis::Metrics& metrics, const analysis::DesignVerdict& verdict, const Scenario* scenario, const std::string& cluster) {
  if (scenario == nullptr) return analysis::scorecard_of({&metrics, verdict, nullptr, cluster});
  const analysis::Subject subject = subject_of(*scenario, to_world(*scenario), CostAnswer(*scenario));
  return analysis::scorecard_of({&metrics, verdict, &subject, cluster});
}

}  // namespace nines::scenarios
