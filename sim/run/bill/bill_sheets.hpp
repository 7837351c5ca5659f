// A bill as tables.
#pragma once

#include <vector>

#include "analysis/report/book.hpp"
#include "models/cost/bill.hpp"

namespace nines::scenarios {

// The tables "categories", "items" and "sources": what each category costs, each item with its price, and where the prices come from.
std::vector<analysis::Table> bill_sheets(const cost::Bill& bill);

}  // namespace nines::scenarios
