// The sentences and the table of an advice's claims.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// `needs` are those that the design was sized for.
std::string claim_said(const Claim& claim,
                       const Needs& needs);  // "the normal load exceeds 24,100 instances a day (...)"
std::string shortage_said(const Claim& limit,
                          const Needs& needs);  // "the secondary storage runs out of disk"
std::vector<std::string> limits_said(const std::vector<Claim>& claims, const Needs& needs);
analysis::AnswerLine reserves_line(const Advice& advice);

// Adds the claims that only repeat figures of the advice: the promise, recovery times and the bills of the options.
void add_stated_figures(Advice& advice);
analysis::Table claims_sheet(const Advice& advice);

}  // namespace nines::scenarios
