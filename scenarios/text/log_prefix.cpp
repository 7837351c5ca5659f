#include "scenarios/text/log_prefix.hpp"

#include <algorithm>

#include "sim/base/characters.hpp"

namespace nines::scenarios {
namespace {

// In `shape`, a 9 stands for any digit.
bool begins_like(std::string_view line, std::string_view shape) {
  const auto fits = [](char c, char wanted) { return wanted == '9' ? is_digit(c) : c == wanted; };
  return std::ranges::equal(line.substr(0, shape.size()), shape, fits);
}

bool begins_with_prefix(std::string_view line) {
  if (line.starts_with('[')) line.remove_prefix(1);
  if (begins_like(line, "9999-99-99") || begins_like(line, "99:99:99")) return true;
  const std::size_t gap = line.find_first_of(" :=|"), bar = line.find_first_not_of(' ', gap);
  return gap > 0 && bar != std::string_view::npos && bar > gap && line[bar] == '|';
}

}  // namespace

bool has_log_prefix(std::string_view text) {
  bool has_line = false;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (line.empty()) continue;
    if (!begins_with_prefix(line)) return false;
    has_line = true;
  }
  return has_line;
}

}  // namespace nines::scenarios
