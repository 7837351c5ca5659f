// The statement of `run` and of `incident` about a fault that stops some partitions and not others.
#pragma once

#include <cstddef>
#include <string>

#include "analysis/report/detail/product_facts.hpp"
#include "models/workload/capacity.hpp"

namespace nines::scenarios {

// "2 of 6 partitions stop, and new instances go to the others". `when` follows the verb: " for 3 min".
std::string stopped_words(std::size_t stopped, std::size_t all, const analysis::ProductWords& words, workload::Routing routing, const std::string& when = {});

}  // namespace nines::scenarios
