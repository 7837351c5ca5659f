// The data of a page with less in them than page_data.hpp gives.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/commands/report/designs.hpp"
#include "sim/commands/report/findings.hpp"

namespace nines::scenarios {

// `quick` leaves out the latency curve, the throughput without each place, and the assumptions. They take up to half as long as the exact answer.
enum class PageDetail : std::uint8_t { quick, full };

std::string page_data(const std::vector<Findings>& answers, const Designs* designs, PageDetail detail);

}  // namespace nines::scenarios
