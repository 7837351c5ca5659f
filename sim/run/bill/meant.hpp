// Distinguishes misspelt names of machines, disks and services from names that a price list does not contain.
#pragma once

#include <string>
#include <vector>

namespace nines::scenarios {

// Returns the known name that `word` probably misspells. Empty if `word` may be a correct name without a price: "m6i.xlrge" is misspelt, but
// "m6i.8xlarge" is a size that the list may lack.
std::string meant(const std::string& word, const std::vector<std::string>& known);

}  // namespace nines::scenarios
