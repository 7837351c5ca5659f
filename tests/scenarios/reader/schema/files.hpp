// Helpers for tests of the reader: the catalogues of the source tree, and a small scenario that a test can extend or change.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

std::filesystem::path source_tree();
std::string text_of(const std::filesystem::path& file);
const Catalogs& catalogs();  // The catalogues in scenarios/catalog. Aborts the test program if they are invalid.

// The smallest useful scenario: three brokers of zeebe-8.9 in three zones. `more` is appended to its text.
std::string three_zones(const std::string& more = "");

// One line for each error: "4:12: what is wrong".
std::string lines(const Errors& errors);

}  // namespace nines::scenarios
