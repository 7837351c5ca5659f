// The settings of a proposed change as one text, with a line PATH=VALUE for each. The page treats that text like the value of a field.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios::serve {

inline constexpr const char* settings_field = "set";

std::string settings_value(const std::vector<Setting>& settings);
std::vector<Setting> settings_in(const std::string& value);

// For the name of a design: "disk 224Gi". It leaves out the settings that the fields show.
std::string settings_said(const std::string& value);

}  // namespace nines::scenarios::serve
