#include "scenarios/reader/text/release.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <system_error>

namespace nines::scenarios {

std::vector<int> numbers_of_release(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  std::vector<int> numbers;
  while (numbers.size() < 3) {
    int number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || number < 0) break;
    numbers.push_back(number);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (!text.starts_with('.')) break;
    text.remove_prefix(1);
  }
  return numbers;
}

std::string_view pre_release_of(std::string_view text) {
  static constexpr std::string_view marks[] = {"-alpha", "-beta", "-rc", "-SNAPSHOT"};
  text.remove_prefix(std::min(text.find('-'), text.size()));
  std::size_t end = 0;
  for (const std::string_view mark : marks)
    if (text.substr(end).starts_with(mark)) end = std::min(text.find_first_not_of(".0123456789", end + mark.size()), text.size());
  return text.substr(0, end);
}

}  // namespace nines::scenarios
