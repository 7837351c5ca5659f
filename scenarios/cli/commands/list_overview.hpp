// What `nines list` shows first: a few scenarios to start from, and only the names of everything else.
#pragma once

#include <string>
#include <vector>

namespace nines::scenarios {

using ListRows = std::vector<std::vector<std::string>>;  // The kind, the name and a description.

void put_starters_first(ListRows& rows);
std::string list_overview(const ListRows& rows, std::size_t columns);

}  // namespace nines::scenarios
