#include "scenarios/reader/logs/log_days.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace nines::scenarios {

std::optional<int> separate_outages_of_a_day(std::vector<IncidentRecord>& records) {
  if (std::ranges::none_of(records, &IncidentRecord::lacks_time_of_day)) return std::nullopt;
  std::vector<IncidentRecord*> by_day;
  by_day.reserve(records.size());
  for (IncidentRecord& record : records) by_day.push_back(&record);
  // Within a day, the records with a time come first, because they cannot move.
  std::ranges::stable_sort(by_day, {}, [](const IncidentRecord* record) {
    return std::pair(std::chrono::floor<std::chrono::days>(record->start), record->lacks_time_of_day);
  });
  std::map<std::string_view, Duration> last_ends;
  std::optional<int> first_line;
  for (IncidentRecord* record : by_day) {
    const Duration length = record->end - record->start;
    if (length <= Duration{0}) continue;
    const auto [last, is_first] = last_ends.try_emplace(record->element, record->end);
    const bool has_room = last->second < Duration::max() - length - time_between_outages_of_a_day;
    if (!is_first && record->lacks_time_of_day && last->second >= record->start && has_room) {
      record->start = last->second + time_between_outages_of_a_day;
      record->end = record->start + length;
      first_line = std::min(first_line.value_or(record->line), record->line);
    }
    last->second = std::max(last->second, record->end);
  }
  return first_line;
}

}  // namespace nines::scenarios
