// The output of `nines list` without a kind.
#pragma once

#include <string>
#include <vector>

namespace nines::scenarios {

using ListRows = std::vector<std::vector<std::string>>;  // The kind, the name and a description.

void put_starters_first(ListRows& rows);
std::string starter_list(const ListRows& rows, std::size_t columns);   // A few scenarios to start from.
std::string list_overview(const ListRows& rows, std::size_t columns);  // For --full: these, and the names of everything else.

}  // namespace nines::scenarios
