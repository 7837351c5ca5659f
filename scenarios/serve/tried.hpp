// The designs that somebody has tried on the page of `nines serve`: their differences, and their chart.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/report/short_answer.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// A field of a design, as it appears in the design's name: {"brokers", "5 brokers"}.
struct NamePart {
  std::string field, words;
};

// What the chart needs of one design, as a text of about a kilobyte. The page stores it and sends it back.
std::string tried_point(const Scenario& scenario, const analysis::Report& report, const std::vector<NamePart>& parts);

struct TriedComparison {
  // Of the shown design to the pinned one, in downtime, quorum losses, throughput and cost. Its lines have words such as "310 USD more", and marks.
  analysis::ShortAnswer differences;
  std::string designs;  // See designs_json(). Each design is named by the fields in which it differs from the first one.
};

// Absent if a text is not a point, or an index is not that of a point.
std::optional<TriedComparison> compare_tried(const std::vector<std::string>& points, std::size_t shown, std::size_t pinned);

}  // namespace nines::scenarios
