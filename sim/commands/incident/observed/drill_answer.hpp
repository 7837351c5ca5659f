// The answers of `nines incident --drill` and `--observed`.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/observed/agreement.hpp"

namespace nines::scenarios {

// The disturbed share of the requests from this time since the fault until the next point.
struct SharePoint {
  double from_s = 0, predicted = 0;
  std::optional<double> observed{};
};

struct DrillAnswer {
  analysis::Book book;  // Its first sheet has the curves.
  std::vector<SharePoint> curves{};
  ExpectedTime recovery{};
  Agreement agreement = Agreement::agrees;
};

DrillAnswer planned_drill(const Scenario& scenario, const Drill& drill, const DrillForecast& forecast,
                          const Sampling& sampling);
DrillAnswer observed_drill(const Source& source, const Drill& drill, const DrillForecast& forecast,
                           const Observation& seen);

std::string drill_page(const DrillAnswer& answer);  // HTML without scripts.

}  // namespace nines::scenarios
