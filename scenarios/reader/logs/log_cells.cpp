#include "scenarios/reader/logs/log_cells.hpp"

#include <algorithm>

#include "scenarios/reader/logs/incidents.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// "broker-" for "broker-12" and for "broker-a". Empty for a name without letters, such as the 3 in "3/12", and for one without a number.
std::string numbered_stem(const std::string& name) {
  std::string stem = name;
  std::erase_if(stem, is_digit);
  if (stem == name && name.size() > 2 && name[name.size() - 2] == '-') stem.pop_back();
  const bool has_letter = std::any_of(stem.begin(), stem.end(), [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); });
  return has_letter && stem != name ? stem : "";
}

bool are_elements(const std::vector<std::string>& parts, const std::set<std::string>& cells) {
  if (parts.size() < 2) return false;
  const std::string stem = numbered_stem(parts.front());
  const auto is_alike = [&](const std::string& part) { return !stem.empty() && numbered_stem(part) == stem; };
  const auto stands_alone = [&](const std::string& part) { return cells.contains(part); };
  return std::all_of(parts.begin(), parts.end(), is_alike) || std::all_of(parts.begin(), parts.end(), stands_alone);
}

}  // namespace

std::vector<std::string> cell_parts(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find_first_of(separators));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    if (const std::size_t first = part.find_first_not_of(' '); first != std::string_view::npos)
      parts.emplace_back(part.substr(first, part.find_last_not_of(' ') + 1 - first));
  }
  return parts;
}

CellElements elements_in_cell(const std::string& cell, const std::set<std::string>& cells) {
  const std::vector<std::string> listed = cell_parts(cell, ",;|\n");
  if (are_elements(listed, cells)) return {listed};
  for (const char* separators : {",;|\n +&", ",;|\n +&/"}) {
    std::vector<std::string> words = cell_parts(cell, separators);
    std::erase(words, "and");
    if (are_elements(words, cells)) return {words};
  }
  if (listed.size() < 2) return {{cell}};
  const bool has_blanks = std::any_of(listed.begin(), listed.end(), [](const std::string& part) { return part.find(' ') != std::string::npos; });
  return {has_blanks ? std::vector{cell} : listed, CellElements::Reading::guessed};
}

bool means_all_elements(const std::string& element) {
  const std::string name = hyphenated(element);
  return element == "*" || name == "all" || name == "alle" || name == "all-nodes" || name == "all-brokers" || name == "all-hosts";
}

}  // namespace nines::scenarios
