// The four figures at the top of the page, in the words and with the digits of `nines run`.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/report.hpp"

namespace nines::scenarios::serve {

inline constexpr const char* unknown_figure = "unknown";

struct Tile {
  std::string label, figure, note;
};

// Availability, quorum loss, throughput and cost. Of several clusters, each is that of the worst one.
std::vector<Tile> tiles_of(const analysis::Report& report);

}  // namespace nines::scenarios::serve
