#include "sim/server/proposed_settings.hpp"

#include <algorithm>
#include <sstream>
#include <string_view>

namespace nines::scenarios::serve {

std::string settings_value(const std::vector<Setting>& settings) {
  std::string value;
  for (const Setting& setting : settings) value += (value.empty() ? "" : "\n") + setting.path + '=' + setting.value;
  return value;
}

std::vector<Setting> settings_in(const std::string& value) {
  std::vector<Setting> settings;
  std::istringstream lines(value);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t sign = line.find('=');
    settings.push_back({line.substr(0, sign), sign == std::string::npos ? "" : line.substr(sign + 1)});
  }
  return settings;
}

std::string settings_said(const std::string& value) {
  constexpr std::string_view shown_by_fields[] = {"brokers", "nodes", "partitions", "replication", "replicas", "type",
                                                  "machine", "zones", "regions",    "every",       "kind"};
  std::string words;
  for (const Setting& setting : settings_in(value)) {
    const std::string key = setting.path.substr(setting.path.rfind('.') + 1);
    if (setting.value.find_first_of("{[") != std::string::npos || std::ranges::count(shown_by_fields, key) > 0) continue;
    words += (words.empty() ? "" : ", ") + (setting.path.ends_with(".disk.size") ? "disk" : key) + ' ' + setting.value;
  }
  return words;
}

}  // namespace nines::scenarios::serve
