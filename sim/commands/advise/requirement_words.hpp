// The requirements in the user's own units, and the parts of an installation in words.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/installation.hpp"

namespace nines::scenarios {

std::string load_said(const Needs& needs);  // "20,000 instances a day", "100 tasks/s"
// Lines on the load, the process, the history and the place, as far as the user has said more than a rate.
std::vector<Reason> business_lines(const Needs& needs);

const char* storage_called(const Store& store);                // "Elasticsearch"
std::string programs_place(const Installation& installation);  // "3 x m6g.large", "the brokers' machines"
// Lines on the brokers, the storage and the other programs of a design that has an installation.
std::vector<Reason> installation_lines(const Candidate& whole, const Needs& needs);
analysis::Table installation_sheet(const Candidate& whole, const Needs& needs);  // The same for programs.

// "brokers 420, secondary storage 310, traffic 90"; empty without prices.
std::string bill_parts(const Candidate& whole);
// The main items: "66 EUR more for the control plane and 12 EUR less for disks". Empty if the bills are alike.
std::string price_difference_said(const Candidate& from, const Candidate& to, const std::string& currency);
// A sentence for each assumption that causes more than a tenth of the bill. May be empty.
std::string assumed_costs_said(const Candidate& whole, const Needs& needs);
// What even the bill of a whole installation leaves out: "licence", "people".
std::vector<std::string> left_off_the_bill(const Candidate& whole, const Needs& needs);

int machines_of(const Candidate& design);  // Those of all pools and of the standby.

}  // namespace nines::scenarios
