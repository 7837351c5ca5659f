#include "sim/run/figures/stopped_words.hpp"

#include "analysis/stats/text.hpp"

namespace nines::scenarios {

std::string stopped_words(std::size_t stopped, std::size_t all, const analysis::ProductWords& words, workload::Routing routing, const std::string& when) {
  const std::string which = all == 1 ? "the " + words.partition : (stopped == all ? "all " : analysis::grouped(stopped) + " of ") + words.partitions(all);
  const bool moves_on = stopped < all && routing == workload::Routing::free;
  return which + (stopped == 1 ? " stops" : " stop") + when + (moves_on ? ", and new instances go to the others" : "");
}

}  // namespace nines::scenarios
