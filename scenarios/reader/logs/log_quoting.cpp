#include "scenarios/reader/logs/log_quoting.hpp"

#include <cstddef>

#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {

std::string quoted_cell(std::string_view cell, CellQuoting quoting) {
  constexpr std::size_t longest_word = 16;
  const bool is_time = cell.find_first_not_of("0123456789 .,:/+-TZAPM") == std::string_view::npos;
  const bool is_word = cell.size() <= longest_word && cell.find_first_of("/:={<") == std::string_view::npos;
  return quoting == CellQuoting::all || is_time || is_word ? '\'' + std::string(cell) + '\'' : "'...'";
}

std::string without_url(std::string_view text, CellQuoting quoting) {
  const std::size_t url = quoting == CellQuoting::all ? std::string_view::npos : text.find("://");
  return url == std::string_view::npos ? std::string(text) : std::string(text.substr(0, url)) + "...";
}

std::string names_suggested(std::string_view name, const std::vector<std::string>& known, CellQuoting quoting) {
  if (quoting == CellQuoting::all) return did_you_mean(name, known);
  const std::string near = nearest(name, known);
  return near.empty() ? "" : "; did you mean " + quoted_cell(near, quoting) + '?';
}

}  // namespace nines::scenarios
