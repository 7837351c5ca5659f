// The first screen of an advice: the board, and the verdict and cost of the choice.
#pragma once

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// `whole` is the answer of book_of(), with what to type next.
analysis::ShortAnswer brief_of(const Advice& advice, const analysis::ShortAnswer& whole);

}  // namespace nines::scenarios
