// The board of an advice: its choice, and the alternatives that a reader asks about first.
#pragma once

#include <memory>
#include <string>

#include "analysis/report/board/board.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// Null if the advice has no alternative with other figures.
std::shared_ptr<const analysis::board::Board> advice_board(const Advice& advice);

std::string reason_for_choice(const Advice& advice);  // Sentences. Empty if it does not fit or has no price.

// "Recommended", unless the choice misses a requirement or does not survive a zone. `board` may be null.
std::string standing_of_choice(const Advice& advice, const analysis::board::Board* board);

// How to get the safer design that the headline names. Empty if it names none. `board` may be null.
std::string safer_design_said(const Advice& advice, const analysis::board::Board* board);

}  // namespace nines::scenarios
