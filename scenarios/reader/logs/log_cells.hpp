// Finds the elements in a cell that names several, such as "n1, n2, n3".
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace nines::scenarios {

struct CellElements {
  enum class Reading : std::uint8_t { certain, guessed };
  std::vector<std::string> names;  // The whole cell if it names one element.
  Reading reading = Reading::certain;
};

// The parts of a text between any of the separators, without blanks around them. Empty parts are left out.
std::vector<std::string> cell_parts(std::string_view text, std::string_view separators);

// `cells` has all cells of the column. A cell is a list if its parts also stand alone in other cells, or if they are numbered alike. Other cells
// with a comma, a semicolon or a bar are a guess: they count as a list if no part has a blank.
CellElements elements_in_cell(const std::string& cell, const std::set<std::string>& cells);

// Whether a name such as "all" or "*" stands for every element.
bool means_all_elements(const std::string& element);

}  // namespace nines::scenarios
