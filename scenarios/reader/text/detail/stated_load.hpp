// Loads and counts as people write them. Scenarios, requirements and options share this syntax.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nines::scenarios {

// A load in the user's units: so many instances or tasks in a second, a day or a year.
struct StatedLoad {
  double count = 0;
  std::string unit = "s";  // As a scenario writes it: "day".
  double unit_s = 1;
  bool counts_tasks = false;
  bool counts_bytes = false;  // Only options and peaks have such loads.

  std::string text() const;  // As it is read: "20000/day", "100 tasks/s", "1000B/s".
};
std::optional<double> read_count(std::string_view text);     // "150000", "150,000", "150k" or "1.5M"
std::optional<StatedLoad> read_load(std::string_view text);  // "200/s", "20k/day", "5M a year" or "100 tasks/s"

}  // namespace nines::scenarios
