// An advice as sentences that can be read aloud, and as tables.
#pragma once

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::analysis {
struct ClusterFigures;
}

namespace nines::scenarios {

analysis::Book book_of(const Advice& advice);

// The parts that the whole answer and the brief one share. The first two need a choice.
analysis::ClusterFigures figures_of_choice(const Advice& advice);
analysis::AnswerLine disaster_line(const Advice& advice);  // Its RTO and RPO, if they are required.
analysis::AnswerLine assumed_costs_line(const Advice& advice);
analysis::AnswerLine platforms_line(const Advice& advice);  // Why the other platforms have other prices.
analysis::AnswerLine backup_line(const Advice& advice);     // How often, for how long and where.
analysis::AnswerLine library_line(const Advice& advice);    // The same for the choice, or else which clients are assumed.
std::string with_options(const Reason& reason);             // Its words, and the options that give its design.
std::string advice_title(const Advice& advice);

}  // namespace nines::scenarios
