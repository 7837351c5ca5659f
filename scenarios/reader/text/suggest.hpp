// The end of an error message about an unknown word: "; did you mean 'run'?", all known words, or the nearest three of a long list.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nines::scenarios {

std::string suggest(std::string_view word, const std::vector<std::string>& known);

// Damerau-Levenshtein distance (optimal string alignment): the number of letters that are added, missing, replaced or swapped.
std::size_t edit_distance(std::string_view a, std::string_view b);

}  // namespace nines::scenarios
