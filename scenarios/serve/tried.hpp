// The four figures at the top of the page, their differences to the pinned design, and the chart of all designs that were tried.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "scenarios/report/designs.hpp"
#include "scenarios/serve/fields.hpp"

namespace nines::scenarios::serve {

// In the words and with the digits of `nines run`. Of several clusters, it is that of the worst one.
struct Tile {
  std::string label, figure, note;
};
std::vector<Tile> tiles_of(const analysis::Report& report);

// What the chart needs of one design: about a kilobyte.
struct Point {
  std::string scenario;       // Its name.
  std::vector<Choice> parts;  // The name of each field, and FieldValue::said.
  DesignRow row;              // Without `values`.
};
Point point_of(const Scenario& scenario, const analysis::Report& report, const std::vector<FieldValue>& values);

// One for each tile: "12 min a year less". `figure` is not used.
std::vector<analysis::AnswerLine> differences(const Point& pinned, const Point& shown);

// Each design is named by the fields in which it differs from the first one.
Designs tried_designs(const std::vector<Point>& points, std::size_t shown);

}  // namespace nines::scenarios::serve
