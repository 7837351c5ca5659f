// The answer of a gate: its verdict in one sentence, and one table of what was judged.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

std::string verdict_count(const Gated& gated);  // "Failed: 2 of 11 checks." It has no text of the user.

// Replaces the answer of a comparison by that of the gate, and adds the tables of its checks for programs.
void put_verdict(const Gated& gated, const Side& base, const Side& head, analysis::Book& book);

// The parts of that answer.
const char* verdict_key(analysis::Verdict verdict);
std::string verdict_sentence(const Gated& gated);
std::vector<std::string> notes_of(const Gated& gated);
analysis::Table unjudged_sheet(const Gated& gated);

}  // namespace nines::scenarios
