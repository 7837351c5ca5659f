// Decides which of several designs are worth their price. Unlike analysis/choose/frontier.hpp, which ranks by estimated values, it also checks
// whether the differences in downtime are statistically significant.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/choose/frontier.hpp"
#include "analysis/stats/paired.hpp"
#include "analysis/report/book.hpp"

namespace nines::scenarios {

struct Worth {
  std::size_t index = 0;                // The design's index in the list of choices.
  std::optional<std::size_t> beaten{};  // A design that is at least as cheap and as available, judged by the estimated values: see analysis::Ranked.
  // The next cheaper design that is certainly worth its price. Absent for the cheapest design and for a beaten one.
  std::optional<std::size_t> against{};
  bool beyond_doubt = true;  // The 95 % interval of the difference in downtime confirms the ranking.
  // Money for each avoided minute, if the ranking is certain. A limit that cannot be given is absent.
  std::optional<double> per_minute{}, low{}, high{};
};

// Returns how many minutes a year `to` is down less than `from`.
using Avoided = std::function<analysis::Difference(std::size_t from, std::size_t to)>;
// Returns one result for each choice, sorted by rising cost.
std::vector<Worth> worth(std::span<const analysis::Choice> choices, const Avoided& avoided);
// The same, but each result is passed to `to` at once. Sweeps use it: for a million choices, only their order is kept in memory.
void worth(std::span<const analysis::Choice> choices, const Avoided& avoided, const std::function<void(const Worth&)>& to);

// Texts for a table: the price ("27.1 USD"), and its limits ("20.4 to 40.0 USD" or "exact").
analysis::Cell price_cell(const Worth& one, const std::string& money);
std::string price_limits(const Worth& one, const std::string& money);

}  // namespace nines::scenarios
